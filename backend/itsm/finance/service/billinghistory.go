package service

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/sla"
)

// dateBillingInputs returns the mutations that give an effective date to the prices and shares that an edit changes, unless it sets one,
// and keep the previous values in the billing history where necessary. It skips unsigned contracts, edits that resolve a sync conflict and
// edits that write that history themselves. The leader runs it, so it also covers imports.
func dateBillingInputs(c *desk.EffectContext) []record.Mutation {
	d, r, e, state, edited := c.Desk, c.Reader, c.Edit, c.State, c.Edited
	inputs := finance.InputsOf(state.Kind)
	if len(inputs) == 0 {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil {
		return nil
	}
	b := billingEdit{records: d.RecordsFrom(r), before: before, after: state, zone: d.ZoneOf(state.Space), at: e.Time.Time()}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if m.Record == state.ID && m.Field == trait.FieldBillingHistory {
			return nil // an export brings its own history
		}
		if removed, is := record.LinkIn(m.Value); is && m.Record == state.ID && m.Op == record.OpRemove && m.Field == record.FieldLinks {
			b.unlinked = append(b.unlinked, removed.To)
		}
	}
	var derived []record.Mutation
	for _, input := range inputs {
		_, dated := edited[input.Date]
		previous, revision, revised := b.revise(input, dated)
		if revision.KeepPrevious {
			derived = append(derived, record.Mutation{
				Op: record.OpAppend, Record: state.ID, Field: trait.FieldBillingHistory,
				Item: uuid.NewSHA1(state.ID, []byte(input.Date+e.ID.String())), Value: input.HistoryEntry(state, previous),
			})
		}
		if revised && !dated {
			derived = append(derived, state.SetMutation(input.Date, record.Instant(clock.At(revision.From.Stored(b.zone)))))
		}
	}
	return derived
}

// billingEdit is a record before and after an edit. before is nil for a new record.
type billingEdit struct {
	records       *desk.RecordCache
	before, after *record.State
	unlinked      []record.ID // records whose links the edit removes
	zone          *time.Location
	at            time.Time
}

// revise compares one billing input before and after the edit. It returns the previous version and how to date the new one, and reports
// whether a new version begins. None does for a contract that was not signed yet, or if the edit resolves a sync conflict without setting
// a date. dated is true if the edit sets the effective date itself.
func (b billingEdit) revise(input finance.Input, dated bool) (previous finance.Version, revision finance.Revision, revised bool) {
	today := sla.DateOf(b.at.In(b.zone))
	if b.before == nil { // an imported record with its own creation time is not dated today
		return previous, finance.Revision{From: today}, input.StartsEmpty && !dated && b.after.Created.On == 0
	}
	if b.before.Kind == contract.Contract && !slices.Contains(finance.SignedStates(), b.before.Text(trait.FieldStatus)) {
		return previous, revision, false
	}
	if !dated && b.settlesConflict(input) {
		return previous, revision, false
	}
	previous = input.Current(b.before, paidServices(b.records, b.before, b.unlinked), b.zone)
	remaining := slices.DeleteFunc(paidServices(b.records, b.after, nil), func(id record.ID) bool {
		return slices.Contains(b.unlinked, id) &&
			!slices.ContainsFunc(record.LinksOf(b.after), func(l record.Link) bool { return l.To == id })
	})
	remaining = append(remaining, b.newLinksToUnknown()...)
	revision, revised = input.Revise(previous, input.Current(b.after, remaining, b.zone), dated, today)
	return previous, revision, revised
}

// newLinksToUnknown returns the records that the edit links to and that are not committed yet. A service is created in another space, so
// its creation may be decided after the link; the link has to be dated all the same.
func (b billingEdit) newLinksToUnknown() (ids []record.ID) {
	before := record.LinksOf(b.before)
	for _, added := range record.LinksOf(b.after) {
		if !slices.Contains(before, added) && b.records.Get(added.To) == nil {
			ids = append(ids, added.To)
		}
	}
	return ids
}

// settlesConflict reports whether the edit picks one of the conflicting values of an input. That corrects the version which the
// conflicting edits began; it is not a new price from today.
func (b billingEdit) settlesConflict(input finance.Input) bool {
	return slices.ContainsFunc(append([]string{input.Start, input.End}, input.Fields...), func(name string) bool {
		before, after := b.before.Fields[name], b.after.Fields[name]
		picked := func(candidate record.Held) bool { return candidate.Value.Equal(b.after.Shown(name)) }
		return len(after.Conflicts()) == 0 && slices.ContainsFunc(before.Conflicts(), picked)
	})
}

// paidServices returns the services that bear the cost of a contract or licence, oldest first: those that it is linked with, and those
// among extraIDs. It returns nil for other kinds.
func paidServices(s *desk.RecordCache, state *record.State, extraIDs []record.ID) (services []record.ID) {
	if !finance.PaysForServices(state.Kind) {
		return nil
	}
	links, err := s.Desk().Links(state)
	s.Fail(err)
	ids := slices.Clone(extraIDs)
	for _, linked := range links {
		ids = append(ids, linked.To)
	}
	for _, service := range slices.Compact(s.OfKind(catalog.Service, ids)) {
		services = append(services, service.ID)
	}
	return services
}

// Timeline returns the values over time of one of a record's billing inputs, such as its price, each with its effective date. Uncommitted
// edits are dated as the leader will date them, so past months do not change offline either. It returns nil for the price of a record that
// was archived in the month of its creation, because that was a mistake or a duplicate.
func Timeline(s *desk.RecordCache, state *record.State, input finance.Input, now time.Time) finance.Timeline {
	zone := s.ZoneOf(state.Space)
	versions, current := input.PastVersions(state), input.Current(state, paidServices(s, state, nil), zone)
	if state.Pending > 0 {
		committed, err := s.Desk().Store().Committed(state.ID)
		s.Fail(err)
		dated := state.Fields[input.Date].Pending && (committed != nil || !current.From.IsZero())
		edit := billingEdit{records: s, before: committed, after: state, zone: zone, at: now}
		if saved := savedAt(state, input, current); saved != 0 {
			edit.at = saved.Time()
		}
		previous, revision, revised := edit.revise(input, dated)
		if revision.KeepPrevious {
			versions = append(versions, previous)
		}
		if revised {
			current.From = revision.From
		}
	}
	// A price that is archived in the month of its entry was a mistake or a duplicate, and counts nowhere.
	if created := sla.DateOf(state.Created.When().Time().In(zone)); state.Archived && !input.StartsEmpty &&
		input.Date != trait.FieldServicesFrom && !finance.LastOfMonth(created).Before(current.From) {
		return nil
	}
	return input.Timeline(append(versions, current))
}

// savedAt returns when a tentative edit last changed an input, or zero if none did. The leader dates a version from that time, however
// late the edit arrives. Sets keep no time of their own, so the record's newest edit stands in for them.
func savedAt(state *record.State, input finance.Input, current finance.Version) (saved clock.Stamp) {
	names := input.Fields
	if input.End != "" && current.IsOneOff() {
		names = append(slices.Clip(names), input.Start, input.End)
	}
	for _, name := range names {
		if name == finance.FieldLinkedServices {
			name = record.FieldLinks
		}
		switch field := state.Fields[name]; {
		case !field.Pending:
		case len(field.Values) > 0:
			saved = max(saved, field.Values[0].At)
		default:
			saved = max(saved, state.Changed.At)
		}
	}
	return saved
}

// billsService reports whether a link from one record to another assigns the other's cost to a service. Such a link is kept, and its
// removal noted, on the contract or licence, because only an edit of that record can add to its billing history.
func billsService(from, to *record.State) bool {
	return from.Kind == catalog.Service && finance.PaysForServices(to.Kind)
}
