// Package peopleconfig loads the organisation's own wording of notification mails.
package peopleconfig

import (
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/people/notification"
)

const (
	sectionName = "mail wording"
	wordingFile = "mail/wording.yaml"
)

// Section describes the file with the wording of notification mails.
func Section() config.Section {
	return config.Section{
		Name: sectionName,
		Files: []config.FileShape{{
			Pattern: wordingFile,
			Means:   i18n.T("peopleconfig.about", "Email templates, by language and event."),
			Shape:   wordingShape(),
			Order:   230,
		}},
		Load: func(l *config.Loader) any { return loadWording(l) },
	}
}

// Wording returns the custom mail texts by language and type of notification. Callers must not modify them.
func Wording(c *config.Configuration) notification.Templates {
	return config.SectionValue[notification.Templates](c, sectionName)
}

// wordingShape describes the structure of the configuration file with the mail texts: one optional text for each language and template.
func wordingShape() config.Shape {
	texts := config.Object("texts in this language")
	for _, occasion := range notification.CustomizableTemplates() {
		texts.Fields = append(texts.Fields, config.Optional(occasion, config.Text("Markdown with {name}, {number}, {title}, {by}, {text}")))
	}
	file := config.Object("")
	for _, language := range i18n.Languages() {
		file.Fields = append(file.Fields, config.Optional(language.Tag, texts))
	}
	return file
}

// loadWording loads and validates the mail texts. It returns nil if the site has no such file.
func loadWording(l *config.Loader) notification.Templates {
	var wording notification.Templates
	d := l.Read(wordingFile, &wording)
	if d == nil {
		return wording
	}
	defer l.Collect(d)
	for _, language := range slices.Sorted(maps.Keys(wording)) {
		for _, occasion := range slices.Sorted(maps.Keys(wording[language])) {
			if problem := notification.ValidateTemplate(occasion, wording[language][occasion]); !problem.IsZero() {
				d.AddProblem(language+"."+occasion, problem, nil)
			}
		}
	}
	return wording
}
