// Package document converts existing documents (Word, HTML, Markdown, text and Confluence exports) to the Markdown of records.
// It works in memory and fetches nothing.
//
// The reader of each format produces an HTML tree. That is reduced to what Markdown can express (simplify.go), its links are resolved
// among the other files (links.go), and it is written as Markdown (write.go). The result is then compared with the source
// (completeness.go).
package document

import (
	"regexp"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/budget"
	"holdfast/backend/format/markdown"
)

// Beyond these limits, [Read] refuses all its files.
const (
	BytesMax         = 256 << 20 // of all given files together
	UnpackedBytesMax = 512 << 20 // of everything in their archives and Word files
	FilesMax         = 20_000    // including those in archives
	PagesMax         = 5_000
	TotalElementsMax = 3_000_000 // paragraphs, cells and pieces of text in all pages
)

// Beyond these limits, [Read] skips one file.
const (
	MarkupBytesMax    = 32 << 20           // of an HTML, Markdown or text file, or of an XML part of a Word file
	TextBytesMax      = 2 << 20            // of a page's text without markup and pictures
	ElementsMax       = budget.ElementsMax // tags or lines in a document
	NestingMax        = budget.NestingMax  // elements within each other
	ListNestingMax    = 24                 // lists and quotes within each other
	ArchiveNestingMax = 3                  // ZIP files within each other
)

// File is a file with its slash-separated path, relative to the chosen folder or archive.
type File struct {
	Path    string
	Content []byte
}

// Collection is the result of [Read]. A page comes after its parent.
type Collection struct {
	Pages   []Page
	Skipped []Skipped
}

// Skipped is a file that became neither a page nor a file of a page.
type Skipped struct {
	Path   string
	Reason i18n.Text
}

// Page is one converted document.
type Page struct {
	Path       string // unique in the collection, and the same when the source is read again
	Title      string
	Parent     string // the Path of the page above this one, or ""
	Labels     []string
	Restricted bool        // the source lets only some people read the page
	Files      []File      // pictures and attachments; the last element of a path is the file's name
	Warnings   []i18n.Text // what was not carried over

	// HasUnknownReaders says that the page comes from Confluence, whose permissions an export has only in part or not at all.
	HasUnknownReaders bool

	text       string
	references []reference
}

// Markdown returns the page's text without its title. pageAddress is called with the Path of each linked page, and fileAddress with the
// Path of each of the page's Files that the text shows or links to. A link to a page without an address becomes its label.
func (p *Page) Markdown(pageAddress, fileAddress func(path string) string) string {
	parts := strings.Split(p.text, delimiter)
	for at := 1; at < len(parts); at += 2 {
		index, err := strconv.Atoi(parts[at])
		if err != nil || index < 0 || index >= len(p.references) {
			continue
		}
		target := p.references[index]
		if target.page != "" {
			if target.address = pageAddress(target.page); target.address == "" {
				target.address = delimiter
			} else if target.section != "" {
				target.address += "#" + target.section
			}
		} else if target.file != "" {
			target.address = fileAddress(target.file)
		}
		link := markdown.Link("", strings.ReplaceAll(target.address, "|", "%7C"))
		parts[at] = link[len("[](") : len(link)-1]
	}
	return strings.ReplaceAll(linkWithoutTarget.ReplaceAllString(strings.Join(parts, ""), "$1"), delimiter, "")
}

// linkWithoutTarget matches a link whose label is text, code or a picture.
var linkWithoutTarget = regexp.MustCompile("\\[((?:`[^`\n]*`|" + `\\.|!\[(?:\\.|[^\[\]\n])*\]|[^\[\]\n])*)\]\(` + delimiter + `\)`)

// Rename gives the page another title, and removes a heading or bold line at its start that would repeat it.
func (p *Page) Rename(title string) {
	first, rest, _ := strings.Cut(p.text, "\n")
	if words := strings.Trim(first, "#*"); words != first && strings.EqualFold(markdown.Unescape(strings.TrimSpace(words)), title) {
		p.text = strings.TrimLeft(rest, "\n")
	}
	p.Title = title
}

// reference is the target of a link or picture. It is a page with an optional section, a file or an address.
type reference struct{ page, section, file, address string }

// refer returns the placeholder that stands for the target's address until [Page.Markdown] is called.
func (p *Page) refer(target reference) string {
	p.references = append(p.references, target)
	return delimiter + strconv.Itoa(len(p.references)-1) + delimiter
}

// delimiter is a word that needs no escaping and that no text contains by chance.
const delimiter = "zq7f3c91e5b2d8"
