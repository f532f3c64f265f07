package restriction

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Route puts drafts into the spaces of their records, so that no other code has to know about restricted spaces. It restricts new records
// as their parents and the configuration demand, reserves their numbers, splits a draft whose records are in different spaces, and seals
// what this device may not hold. positions[i] is the index in routed of the main draft made from drafts[i]. It fails with Restricted for
// an edit of a record that this device may not read, and with the errors of DefaultRestriction.
func Route(d *desk.Desk, drafts []record.Draft) (routed []record.Draft, positions []int, err error) {
	r := router{Desk: d, created: map[record.ID]*newRecord{}, restricted: map[record.ID]newRestriction{}}
	positions = make([]int, len(drafts))
	var ordinary []int
	for i := range drafts {
		if drafts[i].NamesItsSpace() { // these go first, because the others may wait for them
			positions[i], r.routed = len(r.routed), append(r.routed, drafts[i])
			continue
		}
		r.noteCreations(&drafts[i])
		ordinary = append(ordinary, i)
	}
	for _, i := range ordinary {
		if positions[i], err = r.route(drafts[i]); err != nil {
			return nil, nil, err
		}
	}
	return r.routed, positions, nil
}

// router holds the state of one call of Route.
type router struct {
	*desk.Desk
	created    map[record.ID]*newRecord
	restricted map[record.ID]newRestriction
	routed     []record.Draft
}

// newRestriction is a restriction that one of the drafts gives to an existing record.
type newRestriction struct {
	space    record.Space
	position int // of the draft in router.routed, counted from 1
}

// newRecord is a record that one of the drafts creates.
type newRecord struct {
	kind  string
	draft *record.Draft
	space record.Space // empty until it is known
	// namesTeam is true if the draft itself sets the field that restricts the record.
	namesTeam bool
}

// part is a draft that holds those mutations of another one that belong in one space.
type part struct {
	record.Draft
	after *record.Mutation // the routing note, if the space is one that a record has yet to arrive in
}

// noteCreations remembers the records that a draft creates.
func (r *router) noteCreations(draft *record.Draft) {
	for i := range draft.Mutations {
		if m := &draft.Mutations[i]; m.Op == record.OpCreate {
			r.created[m.Record] = &newRecord{kind: m.Kind, draft: draft}
		}
	}
}

// route adds the drafts that stand for one draft, and returns the index of the main one. An edit that restricts a record reaches every
// device that has the record, so it is saved by itself. Anything else in the draft goes to the team's space, and is then the main one.
func (r *router) route(draft record.Draft) (position int, err error) {
	restricts := func(m record.Mutation) bool { return r.isRestrictionByMember(&draft, &m) }
	if !slices.ContainsFunc(draft.Mutations, restricts) {
		return r.routeParts(draft)
	}
	rest := draft
	rest.Mutations = nil
	for _, m := range draft.Mutations {
		if !restricts(m) {
			rest.Mutations = append(rest.Mutations, m)
			continue
		}
		alone := draft
		if len(draft.Mutations) > 1 {
			alone.Action, alone.Mutations, alone.Blobs = "edit", []record.Mutation{m}, nil
		}
		if position, err = r.routeParts(alone); err != nil {
			return 0, err
		}
		if space := record.RestrictedSpace(draft.Space.Site(), m.Value.AsRef()); space != r.routed[position].Space {
			r.restricted[m.Record] = newRestriction{space: space, position: position + 1}
		}
	}
	if !slices.ContainsFunc(rest.Mutations, func(m record.Mutation) bool { return !m.IsRoutingNote() }) {
		return position, nil
	}
	return r.routeParts(rest)
}

// isRestrictionByMember reports whether a mutation restricts an existing record to a team whose space the draft's author can write to on
// this device.
func (r *router) isRestrictionByMember(draft *record.Draft, m *record.Mutation) bool {
	if m.Op != record.OpSet || m.Field != record.FieldRestrictedTo || len(m.Value) == 0 || r.created[m.Record] != nil {
		return false
	}
	team := m.Value.AsRef()
	return identity.IsMember(r.Views(), draft.Author, team) && r.MayHold(record.RestrictedSpace(draft.Space.Site(), team))
}

// routeParts adds one draft for each space that a draft writes to, and returns the index of the first that is not a reservation.
func (r *router) routeParts(draft record.Draft) (int, error) {
	if len(draft.Mutations) == 0 {
		r.routed = append(r.routed, draft)
		return len(r.routed) - 1, nil
	}
	parts, err := r.split(&draft)
	if err != nil {
		return 0, err
	}
	position := -1
	for _, p := range parts {
		added := len(r.routed)
		if err := r.add(p); err != nil {
			return 0, err
		}
		for i := added; i < len(r.routed); i++ {
			r.routed[i].IsEffect = draft.IsEffect || position >= 0 && desk.IsPersonsAction(draft.Author, draft.Action)
		}
		if position < 0 {
			position = len(r.routed) - 1
		}
	}
	return position, nil
}

// split groups a draft's mutations by space. A routing note of an earlier attempt is dropped.
func (r *router) split(draft *record.Draft) ([]*part, error) {
	var parts []*part
	var current *part
	for i := range draft.Mutations {
		m := &draft.Mutations[i]
		if m.IsRoutingNote() {
			continue
		}
		if current == nil || !sharesSpace(&draft.Mutations[i-1], m) {
			space, after, err := r.spaceOf(draft, m)
			if err != nil {
				return nil, err
			}
			at := slices.IndexFunc(parts, func(p *part) bool { return p.Space == space })
			if at < 0 {
				at, parts = len(parts), append(parts, &part{Draft: *draft})
				parts[at].Space, parts[at].Mutations = space, make([]record.Mutation, 0, len(draft.Mutations)-i)
			}
			current = parts[at]
			current.after = cmp.Or(current.after, after)
			if restriction := r.restricted[m.Record]; restriction.space == space {
				current.Follows = max(current.Follows, restriction.position)
			}
		}
		current.Mutations = append(current.Mutations, *m)
	}
	for _, p := range parts {
		if len(parts) > 1 {
			p.Blobs = attachment.Blobs(p.Mutations)
		}
	}
	return parts, nil
}

// sharesSpace reports whether two mutations are certain to belong in the same space.
func sharesSpace(a, b *record.Mutation) bool {
	return a.Record == b.Record && a.Op != record.OpSettle && b.Op != record.OpSettle
}

// spaceOf returns the space for a mutation of a draft. If its record is restricted by an edit that is still tentative, it also returns the
// routing note that makes the leader wait for that edit.
func (r *router) spaceOf(draft *record.Draft, m *record.Mutation) (record.Space, *record.Mutation, error) {
	if m.Op == record.OpSettle && m.Field == "" {
		space, err := r.spaceOfSettled(draft, m)
		return space, nil, err
	}
	if created := r.created[m.Record]; created != nil {
		space, err := r.spaceOfNew(m.Record, created)
		return space, nil, err
	}
	if restriction, isNew := r.restricted[m.Record]; isNew {
		return restriction.space, nil, nil
	}
	state, err := r.Store().View(m.Record)
	switch {
	case err != nil:
		return "", nil, err
	case state == nil || state.Space.Site() != draft.Space.Site(): // the leader waits for the record, or refuses the edit
		return draft.Space, nil, nil
	case state.IsPlaceholder():
		return "", nil, desk.ErrRestricted("desk.Route")
	case !state.IsInTransit() || !state.Destination().IsRestricted(): // a restriction holds until it is lifted for certain
		return state.Space, nil, nil
	case !r.MayHold(state.Destination()):
		return "", nil, desk.ErrRestricted("desk.Route")
	}
	note := record.AfterNote(state.ID, state.Origin(record.FieldRestrictedTo).Edit)
	return state.Destination(), &note, nil
}

// spaceOfSettled returns the space of the parked or waiting edit that a mutation resolves, which may not be that of its record.
func (r *router) spaceOfSettled(draft *record.Draft, m *record.Mutation) (record.Space, error) {
	if r.Spaces() == nil || len(m.Seen) == 0 {
		return draft.Space, nil
	}
	// An edit that cannot be decoded is settled where the draft says.
	if settled, _ := r.Spaces().Edit(m.Seen[0]); settled != nil && settled.Space.Site() == draft.Space.Site() {
		return settled.Space, nil
	}
	return draft.Space, nil
}

// spaceOfNew returns the space of a new record. Its team is the first of: the one that the draft names, that of a record it belongs to,
// the configured default, and that of the draft's space.
func (r *router) spaceOfNew(id record.ID, created *newRecord) (record.Space, error) {
	if created.space != "" {
		return created.space, nil
	}
	created.space = created.draft.Space // also ends a cycle of parents
	if !r.IsRestrictable(created.kind) {
		created.space = created.space.Unrestricted()
		return created.space, nil
	}
	values := desk.ValuesOf(id, created.draft.Mutations)
	team := values[record.FieldRestrictedTo].AsRef()
	created.namesTeam = team != record.ID{}
	var err error
	for _, parent := range r.RestrictionParents(created.kind, func(field string) record.Value { return values[field] }) {
		if team == (record.ID{}) && err == nil {
			team, err = r.teamOf(parent)
		}
	}
	if team == (record.ID{}) && err == nil {
		team, err = r.DefaultRestriction(r.Views(), created.kind, values)
	}
	if team != (record.ID{}) {
		created.space = record.RestrictedSpace(created.draft.Space.Site(), team)
	}
	return created.space, err
}

// teamOf returns the team to which an existing or new record is restricted, or zero. It fails with Restricted for a placeholder, whose team
// is unknown.
func (r *router) teamOf(id record.ID) (record.ID, error) {
	if created := r.created[id]; created != nil {
		space, err := r.spaceOfNew(id, created)
		return space.Team(), err
	}
	if restriction, isNew := r.restricted[id]; isNew {
		return restriction.space.Team(), nil
	}
	state, err := r.Store().View(id)
	if err != nil || state == nil {
		return record.ID{}, err
	}
	if state.IsPlaceholder() {
		return record.ID{}, desk.ErrRestricted("desk.Route")
	}
	return state.RestrictedTo(), nil
}

// add appends a part to the routed drafts. For a restricted space it first restricts the part's new records and reserves their numbers, and
// seals the part if this device may not hold the space.
func (r *router) add(p *part) error {
	if !p.Space.IsRestricted() {
		r.routed = append(r.routed, p.Draft)
		return nil
	}
	holds := r.MayHold(p.Space)
	for _, m := range p.Mutations {
		if m.Op != record.OpCreate {
			continue
		}
		if !r.created[m.Record].namesTeam {
			p.Mutations = append(p.Mutations, record.Mutation{
				Op: record.OpSet, Record: m.Record, Field: record.FieldRestrictedTo, Value: record.Ref(p.Space.Team()), By: m.By, On: m.On,
			})
		}
		// The author of a sealed record has nothing but its placeholder.
		if needsReservation(r.Desk, m.Kind) || !holds {
			r.routed = append(r.routed, record.ReservationDraft(p.Space, p.Author, m.Record, m.Kind))
		}
	}
	if holds {
		if p.after != nil && p.Follows == 0 {
			p.Mutations = append(p.Mutations, *p.after)
		}
		r.routed = append(r.routed, p.Draft)
		return nil
	}
	if len(p.Blobs) > 0 {
		return fault.New(desk.Restricted, "desk.Route", i18n.T(
			"desk.restrictedAttachment",
			"Only the team’s members can attach files to a restricted record. Save it without the files, and send them to the team.",
		))
	}
	envelope, err := seal(r.Desk, p.Draft, record.EditID{})
	r.routed = append(r.routed, envelope)
	return err
}

// StoreRouter returns what every draft passes on its way into the store, whoever wrote it: a record's first amount gets the base
// currency that its author sees, and then Route applies. A draft for a site that this device does not sync is refused.
func StoreRouter(d *desk.Desk) func([]record.Draft) ([]record.Draft, []int, error) {
	return func(drafts []record.Draft) ([]record.Draft, []int, error) {
		if err := desk.CheckSitesAreSynced(d, drafts); err != nil {
			return nil, nil, err
		}
		drafts, err := d.Denominated(drafts)
		if err != nil {
			return nil, nil, err
		}
		return Route(d, drafts)
	}
}
