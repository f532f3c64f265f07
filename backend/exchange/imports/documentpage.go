package imports

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"mime"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

// The values of ImportPage.Outcome.
const (
	outcomeCreate = "create"
	outcomeUpdate = "update"
	outcomeSkip   = "skip"
	outcomeFail   = "fail"
)

// pageBytesMax keeps a page editable: one edit carries both the old and the new text.
const pageBytesMax = 350 << 10

// The reasons for skipping a page.
var (
	pageExists     = i18n.T("imports.pageExists", "The page has already been imported.")
	pageEdited     = i18n.T("imports.pageEdited", "The page was edited or archived in Holdfast and is not overwritten. Correct it there.")
	pageRestricted = i18n.T("imports.pageRestricted", "The page is restricted at its source. Once imported, every agent can read it.")
	pageExposed    = i18n.T(
		"imports.pageExposed",
		"The page is restricted at its source, but every agent can read the version that was imported earlier. Remove that if they must not.",
	)
)

// page is a converted document and what the import does with it.
type page struct {
	ImportPage
	source  *document.Page
	number  int // counted from 1
	version pagematch.Page
	files   []pageFile
	fileIDs map[string]record.ID // by path

	isLeftOut bool

	id      record.ID
	exists  bool
	holder  record.ID // the article to which the files are attached
	address string    // empty if the page neither exists nor is imported
	text    string
}

type pageFile struct {
	attachment.File
	content []byte
}

// newPage returns a page without an id. It has an outcome only if it cannot be imported.
func newPage(converted *document.Page, number int, options *ImportDocuments) *page {
	source := new(*converted)
	if title := options.PageAnswers["title:"+source.Path]; title != "" {
		source.Rename(title)
	}
	p := &page{source: source, number: number, fileIDs: map[string]record.ID{}, ImportPage: ImportPage{
		Path: source.Path, Title: source.Title, Restricted: source.Restricted, Warnings: source.Warnings,
	}}
	p.isLeftOut = options.PageAnswers["page:"+p.Path] == "skip"
	for _, each := range source.Files {
		file := describeFile(each)
		p.fileIDs[each.Path] = file.ID
		if !p.hasFile(file.ID) {
			p.files = append(p.files, pageFile{file, each.Content})
		}
	}
	text := p.provisionalText(source, options.Kind)
	p.version = pagematch.New(options.Kind, p.Path, p.Title, withoutAddresses(text))
	if len(options.PageAnswers) > 0 { // The id is independent of the answers, so that every device recognises the same file.
		p.version.ID = pagematch.New(options.Kind, p.Path, converted.Title, withoutAddresses(p.provisionalText(converted, options.Kind))).ID
	}
	switch {
	case p.isLeftOut:
		p.Warnings = nil
		p.settle(outcomeSkip, i18n.T("imports.pageLeftOut", "You left the page out."))
	case p.Restricted && !options.ImportsRestricted:
		p.settle(outcomeSkip, pageRestricted)
	case len(text) > pageBytesMax || len(p.files) > limit.AttachmentsMax:
		p.settle(outcomeFail, pageTooLarge)
	case p.Restricted:
		p.warn(pageRestricted)
	}
	return p
}

// provisionalText returns the Markdown of a document before the pages have their addresses.
func (p *page) provisionalText(source *document.Page, kind string) string {
	text := source.Markdown(func(string) string { return knowledge.AddressPrefix + record.ID{}.String() }, p.fileAddress)
	if kind == ImportRunbook {
		return markdown.ForFile(text)
	}
	return text
}

var pageTooLarge = i18n.T(
	"imports.pageTooLarge", "A page can have up to {{.size}} KiB of text and {{.files}} files. Split the document and import its parts.",
	"size", pageBytesMax>>10, "files", limit.AttachmentsMax,
)

// describeFile derives an attachment's id from its name and content, so that a later import attaches only what has changed.
func describeFile(file document.File) attachment.File {
	name, blob := attachment.SanitiseName(file.Path), sha256.Sum256(file.Content)
	media := http.DetectContentType(file.Content)
	if named := mime.TypeByExtension(path.Ext(name)); !attachment.IsSafeImage(media) && !attachment.IsSafeImage(named) {
		media = cmp.Or(named, media)
	}
	return attachment.File{
		ID: attachment.ImportedID(blob, name), Blob: blob, Name: name, Size: int64(len(file.Content)),
		Media: attachment.NormaliseMediaType(media),
	}
}

func (p *page) hasFile(id record.ID) bool {
	return slices.ContainsFunc(p.files, func(file pageFile) bool { return file.ID == id })
}

func (p *page) fileAddress(path string) string { return attachment.Path(p.holder, p.fileIDs[path]) }

var assignedAddress = regexp.MustCompile(
	`(?:/api/v1/records/|` + knowledge.AddressPrefix + `)[0-9a-f-]{36}|` + regexp.QuoteMeta(site.RunbookAddressPrefix) + `[\w%.+-]+`,
)

// withoutAddresses removes the parts of a text that depend on where its page and the linked ones are stored.
func withoutAddresses(text string) string {
	return strings.TrimSpace(assignedAddress.ReplaceAllString(text, ""))
}

// writeText sets the page's Markdown, with links to the other pages.
func (p *page) writeText(byPath map[string]*page) {
	var missing []string
	p.text = p.source.Markdown(func(path string) string {
		address := cmp.Or(byPath[path], &page{}).address
		if address == "" && !slices.Contains(missing, path) {
			missing = append(missing, path)
			p.warn(i18n.T("imports.linkNotImported", "The linked page {{.path}} is not imported.", "path", path))
		}
		return address
	}, p.fileAddress)
}

func (p *page) settle(outcome string, reason i18n.Text) { p.Outcome, p.Reason = outcome, &reason }

func (p *page) isStored() bool { return p.Outcome == outcomeCreate || p.Outcome == outcomeUpdate }

func (p *page) warn(warning i18n.Text) { p.Warnings = append(p.Warnings, warning) }

func (p *page) warnOfNamesake(title string) {
	p.warn(i18n.T(
		"imports.pageNamesake", "The existing page “{{.title}}” has the same title or file name, but may be another document.",
		"title", title,
	))
}

// The budgets of one preview, in bytes.
const (
	previewTextBytes    = 2 << 20
	previewPictureBytes = 6 << 20
)

// renderPreviews gives the first pages their HTML. It contains the pictures, because a dry run stores none.
func renderPreviews(pages []*page) {
	renderer, textRoom, pictureRoom := markdown.NewForRecords(), previewTextBytes, previewPictureBytes
	for _, p := range pages {
		if !p.isStored() || textRoom <= 0 {
			continue
		}
		html := renderer.HTML(p.text)
		textRoom -= len(html)
		var sources []string
		for _, file := range p.files {
			stored, inline := ` src="`+attachment.Path(p.holder, file.ID)+`"`, ""
			size := strings.Count(html, stored) * len(file.content)
			if size > 0 && size <= pictureRoom && attachment.IsShownInText(file.Media) {
				pictureRoom -= size
				inline = ` src="data:` + file.Media + ";base64," + base64.StdEncoding.EncodeToString(file.content) + `"`
			}
			sources = append(sources, stored, inline)
		}
		p.HTML = strings.NewReplacer(sources...).Replace(html)
	}
}
