package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/sla"
)

// guardPartsOfFinal protects what a closed access review or audit consists of outside its own record: the answers, and the findings.
func guardPartsOfFinal(c *desk.GuardContext) (*record.Reason, error) {
	if c.Action == desk.ActionImport { // guardAuthorship and guardAttestations decide what an import may restore
		return nil, nil
	}
	var records *desk.RecordCache
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Op.Redacts() || !m.Writes(governance.FieldAnswers, governance.FieldAudit, trait.FieldReopenReason) {
			continue
		}
		if records == nil {
			records = c.Desk.RecordsFrom(c.Reader)
		}
		whole := cmp.Or(records.Get(m.Record), &record.State{}).Ref(governance.FieldAudit)
		switch m.Field {
		case governance.FieldAnswers:
			whole = governance.CampaignOf(m.Value)
		case governance.FieldAudit:
			whole = m.Value.AsRef()
		}
		if reason := c.RefuseFinal(records.Get(whole)); reason != nil || records.Err() != nil {
			return reason, records.Err()
		}
	}
	return nil, nil
}

// isOverdue reports whether an access review with these values would be closed again at once.
func isOverdue(d *desk.Desk, state *record.State, due record.Value) bool {
	zone := d.ZoneOf(state.Space)
	return sla.DateFromStored(due.AsInstant().Time(), zone).Before(sla.DateOf(d.Now().In(zone)))
}

// askForDueDate adds a new due date to the form that reopens an access review whose date has passed.
func askForDueDate(d *desk.Desk, state *record.State, step *desk.OfferedTransition, _ record.ID) error {
	if d.IsFinal(state) && isOverdue(d, state, state.Shown(trait.FieldDueOn)) {
		kind, _ := d.Kinds().Kind(state.Kind)
		field, _ := kind.Field(trait.FieldDueOn)
		step.Required, step.Expired = append(step.Required, field), append(slices.Clip(step.Expired), field.Name)
	}
	return nil
}

// requireDueDate refuses to reopen an access review whose due date has passed.
func requireDueDate(d *desk.Desk, state *record.State, _ string, mutations []record.Mutation) ([]record.Mutation, error) {
	edited := desk.ValuesOf(state.ID, mutations)
	due, isSet := edited[trait.FieldDueOn]
	if !isSet {
		due = state.Shown(trait.FieldDueOn)
	}
	if d.IsFinal(state) && edited[trait.FieldStatus].AsText() == governance.UnderWay && isOverdue(d, state, due) {
		return nil, fault.New(fault.Invalid, "desk.Change", i18n.T(
			"governance.reviewOverdue", "The due date has passed, so the review would close again at once. Enter a later one.",
		))
	}
	return mutations, nil
}
