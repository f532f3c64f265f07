package notification

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
)

func TestRenderPrefersTheCustomTemplateOfTheLanguage(t *testing.T) {
	custom := Templates{"en": {Assigned: "Hello {name}, {number} is yours."}}
	for language, want := range map[string]string{
		"":   "Hello Ana, INC-1 is yours.",
		"xx": "Hello Ana, INC-1 is yours.",
		"de": "INC-1 wurde Ihnen zugewiesen.",
	} {
		if got := custom.Render(language, Assigned, Placeholders{Name: "Ana", Number: "INC-1"}); got != want {
			t.Errorf("language %q: got %q, want %q", language, got, want)
		}
	}
}

func TestDefaultTemplatesKeepTheContentInEveryLanguage(t *testing.T) {
	const content = "Use {number} and {{.number}}"
	for _, language := range i18n.Languages() {
		for _, occasion := range []string{Answer, Resolved, Rejected, Reply, Mention, Approval, Shifts, Page, answerInNote, Link, Digest} {
			if got := (Templates{}).Render(language.Tag, occasion, Placeholders{Text: content}); !strings.Contains(got, content) {
				t.Errorf("%s, %s: %q does not contain the content", language.Tag, occasion, got)
			}
		}
	}
}
