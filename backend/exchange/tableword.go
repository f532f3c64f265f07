package exchange

import (
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/ticket"
)

// keyOfWord is what a word stands for in a field of a kind.
type keyOfWord struct {
	key   string
	known bool
}

// choiceWord is a word in a field of a kind that takes one of several.
type choiceWord struct {
	kind        *record.Kind
	field, word string
}

// wordsMaxKept bounds the words whose meaning is kept. Most tables have a few, again and again.
const wordsMaxKept = 10_000

// keyFor gives the key that a word stands for in a field that takes one of several: as people said, as the configuration calls it, as other tools do. known is
// false where none of them knows.
func (t *Table) keyFor(field, word string) (key string, known bool) {
	of := choiceWord{t.kind, field, word}
	found, kept := t.meanings[of]
	if !kept {
		found.key, found.known = t.findKey(field, word)
		if len(t.meanings) < wordsMaxKept {
			t.meanings[of] = found
		}
	}
	return found.key, found.known
}

// keyIn is keyFor in records of another kind than the row's.
func (t *Table) keyIn(kind *record.Kind, field, word string) (key string, known bool) {
	defer func(of *record.Kind) { t.kind = of }(t.kind)
	t.kind = kind
	return t.keyFor(field, word)
}

func (t *Table) findKey(field, word string) (key string, known bool) {
	for said, key := range t.Mapping.Words[field] {
		if vocabulary.Plain(said) == vocabulary.Plain(word) {
			return t.keyInKind(field, key), true
		}
	}
	if field == vocabulary.TicketKind {
		key := vocabulary.KindOfTicket(t.Tool, word)
		return key, key != "" || isNothing(word)
	}
	for _, spelled := range []string{word, vocabulary.WithoutRank(word)} {
		if key := t.around.Choice(t.kind.Name, field, spelled); key != "" {
			return key, true
		}
	}
	if step := vocabulary.Rating(field, word); step != "" {
		return t.keyFor(field, step)
	}
	if whole, _, below := strings.Cut(word, categoryStep); below && field == ticket.FieldCategory {
		return t.keyFor(field, whole)
	}
	for _, key := range vocabulary.Means(field, vocabulary.WithoutRank(word)) {
		if t.around.Choice(t.kind.Name, field, key) != "" {
			return key, true
		}
	}
	return "", isNothing(word)
}

// categoryStep stands between a category and one below it, as GLPI writes them.
const categoryStep = " > "

// isNothing reports whether a cell says that there is no value.
func isNothing(cell string) bool {
	switch strings.ToLower(strings.TrimSpace(cell)) {
	case "", "-", "–", "—", "?", "n/a", "null", "(empty)", "(leer)", "0000-00-00 00:00:00":
		return true
	}
	return false
}

// Keeps reports whether a field takes words that the configuration does not know: a site has categories of its own.
func Keeps(field string) bool { return field == ticket.FieldCategory || field == identity.FieldSite }

// tagsIn takes tags apart. Freshdesk quotes each.
func tagsIn(cell string, commas bool) []string {
	var tags []string
	separates := func(r rune) bool { return r == ';' || r == '\n' || r == ',' && commas }
	if strings.HasPrefix(cell, `"`) {
		for part := range strings.SplitSeq(strings.Trim(cell, `"`), `","`) {
			tags = append(tags, strings.TrimSpace(part))
		}
		return tags
	}
	for _, part := range strings.FieldsFunc(cell, separates) {
		if part = strings.TrimSpace(part); part != "" {
			tags = append(tags, part)
		}
	}
	return tags
}
