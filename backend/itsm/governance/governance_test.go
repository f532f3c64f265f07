package governance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

func TestSampleMatchesSha256sum(t *testing.T) {
	if got := fmt.Sprint(DrawSample("7", strings.Fields("A B C D E"), 3)); got != "[A C B]" {
		t.Error(got)
	}
}

func TestCustomEntriesReplaceAndExtendAFramework(t *testing.T) {
	builtIn := []Framework{{Key: "a", Entries: []Requirement{{Number: "1"}, {Number: "2"}}}}
	got := MergeFramework(
		MergeFramework(builtIn, Framework{Key: "a", Entries: []Requirement{{Number: "3"}, {Number: "2", Title: "Ours"}}}),
		Framework{Key: "b"},
	)
	if len(got) != 2 || len(got[0].Entries) != 3 || got[0].Entries[1].Title != "Ours" {
		t.Error(got)
	}
}

func TestUnknownRecordsNeitherPassNorDiluteFailures(t *testing.T) {
	for counts, want := range map[[3]int]Light{
		{0, 0, 10}: Green, {0, 1, 10}: Amber, {0, 9, 10}: Unrated, {0, 10, 10}: Unrated, {1, 1, 20}: Amber, {1, 9, 10}: Red,
		{1, 95, 100}: Red,
	} {
		if got := LightWithUnknown(counts[0], counts[1], counts[2]); got != want {
			t.Errorf("failing, unknown and all of %v give %s, want %s", counts, got, want)
		}
	}
}

func FuzzANameIsFoundAmongOtherWords(f *testing.F) {
	f.Add("Eva Lundgren")
	f.Add("\xff")
	f.Fuzz(func(t *testing.T, around string) {
		if names := NewNameMatcher(&record.State{}, "eva lund"); !names.Matches(around + " EVA\tLund, " + around) {
			t.Error(around)
		}
	})
}

func TestNameMatcherHandlesSpellingVariants(t *testing.T) {
	names := NewNameMatcher(&record.State{}, "Jördis Müller-Weiß", "+49 30 5550123", "jmw@n.example", "山田 太郎", "Al", "jmw2")
	for text, want := range map[string]bool{
		"Müller-Weiß | Jördis": true, "JÖRDIS MÜLLER-WEISS": true, "Joerdis Mueller-Weiss's laptop": true, "jordis_muller_weiss.pdf": true,
		"Jo\u0308rdis Mül\u00adler Weiß": true, "call 030 5550123": true, "(030) 555 01-23, 9 to 5": true, "<JMW@n.example>": true,
		"担当は山田太郎です":  true,
		"jmw2 12:30": true, "Jördis Müller": false, "Hjördis Müller-Weiß": false, "Jördis Müller-Weißmann": false, "030 5550124": false,
		"Al": false, "": false,
	} {
		if names.Matches(text) != want {
			t.Errorf("found in %q: %v", text, !want)
		}
	}
}

func TestRequirementTitlesAreChosenByLanguage(t *testing.T) {
	var entries []Requirement
	text := "- {number: A.1, title: Backup, title_de: Sicherung, kinds: [control]}\n- {number: A.2, title: Logging}\n"
	if err := yaml.Unmarshal([]byte(text), &entries); err != nil {
		t.Fatal(err)
	}
	german := i18n.For("de")
	got := []string{entries[0].TitleIn(german), entries[0].TitleIn(i18n.For("en")), entries[1].TitleIn(german)}
	if want := []string{"Sicherung", "Backup", "Logging"}; !slices.Equal(got, want) {
		t.Errorf("the titles are %q, want %q", got, want)
	}
}
