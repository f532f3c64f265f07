package docs

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The guides of the manual, in reading order. GettingStarted, UserGuide and single runbooks are translated.
const (
	GettingStarted = "start"
	UserGuide      = "user"
	AdminGuide     = "admin"
	ReferenceGuide = "reference"
)

// The parts of the manual: an older grouping, which API clients still rely on.
const (
	Tasks       = "tasks"
	Emergencies = "emergencies"
	Reference   = "reference"
)

const (
	sourceLanguage = "en"
	userFolder     = "user" // has a subfolder for each language tag
	runbookFolder  = "runbooks"
	contentsFile   = Overview + ".md"
	firstPage      = "getting-started"
)

// Page is a page of the manual. Its name is the same in all languages.
type Page struct {
	Name, Guide, Part, Title, Language string
	Text                               string // Markdown, without the title
	file                               string
}

// section is a folder of pages, which its README.md lists in reading order.
type section struct {
	folder, namePrefix, guide, part string
}

var sections = []section{
	{folder: userFolder + "/" + sourceLanguage, guide: UserGuide, part: Tasks},
	{folder: "admin", namePrefix: "admin-", guide: AdminGuide, part: Reference},
	{folder: runbookFolder, namePrefix: "emergency-", guide: AdminGuide, part: Emergencies},
	{folder: "reference", namePrefix: "reference-", guide: ReferenceGuide, part: Reference},
}

var markdownLink = regexp.MustCompile(`(!?)\[([^\]]*)\]\(([^):#]*)(?:#[^)]*)?\)`)

// Manual returns all pages in reading order. A runbook or a page of the user guide is in the given language if it has been translated,
// and in the source language otherwise.
func Manual(language string) []Page {
	var pages []Page
	for _, section := range sections {
		for _, file := range section.listedFiles() {
			page, ok := loadPage(file)
			if translated, exists := loadPage(section.translatedFile(language, path.Base(file))); exists {
				page, ok = translated, true
			}
			if ok {
				pages = append(pages, page)
			}
		}
	}
	return pages
}

// Lookup returns the page that has the given name.
func Lookup(language, name string) (Page, bool) {
	for _, page := range Manual(language) {
		if page.Name == name {
			return page, true
		}
	}
	return Page{}, false
}

// translatedFile returns the path at which a language's translation of one of the section's files would be, or "" if the section is never
// translated.
func (s section) translatedFile(language, file string) string {
	switch s.part {
	case Tasks:
		return userFolder + "/" + language + "/" + file
	case Emergencies:
		return translatedRunbookFile(language, file)
	}
	return ""
}

// listedFiles returns the section's README.md, followed by the files of the same folder that it links to.
func (s section) listedFiles() []string {
	listed := []string{path.Join(s.folder, contentsFile)}
	contents, _ := files.ReadFile(listed[0]) // every section has one
	for _, link := range markdownLink.FindAllStringSubmatch(string(contents), -1) {
		if file := path.Join(s.folder, link[3]); path.Dir(file) == s.folder && !slices.Contains(listed, file) {
			listed = append(listed, file)
		}
	}
	return listed
}

// identifyPage returns the page that a file holds, without its title and text. It returns false if the file is not part of the manual.
// That includes the user guide's README.md, which the program's table of contents replaces.
func identifyPage(file string) (Page, bool) {
	folder, language := path.Dir(file), sourceLanguage
	if translated, ok := strings.CutPrefix(folder, userFolder+"/"); ok {
		language, folder, _ = strings.Cut(translated, "/")
		folder = cmp.Or(folder, path.Join(userFolder, sourceLanguage))
	}
	name, isMarkdown := strings.CutSuffix(path.Base(file), ".md")
	i := slices.IndexFunc(sections, func(s section) bool { return s.folder == folder })
	if i < 0 || !isMarkdown || (sections[i].guide == UserGuide && name == Overview) {
		return Page{}, false
	}
	section := sections[i]
	page := Page{Name: section.namePrefix + strings.ToLower(name), Guide: section.guide, Part: section.part, Language: language, file: file}
	if page.Name == firstPage {
		page.Guide = GettingStarted
	}
	return page, true
}

// loadPage reads an embedded page. It returns false if the file does not exist or is not part of the manual.
func loadPage(file string) (Page, bool) {
	page, ok := identifyPage(file)
	raw, err := files.ReadFile(file)
	if !ok || err != nil {
		return Page{}, false
	}
	page.Title, page.Text, _ = strings.Cut(strings.TrimPrefix(string(raw), "# "), "\n")
	return page, true
}

// RewriteLinks returns the page's Markdown with its links rewritten to start with the URL prefixes pages and pictures.
// A link to anything that is not in the manual is replaced by its text.
func (p Page) RewriteLinks(pages, pictures string) string {
	return markdownLink.ReplaceAllStringFunc(p.Text, func(match string) string {
		found := markdownLink.FindStringSubmatch(match)
		words, target := found[2], path.Join(path.Dir(p.file), found[3])
		if found[1] != "" {
			return "![" + words + "](" + pictures + path.Base(target) + ")"
		}
		if other, ok := identifyPage(target); ok {
			return "[" + words + "](" + pages + other.Name + ")"
		}
		return words
	})
}

// Picture returns the embedded PNG with the given file name.
func Picture(name string) ([]byte, error) { return files.ReadFile("pictures/" + name) }

// Find returns the pages that contain every word of the query, ignoring case. The best title matches come first. Ties keep their order,
// which for the result of Manual puts the user guide first.
func Find(pages []Page, query string) []Page {
	words := strings.Fields(strings.ToLower(query))
	found := slices.DeleteFunc(slices.Clone(pages), func(p Page) bool {
		text := strings.ToLower(p.Title + " " + p.Text)
		return slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
	})
	slices.SortStableFunc(found, func(a, b Page) int { return titleScore(b.Title, words) - titleScore(a.Title, words) })
	return found
}

// titleScore awards 2 points for each query word that is a whole word of the title, and 1 for a substring. Two adjacent words also
// count as one whole word, so "backup" matches "Back up".
func titleScore(title string, words []string) (score int) {
	title = strings.ToLower(title)
	parts := strings.FieldsFunc(title, func(r rune) bool { return !unicode.IsLetter(r) })
	for i := range len(parts) - 1 {
		parts = append(parts, parts[i]+parts[i+1])
	}
	for _, word := range words {
		if slices.Contains(parts, word) {
			score += 2
		} else if strings.Contains(title, word) {
			score++
		}
	}
	return score
}
