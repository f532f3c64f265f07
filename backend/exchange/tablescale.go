package exchange

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// questionScale is the question which number is the highest priority, urgency and impact.
const questionScale = "scale"

// isOnScale reports whether a word is a bare number for a priority, urgency or impact that the user has not mapped.
func (t *Table) isOnScale(field, word string) bool {
	if code := withoutZeroDecimal(word); len(code) != 1 || !isDigits(code) ||
		field != trait.FieldPriority && field != trait.FieldUrgency && field != trait.FieldImpact {
		return false
	}
	_, isMapped := t.Mapping.Words[field][word]
	return !isMapped
}

// knownScale returns the scale that the user chose or that the table's tool uses, or "".
func (t *Table) knownScale() string {
	if slices.Contains(vocabulary.Scales, t.Mapping.Scale) {
		return t.Mapping.Scale
	}
	return t.numbering.Scale
}

// askAboutScale asks for the scale if the table has numbers that depend on one, and its tool is unknown.
func (t *Table) askAboutScale() {
	if !slices.ContainsFunc(t.Words, func(word FoundWord) bool { return t.isOnScale(word.Field, word.Word) }) {
		return
	}
	if choices := plainChoices(vocabulary.Scales...); t.knownScale() != "" || t.isTrusted(t.kind) {
		t.addQuestion(questionScale, cmp.Or(t.knownScale(), vocabulary.OneHighest), choices...)
	} else {
		t.ask(questionScale, vocabulary.OneHighest, choices...)
	}
}
