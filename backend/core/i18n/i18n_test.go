package i18n

import (
	"encoding/json"
	"testing"
	"testing/fstest"
	"time"
)

func TestTextsInBothLanguages(t *testing.T) {
	at := time.Date(2026, 12, 28, 14, 5, 0, 0, time.FixedZone("", 3600))
	untranslated := func(value any) Text { return T("test.untranslated", "<{{.value}}>", "value", value) }
	for _, c := range []struct {
		text            Text
		english, german string
	}{
		{Text{}, "", ""},
		{Or(Each(Verbatim, []string{"a", "b", "c"})...), "a, b or c", "a, b oder c"},
		{And(Term("In progress"), Term("Our own state")), "In progress and Our own state", "In Bearbeitung und Our own state"},
		{Term("In Bearbeitung"), "In progress", "In Bearbeitung"},
		{Term("Hand over"), "Hand over", "Neu zuweisen"}, // the label of an earlier release
		{Number(1234567), "1,234,567", "1.234.567"},
		{Date(at), "28 Dec 2026", "28.12.2026"},
		{untranslated(at), "<28 Dec 2026 14:05>", "<28.12.2026 14:05>"},
		{untranslated(8080), "<8080>", "<8080>"},
		{untranslated(18*time.Hour + 39*time.Minute + 14925*time.Millisecond), "<18 h 39 min>", "<18 Std. 39 Min.>"},
		{untranslated(-24 * time.Hour), "<1 day>", "<1 Tag>"},
		{untranslated(1200*24*time.Hour + 4*time.Hour + time.Minute), "<1,200 days 4 h>", "<1.200 Tage 4 Std.>"},
		{untranslated(59*time.Second + 600*time.Millisecond), "<1 min>", "<1 Min.>"},
		{And(Verbatim("{{.last}} <b>"), Verbatim("%s")), "{{.last}} <b> and %s", "{{.last}} <b> und %s"},
		{T("format.and", "{{.only}} from another release", "only", "x"), "x from another release", "x from another release"},
	} {
		for _, text := range []Text{c.text, Decode(c.text.Encode(), "lost")} {
			if english, german := For("en").Text(text), For("de").Text(text); english != c.english || german != c.german {
				t.Errorf("got %q and %q, want %q and %q", english, german, c.english, c.german)
			}
		}
	}
}

func TestPreferences(t *testing.T) {
	for preference, want := range map[string]string{
		"de-AT": "de", "de_DE.UTF-8": "de", "de_DE@euro": "de", "xx-YY": "en", "tlh, de;q=0.8, en;q=0.5": "de", "en-GB,de;q=0.9": "en",
		"C": "en", "": "en", "*": "en", ";;;": "en", PseudoTag: PseudoTag,
	} {
		if got := For(preference).Tag(); got != want {
			t.Errorf("%q selects %s, want %s", preference, got, want)
		}
	}
}

func TestProgramsGetEnglishAndTheSitesOwnLabels(t *testing.T) {
	encoded, err := json.Marshal(struct {
		Message Text
		Empty   Text `json:",omitzero"`
	}{Message: Or(Term("In Bearbeitung"), Verbatim("b"))})
	if want := `{"Message":"In Bearbeitung or b"}`; err != nil || string(encoded) != want {
		t.Errorf("got %s (%v), want %s", encoded, err, want)
	}
}

func TestANewLanguageIsOneFolder(t *testing.T) {
	file := func(content string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(content)} }
	all := readCatalogues(fstest.MapFS{
		"cs/language.json":       file(`{"name": "Čeština", "date": "2. 1. 2006", "time": "15:04"}`),
		"cs/server/format.json":  file(`{"format.days": {"one": "{{.count}} den", "few": "{{.count}} dny", "other": "{{.count}} dní"}}`),
		"cs/terms/workflow.json": file(`{"inProgress": "Probíhá"}`),
		"en/language.json":       file(`{"name": "English"}`),
	})
	czech := Locale{chosen: all[1]}
	for d, want := range map[time.Duration]string{24: "1 den", 3 * 24: "3 dny", 5 * 24: "5 dní", 2: "2 h"} {
		if got := czech.Duration(d * time.Hour); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	if got := czech.Term("In progress"); got != "Probíhá" {
		t.Errorf("the label is %q", got)
	}
}

func TestEveryLanguageLoads(t *testing.T) {
	for _, c := range catalogues() {
		if c.Name == "" || c.Date == "" || c.Time == "" || c.messages() == nil || len(c.terms().labels) == 0 {
			t.Errorf("%s is incomplete", c.Tag)
		}
	}
}

func TestPseudoLocaleKeepsArguments(t *testing.T) {
	if got, want := For(PseudoTag).Text(T("test.open", "Open the file {{.name}}", "name", "notes")),
		"⟦Ópén thé fílé notes ··⟧"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(And(Term("In progress"), Date(time.Unix(0, 0)), N("format.days", 2, "{{.count}} day", "{{.count}} days")).Encode())
	f.Add(`{"kind":"message","id":"x","text":"{{range 1000000000}}x{{end}}"}`)
	f.Add(`{"kind":"message","id":"x","text":"{{.a}}{{.a}}","arguments":[{"name":"a","text":"b"}]}`)
	f.Fuzz(func(t *testing.T, encoded string) {
		if text := For("de").Text(Decode(encoded, "fallback")); len(text) > 100+len(encoded)*len(encoded) {
			t.Errorf("%d bytes became %d", len(encoded), len(text))
		}
	})
}
