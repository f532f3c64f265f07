package exchange

import (
	"slices"
	"strings"
	"unicode/utf8"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// Layout is how a table is read, for the user to review and correct.
type Layout struct {
	Mapping   TableMapping // including the suggested parts
	Tool      string       // the tool that wrote the table, if its headings are recognised
	Headings  []string
	Samples   [][]string // some values of each column
	Words     []FoundWord
	Questions []Question
	secret    []bool // whether each column holds passwords or keys, which previews and warnings do not show

	Assumptions []i18n.Text         // see listAssumptions
	Doubts      map[string]string   // by heading, why the user should confirm a column
	Choices     map[string][]string // the keys of each field that has unknown words

	plainHeadings map[string]string
}

// FoundWord is a distinct value that the table has in a choice field.
type FoundWord struct {
	Field, Word string
	Key         string // the choice that it maps to; "" leaves the field empty
	Known       bool   // false if no choice matches
	Count       int
	Suggested   string // the likeliest choice for an unknown word, or ""
}

// FieldOf returns the field that a column is mapped to, or "". Letter case and punctuation in the heading are ignored, unless they
// tell two columns apart.
func (l *Layout) FieldOf(heading string) string {
	field, _ := l.entryFor(l.Mapping.Fields, heading)
	return field
}

// entryFor is like FieldOf for any mapping of columns to fields, and reports whether that has the column.
func (l *Layout) entryFor(fields map[string]string, heading string) (field string, isListed bool) {
	if field, isListed = fields[heading]; isListed {
		return field, true
	}
	for column, field := range fields {
		if l.spells(column, heading) {
			return field, true
		}
	}
	return "", false
}

// spells reports whether a column's name in a mapping stands for a heading.
func (l *Layout) spells(name, heading string) bool {
	plain := l.normalised(name)
	return name == heading || plain != "" && plain == l.normalised(heading) && !slices.Contains(l.Headings, name)
}

// normalised caches vocabulary.Normalise, because FieldOf compares every heading with every other.
func (l *Layout) normalised(heading string) string {
	plain, isKnown := l.plainHeadings[heading]
	if !isKnown {
		if l.plainHeadings == nil {
			l.plainHeadings = map[string]string{}
		}
		plain = vocabulary.Normalise(heading)
		l.plainHeadings[heading] = plain
	}
	return plain
}

const (
	samplesOfColumn = 3
	sampleRunesMax  = 80
	wordsMaxShown   = 500
)

// addSample keeps the first distinct values of a column. One of them goes beyond ASCII if any does, so that a wrong encoding shows.
func (l *Layout) addSample(column int, cell string) {
	samples := l.Samples[column]
	if len(samples) == samplesOfColumn {
		if !exceedsASCII(cell) || slices.ContainsFunc(samples, exceedsASCII) {
			return
		}
		samples = samples[:samplesOfColumn-1]
	}
	if sample := l.sampleOf(column, cell); sample != "" && !slices.Contains(samples, sample) {
		l.Samples[column] = append(samples, sample)
	}
}

func exceedsASCII(text string) bool { return utf8.RuneCountInString(text) != len(text) }

// sampleOf returns a cell as previews and warnings show it: shortened, or masked if it is a secret.
func (l *Layout) sampleOf(column int, cell string) string {
	if column < len(l.secret) && l.secret[column] && cell != "" {
		return "••••••"
	}
	return truncateSample(cell)
}

// truncateSample collapses white space and cuts the text to sampleRunesMax characters, marking a cut with an ellipsis.
func truncateSample(cell string) string {
	runes := []rune(strings.Join(strings.Fields(cell), " "))
	if len(runes) > sampleRunesMax {
		return string(runes[:sampleRunesMax]) + "…"
	}
	return string(runes)
}

// isTimeField reports whether a column's target field holds a date or time.
func (t *Table) isTimeField(target string) bool {
	field, _ := t.kind.Field(target)
	return field.Type == record.TypeInstant || isLifecycleTime(target)
}

// isLifecycleTime reports whether a target is the time at which a record was created, changed, resolved or closed.
func isLifecycleTime(target string) bool {
	switch target {
	case vocabulary.CreatedAt, vocabulary.ChangedAt, trait.FieldResolvedAt, trait.FieldClosedAt:
		return true
	}
	return false
}

// importsSecrets reports whether a column of passwords or keys is mapped, so that previews must not show the records.
func (t *Table) importsSecrets() bool {
	for i, isSecret := range t.secret {
		if isSecret && t.targets[i] != "" {
			return true
		}
	}
	return false
}
