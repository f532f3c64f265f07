// Package docs embeds the manual and the emergency runbooks in the program, so that they are available when nothing else is.
package docs

import (
	"embed"
	"io/fs"
	"regexp"
	"strings"
)

//go:embed user admin runbooks reference pictures
var files embed.FS

// Runbooks returns the runbooks as Markdown files. README.md is their index.
func Runbooks() fs.FS {
	pages, err := fs.Sub(files, "runbooks")
	if err != nil {
		panic(err) // the folder is embedded
	}
	return pages
}

// Overview is the name of the index page, which says which runbook to use when.
const Overview = "README"

// RunbookNames returns the names of all runbooks, including Overview, without the file extension.
func RunbookNames() []string {
	names, _ := fs.Glob(Runbooks(), "*.md") // the pattern is well formed
	for i, file := range names {
		names[i] = strings.TrimSuffix(file, ".md")
	}
	return names
}

// runbookLink matches a Markdown link to another runbook, with an optional anchor.
var runbookLink = regexp.MustCompile(`\[([^\]]+)\]\(([a-z-]+)\.md(?:#[^)]*)?\)`)

// Runbook returns a runbook for display where links cannot be followed, such as a terminal. Each link to another runbook is replaced by its
// text and the command that shows that runbook.
func Runbook(name string) (string, error) {
	text, err := fs.ReadFile(Runbooks(), name+".md")
	return runbookLink.ReplaceAllString(string(text), "$1 (holdfast runbook $2)"), err
}
