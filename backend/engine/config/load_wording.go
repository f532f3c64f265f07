package config

import (
	"holdfast/backend/itsm/people/notification"
)

func wordingShape() Shape {
	texts := group("texts in this language")
	for _, occasion := range notification.Worded() {
		texts.Fields = append(texts.Fields, may(occasion, text("Markdown with {name}, {number}, {title}, {by}, {text}")))
	}
	return group("", may("en", texts), may("de", texts))
}

// wording loads what mails say.
func (l *loader) wording() {
	if _, given := l.tree[fileWording]; !given {
		return
	}
	d := l.read(fileWording, &l.made.Wording)
	if d == nil {
		return
	}
	defer l.keep(d)
	for _, language := range sortedKeys(l.made.Wording) {
		for _, occasion := range sortedKeys(l.made.Wording[language]) {
			if mistake := notification.Mistake(occasion, l.made.Wording[language][occasion]); mistake != "" {
				d.wrong(language+"."+occasion, mistake, nil)
			}
		}
	}
}
