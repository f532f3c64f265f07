package command

import (
	"os"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
)

// languageVariable names the environment variable that overrides the system's language.
const languageVariable = "HOLDFAST_LANGUAGE"

// defaultLanguage is used if Holdfast is not translated into the user's language.
const defaultLanguage = "en"

// UserLanguage returns the language that HOLDFAST_LANGUAGE names, or else the system's, or else English.
func UserLanguage() i18n.Locale {
	return i18n.For(os.Getenv(languageVariable), systemLocale(), defaultLanguage)
}

// locale returns the language of the output. JSON and CSV are for scripts, so they do not depend on the user's language.
func (e *environment) locale() i18n.Locale {
	if e.asJSON || e.asCSV {
		return i18n.Locale{}
	}
	return e.Language
}

// text translates a message into the language of the command's output.
func (e *environment) text(text i18n.Text) string { return e.locale().Text(text) }

// languageTags returns the languages in which a site can be created.
func languageTags() []string {
	var tags []string
	for _, language := range i18n.Languages() {
		tags = append(tags, language.Tag)
	}
	return tags
}

// languageChoices lists the supported language tags as alternatives for a message, such as "en or de".
func languageChoices() i18n.Text { return i18n.Or(i18n.Each(i18n.Verbatim, languageTags())...) }

// defaultSiteLanguage returns the language of a site that is created without --language.
func defaultSiteLanguage(locale i18n.Locale) string {
	if tag := locale.Tag(); slices.Contains(languageTags(), tag) {
		return tag
	}
	return defaultLanguage
}

// isTranslationOf reports whether word is the given label in any language, or was in an earlier release. People type labels as they
// see them, and scripts keep the labels that they were written with.
func isTranslationOf(label, word string) bool {
	return slices.ContainsFunc(languageTags(), func(tag string) bool {
		locale := i18n.For(tag)
		return strings.EqualFold(locale.Term(label), word) || locale.Term(label) == locale.Term(word)
	})
}
