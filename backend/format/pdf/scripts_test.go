package pdf_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/pdf/pdftest"
)

func TestUnprintableScriptsAreNotedInTheDocument(t *testing.T) {
	for _, c := range []struct {
		text, shown string
		language    string
		said        string // "" if everything can be printed
	}{
		{"Ελλάδα Київ Łódź", "Ελλάδα Київ Łódź", "en", ""},
		{"שלום עולם", "םלוע םולש", "en", ""}, // from right to left
		{"Server שלום 7", "Server םולש 7", "en", ""},
		{"Server in 東京", "□□", "en", "could not print: Chinese characters."},
		{"مرحبا", "□□□□□", "de", "nicht drucken konnte: Arabisch."},
		{"done 👍 हिन्दी", "done □", "en", "could not print: Devanagari, symbols such as emoji."},
	} {
		letter := testOptions()
		letter.Locale, letter.Fonts = i18n.For(c.language), []string{}
		p := pdf.New(letter)
		p.Markdown(c.text, false)
		text := pdftest.Text(render(t, p))
		joined := strings.ReplaceAll(text, "\n", "")
		if !strings.Contains(joined, c.shown) || strings.Contains(text, "□ st") != (c.said != "") || !strings.Contains(joined, c.said) {
			t.Errorf("%q is printed as\n%s", c.text, text)
		}
	}
}
