package docs

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The parts of the manual. Tasks are told in each language, the others in English.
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

// forBuilders are of no use without the source.
var forBuilders = []string{"architecture.md", "contributing.md", "libraries.md", "scenarios.md", "packages.md", "performance.md"}

var link = regexp.MustCompile(`(!?)\[([^\]]*)\]\(([^):#]*)(?:#[^)]*)?\)`)

// Manual gives all pages for a reader of "de", or else of English: the tasks in the order of their table of contents, then the others.
func Manual(language string) []Page {
	folder := "manual/en"
	if language == "de" {
		folder = "manual/de"
	}
	contents, _ := files.ReadFile(folder + "/README.md") // all of these are parts of the program
	var names []string
	for _, found := range link.FindAllStringSubmatch(string(contents), -1) {
		names = append(names, path.Join(folder, found[3]))
	}
	runbooks, _ := fs.Glob(files, "runbooks/*.md")
	reference, _ := fs.Glob(files, "*.md")
	var pages []Page
	for _, file := range slices.Concat(names, runbooks, reference) {
		if page, is := pageIn(file); is {
			pages = append(pages, page)
		}
	}
	return pages
}

func pageIn(file string) (Page, bool) {
	raw, err := files.ReadFile(file)
	if err != nil || slices.Contains(forBuilders, file) {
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

// Linked gives the text with its links leading below the addresses of pages and pictures. A link to what is not in the program keeps only its words.
func (p Page) Linked(pages, pictures string) string {
	return link.ReplaceAllStringFunc(p.Text, func(whole string) string {
		found := link.FindStringSubmatch(whole)
		words, target := found[2], path.Join(path.Dir(p.file), found[3])
		if found[1] != "" {
			return "![" + words + "](" + pictures + path.Base(target) + ")"
		}
		if other, is := pageIn(target); is {
			return "[" + words + "](" + pages + other.Name + ")"
		}
		return words
	})
}

// Picture gives a PNG by the name of its file.
func Picture(name string) ([]byte, error) { return files.ReadFile("manual/pictures/" + name) }

// Find keeps the pages that have all the words, in any case. Those whose title fits them best come first, and tasks before others.
func Find(pages []Page, typed string) []Page {
	words := strings.Fields(strings.ToLower(typed))
	found := slices.DeleteFunc(slices.Clone(pages), func(p Page) bool {
		text := strings.ToLower(p.Title + " " + p.Text)
		return slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
	})
	slices.SortStableFunc(found, func(a, b Page) int { return fit(b.Title, words) - fit(a.Title, words) })
	return found
}

// fit counts the words that stand in a title, twice where they stand whole. Two words of it may be typed as one, as "back up" is.
func fit(title string, words []string) (points int) {
	title = strings.ToLower(title)
	parts := strings.FieldsFunc(title, func(r rune) bool { return !unicode.IsLetter(r) })
	for _, word := range words {
		if slices.Contains(parts, word) || word == strings.Join(parts, "") {
			points += 2
		} else if strings.Contains(title, word) {
			points++
		}
	}
	return points
}
