package exchange

import (
	"cmp"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
)

// hasEnded reports whether a word names a status in which the work is over.
func (t *Table) hasEnded(word string) bool {
	key, _ := t.choiceKey(trait.FieldStatus, word)
	if key == "" || t.options.Phase == nil || !t.kind.Has(trait.HasWorkflow) {
		return false
	}
	phase := t.options.Phase(t.kind.Name, key)
	return phase == "resolved" || phase == "closed"
}

// collectCategory notes the status category of a status that is unknown, or seems to mean something else. The workflow's own names and the
// user's choices need no interpretation.
func (s *surveyor) collectCategory(cells []string) {
	t := s.table
	if s.categoryColumn < 0 || len(s.categories) >= wordsMaxShown {
		return
	}
	word, category := t.cellOf(cells, trait.FieldStatus), strings.TrimSpace(cells[s.categoryColumn])
	_, isMapped := t.Mapping.Words[trait.FieldStatus][word]
	isStatus := t.isChoiceOf(t.kind, trait.FieldStatus)
	if !isMapped && !isBlank(word) && isStatus(category) && (!isStatus(word) || t.hasEnded(word) != t.hasEnded(category)) &&
		t.options.Choice(t.kind.Name, trait.FieldStatus, word) == "" {
		s.categories[word] = category
	}
}

// followStatusCategories makes those statuses mean their categories, which the source tool has fixed.
func (s *surveyor) followStatusCategories() {
	t := s.table
	t.categories = s.categories
	clear(t.choiceCache)
	for i, word := range t.Words {
		if word.Field == trait.FieldStatus && t.categories[word.Word] != "" {
			t.Words[i].Key, t.Words[i].Known = t.choiceKey(word.Field, word.Word)
		}
	}
}

// isLoose reports whether a word has been given a choice that does not say the same.
func (t *Table) isLoose(field, word string) bool {
	t.choiceKey(field, word)
	return t.choiceCache[choiceWord{t.kind, field, word}].isLoose
}

// describeGuessedValues names the statuses and classes that get the nearest choice without a question. It needs the survey.
func (t *Table) describeGuessedValues() (texts []i18n.Text) {
	for _, name := range []string{trait.FieldStatus, asset.FieldClass} {
		var pairs []i18n.Text
		for _, word := range t.Words {
			if _, isMapped := t.Mapping.Words[name][word.Word]; word.Field != name || isMapped || !t.isLoose(name, word.Word) {
				continue
			}
			label := t.choiceLabel(t.kind.Name, name, word.Key)
			pairs = append(pairs, i18n.T(
				"exchange.guessedValue", "“{{.value}}” becomes “{{.choice}}” ({{.count}})",
				"value", word.Word, "choice", i18n.Term(label), "count", word.Count,
			))
		}
		if len(pairs) > 0 {
			texts = append(texts, i18n.T(
				"exchange.assumedValues",
				"Some values in the column “{{.column}}” have no exact equivalent: {{.values}}. New records keep the original in the additional details or in a note. You can change this in the value mapping.",
				"column", t.headingOf(name), "values", i18n.Join(", ", pairs...),
			))
		}
	}
	return texts
}

// noteOriginalWords keeps the file's words for a new ticket's status and type if Holdfast has only similar ones. The notes are separate
// from the other details, which a later file with another status would otherwise repeat.
func (b *rowBuilder) noteOriginalWords() {
	t := b.table
	if word := t.cellOf(b.cells, trait.FieldStatus); b.update == nil && ticket.IsTicket(t.kind.Name) && t.isLoose(trait.FieldStatus, word) {
		b.addNote(formatDetail(t.headingOf(trait.FieldStatus), word))
	}
	word := t.cellOf(b.cells, vocabulary.TicketKind)
	isOwnType := t.Tool == vocabulary.Jira && vocabulary.KindNamedBy(word) == "" // such as "Bug" or "Story"
	if b.update == nil && !isBlank(word) && (isOwnType || vocabulary.KindOfTicket(t.Tool, cmp.Or(t.numbering.Kinds[word], word)) == "") {
		b.addNote(formatDetail(t.headingOf(vocabulary.TicketKind), word))
	}
}
