package document

import (
	"image"
	pngformat "image/png"
	"strings"
	"testing"
)

func TestIconsKeepTheSizeAtWhichTheyAreShown(t *testing.T) {
	var large strings.Builder
	if err := pngformat.Encode(&large, image.NewGray(image.Rect(0, 0, 256, 128))); err != nil {
		t.Fatal(err)
	}
	for source, want := range map[string]string{
		"<img src=a.png width=20>":            "a.png-20x10.png",
		`<img src=a.png style="height: 1em">`: "a.png-32x16.png",
		`<img src=a.png width="20%">`:         "a.png",
		"<img src=a.png width=100>":           "a.png",
		"<img src=a.png width=-5>":            "a.png",
	} {
		expect(t, read(t, "a.md", source, "a.png", large.String()), "![](/f/"+want+")")
	}
}
