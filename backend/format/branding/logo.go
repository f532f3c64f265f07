package branding

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"image"
	"image/color"
	_ "image/gif" // an accepted format of uploads
	"image/jpeg"
	"image/png"
	"math"

	"golang.org/x/image/draw"
	_ "golang.org/x/image/webp" // an accepted format of uploads

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
)

const (
	// A logo is shown within logoWidth by logoHeight CSS pixels, and stored with twice as many for high-density screens.
	logoWidth, logoHeight = 240, 64
	// LogoBytesMax keeps mails small, and leaves room in a publication of the configuration.
	LogoBytesMax    = 40 << 10
	uploadPixelsMax = 40_000_000
)

// darkBackdrop is behind a light logo if the organisation's colour is light too.
var darkBackdrop = Colour{0x1f, 0x29, 0x37}

// Logo is a logo as it is shown. It is opaque, because mail clients in dark mode change backgrounds but not pictures.
type Logo struct {
	Content       []byte
	Media         string // image/png or image/jpeg, which every mail client shows
	Width, Height int    // in CSS pixels
	Backdrop      Colour // what the transparent parts were filled with
	Version       string // changes with the content
}

// ShrinkLogo converts an uploaded PNG, JPEG, GIF or WebP picture to the form in which a logo is stored: without empty margins, no
// larger than it is shown on a high-density screen, and within LogoBytesMax.
func ShrinkLogo(upload []byte) ([]byte, error) {
	picture, err := decode(upload, uploadPixelsMax)
	if err != nil {
		return nil, err
	}
	visible := visibleBounds(picture)
	if visible.Empty() {
		return nil, fault.New(fault.Invalid, "branding.logo", i18n.T(
			"branding.logoEmpty", "This picture is completely transparent. Choose another file.",
		))
	}
	small := image.NewRGBA(image.Rectangle{Max: fit(visible.Size(), 2*logoWidth, 2*logoHeight)})
	draw.CatmullRom.Scale(small, small.Bounds(), picture, visible, draw.Src, nil)
	content, _, err := encode(small, backdropFor(small, darkBackdrop))
	return content, err
}

// NewLogo prepares a stored logo for display. A light logo with transparent parts is drawn on the organisation's colour if that is dark,
// and any other on white.
func NewLogo(stored []byte, colour Colour) (*Logo, error) {
	picture, err := decode(stored, 4*logoWidth*logoHeight)
	if err != nil {
		return nil, err
	}
	if colour.Text() != White {
		colour = darkBackdrop
	}
	size := fit(picture.Bounds().Size(), logoWidth, logoHeight)
	logo := &Logo{Width: size.X, Height: size.Y, Backdrop: backdropFor(picture, colour)}
	if logo.Content, logo.Media, err = encode(flatten(picture, logo.Backdrop), logo.Backdrop); err != nil {
		return nil, err
	}
	hash := sha256.Sum256(logo.Content)
	logo.Version = hex.EncodeToString(hash[:8])
	return logo, nil
}

// decode reads a picture of at most pixelsMax pixels.
func decode(content []byte, pixelsMax int64) (image.Image, error) {
	size, _, err := image.DecodeConfig(bytes.NewReader(content))
	if err == nil && int64(size.Width)*int64(size.Height) > pixelsMax {
		return nil, fault.New(fault.Invalid, "branding.logo", i18n.T(
			"branding.logoTooLarge", "This picture has too many pixels. Upload it on the Branding page, which reduces its size.",
		))
	}
	var picture image.Image
	if err == nil {
		picture, err = budget.DecodePicture(content)
	}
	if err != nil || picture.Bounds().Empty() {
		return nil, fault.New(fault.Invalid, "branding.logo", i18n.T(
			"branding.logoUnreadable", "This file cannot be read as a picture. Save the logo as PNG or JPEG and upload it again.",
		))
	}
	return picture, nil
}

// fit returns the size reduced in proportion so that it is within a width and a height.
func fit(size image.Point, width, height float64) image.Point {
	scale := min(1, width/float64(size.X), height/float64(size.Y))
	return image.Pt(max(int(math.Round(float64(size.X)*scale)), 1), max(int(math.Round(float64(size.Y)*scale)), 1))
}

// visibleBounds returns the smallest rectangle around the pixels that are not transparent or, in an opaque picture, not white.
func visibleBounds(picture image.Image) (visible image.Rectangle) {
	const nearlyWhite = 0xf000 // JPEG compression tints the white around a shape
	all := picture.Bounds()
	opaque, knows := picture.(interface{ Opaque() bool })
	isOpaque := knows && opaque.Opaque()
	for y := all.Min.Y; y < all.Max.Y; y++ {
		for x := all.Min.X; x < all.Max.X; x++ {
			if r, g, b, alpha := picture.At(x, y).RGBA(); alpha > 0 && (!isOpaque || min(r, g, b) < nearlyWhite) {
				visible = visible.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	if isOpaque && visible.Empty() {
		return all
	}
	return visible
}

// backdropFor returns dark if much of a picture's outline against its transparent parts would vanish on white, and otherwise white. Only
// the outline counts, because white letters inside a coloured shape are readable on any background.
func backdropFor(picture image.Image, dark Colour) Colour {
	const faintContrast = 1.3
	all, outline, faint := picture.Bounds(), 0, 0
	at := func(x, y int) color.NRGBA { return color.NRGBAModel.Convert(picture.At(x, y)).(color.NRGBA) }
	isClear := func(x, y int) bool { return image.Pt(x, y).In(all) && at(x, y).A < 0x80 }
	for y := all.Min.Y; y < all.Max.Y; y++ {
		for x := all.Min.X; x < all.Max.X; x++ {
			if isClear(x, y) || !isClear(x-1, y) && !isClear(x+1, y) && !isClear(x, y-1) && !isClear(x, y+1) {
				continue
			}
			outline++
			if pixel := at(x, y); (Colour{pixel.R, pixel.G, pixel.B}).Contrast(White) < faintContrast {
				faint++
			}
		}
	}
	if 2*faint > outline {
		return dark
	}
	return White
}

// flatten draws a picture on a backdrop.
func flatten(picture image.Image, backdrop Colour) image.Image {
	flat := image.NewRGBA(picture.Bounds())
	draw.Draw(flat, flat.Bounds(), image.NewUniform(color.RGBA{backdrop.R, backdrop.G, backdrop.B, 0xff}), image.Point{}, draw.Src)
	draw.Draw(flat, flat.Bounds(), picture, flat.Bounds().Min, draw.Over)
	return flat
}

// encode returns a picture as PNG, or as JPEG on the backdrop if it is too detailed for LogoBytesMax.
func encode(picture image.Image, backdrop Colour) (content []byte, media string, err error) {
	var out bytes.Buffer
	if err := png.Encode(&out, picture); err != nil || out.Len() <= LogoBytesMax {
		return out.Bytes(), "image/png", err
	}
	for quality := 90; quality > 0 && out.Len() > LogoBytesMax && err == nil; quality -= 15 {
		out.Reset()
		err = jpeg.Encode(&out, flatten(picture, backdrop), &jpeg.Options{Quality: quality})
	}
	return out.Bytes(), "image/jpeg", err
}
