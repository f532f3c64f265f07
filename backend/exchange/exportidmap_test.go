package exchange

import "testing"

func TestOnlyAMemberNamedKindMakesALineMappable(t *testing.T) {
	for line, want := range map[string]bool{
		`{"kind":"person"}`:                        true,
		`{"owner_kind":"asset","kind":"team"}`:     true,
		`{"kind":"service","owner_kind":"person"}`: false,
		`{"kind":"incident"}`:                      false,
	} {
		if got := mayBeMapped([]byte(line)); got != want {
			t.Errorf("%s: got %t, want %t", line, got, want)
		}
	}
}
