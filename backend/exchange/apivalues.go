package exchange

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/record/textmerge"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
)

// Longer texts are cut, so that a ticket's fields always fit into one edit.
const (
	apiTextBytesMax = 200 << 10
	apiLineBytesMax = 1000
)

func cutText(text string, bytes int) string {
	return strings.ToValidUTF8(text[:min(len(text), bytes)], "")
}

func singleLine(text string) string {
	return cutText(strings.Join(strings.Fields(text), " "), apiLineBytesMax)
}

func normaliseText(text string) string { return strings.TrimSpace(textmerge.Normalise(text)) }

// configuredKey returns the key of the first word that names a choice of this site, or "".
func (a *APITickets) configuredKey(kind, field string, words ...string) string {
	for _, word := range words {
		of := [3]string{kind, field, word}
		key, cached := a.choices[of]
		if !cached && word != "" {
			if key = a.options.Choice(kind, field, word); len(a.choices) < choiceCacheMax {
				a.choices[of] = key
			}
		}
		if key != "" {
			return key
		}
	}
	return ""
}

// ChoiceKey returns the key that a tool's word stands for in a choice field, or "".
func (a *APITickets) ChoiceKey(kind, field, word string) string {
	plain := vocabulary.WithoutRank(word)
	return a.configuredKey(kind, field, append([]string{word, plain}, vocabulary.CandidateKeys(field, plain)...)...)
}

// StatusKey returns the status of a ticket in the workflow of a kind. The administrator's mapping comes first. The name of the status
// counts only if it agrees with the tool on whether work has begun and ended.
func (a *APITickets) StatusKey(kind string, t *migration.Ticket) string {
	const field = trait.FieldStatus
	if mapped := a.ChoiceKey(kind, field, a.options.Statuses[strings.ToLower(t.Status)]); mapped != "" {
		return mapped
	}
	named, initial := a.ChoiceKey(kind, field, t.Status), a.options.Initial(kind)
	isFinished := slices.Contains([]string{"resolved", "closed", "cancelled"}, t.State)
	if phase := a.options.Phase(kind, named); named != "" && named != initial && isFinished == (phase == "resolved" || phase == "closed") {
		return named
	}
	return cmp.Or(a.configuredKey(kind, field, append([]string{t.State}, vocabulary.SimilarStates(t.State)...)...), initial)
}

// valuesOf returns the values that a ticket's single-valued fields should have, and queues the records that they refer to. A field for
// which the tool has no usable value is left out, unless being empty is a statement, as for the assignee.
func (a *APITickets) valuesOf(t *migration.Ticket, state *record.State) (map[string]record.Value, error) {
	kind := cmp.Or(state.Kind, t.Kind)
	requester, requesterErr := a.person(t.Requester)
	assignee, assigneeErr := a.person(t.Assignee)
	team, teamErr := a.named(identity.Team, t.Team)
	var categoryErr error
	category := a.ChoiceKey(kind, ticket.FieldCategory, t.Category)
	if category == "" {
		category = singleLine(t.Category)
		_, categoryErr = a.named(ticket.Category, category)
	}
	status, stored := a.StatusKey(kind, t), state.Text(trait.FieldStatus)
	if a.options.Phase(kind, status) == "resolved" && a.options.Phase(kind, stored) == "closed" && !migration.IsCopy(state) {
		status = stored // it has closed automatically here
	}
	values := map[string]record.Value{
		trait.FieldTitle: record.Text(cmp.Or(singleLine(t.Title), t.Number)), trait.FieldSourceNumber: record.Text(t.Number),
		trait.FieldDescription: record.Text(normaliseText(t.Description)), trait.FieldStatus: record.Text(status),
		trait.FieldCaller: record.Ref(requester), trait.FieldAssignee: record.Ref(assignee),
	}
	for field, value := range map[string]record.Value{
		trait.FieldTeam: record.Ref(team), trait.FieldResolutionText: record.Text(normaliseText(t.Resolution)),
		ticket.FieldCategory: record.Text(category), ticket.FieldSubcategory: record.Text(singleLine(t.Subcategory)),
	} {
		if len(value) > 0 || migration.IsCopy(state) {
			values[field] = value
		}
	}
	for field, word := range map[string]string{
		trait.FieldPriority: t.Priority, trait.FieldImpact: t.Impact, trait.FieldUrgency: t.Urgency, ticket.FieldChannel: t.Channel,
	} {
		if key := a.ChoiceKey(kind, field, word); key != "" {
			values[field] = record.Text(key)
		}
	}
	return values, errors.Join(requesterErr, assigneeErr, teamErr, categoryErr)
}
