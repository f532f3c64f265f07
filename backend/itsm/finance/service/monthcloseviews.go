package service

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

const opClose = "finance.closeMonth"

// checkPermissions fails unless the request's person has all the permissions.
func checkPermissions(r *site.ReadContext, permissions ...string) error {
	roles, err := desk.RolesOf(r.Desk.Views(), r.Actor.Person)
	for _, permission := range permissions {
		if decision := r.Desk.Rulebook().Policy.May(roles, permission); err == nil && !decision.Allowed {
			return fault.New(fault.Forbidden, opClose, decision.Reason)
		}
	}
	return err
}

// checkReadyToClose returns the reason why the reader cannot close any month on this device, or nil.
func (b *Books) checkReadyToClose() error {
	if err := checkPermissions(b.r, MayClose); err != nil {
		return err
	}
	switch sites, awaited := b.r.MissingSites().Names(), b.Closed.Awaited[record.ID{}]; {
	case len(sites) > 0:
		return fault.New(fault.Conflict, opClose, i18n.T(
			"finance.closeNeedsAllSites", "This device does not sync {{.sites}}. Close the month on a device that syncs all sites.",
			"sites", site.Enumerate(sites),
		))
	case awaited != 0:
		return fault.New(fault.Conflict, opClose, awaitedMessage(awaited))
	}
	return nil
}

// checkIsNext fails unless a month has ended and is the next one to be closed.
func (b *Books) checkIsNext(month finance.Month) error {
	var message i18n.Text
	switch open := b.Closed.Open; {
	case b.journal.IsClosed(month):
		message = i18n.T("finance.alreadyClosed", "{{.month}} is already closed.", "month", MonthLabel(month))
	case month >= finance.MonthOf(b.today()):
		message = i18n.T("finance.notEnded", "{{.month}} has not ended yet. Close it after its last day.", "month", MonthLabel(month))
	case open != 0 && month != open:
		message = i18n.T("finance.closeInOrder", "Months are closed in order. The next one is {{.month}}.", "month", MonthLabel(open))
	default:
		return nil
	}
	return fault.New(fault.Conflict, opClose, message)
}

// PrepareClose returns the event that closes a month, and the edits that save its statements. previewed is the expected total, or nil.
func (b *Books) PrepareClose(
	month finance.Month, previewed *int64, cached *metrics.Facts,
) (event finance.Event, drafts []record.Draft, err error) {
	if err := cmp.Or(b.checkReadyToClose(), b.checkIsNext(month)); err != nil {
		return event, nil, err
	}
	if _, sum := b.serviceCosts(month.Period()); previewed != nil && *previewed != sum.Total {
		return event, nil, fault.New(fault.Conflict, opClose, i18n.T(
			"finance.previewOutdated", "The costs have changed since the preview. Check the new amounts, and close the month again.",
		))
	}
	if gaps := b.Unconverted(month.Period()); len(gaps) > 0 {
		return event, nil, fault.New(fault.Conflict, opClose, i18n.T(
			"finance.closeNeedsRate", "{{.month}} has adjustments in {{.currency}}. Add an exchange rate that is valid on its first day.",
			"month", MonthLabel(month), "currency", gaps[0].Name,
		))
	}
	if event, err = nextEvent(b.r, b.journal, month); err != nil {
		return event, nil, err
	}
	entries := b.ToBook(month)
	event.Zone, event.Rates = b.zone.String(), b.Closed.RatesToBook(month)
	if !b.r.Currencies().IsImplied(b.Currency) {
		event.Currency = b.Currency
	}
	event.Teams, event.Delegated = b.confidentialTeams(entries)
	for _, team := range slices.Concat([]record.ID{{}}, event.Teams) {
		if slices.Contains(event.Delegated, team) {
			continue
		}
		statements := finance.Statements(entries, team)
		if team == (record.ID{}) {
			statements[""].Splits = b.Chargeback(cached).SplitsToBook(month)
		}
		own, err := StatementDrafts(b.r.Desk, b.r.Actor, event, team, statements)
		if err != nil {
			return event, nil, err
		}
		drafts = append(drafts, own...)
	}
	return event, drafts, nil
}

// confidentialTeams returns the teams that may have restricted costs, and those among them whose costs the reader cannot book.
func (b *Books) confidentialTeams(entries []finance.Entry) (teams, delegated []record.ID) {
	isReadable := map[record.ID]bool{}
	for _, team := range b.journal.LastClose().Teams {
		isReadable[team] = false
	}
	for _, team := range b.r.Cache.Find(identity.Team, nil) {
		if identity.IsConfidential(team) {
			isReadable[team.ID] = false
		}
	}
	for _, space := range b.r.Store.Spaces() {
		isReadable[space.Team()] = true
	}
	for _, e := range entries {
		isReadable[e.Team] = true
	}
	delete(isReadable, record.ID{})
	for team, readable := range isReadable {
		if teams = append(teams, team); !readable || b.Closed.Awaited[team] != 0 {
			delegated = append(delegated, team)
		}
	}
	return teams, delegated
}

// nextEvent returns an event for a month that continues the journal.
func nextEvent(r *site.ReadContext, journal finance.Journal, month finance.Month) (finance.Event, error) {
	batch, err := r.Desk.NewID()
	return finance.Event{Sequence: len(journal.Events) + 1, Batch: batch, Previous: journal.Head().Batch, Month: month}, err
}

// journalLock makes the second of two simultaneous requests on one device fail at once, instead of being parked later.
type journalLock struct{ sync.Mutex }

// saveEvent saves an event together with its statements.
func saveEvent(
	ctx context.Context, r *site.ReadContext, event finance.Event, reason string, statements []record.Draft,
) ([]record.EditID, error) {
	lock := site.SiteCache[journalLock](r.Services)
	lock.Lock()
	defer lock.Unlock()
	draft, err := EventDraft(r.Desk, r.Actor, event, reason)
	if err := cmp.Or(r.Cache.Err(), err); err != nil {
		return nil, err
	}
	drafts := append(statements, draft)
	for _, draft := range drafts {
		if err := r.Desk.CheckLocally(opClose, draft); err != nil {
			return nil, err
		}
	}
	return r.Desk.Store().Append(ctx, drafts...)
}
