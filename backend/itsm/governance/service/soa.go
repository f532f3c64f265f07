package service

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// EnsureSoARecord returns the record of the Statement of Applicability or of one of its entries, and creates it if necessary. The creation
// is an edit of its own without content, so nothing is lost when the leader skips it because another device was first.
func EnsureSoARecord(ctx context.Context, d *desk.Desk, actor desk.Actor, kind, title string) (*record.State, error) {
	return d.Create(ctx, actor, desk.Creation{
		ID: governance.SoARecordID(kind, title), Kind: kind, Fields: map[string]record.Value{trait.FieldTitle: record.Text(title)},
	})
}

// repeatsSoACreation reports whether an edit creates a blank record of the statement that another device has created already.
func repeatsSoACreation(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if !governance.CreatesBlankSoARecord(e.Mutations) {
		return false, nil
	}
	existing, err := r.Committed(e.Mutations[0].Record)
	return existing != nil, err
}

// guardSoARecords keeps one entry for each requirement: it refuses to archive a record of the statement, or to create one other than
// through EnsureSoARecord.
func guardSoARecords(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	creates := m.Op == record.OpCreate && governance.IsSoAKind(m.Kind) && !governance.CreatesBlankSoARecord(c.Mutations)
	archives := m.Op == record.OpArchive && c.Records.Get(m.Record) != nil && governance.IsSoAKind(c.Records.Get(m.Record).Kind)
	if !creates && !archives {
		return nil, c.Records.Err()
	}
	return desk.Invalid(i18n.T(
		"soa.fixedEntries",
		"The Statement of Applicability always has one entry for each control, so its records cannot be added or archived. Edit the entry under Governance instead.",
	)), nil
}
