package document

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/budget"
)

// reader holds the result of one call of Read, and what counts towards its limits.
type reader struct {
	Collection
	ctx                    context.Context
	files, pages, elements int
	included               int // the bytes that Confluence's includes have added to pages
	bitmaps                bitmaps
	unpacked               uint64
	archived, converted    *budget.Allowance
	exceeded               error // the first limit that ends the whole call
}

// Read converts the documents among the files and in the ZIP files among them. The paths in a ZIP file begin with its own path, unless
// it is the only file. A file that cannot be converted is listed in Skipped. The error is the context's, or a [fault.Invalid] that names
// an exceeded limit.
func Read(ctx context.Context, files []File) (*Collection, error) {
	size := 0
	for _, file := range files {
		size += len(file.Content)
	}
	if size > BytesMax {
		return nil, invalid(filesTooLarge)
	}
	r := &reader{ctx: ctx, bitmaps: bitmaps{done: map[string]File{}}, archived: budget.Unpacked(size), converted: budget.Converted(size)}
	r.readFolder(files, "", 0)
	if err := r.stopped(); err != nil {
		return nil, err
	}
	r.Pages = parentsFirst(r.Pages)
	return &r.Collection, nil
}

func (r *reader) stopped() error { return cmp.Or(r.exceeded, r.ctx.Err()) }

// spend counts a cost, and ends the whole call if that exceeds the allowance.
func (r *reader) spend(allowance *budget.Allowance, cost int) error {
	r.exceeded = cmp.Or(r.exceeded, allowance.Spend(cost))
	return r.stopped()
}

func (r *reader) skip(name string, err error) {
	r.Skipped = append(r.Skipped, Skipped{name, fault.MessageOf(err)})
}

// readFolder converts files that can link to each other. depth is the number of archives around them.
func (r *reader) readFolder(files []File, prefix string, depth int) {
	f := newFolder(files, prefix)
	f.bitmaps = &r.bitmaps
	if r.files += len(f.files); r.files > FilesMax {
		r.exceeded = invalid(tooManyFiles)
		return
	}
	documents := slices.DeleteFunc(slices.Clone(f.files), func(file File) bool { return f.isResource(file.Path) })
	failures := map[string]error{}
	for _, file := range documents {
		if r.stopped() != nil {
			return
		}
		if err := guarded(func() error { return r.readFile(f, file) }); err != nil {
			failures[file.Path] = err
		} else {
			f.used[file.Path] = true
		}
	}
	f.readHierarchy()
	r.removeSitePages(f)
	f.distinguishTitles()
	f.completeConfluencePages()
	for _, d := range f.drafts { // A page's body is gone once it has been written.
		d.sections = d.indexSections()
	}
	for _, d := range f.drafts {
		if r.stopped() != nil {
			return
		}
		f.resolve(d)
		d.reportUnconverted(failures)
		if err := guarded(d.write); err != nil {
			r.skip(d.Path, err)
			continue
		}
		d.reportMissing()
		d.HasUnknownReaders = d.fromConfluence || d.isStorage
		r.Pages = append(r.Pages, d.Page)
	}
	for _, file := range f.files {
		switch {
		case f.used[file.Path] || r.stopped() != nil:
		case failures[file.Path] == nil:
			if !f.isDecoration(file.Path) {
				r.skip(file.Path, invalid(unused))
			}
		case extension(file.Path) != ".zip" || isPointer(file.Content):
			r.skip(file.Path, failures[file.Path])
		case len(f.files) == 1: // An archive waits until here, because one that a page links to is an attachment.
			r.readArchive(file, prefix, depth+1)
		default:
			r.readArchive(file, file.Path, depth+1)
		}
	}
}

// reportUnconverted says why a linked document is an attachment, and not a page.
func (d *draft) reportUnconverted(failures map[string]error) {
	for _, file := range d.Files {
		if err := failures[file.Path]; err != nil && among(extension(file.Path), ".docx .html .htm "+markdownExtensions) {
			d.warn(onlyAttached(path.Base(file.Path), fault.MessageOf(err)))
		}
	}
}

// guarded turns a parser's panic into an error, so that one odd document does not end the import of the others.
func guarded(convert func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fault.New(fault.Internal, "document.Read", conversionFailed(fmt.Sprint(cause)))
		}
	}()
	return convert()
}

var (
	htmlStart  = regexp.MustCompile(`(?is)^\s*(<\?xml.*?>\s*|<!--.*?-->\s*)*<(!doctype html|html)`)
	mimeHeader = regexp.MustCompile(`(?im)^MIME-Version:`)
)

// readFile adds a file's pages to the folder. Among the extensions of documents the content decides, because a .doc can be of any format.
func (r *reader) readFile(f *folder, file File) error {
	d := newDraft(file.Path)
	var err error
	switch kind := extension(file.Path); {
	case path.Base(file.Path) == "entities.xml" && bytes.Contains(beginning(file.Content), []byte("<hibernate-generic")):
		return r.readSpace(f, file)
	case isPointer(file.Content):
		return invalid(onlyPointer(path.Base(file.Path)))
	case isTemplate(file):
		return invalid(siteTemplate)
	case isStoragePage(file):
		err = d.readStoragePage(d.decode(file.Content, declaredCharset(file.Content)))
	case !among(kind, ".docx .docm .dotx .doc .mht .mhtml .html .htm .xhtml .txt .text "+markdownExtensions):
		return unsupported(file)
	case len(file.Content) == 0 && kind != ".md":
		return invalid(empty)
	case bytes.HasPrefix(file.Content, []byte("PK\x03\x04")):
		err = r.readWord(d, file.Content)
	case among(kind, ".doc .docx .mht .mhtml") && mimeHeader.Match(beginning(file.Content)):
		err = d.readWebArchive(f, file.Content)
	case isBinary(file.Content):
		return unsupported(file)
	case len(file.Content) > MarkupBytesMax:
		return invalid(documentTooLarge)
	case among(kind, ".txt .text"):
		text := d.decode(file.Content, "")
		if wikiHeading.MatchString(text) {
			d.warn(wikiMarkup)
		}
		err = d.readText(text)
	case among(kind, markdownExtensions):
		err = d.readMarkdown(f, d.decode(file.Content, ""))
	default:
		text := d.decode(file.Content, declaredCharset(file.Content))
		if !among(kind, ".html .htm .xhtml") && !htmlStart.MatchString(text) {
			return invalid(damaged)
		}
		err = d.readHTML(f, text)
	}
	if err != nil {
		return err
	}
	return r.addPage(f, d)
}

// addPage simplifies a page and makes it a target for links. An empty page is kept only if it has a title or stands for a folder.
func (r *reader) addPage(f *folder, d *draft) error {
	if err := checkAddresses(d.body); err != nil {
		return err
	}
	d.simplify()
	size := 0
	for node := range d.body.Descendants() {
		r.elements++
		if isText(node) {
			size += len(node.Data)
		}
	}
	switch {
	case size > TextBytesMax:
		return invalid(documentTooLarge)
	case listDepth(d.body) > ListNestingMax:
		return invalid(tooDeep)
	case isBlank(d.body) && d.Title == "" && !f.folders[fold(stem(d.Path))]:
		return invalid(empty)
	}
	if r.pages++; r.pages > PagesMax || r.elements > TotalElementsMax {
		r.exceeded = invalid(tooManyPages)
	}
	if err := cmp.Or(checkAddresses(d.body), r.spend(r.converted, size)); err != nil {
		return err
	}
	d.chooseTitle()
	f.addPage(d)
	return nil
}

// checkAddresses refuses a page whose links repeat long addresses. A source can state one once, and use it for any number of links.
func checkAddresses(body *html.Node) error {
	seen, distinct, repeated := map[string]bool{}, 0, 0
	for node := range body.Descendants() {
		if address := attribute(node, "href"); isText(node) {
			distinct += len(node.Data)
		} else if seen[address] {
			repeated += len(address)
		} else {
			seen[address], distinct = true, distinct+len(address)
		}
		if repeated > MarkupBytesMax {
			break
		}
	}
	return budget.Converted(distinct).Spend(repeated)
}

func extension(name string) string { return strings.ToLower(path.Ext(name)) }

func stem(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }

// beginning returns the part of a file that says what it is.
func beginning(content []byte) []byte { return content[:min(len(content), 4096)] }

// parentsFirst puts each page after its parent. It clears a parent that is missing or forms a cycle.
func parentsFirst(pages []Page) (ordered []Page) {
	waiting, placed := map[string]*Page{}, map[string]*Page{}
	for at := range pages {
		waiting[pages[at].Path] = &pages[at]
	}
	var place func(name string)
	place = func(name string) {
		page := waiting[name]
		if page == nil {
			return
		}
		delete(waiting, name)
		place(page.Parent)
		if placed[page.Parent] == nil {
			page.Parent = ""
		}
		placed[name], ordered = page, append(ordered, *page)
	}
	for _, page := range pages {
		place(page.Path)
	}
	return ordered
}
