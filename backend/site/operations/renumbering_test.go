package operations

import (
	"slices"
	"testing"
)

func TestRenumberingIgnoresNumbersOfOtherSites(t *testing.T) {
	for _, c := range []struct {
		site    string
		numbers []string
		want    []string
	}{
		{"BER", []string{"INC-LYO-00002", "INC-LYO-~2399"}, nil},
		{"LYO", []string{"INC-LYO-00002", "INC-BER-00009"}, []string{"INC-LYO-00002"}},
		{"", []string{"SVC-00001"}, []string{"SVC-00001"}},
	} {
		if got := numbersOfSite(c.site, c.numbers); !slices.Equal(got, c.want) {
			t.Errorf("%s, %v: %v, want %v", c.site, c.numbers, got, c.want)
		}
	}
}
