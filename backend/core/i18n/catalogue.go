package i18n

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"sync"

	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"
	"golang.org/x/text/language"

	"holdfast/build/locales"
)

// Language is one language that Holdfast is translated into.
type Language struct {
	// Tag is the name of its folder, such as "de".
	Tag string `json:"-"`
	// Name is its name in the language itself.
	Name string `json:"name"`
	// Date and Time are layouts of package time.
	Date string `json:"date"`
	Time string `json:"time"`
}

// catalogue holds one language's files. Its messages and terms are read on first use, which keeps commands quick to start.
type catalogue struct {
	Language
	tag      language.Tag
	messages func() *goi18n.Localizer
	terms    func() *termTable
}

// termTable holds the labels of one language.
type termTable struct {
	labels map[string]string // by id
	ids    map[string]string // by label, including the labels of earlier releases
}

// catalogues returns the embedded languages, English first.
var catalogues = sync.OnceValue(func() []*catalogue { return readCatalogues(locales.Files) })

// Languages returns the languages that Holdfast is translated into, English first.
func Languages() []Language {
	var all []Language
	for _, c := range catalogues() {
		all = append(all, c.Language)
	}
	return all
}

// readCatalogues returns a catalogue for each folder that has a language.json, English first. Messages and terms are read on first use.
func readCatalogues(files fs.FS) []*catalogue {
	var all []*catalogue
	for _, file := range glob(files, "*/language.json") {
		folder := path.Dir(file)
		c := &catalogue{Language: readJSON[Language](files, file), tag: language.Make(folder)}
		c.Tag = folder
		c.messages = sync.OnceValue(func() *goi18n.Localizer { return readMessages(files, folder) })
		c.terms = sync.OnceValue(func() *termTable { return readTerms(files, folder) })
		if all = append(all, c); folder == "en" {
			all[0], all[len(all)-1] = c, all[0]
		}
	}
	return all
}

// readMessages loads the translations of a language. A message that it lacks falls back to the English wording in the code.
func readMessages(files fs.FS, folder string) *goi18n.Localizer {
	bundle := goi18n.NewBundle(language.English)
	for _, file := range glob(files, folder+"/server/*.json") {
		content, err := fs.ReadFile(files, file)
		mustRead(file, err)
		_, err = bundle.ParseMessageFileBytes(content, folder+".json") // go-i18n takes the language from the name
		mustRead(file, err)
	}
	return goi18n.NewLocalizer(bundle, folder)
}

// readTerms loads a language's labels by id, and the ids by label, including the labels of earlier releases.
func readTerms(files fs.FS, folder string) *termTable {
	table := &termTable{labels: map[string]string{}, ids: map[string]string{}}
	for _, file := range glob(files, folder+"/terms/*.json") {
		maps.Copy(table.labels, readJSON[map[string]string](files, file))
	}
	for _, file := range glob(files, folder+"/former-terms.json") {
		maps.Copy(table.ids, readJSON[map[string]string](files, file))
	}
	// If two terms have the same label, the first id in alphabetical order wins.
	for _, id := range slices.Backward(slices.Sorted(maps.Keys(table.labels))) {
		table.ids[table.labels[id]] = id
	}
	return table
}

// glob returns the names of the files that match pattern. It panics if the pattern is malformed.
func glob(files fs.FS, pattern string) []string {
	names, err := fs.Glob(files, pattern)
	mustRead(pattern, err)
	return names
}

// readJSON decodes an embedded JSON file, and panics if it is missing or invalid.
func readJSON[Value any](files fs.FS, file string) (value Value) {
	content, err := fs.ReadFile(files, file)
	mustRead(file, err)
	mustRead(file, json.Unmarshal(content, &value))
	return value
}

// mustRead panics on an error in an embedded file. The tests read every file, so such a program is never released.
func mustRead(file string, err error) {
	if err != nil {
		panic(fmt.Sprintf("build/locales/%s: %v", file, err))
	}
}
