package document

import (
	"bytes"
	"encoding/binary"
	"image"
	"slices"
	"testing"

	"golang.org/x/image/tiff"
)

// metafile returns an EMF file with one red pixel, followed by an empty record of a type.
func metafile(last uint32) []byte {
	content, _ := binary.Append(nil, binary.LittleEndian, slices.Concat([]uint32{1, 44, 10: 0x464d4520},
		[]uint32{81, 124, 12: 80, 40, 120, 4, 19: 0}, []uint32{40, 1, 1, 24<<16 | 1, 10: 0xff0000}, []uint32{last, 8}))
	return content
}

func TestOnlyAPlainBitmapIsTakenFromAMetafile(t *testing.T) {
	const end, text = 14, 84
	expect(t, read(t, "a.md", "![](b.emf)", "b.emf", string(metafile(end))), "![](/f/b.emf.png)")
	expect(t, read(t, "a.md", "![](b.emf)", "b.emf", string(metafile(text))), "[b.emf](/f/b.emf)", pictureAttached("b.emf"))
}

func FuzzBitmap(f *testing.F) {
	f.Add(metafile(14))
	f.Fuzz(func(t *testing.T, content []byte) {
		b := bitmaps{pixels: pixelsMax - 10_000, done: map[string]File{}}
		if got := b.showable(File{"a", content}).Content; !bytes.Equal(got, content) && pictureExtension(got) != ".png" {
			t.Errorf("got %q", got)
		}
	})
}

func TestATIFFPictureIsShown(t *testing.T) {
	var content bytes.Buffer
	if err := tiff.Encode(&content, image.NewGray(image.Rect(0, 0, 60, 60)), nil); err != nil {
		t.Fatal(err)
	}
	expect(t, read(t, "a.md", "![](b.tif)", "b.tif", content.String()), "![](/f/b.tif.png)")
}
