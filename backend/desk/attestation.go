package desk

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// guardAttestations refuses an edit that overwrites what another person has attested: a rating, a control test, an audit finding, a risk
// decision or the proof of an access. An administrator's import may still complete the records that an import created.
func guardAttestations(c *GuardContext) (*record.Reason, error) {
	edit := *c
	for i := range c.Mutations {
		m := &c.Mutations[i]
		state := c.Existing(m.Record)
		if state == nil || m.Op.Redacts() {
			continue
		}
		if c.Action == ActionImport && c.IsAdministrator && state.Created.On != 0 && (m.Op != record.OpSet || !IsManagedHere(state)) {
			continue
		}
		edit.Mutation = m
		if reason, err := c.Desk.guard(Ownership, edit); reason != nil || err != nil {
			return reason, err
		}
	}
	return nil, nil
}

// guardAuthorship refuses to make a statement under another name, or a personal one under another date. Only an administrator's import may.
func guardAuthorship(c *GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		byOther := m.By != (record.ID{}) && m.By != c.Author
		isPersonal := slices.Contains(c.Desk.hooks.fields.Personal, m.Field)
		switch {
		case c.Action == ActionImport && c.IsAdministrator && (!isPersonal || c.RestoresHistory(m.Record)):
		case m.By == record.BySystem && !c.IsAutomated:
			message := i18n.T("desk.notSystem", "Only a sync node may make edits on behalf of the system.")
			return record.NewReason("not_system", message, nil), nil
		case (byOther || m.On != 0) && isPersonal, byOther && isStatement(c, m):
			message := i18n.T("desk.answerForOther", "This answer cannot be given in the name of another person.")
			if c.Action == ActionImport {
				message = ImportedStatementMessage
			}
			return record.NewReason("not_author", message, nil), nil
		}
	}
	return nil, nil
}

var ImportedStatementMessage = i18n.T(
	"desk.importedStatement",
	"Only an administrator can import votes, ratings and other statements of people, as the history of a new record. "+
		"Remove them from the file, or ask an administrator.",
)

// isStatement reports whether a mutation's author counts as having decided, attested or set up something.
func isStatement(c *GuardContext, m *record.Mutation) bool {
	kind := c.KindOf(m.Record)
	if c.Desk.RulesOf(kind).Protects != "" || kind == Repository || c.Desk.Kinds().Has(kind, trait.Privileged) {
		return !slices.Contains(CommentLists, m.Field)
	}
	machine, hasWorkflow := c.Desk.Workflow(kind)
	return hasWorkflow && m.Op == record.OpTransition &&
		slices.ContainsFunc(machine.States(), func(from workflow.State) bool { return machine.IsDecision(from.Key, m.Value.AsText()) })
}

// Overwrites reports whether a mutation gives one of the fields a new value. Choosing between conflicting values does not.
func Overwrites(state *record.State, m *record.Mutation, fields ...string) bool {
	return slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
		return slices.Contains(fields, pair.Field) && !HoldsValue(state, pair) && !state.Shown(pair.Field).Equal(pair.Value)
	})
}

// ArchivesWithoutPermission reports whether a mutation archives a record although its author may not erase content.
func (c *RecordCache) ArchivesWithoutPermission(author record.ID, m *record.Mutation) bool {
	if m.Op != record.OpArchive {
		return false
	}
	roles, err := RolesOf(c.from, author)
	return err != nil || !c.desk.Rulebook().Policy.May(roles, policy.RecordRedact).Allowed
}
