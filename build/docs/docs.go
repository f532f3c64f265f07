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
	pages, err := fs.Sub(files, runbookFolder)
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

// translatedRunbookFile returns the path at which a language's translation of a runbook file would be.
func translatedRunbookFile(language, file string) string {
	return userFolder + "/" + language + "/" + runbookFolder + "/" + file
}

// IsRunbookTranslated reports whether a runbook has a translation into the language.
func IsRunbookTranslated(language, name string) bool {
	_, err := fs.Stat(files, translatedRunbookFile(language, name+".md"))
	return err == nil
}

// runbookLink matches a Markdown link to another runbook, with an optional anchor.
var runbookLink = regexp.MustCompile(`\[([^\]]+)\]\(([a-z-]+)\.md(?:#[^)]*)?\)`)

// guideLink matches a Markdown link to a page in another part of the manual, with an optional anchor.
var guideLink = regexp.MustCompile(`\[([^\]]+)\]\(\.\./([a-z/-]+)\.md(?:#[^)]*)?\)`)

// Runbook returns a runbook for display where links cannot be followed, such as a terminal. Each link to another runbook is replaced by its
// text and the command that shows that runbook, and any other link by its text and the page's name. The runbook is in the given language
// if it has been translated, and in English otherwise.
func Runbook(language, name string) (string, error) {
	text, err := files.ReadFile(translatedRunbookFile(language, name+".md"))
	if err != nil {
		text, err = fs.ReadFile(Runbooks(), name+".md")
	}
	page := guideLink.ReplaceAllString(string(text), "$1 (manual page $2)")
	return runbookLink.ReplaceAllString(page, "$1 (holdfast runbook $2)"), err
}
