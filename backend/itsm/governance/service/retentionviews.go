package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
)

// retentionStart returns when a record's retention period begins: when it was closed, when a person was deactivated or archived, or when a
// visit or mail was created. It is zero for a record that is still in use. A duplicate, or what a move has left behind, follows the record
// that stands for it.
func retentionStart(r *site.ReadContext, state *record.State) time.Time {
	if succession.MergedInto(state) != (record.ID{}) {
		state = merging.Survivor(r.Cache, state)
	}
	state, err := lineage.Follow(r.Cache.Reader(), state, lineage.Move)
	if r.Cache.Fail(err); state == nil || sitemove.MovedTo(state) != "" && !sitemove.WasImported(state) {
		return time.Time{}
	}
	active := state.Shown(identity.FieldActive)
	switch {
	case r.Desk.PhaseOf(state) == string(workflow.Closed):
		return cmp.Or(state.Time(trait.FieldClosedAt), state.Time(trait.FieldResolvedAt), state.Origin(trait.FieldStatus).When().Time())
	case state.Kind == identity.Person && len(active) > 0 && !active.AsFlag():
		return state.Origin(identity.FieldActive).When().Time()
	case state.Kind == identity.Person && state.Archived:
		return state.Origin(record.FieldArchived).When().Time()
	case state.Kind == visit.Visit || state.Kind == mailmodel.KindMail:
		return state.Created.When().Time()
	}
	return time.Time{}
}

// findExpired returns the records, oldest first, that are past a rule's period at a time and have content to erase, and the cut-off.
func findExpired(ctx context.Context, r *site.ReadContext, rule *record.State, at time.Time) (ids []record.ID, before time.Time, _ error) {
	months := rule.Integer(governance.FieldRetentionMonths)
	if months < 1 || months > 1200 {
		return nil, before, fault.New(
			fault.Invalid, "api.dryRun", i18n.T("governance.invalidRetentionPeriod", "The retention period must be 1 to 1,200 months."),
		)
	}
	before = at.AddDate(0, -int(months), 0)
	table, q, err := listQuery(ctx, r, rule.Text(governance.FieldRetainedKind), site.Localizer{Location: at.Location()})
	if err != nil {
		return nil, before, err
	}
	// The site's lists leave out archived records, so the rule's filters are applied to a list of the expired ones.
	expired := query.NewTables(query.TablesConfig{
		Kinds: r.Kinds, Groups: [][]string{table.Kinds()}, Phase: r.Desk.PhaseOf, Provisional: r.Provisional,
		Parked: func(record.ID) int { return 0 },
	})
	err = r.Store.EachView(ctx, func(state *record.State) error {
		if table.Holds(state.Kind) && cmp.Or(retentionStart(r, state), before).Before(before) && len(erasableContent(r, state)) > 0 {
			listed := *state
			listed.Archived = false
			expired.Refresh(&listed)
		}
		return nil
	})
	if err == nil {
		ids, err = site.AllIDs(expired.For(table.Kinds()[0]), q)
	}
	return ids, before, err
}

// searchExpired returns the texts and files that a rule would erase at a time from the records that covers accepts.
func searchExpired(
	ctx context.Context, r *site.ReadContext, rule *record.State, at time.Time, covers func(*record.State) bool,
) (PersonalData, error) {
	found := PersonalData{Names: []string{}, Places: []PersonalDataMatch{}}
	ids, before, err := findExpired(ctx, r, rule, at.In(r.Zone()))
	for _, id := range ids {
		state, err := r.Store.View(id)
		if err != nil {
			return found, err
		}
		if state == nil || !covers(state) || !cmp.Or(retentionStart(r, state), before).Before(before) {
			continue
		}
		for _, p := range erasableContent(r, state) {
			found.Places = append(found.Places, PersonalDataMatch{
				Record: r.RecordSummary(id), Field: p.Field.Name, Label: p.Field.Label, Item: site.IDOrEmpty(p.Item), How: "expired",
				Text: p.Text(), Removable: true, created: state.Created.When().Time(), id: id, team: state.RestrictedTo(),
			})
		}
	}
	return found, err
}

// erasableContent returns the texts and files that people added to a record, which may be nil. For a field that has been emptied, it
// returns a text that the history still has.
func erasableContent(r *site.ReadContext, state *record.State) []governance.Passage {
	if state == nil {
		return nil
	}
	kind, _ := r.Kinds.Kind(state.Kind)
	history := sync.OnceValue(func() []record.Change {
		rows, _ := r.Desk.History(state.ID) // without it, the next run tries again
		return rows
	})
	passages := governance.Passages(erasure.KindForErasure(r.Desk, kind, state), state)
	for i := range passages {
		if p := &passages[i]; len(p.Value) == 0 && p.IsFreeText(kind.Name) && r.Desk.CanErase(kind.Name, p.Field) {
			for _, row := range history() {
				if row.Field == p.Field.Name && len(row.From) > 0 && !row.From.IsErased() {
					p.Value = row.From
				}
			}
		}
	}
	return slices.DeleteFunc(passages, func(p governance.Passage) bool {
		return !p.IsFreeText(kind.Name) || !isErasable(r.Desk, kind.Name, &p)
	})
}

// logRetentionRun adds a note to a rule that lists the records of a run, for auditors. It uses numbers or ids, because the titles were
// erased.
func logRetentionRun(
	ctx context.Context, r *site.ReadContext, rule *record.State, removed []ErasureTarget, localizer site.Localizer,
) error {
	var numbers []string
	for _, target := range removed {
		entry, err := target.Entry()
		if err != nil {
			return err
		}
		numbers = append(numbers, cmp.Or(r.RecordSummary(entry.Record).Number, target.Record))
	}
	note := localizer.Text(i18n.T(
		"governance.retentionNote", "Texts and files erased permanently: {{.erased}}, from {{.records}}", "erased", len(removed), "records",
		strings.Join(slices.Compact(numbers), ", "),
	))
	_, err := r.Desk.AppendEntry(
		ctx, r.Actor, rule, trait.FieldNotes, record.Named(map[string]record.Value{trait.ItemText: record.Text(note)}),
	)
	return err
}
