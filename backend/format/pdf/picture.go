package pdf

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

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/image/draw"
	_ "golang.org/x/image/webp"
)

// Picture is a photo or a signature with what stands below it.
type Picture struct {
	Content []byte
	Caption string
}

const (
	pictureSide   = 1400 // pixels of the longer side on paper
	picturePixels = 120_000_000
	pictureHigh   = 75.0
	pixelMax      = 25.4 / 72 // millimetres: small pictures stay small
	signatureHigh = 22.0
)

// Pictures writes photos side by side, two in a row. Those that cannot be read leave their caption.
func (p *Paper) Pictures(pictures []Picture) {
	width := (p.room() - 6) / 2
	caption := p.smallSize * pointMM * lineFactor
	for i := 0; i < len(pictures); i += 2 {
		pair := pictures[i:min(i+2, len(pictures))]
		var names [2]string
		var sizes [2][2]float64
		high := 0.0
		for at, picture := range pair {
			names[at], sizes[at] = p.load(picture.Content, width, pictureHigh)
			high = max(high, sizes[at][1])
		}
		p.need(high + caption + 3)
		top := p.pdf.GetY()
		for at, picture := range pair {
			x := p.left + float64(at)*(width+6)
			p.place(names[at], x, top, sizes[at])
			label := run{text: picture.Caption, size: p.smallSize, colour: quiet}
			label.text = p.fitting(label, width)
			p.draw(x, top+high+0.8, caption, []run{label})
		}
		p.pdf.SetY(top + high + caption + 4)
	}
}

// Signature writes a signature above a line, with who gave it when.
func (p *Paper) Signature(picture Picture) {
	name, size := p.load(picture.Content, 80, signatureHigh)
	caption := p.smallSize * pointMM * lineFactor
	p.need(size[1] + caption + 4)
	top := p.pdf.GetY()
	p.place(name, p.left, top, size)
	y := top + size[1] + 0.8
	p.pdf.SetDrawColor(quiet.r, quiet.g, quiet.b)
	p.pdf.SetLineWidth(0.25)
	p.pdf.Line(p.left, y, p.left+80, y)
	p.draw(p.left, y+0.8, caption, []run{{text: picture.Caption, size: p.smallSize, colour: quiet}})
	p.pdf.SetY(y + caption + 4)
}

// SignHere leaves room for a signature by hand, above a line with who is to give it.
func (p *Paper) SignHere(caption string) {
	p.need(signatureHigh + 8)
	p.gap(signatureHigh)
	p.Signature(Picture{Caption: caption})
}

func (p *Paper) place(name string, x, y float64, size [2]float64) {
	if name != "" {
		p.pdf.ImageOptions(name, x, y, size[0], size[1], false, fpdf.ImageOptions{ImageType: "jpg"}, 0, "")
	}
}

// load hands a picture to the library, as small as paper shows it and the right way up. It gives its name and its size on paper; no name where it cannot be read.
func (p *Paper) load(content []byte, wide, high float64) (name string, size [2]float64) {
	small, err := shrunk(content)
	if err != nil {
		return "", size
	}
	var file bytes.Buffer
	if err := jpeg.Encode(&file, small, &jpeg.Options{Quality: 82}); err != nil {
		return "", size
	}
	bounds := small.Bounds()
	scale := min(wide/float64(bounds.Dx()), high/float64(bounds.Dy()), pixelMax)
	name = fmt.Sprintf("picture %d", p.pictures)
	p.pictures++
	p.pdf.RegisterImageOptionsReader(name, fpdf.ImageOptions{ImageType: "jpg"}, &file)
	return name, [2]float64{float64(bounds.Dx()) * scale, float64(bounds.Dy()) * scale}
}

// shrunk reads a picture, turns it as its camera was held, and lays it on white.
func shrunk(content []byte) (image.Image, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	if config.Width <= 0 || config.Height <= 0 || config.Width > picturePixels/config.Height {
		return nil, fmt.Errorf("a picture of %d × %d pixels", config.Width, config.Height)
	}
	whole, _, err := image.Decode(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	scale := min(1, pictureSide/float64(max(config.Width, config.Height)))
	small := image.NewRGBA(image.Rect(0, 0, max(1, int(float64(config.Width)*scale)), max(1, int(float64(config.Height)*scale))))
	draw.Draw(small, small.Bounds(), image.NewUniform(color.White), image.Point{}, draw.Src)
	draw.ApproxBiLinear.Scale(small, small.Bounds(), whole, whole.Bounds(), draw.Over, nil)
	if format == "jpeg" {
		return turned(small, orientation(content)), nil
	}
	return small, nil
}

// turned gives a picture the right way up, by what a camera notes of how it was held: 1 as it is, 3 upside down, 6 and 8 on its sides. The others are mirrored.
func turned(from *image.RGBA, how int) *image.RGBA {
	width, height := from.Bounds().Dx(), from.Bounds().Dy()
	source := map[int]func(x, y int) (int, int){
		2: func(x, y int) (int, int) { return width - 1 - x, y },
		3: func(x, y int) (int, int) { return width - 1 - x, height - 1 - y },
		4: func(x, y int) (int, int) { return x, height - 1 - y },
		5: func(x, y int) (int, int) { return y, x },
		6: func(x, y int) (int, int) { return y, height - 1 - x },
		7: func(x, y int) (int, int) { return width - 1 - y, height - 1 - x },
		8: func(x, y int) (int, int) { return width - 1 - y, x },
	}[how]
	if source == nil {
		return from
	}
	to := image.NewRGBA(image.Rect(0, 0, width, height))
	if how > 4 {
		to = image.NewRGBA(image.Rect(0, 0, height, width))
	}
	for y := range to.Bounds().Dy() {
		for x := range to.Bounds().Dx() {
			to.SetRGBA(x, y, from.RGBAAt(source(x, y)))
		}
	}
	return to
}

// Marks and tags of the note that cameras leave in their files (Exif).
const (
	markStart       = 0xD8
	markScan        = 0xDA
	markNote        = 0xE1
	tagOrientation  = 0x0112
	directoryHeader = 2
	directoryEntry  = 12
)

// orientation gives how a camera was held; 1 where the file does not say.
func orientation(file []byte) int {
	r := bytes.NewReader(file)
	var head [4]byte
	if _, err := io.ReadFull(r, head[:2]); err != nil || head[1] != markStart {
		return 1
	}
	for {
		if _, err := io.ReadFull(r, head[:]); err != nil || head[0] != 0xFF || head[1] == markScan {
			return 1
		}
		segment := make([]byte, max(int(binary.BigEndian.Uint16(head[2:]))-2, 0))
		if _, err := io.ReadFull(r, segment); err != nil {
			return 1
		}
		if note, is := bytes.CutPrefix(segment, []byte("Exif\x00\x00")); is && head[1] == markNote {
			return orientationIn(note)
		}
	}
}

func orientationIn(note []byte) int {
	var order binary.ByteOrder = binary.BigEndian
	if bytes.HasPrefix(note, []byte("II")) {
		order = binary.LittleEndian
	}
	if len(note) < 8 {
		return 1
	}
	at := uint64(order.Uint32(note[4:]))
	if at+directoryHeader > uint64(len(note)) {
		return 1
	}
	count := uint64(order.Uint16(note[at:]))
	for i := range count {
		entry := at + directoryHeader + i*directoryEntry
		if entry+directoryEntry > uint64(len(note)) {
			return 1
		}
		if order.Uint16(note[entry:]) == tagOrientation {
			return int(order.Uint16(note[entry+8:]))
		}
	}
	return 1
}
