package markup_test

import (
	"testing"
	"unicode/utf8"

	"holdfast/backend/exchange/markup"
)

func FuzzMarkup(f *testing.F) {
	for _, seed := range []string{
		"<p>a<br>b</p>", "<ul><li>x<ul><li>y</ul></ul>", "*b* _i_ {code}x{code}", "||a||b||\n|1|2|", "!shot.png|thumbnail!",
		"h1. T\n# a\n## b", "<table><tr><td>a",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) {
			return
		}
		for name, read := range map[string]func(string) string{"HTML": markup.FromHTML, "wiki": markup.FromWiki} {
			if got := read(text); !utf8.ValidString(got) || len(got) > 64*len(text)+1024 {
				t.Errorf("%s %q becomes %d bytes: %.200q", name, text, len(got), got)
			}
		}
		markup.IsHTML(text)
		markup.IsFragile(text)
	})
}
