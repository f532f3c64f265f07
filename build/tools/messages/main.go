// Command messages checks the translations in build/locales against the i18n.T and i18n.N calls in the Go source, and prints one line for
// each problem. With -new, it creates the folder of a new language from the English texts instead.
//
//	go -C build/tools run ./messages -root ../..
//	go -C build/tools run ./messages -root ../.. -new fr
package main

import (
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
)

// localesFolder holds one folder for each language.
const localesFolder = "build/locales"

// main checks the translations against the messages in the Go source or, with -new, creates the folder of a new language.
func main() {
	root := flag.String("root", ".", "the repository's top folder")
	tag := flag.String("new", "", "create the folder of this language, such as fr, from the English texts")
	flag.Parse()
	if err := run(*root, *tag, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "messages:", err)
		os.Exit(1)
	}
}

// run creates the folder of the language newTag, if one is given. Otherwise it checks the translations, prints each problem to out, and
// fails if there is any.
func run(root, newTag string, out io.Writer) error {
	if newTag != "" {
		return createLanguage(root, newTag)
	}
	problems, err := check(os.DirFS(root))
	if err != nil {
		return err
	}
	for _, problem := range problems {
		fmt.Fprintln(out, problem)
	}
	if len(problems) > 0 {
		return fmt.Errorf("problems found: %d", len(problems))
	}
	return nil
}

// report collects problems, each with the place where it was found.
type report []string

// addf adds a formatted problem to the report, prefixed with place, the file or source position where it was found.
func (r *report) addf(place, format string, args ...any) {
	*r = append(*r, place+": "+fmt.Sprintf(format, args...))
}

// check returns the sorted problems of a repository's messages and terms. It fails if a file cannot be read or parsed.
func check(repository fs.FS) ([]string, error) {
	var problems report
	messages, err := readSource(repository, &problems)
	if err != nil {
		return nil, err
	}
	english, err := readLanguage(repository, "en", &problems)
	if err != nil {
		return nil, err
	}
	english.checkUniqueLabels(&problems)
	english.checkTerms(english, &problems)
	folders, err := fs.ReadDir(repository, localesFolder)
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		if !folder.IsDir() || folder.Name() == "en" {
			continue
		}
		translated, err := readLanguage(repository, folder.Name(), &problems)
		if err != nil {
			return nil, err
		}
		translated.checkMessages(messages, &problems)
		translated.checkTerms(english, &problems)
	}
	slices.Sort(problems)
	return problems, nil
}
