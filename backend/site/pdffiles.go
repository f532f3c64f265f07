package site

import (
	"regexp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
)

// Pictures beyond these limits are listed by name instead of being printed.
const (
	pdfPicturesMax     = 30
	pdfPictureBytesMax = 25 << 20
)

// PDFFiles prints the attachments of a record's PDF, each picture at most once.
type PDFFiles struct {
	services  *Services
	document  *pdf.Document
	localizer Localizer
	Files     []attachment.File
	printed   map[record.ID]bool
}

// NewPDFFiles collects the attachments of the records. The files of internal notes are included only if notes is true.
func NewPDFFiles(v *Services, p *pdf.Document, records []*record.State, localizer Localizer, notes bool) *PDFFiles {
	f := &PDFFiles{services: v, document: p, localizer: localizer, printed: map[record.ID]bool{}}
	for _, state := range records {
		if notes {
			f.Files = append(f.Files, attachment.Of(state)...)
		} else {
			f.Files = append(f.Files, entryfile.Of(state).WithoutNotes()...)
		}
	}
	return f
}

// PrintPictures prints those of the wanted files that are pictures and have not been printed yet.
func (f *PDFFiles) PrintPictures(wanted []EntryFile) {
	var pictures []pdf.Picture
	for _, file := range f.Files {
		isWanted := slices.ContainsFunc(wanted, func(other EntryFile) bool { return other.Item == file.ID.String() })
		isPrintable := attachment.IsSafeImage(file.Media) && file.Size <= pdfPictureBytesMax
		if isWanted && isPrintable && !f.printed[file.ID] && len(f.printed) < pdfPicturesMax {
			f.printed[file.ID] = true
			pictures = append(pictures, f.services.Picture(&file, file.Name, f.localizer))
		}
	}
	f.document.Pictures(pictures)
}

// embeddedPicture matches a Markdown image that shows an attachment, and captures the attachment's id.
var embeddedPicture = regexp.MustCompile(`!\[(?:\\.|[^\]\\])*\]\(/api/v1/records/[0-9a-f-]+/attachments/([0-9a-f-]+)/content\)`)

// PrintText prints a Markdown text without the names of its embedded pictures, which are printed below it with a caption.
func (f *PDFFiles) PrintText(text string) {
	f.document.Markdown(embeddedPicture.ReplaceAllStringFunc(text, func(image string) string {
		id := embeddedPicture.FindStringSubmatch(image)[1]
		if slices.ContainsFunc(f.Files, func(file attachment.File) bool { return file.ID.String() == id }) {
			return ""
		}
		return image
	}), true)
}

// PrintRemaining lists the files that have not been printed yet under a heading, if there are any. With showsPictures, those that are
// pictures are shown instead of being named.
func (f *PDFFiles) PrintRemaining(showsPictures bool) {
	if len(f.printed) < len(f.Files) {
		f.document.Heading(f.localizer.Text(i18n.T("api.attachments", "Attachments")))
	}
	if showsPictures {
		f.PrintPictures(EntryFiles(f.Files))
	}
	for _, file := range f.Files {
		if !f.printed[file.ID] {
			f.document.Note(file.Name)
		}
	}
}
