package budget

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
)

// DecodePicture is image.Decode, unless the pixels would take more memory than Drawn allows. Decoders allocate all that a header
// declares, however short the file is.
func DecodePicture(content []byte) (image.Image, error) {
	size, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	const sideMax = 1 << 28 // The product must not overflow.
	cost := min(size.Width, sideMax) * min(size.Height, sideMax) * bytesPerPixel(content, format, size.ColorModel)
	if err := Drawn(len(content)).Spend(cost); err != nil {
		return nil, err
	}
	picture, _, err := image.Decode(bytes.NewReader(content))
	return picture, err
}

func bytesPerPixel(content []byte, format string, model color.Model) int {
	if _, hasPalette := model.(color.Palette); hasPalette {
		return 1
	}
	size := 4
	switch {
	case model == color.RGBA64Model || model == color.NRGBA64Model || model == color.Gray16Model:
		size = 8
	case model == color.YCbCrModel:
		size = 3
	case model == color.GrayModel && (format != "png" || !bytes.Contains(content, []byte("tRNS"))):
		size = 1
	}
	if format == "jpeg" && !isBaselineJPEG(content) {
		return 5 * size // The decoder keeps four more bytes for each sample.
	}
	return size
}

// isBaselineJPEG reports whether a JPEG file can be decoded in one pass.
func isBaselineJPEG(content []byte) bool {
	const baseline, extended, progressive, firstBare, lastBare = 0xc0, 0xc1, 0xc2, 0xd0, 0xd9
	for at := 2; at+4 <= len(content) && content[at] == 0xff; at += 2 + int(binary.BigEndian.Uint16(content[at+2:])) {
		if marker := content[at+1]; marker <= progressive || marker == 0xff || marker >= firstBare && marker <= lastBare {
			return marker == baseline || marker == extended
		}
	}
	return false
}
