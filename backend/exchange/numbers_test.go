package exchange

import "testing"

func FuzzAmountsAsSpreadsheetsWriteThem(f *testing.F) {
	const refused = 0
	for text, want := range map[string]int64{
		"1,299.00": 129900, "1.299,00 €": 129900, "1\u00a0299,5": 129950, "CHF 1'299.-": 129900, "1.800": 180000, "35.2000": 3520,
		"0.500": 50, "$.50": 50, "-$5": -500, "(35.20)": -3520, "35,20-": -3520, "12 kr": 1200,
		"1.5k": refused, "2 Mio. €": refused, "0.125": refused, "free": refused,
	} {
		if cents, ok := parseCents(text); cents != want || ok != (want != refused) {
			f.Errorf("%q gives %d, %v; want %d", text, cents, ok, want)
		}
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if whole, ok := parseInteger(text); ok && whole > -1e15 && whole < 1e15 {
			if cents, ok := parseCents(text); !ok || cents != whole*100 {
				t.Errorf("%q is the number %d, but the amount %d, %v", text, whole, cents, ok)
			}
		}
	})
}
