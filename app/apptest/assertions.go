package apptest

import (
	"slices"
	"strings"
	"testing"
)

// AssertContains checks that text contains each wanted string, after every run of white space in text is replaced by one space.
func AssertContains(t testing.TB, text string, wanted ...string) {
	t.Helper()
	AssertContainsVerbatim(t, strings.Join(strings.Fields(text), " "), wanted...)
}

// AssertContainsVerbatim checks that text contains each wanted string exactly, white space included.
func AssertContainsVerbatim(t testing.TB, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in\n%.4000s", want, text)
		}
	}
}

// AssertOmits checks that text contains none of the unwanted strings.
func AssertOmits(t testing.TB, text string, unwanted ...string) {
	t.Helper()
	for _, fragment := range unwanted {
		if strings.Contains(text, fragment) {
			t.Errorf("%q must not be in\n%s", fragment, text)
		}
	}
}

// EqualRows reports whether two tables have the same cells.
func EqualRows(got, want [][]string) bool { return slices.EqualFunc(got, want, slices.Equal) }
