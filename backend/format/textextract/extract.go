// Package textextract extracts the words of a file, so that it can be searched. Order and layout are not preserved.
package textextract

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"regexp"
	"strings"
	"time"

	"holdfast/backend/format/mail"
	"holdfast/backend/format/markdown"
)

// BytesMax bounds how much is extracted from a file, including everything nested in it.
const BytesMax = 32 << 20

// depthMax bounds the nesting of files, such as a document in a ZIP in a forwarded mail in a mail.
const depthMax = 5

// Reader extracts text from one file at a time. The zero value is ready to use; it is not safe for concurrent use. The first PDF costs
// a few seconds and about 300 MB, which Close frees.
type Reader struct{ pdf pdfEngine }

// Close frees the PDF engine.
func (r *Reader) Close() error { return r.pdf.close() }

// Words returns the text of a text file, web page, mail, PDF, office document or ZIP, including that of nested files. complete is false
// if text may have been missed: in an image, a scanned page, an old office format, a password-protected file, or beyond BytesMax.
func (r *Reader) Words(ctx context.Context, content []byte) (words string, complete bool) {
	t := &extraction{pdf: &r.pdf, bytesLeft: BytesMax, size: len(content)}
	t.addFile(ctx, "", content, 0)
	return t.words.String(), !t.partial
}

// TextBytesMax bounds the result of Text, which is then about 700 pages.
const TextBytesMax = 2 << 20

// Text is like Words, but returns only what a reader of the file sees, without markup, metadata or pictures. Words are separated by single
// spaces, and those beyond TextBytesMax are left out.
func (r *Reader) Text(ctx context.Context, content []byte) string {
	t := &extraction{pdf: &r.pdf, bytesLeft: BytesMax, size: len(content), visibleOnly: true}
	t.addFile(ctx, "", content, 0)
	var text []byte
	for word := range strings.FieldsSeq(strings.ReplaceAll(t.words.String(), "\u00ad", "")) { // soft hyphens are invisible
		if text = append(append(text, word...), ' '); len(text) > TextBytesMax {
			break
		}
	}
	return strings.TrimSpace(strings.ToValidUTF8(string(text[:min(len(text), TextBytesMax)]), ""))
}

// extraction collects the text of one file.
type extraction struct {
	pdf         *pdfEngine
	words       strings.Builder
	bytesLeft   int           // bytes that may still be unpacked
	size        int           // of the outermost file
	pdfTime     time.Duration // that its PDFs have taken
	partial     bool
	visibleOnly bool // markup and metadata are left out
}

// add appends each text to the extracted text, on a line of its own.
func (e *extraction) add(texts ...string) {
	for _, text := range texts {
		e.words.WriteString(text)
		e.words.WriteByte('\n')
	}
}

var mailHead = regexp.MustCompile(`(?i)\A(?:[!-9;-~]+:.*\n(?:[ \t].*\n)*)*?(?:mime-version|content-type|message-id):`)

// addFile adds a file's name and text, detecting its format from the content and descending into archives, mails and PDFs. It marks the
// extraction as partial if the format cannot be read fully or a limit is reached.
func (e *extraction) addFile(ctx context.Context, name string, content []byte, depth int) {
	e.add(name)
	if depth > depthMax || e.bytesLeft <= 0 || ctx.Err() != nil {
		e.partial = true
		return
	}
	switch packed, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); {
	case bytes.HasPrefix(content, compoundFileMagic): // A ZIP inside it, such as a theme, would pass for the whole file.
		e.addCompoundFile(ctx, content, depth)
	case err == nil:
		e.addArchive(ctx, packed, depth)
	case isPDF(content):
		e.addPDF(ctx, content, depth)
	case mailHead.Match(content[:min(len(content), 64<<10)]):
		if !e.visibleOnly {
			e.add(decodeText(content)...)
		}
		e.addMail(ctx, mail.Read(content), depth)
	case e.visibleOnly:
		for _, text := range decodeText(content) {
			e.add(visibleText(text))
		}
	default:
		texts := decodeText(content)
		for _, text := range texts {
			e.add(textVariants(name, text)...)
		}
		e.partial = e.partial || len(texts) == 0
	}
}

// addArchive adds the text of every file in a ZIP archive, which includes office documents, and marks the result as partial if one cannot
// be read. depth is the archive's nesting level.
func (e *extraction) addArchive(ctx context.Context, packed *zip.Reader, depth int) {
	office := isOffice(packed)
	for _, file := range packed.File {
		isText := office && officeTextPart.MatchString(file.Name)
		if e.visibleOnly && office && !isText && !strings.Contains(file.Name, "/embeddings/") {
			continue
		}
		content, err := readZipEntry(file, e.bytesLeft)
		e.partial = e.partial || err != nil
		if isText {
			text, err := officeText(content)
			e.add(text)
			e.partial = e.partial || err != nil
		}
		if isText && e.visibleOnly {
			e.bytesLeft -= len(content)
			continue
		}
		e.addNested(ctx, file.Name, content, depth)
	}
}

// readZipEntry unpacks a file, silently cutting it off at bytesMax.
func readZipEntry(file *zip.File, bytesMax int) ([]byte, error) {
	part, err := file.Open()
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(part, int64(bytesMax)))
	return content, errors.Join(err, part.Close())
}

// addNested extracts a file that was contained in another, charging it to the size limit.
func (e *extraction) addNested(ctx context.Context, name string, content []byte, depth int) {
	e.bytesLeft -= len(content)
	e.addFile(ctx, name, content, depth+1)
}

// addCompoundFile adds an Outlook message, or what can be guessed of an old Office document. The mail reader skips most properties of a
// message, so the extraction counts as partial for both.
func (e *extraction) addCompoundFile(ctx context.Context, content []byte, depth int) {
	if message, _, err := mail.ReadFile(content); err == nil {
		e.addMail(ctx, message, depth)
	} else if e.visibleOnly {
		e.add(latinPhrases(decodeAllWays(content))...)
	}
	if !e.visibleOnly {
		e.add(decodeAllWays(content)...)
	}
	e.partial = true
}

// addMail adds a mail's decoded subject, names and text, and the text of its attachments.
func (e *extraction) addMail(ctx context.Context, message *mail.Mail, depth int) {
	e.add(message.Subject, message.From.Name, markdown.Unescape(message.Text))
	for _, other := range message.Others {
		e.add(other.Name)
	}
	for _, file := range message.Files {
		e.addNested(ctx, file.Name, file.Content, depth)
	}
	e.partial = e.partial || message.Partial
}
