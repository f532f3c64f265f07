// Package docs puts the manual and the pages for emergencies into the program: whoever needs them may have nothing else at hand.
package docs

import (
	"embed"
	"io/fs"
	"regexp"
	"strings"
)

//go:embed *.md runbooks/*.md manual
var files embed.FS

// Runbooks gives the pages in Markdown; README.md says which one helps.
func Runbooks() fs.FS {
	pages, err := fs.Sub(files, "runbooks")
	if err != nil {
		panic(err) // the folder is a part of the program
	}
	return pages
}

// Overview is the name of the page that says which one helps.
const Overview = "README"

// RunbookNames gives the names of all pages.
func RunbookNames() []string {
	names, _ := fs.Glob(Runbooks(), "*.md") // the pattern is well formed
	for i, file := range names {
		names[i] = strings.TrimSuffix(file, ".md")
	}
	return names
}

// pageLink is a link to another page, perhaps to a part of it.
var pageLink = regexp.MustCompile(`\[([^\]]+)\]\(([a-z-]+)\.md(?:#[^)]*)?\)`)

// Runbook gives a page for where links lead nowhere: each says by which command its page is shown.
func Runbook(name string) (string, error) {
	text, err := fs.ReadFile(Runbooks(), name+".md")
	return pageLink.ReplaceAllString(string(text), "$1 (holdfast runbook $2)"), err
}
