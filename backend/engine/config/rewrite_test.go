package config_test

import (
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/engine/config"
)

const commented = `# Lyon and Berlin share these hours.
label: Office hours # as on the door
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  # The early shift is gone since May.
  tuesday: [08:00-18:00]

# Single dates on which it is different.
exceptions:
  - date: 2026-12-24 # agreed with the works council
    name: Christmas Eve
    windows: [08:00-12:00]
  # Moves every year.
  - date: 2027-03-26
    name: Good Friday

# Every year.
closures:
  - {from: 12-25, to: 12-26, name: Christmas}
`

func rewritten(t *testing.T, change func(value map[string]any)) string {
	t.Helper()
	read, err := config.ParseYAML(commented)
	if err != nil {
		t.Fatal(err)
	}
	value := read.(map[string]any)
	change(value)
	schema, _ := new(config.Schema).Describe("calendars/office.yaml")
	text, err := config.Rewrite(commented, value, schema.Shape)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestRewritePreservesUnchangedLines(t *testing.T) {
	if same := rewritten(t, func(map[string]any) {}); same != commented {
		t.Errorf("nothing changed, and the text is\n%s", same)
	}
	for name, c := range map[string]struct {
		change   func(value map[string]any)
		old, new string
	}{
		"a text": {
			func(v map[string]any) { v["label"] = "Hours of the office" },
			"label: Office hours # as on the door", "label: Hours of the office # as on the door",
		},
		"hours": {
			func(v map[string]any) { v["week"].(map[string]any)["tuesday"] = []any{"09:00-12:00", "13:00-17:00"} },
			"  tuesday: [08:00-18:00]", "  tuesday: [09:00-12:00, 13:00-17:00]",
		},
		"a new day": {
			func(v map[string]any) { v["week"].(map[string]any)["saturday"] = []any{"10:00-12:00"} },
			"  tuesday: [08:00-18:00]\n\n", "  tuesday: [08:00-18:00]\n  saturday: [10:00-12:00]\n\n",
		},
		"an item's name": {
			func(v map[string]any) { v["exceptions"].([]any)[0].(map[string]any)["name"] = "Half a day" },
			"    name: Christmas Eve", "    name: Half a day",
		},
		"an item's first entry": {
			func(v map[string]any) { v["exceptions"].([]any)[1].(map[string]any)["windows"] = []any{"08:00-12:00"} },
			"    name: Good Friday\n", "    name: Good Friday\n    windows: [08:00-12:00]\n",
		},
		"an item gone": {
			func(v map[string]any) { v["exceptions"] = v["exceptions"].([]any)[:1] },
			"  # Moves every year.\n  - date: 2027-03-26\n    name: Good Friday\n\n", "\n",
		},
		"a new item": {
			func(v map[string]any) {
				v["closures"] = append(v["closures"].([]any), map[string]any{"from": "01-01", "to": "01-01", "name": "New Year's Day"})
			},
			"name: Christmas}\n", "name: Christmas}\n  - {from: 01-01, to: 01-01, name: New Year's Day}\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if want, got := strings.Replace(commented, c.old, c.new, 1), rewritten(t, c.change); got != want {
				t.Errorf("got\n%s", got)
			}
		})
	}
}

func TestRewriteUsesBlockScalarsForLongText(t *testing.T) {
	const before = "label: Ask back # by Mara\ntext: |\n  Hello {caller},\n\n  which one?\n# since May\nstatus: on_hold\n"
	schema, _ := new(config.Schema).Describe("replies/ask.yaml")
	for text, want := range map[string]string{
		"Hello {caller},\n\n  which of them?\n": "text: |\n  Hello {caller},\n\n    which of them?\n",
		"Hello {caller},\nwhich?":               "text: |-\n  Hello {caller},\n  which?\n",
		"Which one":                             "text: Which one\n",
	} {
		got, err := config.Rewrite(before, map[string]any{"label": "Ask back", "text": text, "status": "on_hold"}, schema.Shape)
		if want = "label: Ask back # by Mara\n" + want + "# since May\nstatus: on_hold\n"; err != nil || got != want {
			t.Errorf("%v, got\n%s\nwant\n%s", err, got, want)
		}
	}
}

func TestRewriteRoundTrips(t *testing.T) {
	schema, _ := new(config.Schema).Describe("calendars/office.yaml")
	text := rapid.OneOf(
		rapid.String(),
		rapid.SampledFrom([]string{"yes", "1", "# no", "a: b", "08:00-12:00", "Ténérife, x", " x", "", "-", "12e3", "~", "{}"}),
	)
	rapid.Check(t, func(t *rapid.T) {
		day := map[string]any{
			"date": text.Draw(t, "date"), "name": text.Draw(t, "name"), "windows": []any{text.Draw(t, "hours"), "08:00-12:00"},
		}
		value := map[string]any{
			"label": text.Draw(t, "label"), "zone": "UTC", "exceptions": []any{day}, "week": map[string]any{"monday": []any{}},
		}
		for _, before := range []string{"", commented} {
			written, err := config.Rewrite(before, value, schema.Shape)
			if err != nil {
				continue // Rewrite may refuse, and then writes nothing
			}
			if got, err := config.ParseYAML(written); err != nil || !reflect.DeepEqual(got, any(value)) {
				t.Fatalf("%v became %v: %v\n%s", value, got, err, written)
			}
		}
	})
}
