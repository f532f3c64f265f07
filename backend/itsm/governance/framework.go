package governance

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// Framework is a list of what an organisation should see to.
type Framework struct {
	Key     string        `yaml:"-"`
	Label   string        `yaml:"label"`
	Entries []Requirement `yaml:"entries"`
}

// Requirement is one entry of it.
type Requirement struct {
	Number    string   `yaml:"number"`
	Title     string   `yaml:"title"`
	German    string   `yaml:"title_de"`
	Tier      string   `yaml:"tier"` // how far Holdfast serves it
	Indicator string   `yaml:"indicator"`
	Kinds     []string `yaml:"kinds"` // of the records that serve it
}

// Tiers gives how far Holdfast can serve a requirement: three for practices, three for objectives and controls.
func Tiers() []string {
	return []string{"core", "supporting", "linked", "data", "register", "reference"}
}

// Laid gives frameworks with one more. Where its key is there, its entries take the place of those with their numbers, or are added.
func Laid(frameworks []Framework, over Framework) []Framework {
	at := slices.IndexFunc(frameworks, func(f Framework) bool { return f.Key == over.Key })
	if at < 0 {
		return append(frameworks, over)
	}
	entries := slices.Clone(frameworks[at].Entries)
	for _, entry := range over.Entries {
		if i := slices.IndexFunc(entries, func(r Requirement) bool { return r.Number == entry.Number }); i >= 0 {
			entries[i] = entry
		} else {
			entries = append(entries, entry)
		}
	}
	frameworks[at] = Framework{over.Key, over.Label, entries}
	return frameworks
}

// Means reports whether what a control says that it serves is a number of this framework: A.8.32, 8.32, or iso27001:A.8.32 where two share a number.
func (f *Framework) Means(written, number string) bool {
	plain := func(text string) string {
		return strings.TrimPrefix(strings.TrimPrefix(strings.ToLower(strings.ReplaceAll(text, " ", "")), f.Key+":"), "a.")
	}
	return plain(written) == plain(number)
}

// Served gives the numbers that a control names, also where several were typed as one.
func Served(control *record.State) []string {
	return strings.FieldsFunc(strings.Join(control.Texts(FieldServes), ","), func(r rune) bool { return r == ',' || r == ';' })
}
