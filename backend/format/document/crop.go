package document

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/jpeg"
	pngformat "image/png"
	"math"
	"path"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/budget"
)

// croppedPixelsMax bounds the time for cropping and reducing pictures in one call of Read.
const croppedPixelsMax = 500_000_000

// crop holds the shares of a picture, from 0 to 1, that are hidden at its left, top, right and bottom.
type crop [4]float64

// placedCrop is a crop with the words at or below which its picture stands.
type placedCrop struct {
	crop
	place string
}

// cropOf reads the crop of a Word picture. A negative edge only adds a margin, and is ignored.
func cropOf(picture *html.Node) (c crop) {
	for at, edge := range []string{"left", "top", "right", "bottom"} {
		text, whole := attribute(picture, "crop"+edge), 1.0
		if is(picture, "blip") {
			text, whole = attribute(child(picture.Parent, "srcRect"), edge[:1]), 100_000
		}
		if share, isGiven := shareOf(text, whole); isGiven && share > 0 {
			c[at] = min(share, 1)
		}
	}
	return c
}

// shareOf parses a fraction of Word's, such as "25%", "16384f", or a plain number of which whole is all.
func shareOf(text string, whole float64) (share float64, isGiven bool) {
	digits := strings.TrimRight(text, "f%")
	share, err := strconv.ParseFloat(digits, 64)
	return share / cmp.Or(map[string]float64{"f": 65536, "%": 100}[text[len(digits):]], whole), err == nil
}

// withCrop returns an address for the visible part of a picture. A document can show several parts of one file.
func (d *draft) withCrop(address string, c crop, place string) string {
	if c == (crop{}) {
		return address
	}
	part := fmt.Sprint(cleanAddress(address), "#", len(d.crops))
	d.embedded[part], d.crops[part] = d.embedded[address], placedCrop{c, cmp.Or(place, path.Base(d.Path))}
	return part
}

// applyCrop replaces the file at an address with its visible part. If that fails, as it does for a linked file, it warns and returns false.
func (d *draft) applyCrop(b *bitmaps, address string) (isShown bool) {
	c, isCropped := d.crops[address]
	if !isCropped {
		return true
	}
	if d.embedded[address], isShown = b.cropped(b.showable(d.embedded[address]), c.crop); !isShown {
		d.warn(cropFailed(c.place))
		return false
	}
	delete(d.crops, address) // A merged cell can repeat the picture, which must not be cropped twice.
	return true
}

// decoded returns the visible part of a picture, or nil if it cannot be read or exceeds the limits.
func (b *bitmaps) decoded(file File, c crop) image.Image {
	size, _, err := image.DecodeConfig(bytes.NewReader(file.Content))
	if err != nil || size.Width == 0 || size.Height > min(pixelsMax, croppedPixelsMax-b.croppedPixels)/size.Width {
		return nil
	}
	b.croppedPixels += size.Width * size.Height
	point := func(x, y float64) image.Point {
		return image.Pt(int(math.Round(x*float64(size.Width))), int(math.Round(y*float64(size.Height))))
	}
	area := image.Rectangle{Min: point(c[0], c[1]), Max: point(1-c[2], 1-c[3])}
	picture, err := budget.DecodePicture(file.Content)
	whole, canCrop := picture.(interface {
		SubImage(image.Rectangle) image.Image
	})
	if err != nil || !canCrop || area.Intersect(picture.Bounds()).Empty() {
		return nil
	}
	return whole.SubImage(area)
}

// encoded returns the content of a PNG or JPEG file, or nil if that fails.
func encoded(picture image.Image, asJPEG bool) []byte {
	var out bytes.Buffer
	var err error
	if asJPEG {
		err = jpeg.Encode(&out, picture, &jpeg.Options{Quality: 92})
	} else {
		err = (&pngformat.Encoder{CompressionLevel: pngformat.BestSpeed}).Encode(&out, picture)
	}
	if err != nil {
		return nil
	}
	return out.Bytes()
}

// cropped returns the visible part of a PNG or JPEG file. If that fails or exceeds the limits, it returns false.
func (b *bitmaps) cropped(file File, c crop) (File, bool) {
	kind := pictureExtension(file.Content)
	if !among(kind, ".png .jpg") {
		return File{}, false
	}
	part := b.decoded(file, c)
	if part == nil {
		return File{}, false
	}
	area, content := part.Bounds(), encoded(part, kind == ".jpg")
	if content == nil {
		return File{}, false
	}
	name := fmt.Sprintf("%s-%d-%d-%dx%d%s", stem(file.Path), area.Min.X, area.Min.Y, area.Dx(), area.Dy(), path.Ext(file.Path))
	return File{name, content}, true
}
