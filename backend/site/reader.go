package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/visibility"
)

// As returns services that act for a person and show only what that person may read: the restricted records of other teams are
// placeholders, and in no list, search or metric. Use them for one request or message, because they remember team memberships. The
// leader accepts edits in another person's name only from a node, or from a computer that the person shares.
func (se *Services) As(person record.ID) *Services {
	return se.filtered(person, visibility.For(se.Unfiltered().Store, person), &Scope{})
}

// AsRequester is like As, but also shows the restricted records of which the person is the requester. It is for the portal, whose pages
// show requesters only the public part of a ticket.
func (se *Services) AsRequester(person record.ID) *Services {
	return se.filtered(person, visibility.ForRequester(se.Unfiltered().Store, person), &Scope{})
}

// WithoutRestricted returns services that hide every restricted record, for output whose readers are unknown. The actor stays the same.
func (se *Services) WithoutRestricted() *Services {
	return se.filtered(se.Actor.Person, visibility.For(se.Unfiltered().Store, record.ID{}), &Scope{})
}

// Unfiltered returns the services that show every record. Nothing that they return may reach the reader.
func (se *Services) Unfiltered() *Services { return cmp.Or(se.unfiltered, se) }

// ForRequest returns the services of a request's principal, or of the device's own person if there is none; an Unattended request sees no
// restricted records. It refuses a principal who is unknown or inactive. The device's own person is always admitted locally, so that they
// can read why they cannot work.
func (se *Services) ForRequest(ctx context.Context, op string) (*Services, error) {
	principal, named := PrincipalFrom(ctx)
	if !named && ctx.Value(UnattendedKey{}) != nil { // anybody with its address can read a feed
		return se.WithoutRestricted(), nil
	}
	if !named || principal.Channel == Local && principal.Person == se.Actor.Person {
		return se.As(se.Actor.Person), nil
	}
	isUnknown := principal.Channel != Local && StoredKind(se, principal.Person) != identity.Person
	if principal.Person == (record.ID{}) || isUnknown || se.Desk.IsInactive(principal.Person) {
		return nil, fault.New(
			desk.PersonInactive, op, i18n.T("api.principalInactive", "Your account is inactive. Contact an administrator."),
		)
	}
	member := principal.Person
	if (principal.Channel == Token || principal.Channel == Phone) && (principal.Scope == nil || !principal.Scope.Restricted) {
		member = record.ID{}
	}
	filter := visibility.For(se.Unfiltered().Store, member)
	if !ReadsNotes(ctx, se.Desk.Has) {
		filter = filter.WithoutNotes(se.Desk.Kinds())
	}
	own := se.filtered(principal.Person, filter, cmp.Or(principal.TokenScope(), &Scope{}))
	if principal.Channel == Browser || principal.Channel == Phone { // the node's site says nothing about where the person works
		records := own.Desk.Records()
		own.Actor.Site = records.SiteOf(cmp.Or(records.Get(principal.Person), &record.State{}), se.Actor.Site)
	}
	return own, nil
}

// filtered returns a copy of the unfiltered services that acts for a person, and shows only what filter and scope.Kinds allow.
func (se *Services) filtered(person record.ID, filter *visibility.Filter, scope *Scope) *Services {
	all := se.Unfiltered()
	if se.hidesNotes { // a handler that changes the reader still answers the same request
		filter = filter.WithoutNotes(se.Kinds)
	}
	own := *all
	own.unfiltered, own.Locale, own.Actor.Person, own.Kinds = all, se.Locale, person, all.Desk.Kinds()
	own.Store, own.scope = readersStore{all.Store, filter}, scope
	own.Tables = all.Tables.ForReader(filter, scope.Kinds...)
	own.Search = readersSearch{all.Search, own.Tables.Hides, scope}
	if own.hidesNotes = filter.HidesNotes(); own.hidesNotes {
		own.Search = searchWithoutNotes{own.Search, all, filter}
	}
	own.MetricCache = all.MetricCache.ForReader(filter)
	reader := desk.Reader{Filter: filter, Tables: own.Tables}
	reader.CheckDrafts = func(ctx context.Context, drafts []record.Draft) error {
		if len(scope.Kinds) > 0 {
			if err := scope.checkDrafts(&own, drafts); err != nil {
				return err
			}
		}
		if scope.Check != nil {
			if err := scope.Check(all.Desk, drafts); err != nil {
				return err
			}
		}
		return ValidateInput(ctx, &own, drafts...)
	}
	reader.FurtherDrafts = func(ctx context.Context, drafts []record.Draft) ([]record.Draft, error) {
		return finalResultDrafts(ctx, &own, drafts)
	}
	reader.AfterSave = func(ctx context.Context, saved []record.Draft, ids []record.EditID) {
		acceptVisibleWork(ctx, &own, saved, ids)
		noteIssuedCredentials(ctx, all.Desk, saved, ids)
	}
	own.Desk, own.reader = all.Desk.ForReader(reader), &reader
	return &own
}

// ForSameReader limits another desk on the same store, such as one that previews a draft, to what these services show. d may be nil.
func (se *Services) ForSameReader(d *desk.Desk) *desk.Desk {
	if d == nil || se.reader == nil {
		return d
	}
	return d.ForReader(*se.reader)
}

// WithDesk returns services that edit through a variant of their desk, and know its kinds.
func (se *Services) WithDesk(d *desk.Desk) *Services {
	own := *se
	own.Desk, own.Kinds = d, d.Kinds()
	return &own
}

// readersSearch leaves hidden records, and kinds outside a token's scope, out of every search.
type readersSearch struct {
	index Search
	hides func(record.ID) bool
	scope *Scope
}

// Search returns the best hits among the visible records.
func (s readersSearch) Search(ctx context.Context, q search.Request) ([]search.Hit, error) {
	if !s.narrow(&q) {
		return nil, nil
	}
	return s.index.Search(ctx, q)
}

// All returns every visible record that matches.
func (s readersSearch) All(ctx context.Context, q search.Request) ([]record.ID, error) {
	if !s.narrow(&q) {
		return nil, nil
	}
	return s.index.All(ctx, q)
}

// narrow limits a request to what the reader may see. It returns false if the request asks only for kinds outside the scope.
func (s readersSearch) narrow(q *search.Request) bool {
	if excludes := q.Hides; excludes != nil {
		q.Hides = func(id record.ID) bool { return excludes(id) || s.hides(id) }
	} else {
		q.Hides = s.hides
	}
	if len(q.Kinds) == 0 {
		q.Kinds = s.scope.Kinds
		return true
	}
	q.Kinds = slices.DeleteFunc(slices.Clone(q.Kinds), func(kind string) bool { return !s.scope.Covers(kind) })
	return len(q.Kinds) > 0
}
