package pdf

import (
	"github.com/boombuler/barcode"
	"github.com/boombuler/barcode/code128"
	"rsc.io/qr"

	"codeberg.org/go-pdf/fpdf"
)

// Sheet is a commercial sheet of adhesive labels. Lengths are in millimetres.
type Sheet struct {
	Key           string // the manufacturer's product number
	Across, Down  int
	Width, Height float64 // of a label
	Left, Top     float64 // of the first label
	Step          float64 // horizontal distance from one label to the next; vertically they touch
}

// Sheets returns the supported sheets, the smallest labels first. All are A4.
func Sheets() []Sheet {
	return []Sheet{
		{Key: "L4731", Across: 7, Down: 27, Width: 25.4, Height: 10, Left: 8.5, Top: 13.5, Step: 27.9},
		{Key: "L7159", Across: 3, Down: 8, Width: 63.5, Height: 33.9, Left: 7.2, Top: 12.9, Step: 66},
		{Key: "L7160", Across: 3, Down: 7, Width: 63.5, Height: 38.1, Left: 7.2, Top: 15.15, Step: 66},
		{Key: "3475", Across: 3, Down: 8, Width: 70, Height: 36, Left: 0, Top: 4.5, Step: 70},
	}
}

// Label is an asset label: a code that is printed both scannable and readable, and a name.
type Label struct {
	Code string
	Name string
}

const (
	labelEdge             = 1.5  // printers can be off by a millimetre
	barcodeLabelHeightMin = 20.0 // labels at least this high get a barcode below the QR code
	barcodeHeight         = 9.0
	barWidthMin           = 0.19 // common scanners cannot read narrower bars
	quietModules          = 2    // the QR code's quiet zone, in addition to the label's edge
)

// Labels lays labels out on sheets. first is the position of the first label, counted from 0, so that a partly used sheet can be
// finished.
func Labels(options Options, sheet Sheet, first int, labels []Label) (*Document, error) {
	pdf := fpdf.New("P", "mm", "A4", "")
	p := &Document{
		pdf: pdf, options: options, widths: map[string]float64{}, textSize: defaultTextSize, missingScripts: map[int]bool{},
		glyphs: map[[2]rune]glyphChoice{},
	}
	pdf.SetMargins(0, 0, 0)
	pdf.SetAutoPageBreak(false, 0)
	pdf.SetCellMargin(0)
	pdf.SetCreationDate(options.Printed)
	pdf.SetModificationDate(options.Printed)
	pdf.SetTitle(options.Title, true)
	p.addFonts()
	perSheet := sheet.Across * sheet.Down
	for i, label := range labels {
		at := first + i
		if i == 0 || at%perSheet == 0 {
			pdf.AddPage()
		}
		at %= perSheet
		x := sheet.Left + float64(at%sheet.Across)*sheet.Step
		y := sheet.Top + float64(at/sheet.Across)*sheet.Height
		if err := p.drawLabel(x, y, &sheet, label); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// drawLabel draws one label at x, y: a QR code, the code and name beside it, and a barcode below if the label is large enough.
func (d *Document) drawLabel(x, y float64, sheet *Sheet, label Label) error {
	x, y = x+labelEdge, y+labelEdge
	width, height := sheet.Width-2*labelEdge, sheet.Height-2*labelEdge
	square := height
	bars := encodeBarcode(label.Code, width)
	if sheet.Height < barcodeLabelHeightMin {
		bars = nil
	}
	if bars != nil {
		square -= barcodeHeight + 1
	}
	if err := d.drawQRCode(x, y, square, label.Code); err != nil {
		return err
	}
	beside := x + square + 1.5
	room := x + width - beside
	size := min(square*0.32/pointMM/lineFactor, 12)
	code := run{text: label.Code, style: bold, size: size}
	for d.width(code) > room && code.size > 4 {
		code.size -= 0.5
	}
	code.text = d.truncate(code, room)
	lineHeight := size * pointMM * lineFactor
	d.draw(beside, y, lineHeight, []run{code})
	small := run{size: max(size*0.75, 4)}
	lines := d.wrap([]run{{text: label.Name, size: small.size}}, room)
	step := small.size * pointMM * 1.2
	for i, line := range lines {
		if top := y + lineHeight + float64(i)*step; top+step <= y+square+0.2 {
			d.draw(beside, top, step, line)
		}
	}
	if bars != nil {
		d.drawBarcode(x, y+height-barcodeHeight, width, bars)
	}
	return nil
}

// drawQRCode draws a QR code, for phones.
func (d *Document) drawQRCode(x, y, side float64, text string) error {
	code, err := qr.Encode(text, qr.M)
	if err != nil {
		return err
	}
	module := side / float64(code.Size+2*quietModules)
	d.pdf.SetFillColor(0, 0, 0)
	for row := range code.Size {
		for from := 0; from < code.Size; from++ {
			to := from
			for to < code.Size && code.Black(to, row) {
				to++
			}
			if to > from {
				d.pdf.Rect(
					x+float64(from+quietModules)*module, y+float64(row+quietModules)*module, float64(to-from)*module, module*1.02, "F",
				)
				from = to
			}
		}
	}
	return nil
}

// encodeBarcode returns the Code 128 barcode for handheld scanners, or nil if it does not fit the width. The label then has only the QR
// code.
func encodeBarcode(text string, width float64) barcode.Barcode {
	bars, err := code128.Encode(text)
	if err != nil || width/float64(bars.Bounds().Dx()) < barWidthMin {
		return nil
	}
	return bars
}

// drawBarcode draws the bars from x, y, scaled to fit width but no wider than 0.4 mm a module.
func (d *Document) drawBarcode(x, y, width float64, bars barcode.Barcode) {
	count := bars.Bounds().Dx()
	module := min(width/float64(count), 0.4)
	d.pdf.SetFillColor(0, 0, 0)
	for from := 0; from < count; from++ {
		to := from
		for to < count && isBlack(bars, to) {
			to++
		}
		if to > from {
			d.pdf.Rect(x+float64(from)*module, y, float64(to-from)*module, barcodeHeight, "F")
			from = to
		}
	}
}

// isBlack reports whether column at of a barcode is a bar.
func isBlack(bars barcode.Barcode, at int) bool {
	red, _, _, _ := bars.At(at, 0).RGBA()
	return red == 0
}
