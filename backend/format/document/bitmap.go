package document

import (
	"bytes"
	"encoding/binary"
	"image"
	"slices"

	_ "golang.org/x/image/bmp"  // for image.Decode
	_ "golang.org/x/image/tiff" // for image.Decode

	"holdfast/backend/format/budget"
)

// pixelsMax bounds the time and memory for converting pictures in one call of Read. Further pictures are attached as they are.
const pixelsMax = 60_000_000

// bitmaps converts the screenshots that Windows programs store as BMP or within an EMF file, and Macs as TIFF.
type bitmaps struct {
	pixels, croppedPixels int
	done                  map[string]File // by path
}

// showable returns a bitmap as a PNG file, and any other file unchanged.
func (b *bitmaps) showable(file File) File {
	if done, found := b.done[file.Path]; found {
		return done
	}
	content := file.Content
	if len(content) > 44 && string(content[40:44]) == " EMF" {
		content = bitmapInEMF(content)
	}
	b.done[file.Path] = file
	size, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil || !among(format, "bmp tiff") || size.Width == 0 || size.Height > (pixelsMax-b.pixels)/size.Width {
		return file
	}
	b.pixels += size.Width * size.Height
	if picture, err := budget.DecodePicture(content); err == nil {
		if content = encoded(picture, false); content != nil {
			b.done[file.Path] = File{file.Path + ".png", content}
		}
	}
	return b.done[file.Path]
}

// stateRecords are the types of EMF records that draw nothing.
var stateRecords = []uint32{
	1, 9, 10, 11, 12, 13, 14, 16, 17, 18, 19, 20, 21, 22, 24, 25, 30, 33, 34, 37, 38, 39, 40, 48, 52, 70, 75, 82, 98,
}

// bitmapInEMF returns the BMP file for a metafile that draws one bitmap and nothing else, and otherwise nil.
func bitmapInEMF(rest []byte) (bitmap []byte) {
	const stretchDIBits, recordBytes, fileHeaderBytes = 81, 80, 14
	field := func(at int) uint64 { return uint64(binary.LittleEndian.Uint32(rest[at:])) }
	for ; len(rest) >= 8; rest = rest[field(4):] {
		switch kind, size := field(0), field(4); {
		case size < 8 || size > uint64(len(rest)):
			return nil
		case kind == stretchDIBits && bitmap == nil && size >= recordBytes && max(field(48)+field(52), field(56)+field(60)) <= size:
			info, pixels := rest[field(48):][:field(52)], rest[field(56):][:field(60)]
			header := binary.LittleEndian.AppendUint64([]byte("BM"), uint64(fileHeaderBytes+len(info)+len(pixels)))
			bitmap = slices.Concat(binary.LittleEndian.AppendUint32(header, uint32(fileHeaderBytes+len(info))), info, pixels)
		case !slices.Contains(stateRecords, uint32(kind)):
			return nil
		}
	}
	return bitmap
}
