package governance

import (
	"fmt"
	"strings"
	"testing"
)

func TestASampleIsWhatSha256sumGives(t *testing.T) {
	if got := fmt.Sprint(Draw("7", strings.Fields("A B C D E"), 3)); got != "[A C B]" {
		t.Error(got)
	}
}

func TestOwnEntriesReplaceAndExtendAFramework(t *testing.T) {
	usual := []Framework{{Key: "a", Entries: []Requirement{{Number: "1"}, {Number: "2"}}}}
	got := Laid(Laid(usual, Framework{Key: "a", Entries: []Requirement{{Number: "3"}, {Number: "2", Title: "Ours"}}}), Framework{Key: "b"})
	if len(got) != 2 || len(got[0].Entries) != 3 || got[0].Entries[1].Title != "Ours" {
		t.Error(got)
	}
}

func FuzzANameIsFoundAmongOtherWords(f *testing.F) {
	f.Add("Eva Lundgren")
	f.Add("\xff")
	f.Fuzz(func(t *testing.T, around string) {
		if !(Names{"eva lund"}).In(around + " EVA\tLund, " + around) {
			t.Error(around)
		}
	})
}
