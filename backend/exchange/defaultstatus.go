package exchange

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/contract"
)

// questionStatus is the question which status the new records of a table without statuses get.
const questionStatus = "status"

// defaultStatus returns the status of a new record whose row neither names nor implies one.
func (t *Table) defaultStatus() string {
	answer, _ := t.choiceKeyForKind(t.defaultKind, t.stateField(), t.Mapping.Status)
	return cmp.Or(answer, t.Mapping.State)
}

// askAboutStatus offers the statuses of the table's kind if no column has one. A list of contracts usually holds signed ones, which the
// user must confirm.
func (t *Table) askAboutStatus() {
	field := t.stateField()
	if t.options.Choices == nil || t.snipe != nil || t.Mapping.State == "" || slices.Contains(t.targets, field) {
		return
	}
	var choices []QuestionChoice
	for _, choice := range t.options.Choices(t.kind.Name, field) {
		choices = append(choices, QuestionChoice{choice.Key, i18n.Term(choice.Label)})
	}
	switch _, isKnown := t.choiceKey(field, t.Mapping.Status); {
	case len(choices) < 2:
	case !isKnown: // The import waits for a status that exists.
		t.addQuestion(questionStatus, "", choices...)
	case t.Mapping.Status == "" && t.kind.Name == contract.Contract && t.options.SetsAnyStatus && (t.isSuggested || t.options.IsSaved):
		t.ask(questionStatus, t.firstChoice(field, []string{contract.Active, t.Mapping.State}), choices...)
	default:
		t.addQuestion(questionStatus, t.defaultStatus(), choices...)
	}
}

// yieldsToEnd reports whether a row's closing or resolution time overrides the default status. That of a mapping file stays.
func (b *rowBuilder) yieldsToEnd(status string) bool {
	t := b.table
	return t.options.Initial == nil || status == t.options.Initial(t.kind.Name) || t.Mapping.Status != "" && b.phaseOf(status) != "closed"
}
