// Package textextract gives the words that a file holds, so that a name can be looked for in it. Their order and layout are not kept.
package textextract

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io"
	"regexp"
	"strings"

	"holdfast/backend/format/mail"
)

// BytesMax bounds what is read of a file, with all that is packed into it.
const BytesMax = 32 << 20

// depthMax bounds files within files: a document in a ZIP in a forwarded mail in a mail.
const depthMax = 5

// Reader reads one file after the other. Its zero value is ready; it is not safe for concurrent use. The first PDF costs some seconds and about 300 MB, which
// Close gives back.
type Reader struct{ pdf pdfEngine }

// Close lets go of what PDFs needed.
func (r *Reader) Close() error { return r.pdf.close() }

// Words gives the text of a text file, web page, mail, PDF, office document or ZIP, with that of the files in it. whole is false where there may be more: in a
// picture, a scanned page, an old office format, a file with a password, or past BytesMax.
func (r *Reader) Words(ctx context.Context, content []byte) (words string, whole bool) {
	t := &transcript{pdf: &r.pdf, room: BytesMax}
	t.file(ctx, "", content, 0)
	return t.words.String(), !t.partial
}

// transcript grows while one file is read.
type transcript struct {
	pdf     *pdfEngine
	words   strings.Builder
	room    int // bytes that may still be unpacked
	partial bool
}

func (t *transcript) add(texts ...string) {
	for _, text := range texts {
		t.words.WriteString(text)
		t.words.WriteByte('\n')
	}
}

var mailHead = regexp.MustCompile(`(?i)\A(?:[!-9;-~]+:.*\n(?:[ \t].*\n)*)*?(?:mime-version|content-type|message-id):`)

func (t *transcript) file(ctx context.Context, name string, content []byte, depth int) {
	t.add(name)
	if depth > depthMax || t.room <= 0 || ctx.Err() != nil {
		t.partial = true
		return
	}
	if packed, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil {
		t.archive(ctx, packed, depth)
		return
	}
	switch {
	case isPDF(content):
		t.document(ctx, content, depth)
	case bytes.HasPrefix(content, compoundMark):
		t.add(stringsIn(content)...)
		t.partial = true
	case mailHead.Match(content[:min(len(content), 64<<10)]):
		t.mail(ctx, content, depth)
	default:
		text, plain := plainText(content)
		t.add(readings(name, text)...)
		t.partial = t.partial || !plain
	}
}

func (t *transcript) archive(ctx context.Context, packed *zip.Reader, depth int) {
	for _, file := range packed.File {
		content, err := unpacked(file, t.room)
		t.partial = t.partial || err != nil
		t.packed(ctx, file.Name, content, depth)
	}
}

func unpacked(file *zip.File, bytesMax int) ([]byte, error) {
	part, err := file.Open()
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(part, int64(bytesMax)))
	return content, errors.Join(err, part.Close())
}

// packed reads a file that came out of another.
func (t *transcript) packed(ctx context.Context, name string, content []byte, depth int) {
	t.room -= len(content)
	t.file(ctx, name, content, depth+1)
}

func (t *transcript) mail(ctx context.Context, content []byte, depth int) {
	source, _ := plainText(content)
	letter := mail.Read(content)
	t.add(source, letter.Subject, letter.From.Name, markdownEscape.ReplaceAllString(letter.Text, "$1"))
	for _, other := range letter.Others {
		t.add(other.Name)
	}
	for _, file := range letter.Files {
		t.packed(ctx, file.Name, file.Content, depth)
	}
	t.partial = t.partial || letter.Partial
}
