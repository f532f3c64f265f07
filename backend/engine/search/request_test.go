package search

import (
	"strings"
	"testing"

	"holdfast/backend/engine/record"
)

// A record is found by its title, whatever that is, even if other titles are similar.
func FuzzTitle(f *testing.F) {
	for _, titles := range [][2]string{
		{"It does not print", "It does print"}, {`19" monitor "as new"`, `19"`}, {"Strößner: C++/C#", "stroessner c"},
		{"a-b's c.d–e", "b's-c"}, {"画面が暗いx", "面x"}, {"ﬁle \xff\xfe e\u0301", "\u0345ΐ"}, {"हिन्दी ไทย", "İstanbul"},
	} {
		f.Add(titles[0], titles[1])
	}
	f.Fuzz(func(t *testing.T, one, other string) {
		d := newMemtable()
		titles := []string{one, other}
		for n, title := range titles {
			d.put(&Document{ID: record.ID{15: byte(n)}, Kind: "incident", Title: title})
		}
		for n, title := range titles {
			demands := parseQuery(title)
			if len(demands) == 0 {
				continue
			}
			to := topHits{limit: 2}
			if err := new(matcher).match(d, resolveCompounds([]part{d}, demands), nil, false, &to); err != nil {
				t.Fatal(err)
			}
			found := false
			for _, hit := range to.sort() {
				found = found || hit.id == record.ID{15: byte(n)}
			}
			if !found {
				t.Errorf("%q is not found by itself, beside %q", title, strings.Join(titles, " | "))
			}
		}
	})
}
