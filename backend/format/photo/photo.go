// Package photo makes small, upright copies of attached pictures.
package photo

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"image"
	"image/color"
	_ "image/gif" // formats that people attach
	"image/jpeg"
	_ "image/png"
	"io"

	"golang.org/x/image/draw"
	_ "golang.org/x/image/webp"

	"holdfast/backend/format/budget"
)

const (
	pictureSideMax   = 1400 // pixels of the longer side after downscaling
	picturePixelsMax = 120_000_000
)

// Downscale returns an upright JPEG copy of a picture that is small enough for a page or a phone, and its bounds.
func Downscale(content []byte) ([]byte, image.Rectangle, error) {
	small, err := prepareImage(content)
	if err != nil {
		return nil, image.Rectangle{}, err
	}
	var file bytes.Buffer
	err = jpeg.Encode(&file, small, &jpeg.Options{Quality: 82})
	return file.Bytes(), small.Bounds(), err
}

// prepareImage decodes a picture, downscales it onto a white background and applies its Exif orientation.
func prepareImage(content []byte) (image.Image, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	if config.Width <= 0 || config.Height <= 0 || config.Width > picturePixelsMax/config.Height {
		return nil, fmt.Errorf("a picture of %d × %d pixels", config.Width, config.Height)
	}
	original, err := budget.DecodePicture(content)
	if err != nil {
		return nil, err
	}
	scale := min(1, pictureSideMax/float64(max(config.Width, config.Height)))
	small := image.NewRGBA(image.Rect(0, 0, max(1, int(float64(config.Width)*scale)), max(1, int(float64(config.Height)*scale))))
	draw.Draw(small, small.Bounds(), image.NewUniform(color.White), image.Point{}, draw.Src)
	draw.ApproxBiLinear.Scale(small, small.Bounds(), original, original.Bounds(), draw.Over, nil)
	if format == "jpeg" {
		return applyOrientation(small, jpegOrientation(content)), nil
	}
	return small, nil
}

// applyOrientation turns a picture upright according to its Exif orientation: 1 is unchanged, 3 upside down, 6 and 8 sideways, and the
// others mirrored.
func applyOrientation(from *image.RGBA, exifValue int) *image.RGBA {
	width, height := from.Bounds().Dx(), from.Bounds().Dy()
	source := map[int]func(x, y int) (int, int){
		2: func(x, y int) (int, int) { return width - 1 - x, y },
		3: func(x, y int) (int, int) { return width - 1 - x, height - 1 - y },
		4: func(x, y int) (int, int) { return x, height - 1 - y },
		5: func(x, y int) (int, int) { return y, x },
		6: func(x, y int) (int, int) { return y, height - 1 - x },
		7: func(x, y int) (int, int) { return width - 1 - y, height - 1 - x },
		8: func(x, y int) (int, int) { return width - 1 - y, x },
	}[exifValue]
	if source == nil {
		return from
	}
	to := image.NewRGBA(image.Rect(0, 0, width, height))
	if exifValue > 4 {
		to = image.NewRGBA(image.Rect(0, 0, height, width))
	}
	for y := range to.Bounds().Dy() {
		for x := range to.Bounds().Dx() {
			to.SetRGBA(x, y, from.RGBAAt(source(x, y)))
		}
	}
	return to
}

// JPEG markers and Exif constants.
const (
	markerStart     = 0xD8
	markerScan      = 0xDA
	markerExif      = 0xE1
	tagOrientation  = 0x0112
	directoryHeader = 2
	directoryEntry  = 12
)

// jpegOrientation returns the Exif orientation of a JPEG file, or 1 if it has none.
func jpegOrientation(file []byte) int {
	r := bytes.NewReader(file)
	var head [4]byte
	if _, err := io.ReadFull(r, head[:2]); err != nil || head[1] != markerStart {
		return 1
	}
	for {
		if _, err := io.ReadFull(r, head[:]); err != nil || head[0] != 0xFF || head[1] == markerScan {
			return 1
		}
		segment := make([]byte, max(int(binary.BigEndian.Uint16(head[2:]))-2, 0))
		if _, err := io.ReadFull(r, segment); err != nil {
			return 1
		}
		if exif, is := bytes.CutPrefix(segment, []byte("Exif\x00\x00")); is && head[1] == markerExif {
			return exifOrientation(exif)
		}
	}
}

// exifOrientation returns the orientation tag in the first directory of Exif data, or 1 if it is missing or the data is truncated.
func exifOrientation(exif []byte) int {
	var order binary.ByteOrder = binary.BigEndian
	if bytes.HasPrefix(exif, []byte("II")) {
		order = binary.LittleEndian
	}
	if len(exif) < 8 {
		return 1
	}
	at := uint64(order.Uint32(exif[4:]))
	if at+directoryHeader > uint64(len(exif)) {
		return 1
	}
	count := uint64(order.Uint16(exif[at:]))
	for i := range count {
		entry := at + directoryHeader + i*directoryEntry
		if entry+directoryEntry > uint64(len(exif)) {
			return 1
		}
		if order.Uint16(exif[entry:]) == tagOrientation {
			return int(order.Uint16(exif[entry+8:]))
		}
	}
	return 1
}
