package pdf_test

import (
	"strings"
	"testing"

	"holdfast/backend/format/pdf"
	"holdfast/backend/format/pdf/pdftest"
)

func TestUnprintableScriptsAreNotedInTheDocument(t *testing.T) {
	for _, c := range []struct {
		text, shown string
		german      bool
		said        string // "" if everything can be printed
	}{
		{"Ελλάδα Київ Łódź", "Ελλάδα Київ Łódź", false, ""},
		{"שלום עולם", "םלוע םולש", false, ""}, // from right to left
		{"Server שלום 7", "Server םולש 7", false, ""},
		{"Server in 東京", "□□", false, "could not print: Chinese characters."},
		{"مرحبا", "□□□□□", true, "nicht drucken konnte: Arabisch."},
		{"done 👍 हिन्दी", "done □", false, "could not print: Devanagari, pictures such as emoji."},
	} {
		letter := testOptions()
		letter.German, letter.Fonts = c.german, []string{}
		p := pdf.New(letter)
		p.Markdown(c.text, false)
		text := pdftest.Text(render(t, p))
		joined := strings.ReplaceAll(text, "\n", "")
		if !strings.Contains(joined, c.shown) || strings.Contains(text, "□ st") != (c.said != "") || !strings.Contains(joined, c.said) {
			t.Errorf("%q is on paper as\n%s", c.text, text)
		}
	}
}
