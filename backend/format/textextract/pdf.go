package textextract

import (
	"bytes"
	"context"
	"io"
	"runtime"
	"strings"
	"time"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/responses"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"holdfast/backend/format/budget"
)

// isPDF reports whether the PDF signature occurs in the first 1,024 bytes.
func isPDF(content []byte) bool {
	return bytes.Contains(content[:min(len(content), 1024)], []byte("%PDF-"))
}

// pdfEngine runs PDFium as WebAssembly, without access to files or the network.
type pdfEngine struct {
	pool      pdfium.Pool
	memoryMax int // for the next instance
}

// instance returns a PDFium instance, compiling the sandboxed engine on first use. The caller must close it.
func (e *pdfEngine) instance(ctx context.Context) (_ pdfium.Pdfium, err error) {
	if e.pool == nil {
		sandbox := wazero.NewRuntimeConfig().
			WithCoreFeatures(api.CoreFeaturesV2 | experimental.CoreFeaturesExceptionHandling).
			WithCloseOnContextDone(true)
		allocating := experimental.WithMemoryAllocator(context.WithoutCancel(ctx), e)
		e.pool, err = webassembly.Init(webassembly.Config{
			Context:  experimental.WithCompilationWorkers(allocating, runtime.GOMAXPROCS(0)),
			MaxTotal: 1, RuntimeConfig: sandbox, FSConfig: wazero.NewFSConfig(), Stdout: io.Discard, Stderr: io.Discard,
		})
		if err != nil {
			return nil, err
		}
	}
	return e.pool.GetInstanceWithContext(ctx)
}

// close frees the engine if it was started. A later read starts it again.
func (e *pdfEngine) close() error {
	if e.pool == nil {
		return nil
	}
	pool := e.pool
	e.pool = nil
	return pool.Close()
}

// pdfContent is what was extracted from a PDF, even if extraction ended early.
type pdfContent struct {
	texts    []string
	metadata []string
	bytes    int
	partial  bool // a page has content but no text, or an embedded file cannot be extracted
	files    []responses.Attachment
	took     time.Duration // without starting the engine
}

// read extracts the text and embedded files of a PDF, giving up after timeMax or bytesMax. It returns what it has extracted even
// with an error.
func (e *pdfEngine) read(ctx context.Context, file []byte, bytesMax int, timeMax time.Duration) (content pdfContent, err error) {
	reader, err := e.instance(ctx)
	if err != nil {
		return content, err
	}
	defer func(began time.Time) { content.took = time.Since(began) }(time.Now())
	ctx, cancel := context.WithTimeout(ctx, timeMax)
	defer cancel()
	killed := make(chan struct{})
	stopKill := context.AfterFunc(ctx, func() {
		_ = reader.Kill() // the interrupted call reports the error
		close(killed)
	})
	err = content.readDocument(reader, file, bytesMax)
	if !stopKill() {
		<-killed
		return content, ctx.Err()
	}
	_ = reader.Close() // its memory is freed even if this fails
	return content, err
}

// addText collects a text and counts its bytes towards the size limit.
func (c *pdfContent) addText(text string) {
	c.texts = append(c.texts, text)
	c.bytes += len(text)
}

// readDocument collects a PDF's metadata, the text of its pages and its embedded files. It returns io.ErrShortBuffer once bytesMax is
// exceeded.
func (c *pdfContent) readDocument(reader pdfium.Pdfium, file []byte, bytesMax int) error {
	opened, err := reader.OpenDocument(&requests.OpenDocument{File: &file})
	if err != nil {
		return err
	}
	// it fails if there is no metadata
	if properties, err := reader.GetMetaData(&requests.GetMetaData{Document: opened.Document}); err == nil {
		for _, property := range properties.Tags {
			c.metadata = append(c.metadata, property.Value)
			c.bytes += len(property.Value)
		}
	}
	pages, err := reader.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: opened.Document})
	if err != nil {
		return err
	}
	for index := range pages.PageCount {
		if c.bytes > bytesMax {
			return io.ErrShortBuffer
		}
		page := requests.Page{ByIndex: &requests.PageByIndex{Document: opened.Document, Index: index}}
		if err := c.readPage(reader, page, bytesMax); err != nil {
			return err
		}
	}
	return c.readFiles(reader, opened.Document, bytesMax)
}

// hyphenAtLineEnd is what PDFium puts where a hyphen ends a line. It may belong to the word, as in a double name, or not.
const hyphenAtLineEnd = "\x02"

// readPage adds a page's text and annotations; words hyphenated at a line end are added both with and without the hyphen. A page with
// content but no text, such as a scan, sets partial.
func (c *pdfContent) readPage(reader pdfium.Pdfium, page requests.Page, bytesMax int) error {
	shown, err := reader.GetPageText(&requests.GetPageText{Page: page})
	if err != nil {
		return err
	}
	text := strings.ReplaceAll(shown.Text, "\ufffe", hyphenAtLineEnd)
	c.addText(strings.ReplaceAll(text, hyphenAtLineEnd, ""))
	if strings.Contains(text, hyphenAtLineEnd) {
		c.addText(strings.ReplaceAll(text, hyphenAtLineEnd, "-"))
	}
	if strings.TrimSpace(text) == "" {
		objects, err := reader.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: page})
		if err != nil {
			return err
		}
		c.partial = c.partial || objects.Count > 0
	}
	return c.readAnnotations(reader, page, bytesMax)
}

// readAnnotations adds comments, their authors and the values of form fields.
func (c *pdfContent) readAnnotations(reader pdfium.Pdfium, page requests.Page, bytesMax int) error {
	all, err := reader.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil || all.Count == 0 {
		return err
	}
	for index := range all.Count {
		if c.bytes > bytesMax { // Any number of annotations can share one long text.
			return io.ErrShortBuffer
		}
		entry, err := reader.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: page, Index: index})
		if err != nil {
			return err
		}
		for _, key := range []string{"Contents", "T"} {
			if value, err := reader.FPDFAnnot_GetStringValue(
				&requests.FPDFAnnot_GetStringValue{Annotation: entry.Annotation, Key: key},
			); err == nil {
				c.addText(value.Value)
			}
		}
	}
	form, err := reader.GetForm(&requests.GetForm{Page: page})
	if err != nil {
		return err
	}
	for _, field := range form.Fields {
		c.addText(strings.Join(field.Values, "\n"))
		if field.Value != nil {
			c.addText(*field.Value)
		}
	}
	return nil
}

// readFiles appends the PDF's embedded files to c.files, and marks c as partial if one is empty. It fails with io.ErrShortBuffer once
// the files and the content already read exceed bytesMax.
func (c *pdfContent) readFiles(reader pdfium.Pdfium, document references.FPDF_DOCUMENT, bytesMax int) error {
	all, err := reader.FPDFDoc_GetAttachmentCount(&requests.FPDFDoc_GetAttachmentCount{Document: document})
	if err != nil {
		return err
	}
	for index := range all.AttachmentCount {
		entry, err := reader.FPDFDoc_GetAttachment(&requests.FPDFDoc_GetAttachment{Document: document, Index: index})
		if err != nil {
			return err
		}
		name, err := reader.FPDFAttachment_GetName(&requests.FPDFAttachment_GetName{Attachment: entry.Attachment})
		if err != nil {
			return err
		}
		file, err := reader.FPDFAttachment_GetFile(&requests.FPDFAttachment_GetFile{Attachment: entry.Attachment})
		if err != nil {
			return err
		}
		if bytesMax -= len(file.Contents); bytesMax < c.bytes {
			return io.ErrShortBuffer
		}
		c.partial = c.partial || len(file.Contents) == 0
		c.files = append(c.files, responses.Attachment{Name: name.Name, Content: file.Contents})
	}
	return nil
}

// addPDF adds the text of a PDF and of the files embedded in it. Any failure marks the extraction as partial.
func (e *extraction) addPDF(ctx context.Context, file []byte, depth int) {
	timeLeft := budget.Time(e.size) - e.pdfTime
	if timeLeft <= 0 {
		e.partial = true
		return
	}
	e.pdf.memoryMax = min(budget.Drawn(e.size).Limit(), pdfMemoryMax)
	content, err := e.pdf.read(ctx, file, e.bytesLeft, timeLeft)
	e.pdfTime += content.took
	if !e.visibleOnly {
		e.add(content.metadata...)
	}
	e.add(content.texts...)
	e.bytesLeft -= content.bytes
	e.partial = e.partial || err != nil || content.partial
	for _, attached := range content.files {
		e.addNested(ctx, attached.Name, attached.Content, depth)
	}
}
