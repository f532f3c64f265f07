package desk

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// protectAttestations refuses an edit that adds a personal statement under another name or date, or that overwrites what another person
// has attested: a rating, a control test, an audit finding, a risk decision or the proof of an access. An import may still complete the
// records that an import created.
func (d Permissions) protectAttestations(
	r record.Reader, author record.ID, action string, mutations []record.Mutation,
) (*record.Reason, error) {
	records := d.RecordsFrom(r)
	for i := range mutations {
		m := &mutations[i]
		state := records.Get(m.Record)
		if state == nil || m.Op.Redacts() || action == ActionImport && state.Created.On != 0 {
			continue
		}
		forged := m.On != 0 || m.By != (record.ID{}) && m.By != author
		if forged && action != ActionImport && slices.Contains(d.hooks.fields.Personal, m.Field) {
			return record.NewReason(
				"not_author", i18n.T("desk.answerForOther", "This answer cannot be given in the name of another person."), nil,
			), nil
		}
		edit := GuardContext{Reader: r, Records: records, Author: author, Action: action, Mutations: mutations, Mutation: m}
		if reason, err := d.guard(Ownership, edit); reason != nil || err != nil {
			return reason, err
		}
	}
	return nil, records.Err()
}

// Overwrites reports whether a mutation gives one of the fields a new value. Choosing between conflicting values does not.
func Overwrites(state *record.State, m *record.Mutation, fields ...string) bool {
	return slices.ContainsFunc(append(slices.Clip(m.With), record.Pair{Field: m.Field, Value: m.Value}), func(pair record.Pair) bool {
		return slices.Contains(fields, pair.Field) && !holdsValue(state, pair) && !state.Shown(pair.Field).Equal(pair.Value)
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
