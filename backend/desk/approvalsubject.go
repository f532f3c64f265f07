package desk

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// SubjectChanged is the code of an approval or rejection of a record that changed after the approver had seen it.
const SubjectChanged fault.Code = "judged_changed"

// SubjectVersion identifies the version of a record's fields under approval, by listing the edits that contributed to each. It holds
// ids and no values, so that it never contains erased content. It is nil if the kind has no such fields.
func SubjectVersion(kind *record.Kind, state *record.State) record.Value {
	seen := map[string]record.Value{}
	for _, field := range kind.Fields {
		if !field.Judged {
			continue
		}
		var ids []string
		for _, id := range contributingEdits(state, field.Name) {
			ids = append(ids, id.String())
		}
		seen[field.Name] = record.Text(strings.Join(ids, " "))
	}
	if len(seen) == 0 {
		return nil
	}
	return record.Named(seen)
}

// contributingEdits returns the edits that wrote a field's current values, entries and members.
func contributingEdits(state *record.State, name string) []record.EditID {
	field := state.Fields[name]
	ids := field.Seen()
	for i := range field.Items {
		ids = append(ids, field.Items[i].Edit)
	}
	for _, element := range field.Elements {
		ids = append(ids, element.Adds...)
	}
	return ids
}

// bindToSubjectVersion sets m.Base of an approving or rejecting transition to the version that its author saw: the one that the page sent,
// or else the current one. It fails with SubjectChanged if the record has changed since. For other transitions it clears m.Base.
func (d *Desk) bindToSubjectVersion(state *record.State, m *record.Mutation) error {
	if m.Op != record.OpTransition {
		return nil
	}
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow || !machine.IsDecision(state.Shown(m.Field).AsText(), m.Value.AsText()) {
		m.Base = nil
		return nil
	}
	if len(m.Base) == 0 {
		m.Base = SubjectVersion(kind, state)
	}
	if reason := refuseChangedSubject(kind, machine, state, record.EditID{}, m); reason != nil {
		return fault.New(SubjectChanged, "desk.Change", reason.Message())
	}
	return nil
}

// UnseenFields returns the labels of the fields under approval that have changed since the author of a transition saw them. Transitions
// from older releases carry no version and have none. own is the transition's edit, whose other mutations its author has seen.
func UnseenFields(kind *record.Kind, state *record.State, own record.EditID, m *record.Mutation) []string {
	saw := m.Base.AsNamed()
	inAnyField := append(strings.Fields(saw[VersionTentative].AsText()), own.String())
	var labels []string
	for _, field := range kind.Fields {
		known, bound := saw[field.Name]
		if !field.Judged || !bound {
			continue
		}
		ids := append(strings.Fields(known.AsText()), inAnyField...)
		if slices.ContainsFunc(contributingEdits(state, field.Name), func(id record.EditID) bool {
			return !slices.Contains(ids, id.String())
		}) {
			labels = append(labels, field.Label)
		}
	}
	return labels
}

// checkSubjectUnchanged refuses an approval or rejection whose author has not seen the current values of the fields under approval. It
// is refuseChangedSubject with the record's kind looked up.
func (d *Desk) checkSubjectUnchanged(
	machine *workflow.Machine, state *record.State, own record.EditID, m *record.Mutation,
) *record.Reason {
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil
	}
	return refuseChangedSubject(kind, machine, state, own, m)
}

// refuseChangedSubject returns a SubjectChanged refusal that names the fields under approval which changed after the author of the
// transition m saw them, or nil if none did. own is the edit that m belongs to.
func refuseChangedSubject(
	kind *record.Kind, machine *workflow.Machine, state *record.State, own record.EditID, m *record.Mutation,
) *record.Reason {
	changed := UnseenFields(kind, state, own, m)
	if len(changed) == 0 {
		return nil
	}
	return record.NewReason(
		SubjectChanged,
		i18n.T(
			"desk.subjectChanged",
			"The record was edited ({{.fields}}) before the decision “{{.status}}” arrived. Review the edits and decide again.", "fields",
			labelList(changed), "status", i18n.Term(machine.Label(m.Value.AsText())),
		),
		nil,
	)
}

// VersionTentative is the key under which predictedSubjectVersion lists tentative edits. No field can have this name.
const VersionTentative = "*"
