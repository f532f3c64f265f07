package api

import (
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

// pdfFiles prints the attachments of a record's PDF, each picture at most once.
type pdfFiles struct {
	services  *Services
	document  *pdf.Document
	localizer Localizer
	files     []attachment.File
	printed   map[record.ID]bool
}

// newPDFFiles collects the attachments of the records. The files of internal notes are included only if notes is true.
func newPDFFiles(v *Services, p *pdf.Document, records []*record.State, localizer Localizer, notes bool) *pdfFiles {
	f := &pdfFiles{services: v, document: p, localizer: localizer, printed: map[record.ID]bool{}}
	for _, state := range records {
		if notes {
			f.files = append(f.files, attachment.Of(state)...)
		} else {
			f.files = append(f.files, entryfile.Of(state).WithoutNotes()...)
		}
	}
	return f
}

// printPictures prints those of the wanted files that are pictures and have not been printed yet.
func (f *pdfFiles) printPictures(wanted []EntryFile) {
	var pictures []pdf.Picture
	for _, file := range f.files {
		isWanted := slices.ContainsFunc(wanted, func(other EntryFile) bool { return other.Item == file.ID.String() })
		isPrintable := attachment.IsSafeImage(file.Media) && file.Size <= pdfPictureBytesMax
		if isWanted && isPrintable && !f.printed[file.ID] && len(f.printed) < pdfPicturesMax {
			f.printed[file.ID] = true
			pictures = append(pictures, f.services.Picture(&file, file.Name, f.localizer))
		}
	}
	f.document.Pictures(pictures)
}

// printNames lists all files by name under a heading. It prints nothing if there are none.
func (f *pdfFiles) printNames() {
	if len(f.files) > 0 {
		f.document.Heading(f.localizer.Text(i18n.T("api.attachments", "Attachments")))
	}
	for _, file := range f.files {
		f.document.Note(file.Name)
	}
}
