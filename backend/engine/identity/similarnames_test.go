package identity

import "testing"

func TestSimilarNames(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"Jürgen Weiß", "Jurgen Weiss", true},
		{"Jürgen Weiß", "Juergen Weiss", true},
		{"Jürgen Weiß", "Weiß, Jürgen", true},
		{"Jürgen Weiß", "jürgen weiß", true},
		{"Jürgen Weiß", "Jürgen Weis", true},
		{"Jürgen Weiß", "Jürgne Weiß", true},
		{"Ana Petrović", "Ana Petrovic", true},
		{"Søren Kjær", "Soren Kjaer", true},
		{"Jürgen Weiß", "Jörg Weiß", false},
		{"Ana Petrović", "Ivan Petrović", false},
		{"Ana", "Ada", false},
		{"Ada Lovelace", "Blaise Pascal", false},
		{"Person A", "Person B", false},
		{"Trainee 11", "Trainee 12", false},
		{"", "", false},
	} {
		if SimilarNames(c.a, c.b) != c.want || SimilarNames(c.b, c.a) != c.want {
			t.Errorf("%q and %q: want %t", c.a, c.b, c.want)
		}
	}
}
