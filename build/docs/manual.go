package docs

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The parts of the manual. Tasks are available in every language; the other parts are in English only.
const (
	Tasks       = "tasks"
	Emergencies = "emergencies"
	Reference   = "reference"
)

// Page is a page of the manual. Its name is the same in all languages.
type Page struct {
	Name, Part, Title, Language string
	Text                        string // Markdown, without the title
	file                        string
}

// developerPages are left out of the manual, because they are useful only with the source code.
var developerPages = []string{"architecture.md", "contributing.md", "libraries.md", "scenarios.md", "packages.md", "performance.md"}

var markdownLink = regexp.MustCompile(`(!?)\[([^\]]*)\]\(([^):#]*)(?:#[^)]*)?\)`)

// Manual returns all pages: the tasks in the order of their table of contents, then the runbooks and the reference. The tasks are in the
// given language if the manual has a folder for it, and in English otherwise.
func Manual(language string) []Page {
	folder := "manual/" + language
	contents, err := files.ReadFile(folder + "/README.md")
	if err != nil {
		folder = "manual/en"
		contents, _ = files.ReadFile(folder + "/README.md") // embedded files cannot fail to read
	}
	var names []string
	for _, found := range markdownLink.FindAllStringSubmatch(string(contents), -1) {
		names = append(names, path.Join(folder, found[3]))
	}
	runbooks, _ := fs.Glob(files, "runbooks/*.md")
	reference, _ := fs.Glob(files, "*.md")
	var pages []Page
	for _, file := range slices.Concat(names, runbooks, reference) {
		if page, ok := loadPage(file); ok {
			pages = append(pages, page)
		}
	}
	return pages
}

// loadPage reads an embedded page. It returns false if the file does not exist or is one of developerPages.
func loadPage(file string) (Page, bool) {
	raw, err := files.ReadFile(file)
	if err != nil || slices.Contains(developerPages, file) {
		return Page{}, false
	}
	page := Page{Name: strings.ToLower(strings.TrimSuffix(path.Base(file), ".md")), Language: "en", file: file}
	page.Title, page.Text, _ = strings.Cut(strings.TrimPrefix(string(raw), "# "), "\n")
	switch folder := path.Dir(file); folder {
	case ".":
		page.Part, page.Name = Reference, "reference-"+page.Name
	case "runbooks":
		page.Part, page.Name = Emergencies, "emergency-"+page.Name
	default:
		page.Part, page.Language = Tasks, path.Base(folder)
	}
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
		if other, ok := loadPage(target); ok {
			return "[" + words + "](" + pages + other.Name + ")"
		}
		return words
	})
}

// Picture returns the embedded PNG with the given file name.
func Picture(name string) ([]byte, error) { return files.ReadFile("manual/pictures/" + name) }

// Find returns the pages that contain every word of the query, ignoring case. The best title matches come first. Ties keep their order,
// which for the result of Manual puts tasks first.
func Find(pages []Page, query string) []Page {
	words := strings.Fields(strings.ToLower(query))
	found := slices.DeleteFunc(slices.Clone(pages), func(p Page) bool {
		text := strings.ToLower(p.Title + " " + p.Text)
		return slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
	})
	slices.SortStableFunc(found, func(a, b Page) int { return titleScore(b.Title, words) - titleScore(a.Title, words) })
	return found
}

// titleScore awards 2 points for each query word that is a whole word of the title, and 1 for a substring. The title without its spaces
// counts as a whole word, so "backup" matches "Back up".
func titleScore(title string, words []string) (score int) {
	title = strings.ToLower(title)
	parts := strings.FieldsFunc(title, func(r rune) bool { return !unicode.IsLetter(r) })
	for _, word := range words {
		if slices.Contains(parts, word) || word == strings.Join(parts, "") {
			score += 2
		} else if strings.Contains(title, word) {
			score++
		}
	}
	return score
}
