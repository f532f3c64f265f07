package charset_test

import (
	"testing"
	"unicode/utf8"

	"holdfast/backend/format/charset"
)

func TestDecode(t *testing.T) {
	for _, c := range []struct {
		content, declared, want string
		isAssumed               bool
	}{
		{"Grüße", "", "Grüße", false},
		{"Grüße", "iso-8859-1", "Grüße", false},
		{"\ufeffGrüße", "windows-1251", "Grüße", false},
		{"\xff\xfe\xe4\x00", "utf-8", "ä", false},
		{"\x00a\x00\xe4", "", "aä", false},
		{"\xff\xfe\x00\x00\xe4\x00\x00\x00", "", "ä", false},
		{"\xc4\xe0", "Windows-1251", "Да", false},
		{"\x1b$B%F%9%H\x1b(B", "ISO-2022-JP", "テスト", false},
		{"\x84Gru\xdf\x93", "", "„Gruß“", true},
		{"Да \x80 да", "", "Да € да", true},
		{"Gr\xfc\xdfe", "utf-16", "Grüße", true},
		{"Gr\xfc\xdfe", "unheard-of", "Grüße", true},
		{"<a>B\xfcro</a><b>Büro</b>", "utf-8", "<a>Büro</a><b>Büro</b>", true},
	} {
		if got, isAssumed := charset.Decode([]byte(c.content), c.declared); got != c.want || isAssumed != c.isAssumed {
			t.Errorf("%q in %q is read as %q (assumed: %v), want %q", c.content, c.declared, got, isAssumed, c.want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add([]byte("<?xml version='1.0' encoding='shift_jis'?>\x83\x65"))
	f.Fuzz(func(t *testing.T, content []byte) {
		if text, _ := charset.Decode(content, charset.Declared(content)); !utf8.ValidString(text) {
			t.Errorf("%q is read as %q", content, text)
		}
	})
}
