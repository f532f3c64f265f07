package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// ensureSoARecord returns the record of the Statement of Applicability or of one of its entries, and creates it if necessary. The creation
// is an edit of its own without content, so nothing is lost when the leader skips it because another device was first.
func ensureSoARecord(ctx context.Context, d *desk.Desk, actor desk.Actor, kind, title string) (*record.State, error) {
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
// through ensureSoARecord.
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

// EditSoA saves an edit of the statement or of one entry, and returns that record.
func EditSoA(ctx context.Context, r *site.ReadContext, reference string, changes []site.MutationRequest) (site.RecordView, error) {
	kind, title := governance.KindSoA, governance.SoATitle
	if reference != "" {
		framework, _, err := findFramework(r, governance.SoAFramework)
		if err != nil {
			return site.RecordView{}, err
		}
		requirement := framework.Index().Find(reference)
		if requirement == nil {
			return site.RecordView{}, fault.New(fault.Invalid, "api.changeSoA", i18n.T(
				"soa.unknownControl", "Annex A has no control “{{.reference}}”. Enter one of {{.valid}}.", "reference", reference,
				"valid", framework.NumberRanges(),
			))
		}
		kind, title = governance.KindSoAEntry, requirement.Number
	}
	state, err := ensureSoARecord(ctx, r.Desk, r.Actor, kind, title)
	if err != nil || len(changes) == 0 {
		return r.RecordResponse(state, err)
	}
	return r.RecordResponse(site.EditWith(ctx, r.Services, state, desk.Intent{Record: state.ID}, changes))
}
