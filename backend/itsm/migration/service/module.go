// Package service keeps the copies of another tool's tickets read-only until they are cut over.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Module returns what the migration area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:        []record.Kind{migration.Definition()},
		Guards:       []desk.Guard{{Stage: desk.Authorisation, Check: guardCopies}, {Stage: desk.ProtectedFacts, Check: guardUndoneCopies}},
		Effects:      []desk.Effect{{Stage: desk.AfterEdit, Derive: recordEarlierBreaches}},
		IsExternal:   migration.IsCopy,
		LastActivity: migration.ImportedAt,
	}
}

// localFields mean nothing in the other tool, so they can be edited on a copy.
var localFields = []string{record.FieldLinks, record.FieldRestrictedTo, record.FieldFormerNumbers, trait.FieldMentioned}

// guardCopies refuses a person's edit of a copy, and the merge of a ticket into one. Erasures remain possible.
func guardCopies(c *desk.GuardContext) (*record.Reason, error) {
	if undoesImport(c) {
		return nil, nil
	}
	var checked record.ID
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op == record.OpCreate {
			checked = m.Record
		}
		if m.Op.Redacts() || m.Op == record.OpSettle || slices.Contains(localFields, m.Field) {
			continue
		}
		if m.Field == ticket.FieldMergedInto && len(m.Value) > 0 {
			if reason, err := refuseCopy(c.Reader, m.Value.AsRef()); reason != nil || err != nil {
				return reason, err
			}
		}
		if m.Record != checked {
			checked = m.Record
			if reason, err := refuseCopy(c.Reader, m.Record); reason != nil || err != nil {
				return reason, err
			}
		}
	}
	return nil, nil
}

// undoesImport reports whether an edit only archives a record, as the undo of its import does.
func undoesImport(c *desk.GuardContext) bool {
	return c.Action == desk.ActionImport && len(c.Mutations) == 1 && c.Mutations[0].Op == record.OpArchive
}

// guardUndoneCopies lets only administrators and the import itself archive a copy.
func guardUndoneCopies(c *desk.GuardContext) (*record.Reason, error) {
	if c.IsAdministrator || c.IsAutomated || !undoesImport(c) {
		return nil, nil
	}
	return refuseCopy(c.Reader, c.Mutations[0].Record)
}

// refuseCopy returns the refusal for a record that is a copy, and otherwise nil.
func refuseCopy(r record.Reader, id record.ID) (*record.Reason, error) {
	state, err := r.Committed(id)
	if err != nil || state == nil || !migration.IsCopy(state) {
		return nil, err
	}
	from := migration.ProvenanceOf(state)
	return desk.Forbidden(i18n.T(
		"migration.readOnlyCopy",
		"This ticket is a read-only copy of {{.number}} in {{.tool}}. Edit it there. While {{.tool}} is down, record your work in a new ticket and link it to this one.",
		"number", from.Number, "tool", migration.ToolName(from.Tool),
	)), nil
}

// recordEarlierBreaches adds the SLA targets that a copy has already missed to the edit that cuts it over. As edits of their own, the
// breaches would trigger escalation rules for every old ticket at once.
func recordEarlierBreaches(c *desk.EffectContext) (derived []record.Mutation) {
	if c.Edit.Action != desk.ActionImport || c.Edit.Author != (record.ID{}) {
		return nil
	}
	for _, id := range desk.RecordsUpdatedBy(c.Edit) {
		state := c.Touched[id]
		if state == nil || migration.ProvenanceOf(state).ID == "" || c.Desk.PhaseOf(state) != string(workflow.Open) {
			continue
		}
		drafts, _ := ticketservice.BreachEdits(c.Desk, c.Reader, state, min(c.Edit.Time, c.Received).Time())
		for _, draft := range drafts {
			derived = append(derived, draft.Mutations...)
		}
	}
	return derived
}
