package print

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// Pictures beyond these limits are listed by name instead of being printed.
const (
	pdfPicturesMax     = 30
	pdfPictureBytesMax = 25 << 20
)

// Attachments prints the attachments of a record's PDF, each picture at most once.
type Attachments struct {
	printer   *Printer
	document  *pdf.Document
	localizer site.Localizer
	Files     []attachment.File
	printed   map[record.ID]bool
}

// Attachments collects the attachments of the records. The files of internal notes are included only if notes is true.
func (v *Printer) Attachments(p *pdf.Document, records []*record.State, localizer site.Localizer, notes bool) *Attachments {
	f := &Attachments{printer: v, document: p, localizer: localizer, printed: map[record.ID]bool{}}
	for _, state := range records {
		state = v.WithoutEarlierVersions(state)
		if own := v.Presenter(state.Kind).PDFFiles; own != nil {
			f.Files = append(f.Files, own(state)...)
		} else if notes {
			f.Files = append(f.Files, entryfile.Of(state).Current()...)
		} else {
			f.Files = append(f.Files, entryfile.Of(state).WithoutNotes()...)
		}
	}
	return f
}

// printPictures prints those of the wanted files that are pictures and have not been printed yet.
func (f *Attachments) printPictures(wanted []site.EntryFile) {
	var pictures []pdf.Picture
	for _, file := range f.Files {
		isWanted := slices.ContainsFunc(wanted, func(other site.EntryFile) bool { return other.Item == file.ID.String() })
		if isWanted && f.claim(&file) {
			pictures = append(pictures, f.printer.Picture(&file, file.Name, f.localizer))
		}
	}
	f.document.Pictures(pictures)
}

// IsPrinted reports whether a file has been printed as a picture.
func (f *Attachments) IsPrinted(file record.ID) bool { return f.printed[file] }

// claim reports whether a file is a picture that may still be printed, and if so counts it as printed.
func (f *Attachments) claim(file *attachment.File) bool {
	if !attachment.IsSafeImage(file.Media) || file.Size > pdfPictureBytesMax || f.printed[file.ID] || len(f.printed) >= pdfPicturesMax {
		return false
	}
	f.printed[file.ID] = true
	return true
}

// PrintText prints a Markdown text with its pictures in their places. One that is not among f.Files is only named.
func (f *Attachments) PrintText(text string) { f.printMarkdown(text, true) }

var attachmentHolder = regexp.MustCompile(`/records/([0-9a-f-]{36})/attachments/`)

// PrintProcedure prints the Markdown of a runbook or plan. It also shows pictures of other records, if every agent can read those. breaks
// keeps single line breaks.
func (f *Attachments) PrintProcedure(text string, breaks bool) {
	for _, match := range attachmentHolder.FindAllStringSubmatch(text, pdfPicturesMax) {
		id, _ := uuid.Parse(match[1]) // an invalid id names no record
		holder := f.printer.Desk.Records().Get(id)
		if holder != nil && holder.Space == record.Organisation && holder.RestrictedTo() == (record.ID{}) {
			f.Files = append(f.Files, entryfile.Of(holder).WithoutNotes()...)
		}
	}
	f.printMarkdown(text, breaks)
}

func (f *Attachments) printMarkdown(text string, breaks bool) {
	f.document.MarkdownWithPictures(text, breaks, func(address string) *pdf.Picture {
		for _, file := range f.Files {
			if strings.HasSuffix(address, "/attachments/"+file.ID.String()+"/content") && f.claim(&file) {
				picture := f.printer.Picture(&file, file.Name, f.localizer)
				return &picture
			}
		}
		return nil
	})
}

// printRemaining lists the files that have not been printed yet under a heading, if there are any. With showsPictures, those that are
// pictures are shown instead of being named.
func (f *Attachments) printRemaining(showsPictures bool) {
	if len(f.printed) < len(f.Files) {
		f.document.Heading(f.localizer.Text(i18n.T("api.attachments", "Attachments")))
	}
	if showsPictures {
		f.printPictures(site.EntryFiles(f.Files))
	}
	for _, file := range f.Files {
		if !f.printed[file.ID] {
			f.document.Note(file.Name)
		}
	}
}

// Picture loads an attached image for a PDF. If the file is not on this device, it returns only a caption that says so.
func (v *Printer) Picture(file *attachment.File, caption string, localizer site.Localizer) pdf.Picture {
	content, err := v.Files.Open(file.Blob)
	if err == nil {
		defer content.Close()
		if all, err := io.ReadAll(content); err == nil {
			return pdf.Picture{Content: all, Caption: caption}
		}
	}
	return pdf.Picture{Caption: localizer.Text(i18n.T("api.pictureMissing", "{{.caption}} (not on this device)", "caption", caption))}
}
