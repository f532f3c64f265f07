package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
)

// language holds the files of one folder in build/locales, except those of the interface, which the frontend's tests check.
type language struct {
	folder      string
	messages    map[string]wording // by id
	terms       map[string]string  // labels by id
	formerTerms map[string]string  // ids by label
}

// pluralForms are the plural categories of Unicode CLDR.
var pluralForms = []string{"zero", "one", "two", "few", "many", "other"}

// UnmarshalJSON reads a template, or an object of templates by plural form.
func (w *wording) UnmarshalJSON(content []byte) error {
	var template string
	if json.Unmarshal(content, &template) == nil {
		*w = wording{"": template}
		return nil
	}
	return json.Unmarshal(content, (*map[string]string)(w))
}

// readLanguage loads the server messages, terms and former terms of one language from build/locales. It adds duplicate keys, and a
// language.json without a name, date format or time format, to problems.
func readLanguage(repository fs.FS, tag string, problems *report) (*language, error) {
	l := &language{folder: path.Join(localesFolder, tag)}
	formats, formatsErr := readEntries[string](repository, l.folder+"/language.json", problems)
	for _, key := range []string{"name", "date", "time"} {
		if formats[key] == "" {
			problems.addf(l.folder, "language.json has no %s", key)
		}
	}
	var messagesErr, termsErr, formerErr error
	l.messages, messagesErr = readEntries[wording](repository, l.folder+"/server/*.json", problems)
	l.terms, termsErr = readEntries[string](repository, l.folder+"/terms/*.json", problems)
	l.formerTerms, formerErr = readEntries[string](repository, l.folder+"/former-terms.json", problems)
	return l, errors.Join(formatsErr, messagesErr, termsErr, formerErr)
}

// readEntries merges the JSON objects in the files that match a pattern, and reports keys that are in more than one file.
func readEntries[Value any](repository fs.FS, pattern string, problems *report) (map[string]Value, error) {
	files, err := fs.Glob(repository, pattern)
	if err != nil {
		return nil, err
	}
	all := map[string]Value{}
	for _, file := range files {
		content, err := fs.ReadFile(repository, file)
		if err != nil {
			return nil, err
		}
		var entries map[string]Value
		if err := json.Unmarshal(content, &entries); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for key, value := range entries {
			if _, found := all[key]; found {
				problems.addf(file, "%s is also in another file", key)
			}
			all[key] = value
		}
	}
	return all, nil
}

// checkMessages compares the language's server messages with those in the source. It adds to problems each one that is missing or unused,
// or has an invalid template or the wrong plural forms or placeholders.
func (l *language) checkMessages(source map[string]message, problems *report) {
	place := l.folder + "/server"
	for id, m := range source {
		if _, found := l.messages[id]; !found {
			problems.addf(place, "%s is missing (%s)", id, m.place)
		}
	}
	for id, translated := range l.messages {
		m, found := source[id]
		if !found {
			problems.addf(place, "%s is not used in the source", id)
			continue
		}
		translated.checkTemplates(place, id, problems)
		for form := range m.english {
			if _, found := translated[form]; !found {
				problems.addf(place, "%s does not have the plural forms of the English text", id)
				break
			}
		}
		for form := range translated {
			if form != "" && !slices.Contains(pluralForms, form) {
				problems.addf(place, "%s has the unknown plural form %q", id, form)
			}
		}
		if got, want := translated.placeholders(), m.english.placeholders(); !slices.Equal(got, want) {
			problems.addf(place, "%s has the placeholders %v, but the English text has %v", id, got, want)
		}
	}
}

// checkTerms compares the language's term ids with the English ones, and checks that its former labels refer to terms.
func (l *language) checkTerms(english *language, problems *report) {
	for id := range english.terms {
		if l.terms[id] == "" {
			problems.addf(l.folder+"/terms", "%s is missing", id)
		}
	}
	for id := range l.terms {
		if _, found := english.terms[id]; !found {
			problems.addf(l.folder+"/terms", "%s is not an English term", id)
		}
	}
	for label, id := range l.formerTerms {
		if _, found := english.terms[id]; !found {
			problems.addf(l.folder+"/former-terms.json", "%q refers to the unknown term %s", label, id)
		}
	}
}

// checkUniqueLabels reports terms that share a label. Terms are looked up by label, so only one of them could be translated.
func (l *language) checkUniqueLabels(problems *report) {
	ids := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(l.terms)) {
		if other, found := ids[l.terms[id]]; found {
			problems.addf(l.folder+"/terms", "%s and %s have the same label", other, id)
		}
		ids[l.terms[id]] = id
	}
}
