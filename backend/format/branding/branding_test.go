//holdfast:serial

package branding

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"testing"

	"holdfast/backend/core/fault"
)

func TestTextAndLinksKeepTheirContrastOnEveryColour(t *testing.T) {
	for value := 0; value < 1<<24; value += 4099 {
		c := Colour{uint8(value >> 16), uint8(value >> 8), uint8(value)}
		for background, text := range map[Colour]Colour{c: c.Text(), White: c.ReadableOn(White), darkBackdrop: c.ReadableOn(darkBackdrop)} {
			if background.Contrast(text) < textContrastMin {
				t.Fatalf("%s: %s is not readable on %s", c.Hex(), text.Hex(), background.Hex())
			}
		}
	}
}

func TestParseColour(t *testing.T) {
	for written, want := range map[string]string{
		"#005A9C": "#005a9c", " f00 ": "#ff0000", "Teal": "#008080", "red": "#ff0000", "#12": "", "red;x": "",
	} {
		if got, valid := ParseColour(written); valid != (want != "") || valid && got.Hex() != want {
			t.Errorf("%q is read as %s, %v", written, got.Hex(), valid)
		}
	}
}

// bars returns a PNG with two bars of a colour, and transparent margins.
func bars(ink color.Color) []byte {
	picture := image.NewNRGBA(image.Rect(0, 0, 1500, 900))
	for _, bar := range []image.Rectangle{image.Rect(150, 300, 700, 600), image.Rect(800, 300, 1350, 600)} {
		draw.Draw(picture, bar, image.NewUniform(ink), image.Point{}, draw.Src)
	}
	var out bytes.Buffer
	_ = png.Encode(&out, picture)
	return out.Bytes()
}

func TestLogosAreSmallOpaqueAndVisible(t *testing.T) {
	noise, random := image.NewRGBA(image.Rect(0, 0, 500, 130)), rand.NewChaCha8([32]byte{})
	_, _ = random.Read(noise.Pix)
	var photo bytes.Buffer
	_ = jpeg.Encode(&photo, noise, &jpeg.Options{Quality: 100})
	navy, yellow := Colour{0, 0x20, 0x60}, Colour{0xff, 0xe0, 0}
	for name, c := range map[string]struct {
		upload           []byte
		colour, backdrop Colour
		size             image.Point
	}{
		"dark and transparent":    {bars(color.Black), navy, White, image.Pt(240, 60)},
		"white on a dark colour":  {bars(color.White), navy, navy, image.Pt(240, 60)},
		"white on a light colour": {bars(color.White), yellow, darkBackdrop, image.Pt(240, 60)},
		"a detailed photo":        {photo.Bytes(), navy, White, image.Pt(240, 63)},
	} {
		stored, err := ShrinkLogo(c.upload)
		if err != nil || len(stored) > LogoBytesMax {
			t.Fatalf("%s: %d bytes, %v", name, len(stored), err)
		}
		logo, err := NewLogo(stored, c.colour)
		if err != nil {
			t.Fatal(name, err)
		}
		shown, format, err := image.Decode(bytes.NewReader(logo.Content))
		if err != nil || logo.Media != "image/"+format || !shown.(interface{ Opaque() bool }).Opaque() || len(logo.Content) > LogoBytesMax {
			t.Errorf("%s: %s of %d bytes as %s, %v", name, format, len(logo.Content), logo.Media, err)
		}
		if logo.Backdrop != c.backdrop || image.Pt(logo.Width, logo.Height) != c.size {
			t.Errorf("%s: %d by %d on %s", name, logo.Width, logo.Height, logo.Backdrop.Hex())
		}
	}
}

func TestUnusableUploadsAreExplained(t *testing.T) {
	for _, upload := range [][]byte{nil, []byte("<svg/>"), bars(color.Black)[:200], bars(color.Transparent)} {
		if _, err := ShrinkLogo(upload); !fault.Is(err, fault.Invalid) {
			t.Errorf("%.20q: %v", upload, err)
		}
	}
}

func TestWhiteMarginsOfAJPEGAreTrimmed(t *testing.T) {
	picture := image.NewRGBA(image.Rect(0, 0, 800, 600))
	draw.Draw(picture, picture.Bounds(), image.White, image.Point{}, draw.Src)
	draw.Draw(picture, image.Rect(240, 240, 560, 320), image.Black, image.Point{}, draw.Src)
	var upload bytes.Buffer
	_ = jpeg.Encode(&upload, picture, nil)
	stored, err := ShrinkLogo(upload.Bytes())
	if size, _, _ := image.DecodeConfig(bytes.NewReader(stored)); err != nil || size.Width != 320 || size.Height != 80 {
		t.Errorf("%d by %d pixels: %v", size.Width, size.Height, err)
	}
}
