// Package budget bounds the output, memory and time that somebody else's text or file may cost. Every allowance is a fixed part plus a
// multiple of the input's size, so that large inputs work and small ones stay cheap.
//
// It also holds the entries to the parsers of XML, HTML, YAML and pictures, which have no such bounds of their own. Markdown has its entry
// in package markdown.
package budget

import (
	"archive/zip"
	"math"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

const (
	// NestingMax bounds the elements within each other.
	NestingMax = 200
	// ElementsMax bounds the elements of a document that is held as a tree, and AttributesMax those of one XML tag.
	ElementsMax   = 1_000_000
	AttributesMax = 1000
)

const (
	op    = "budget"
	ratio = 100 // Real files compress to a twentieth at best.
)

// The refusals that do not depend on the size of the input.
var (
	ErrNesting error = fault.New(fault.Invalid, op, i18n.T("budget.nesting",
		"The content is nested more than {{.limit}} levels deep. Simplify its structure.", "limit", NestingMax))
	ErrAttributes error = fault.New(fault.Invalid, op, i18n.T("budget.attributes",
		"An element has more than {{.limit}} attributes. Save or export the file again.", "limit", i18n.Number(AttributesMax)))
)

// Allowance is what one input may cost. The functions below return one for an input of size bytes.
type Allowance struct {
	limit, spent int
	refusal      func(limit int) i18n.Text
}

// Repeated allows the bytes that references, aliases and includes repeat in a text.
func Repeated(size int) *Allowance { return &Allowance{limit: 64<<10 + 8*size, refusal: expands} }

// Converted allows the bytes of text and markup that are converted to articles, which is slow.
func Converted(size int) *Allowance { return &Allowance{limit: 4<<20 + ratio*size, refusal: expands} }

// Unpacked allows the bytes that a file is unpacked or expanded to.
func Unpacked(size int) *Allowance { return &Allowance{limit: 32<<20 + ratio*size, refusal: expands} }

// Drawn allows the memory for the pixels of a picture or the pages of a PDF.
func Drawn(size int) *Allowance { return &Allowance{limit: 128<<20 + ratio*size, refusal: expands} }

// Elements allows the blocks, cells and marks of a text.
func Elements(size int) *Allowance {
	return &Allowance{limit: min(10_000+size/2, ElementsMax), refusal: tooManyElements}
}

// Steps allows the work of a parser, in steps of about a nanosecond. Unlike a time, it gives the same result on every device.
func Steps(size int) *Allowance {
	return &Allowance{limit: 100_000_000 + 1000*size, refusal: tooMuchWork}
}

// Time is how long a parser may run whose steps cannot all be counted.
func Time(size int) time.Duration {
	return min(10*time.Second+time.Duration(size)*10*time.Microsecond, time.Minute)
}

// Limit returns the whole allowance.
func (a *Allowance) Limit() int { return a.limit }

// Spend counts a cost. Once the allowance is exceeded, it returns a [fault.Invalid] that names the limit.
func (a *Allowance) Spend(cost int) error {
	if a.spent = min(a.spent+min(cost, a.limit+1), a.limit+1); a.spent > a.limit {
		return fault.New(fault.Invalid, op, a.refusal(a.limit))
	}
	return nil
}

// SpendOnArchive counts the declared sizes of files in a ZIP archive, which package zip enforces when they are unpacked.
func (a *Allowance) SpendOnArchive(files []*zip.File) error {
	size := 0
	for _, file := range files {
		size += int(min(file.UncompressedSize64, math.MaxUint32))
	}
	return a.Spend(size)
}

// CheckElements refuses a document with more than ElementsMax elements.
func CheckElements(count int) error {
	return (&Allowance{limit: ElementsMax, refusal: tooManyElements}).Spend(count)
}

func expands(limit int) i18n.Text {
	return i18n.T("budget.expands",
		"The content expands to more than {{.limit}} kB, which is the limit for its size. Remove what it repeats, or use smaller parts.",
		"limit", i18n.Number(limit>>10))
}

func tooManyElements(limit int) i18n.Text {
	return i18n.T("budget.elements",
		"The content has more than {{.limit}} elements, such as table cells, which is the limit for its size. Simplify or split it.",
		"limit", i18n.Number(limit))
}

func tooMuchWork(limit int) i18n.Text {
	return i18n.T("budget.work",
		"The formatting takes more than {{.limit}} million steps to read, which is the limit for its size. Split it into shorter paragraphs.",
		"limit", i18n.Number(limit/1_000_000))
}
