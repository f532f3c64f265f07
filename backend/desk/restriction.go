package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
)

// Codes of the refusals that concern restricted records.
const (
	// Restricted means that the person or their device may not read the record.
	Restricted fault.Code = "restricted"
	// reasonLate parks an edit that was made before its device learned that the record has changed its space. The leader then delivers it.
	reasonLate = "restriction_changed"
	// reasonNotRestricted parks an edit that was made for a restricted record whose restriction did not take effect.
	reasonNotRestricted = "not_restricted"
)

// Spaces is what restrictions need of the store, whose other methods return only a record's current copy.
type Spaces interface {
	// Copies returns a record's committed states in all spaces.
	Copies(id record.ID) ([]*record.State, error)
	HistoryIn(space record.Space, id record.ID) ([]record.Change, error)
	EachParkedIn(space record.Space, yield func(*record.Edit, *record.Outcome)) error
	EachView(ctx context.Context, yield func(*record.State) error) error
	View(id record.ID) (*record.State, error)
	// ChangedAfter returns the records that have changed after a Revision, or false if they are unknown.
	ChangedAfter(revision uint64) ([]record.ID, bool)
	Revision() uint64
	IsDecided(edit record.EditID) bool
	// DecidedAt returns when the leader decided an edit, or zero if it is not in the log.
	DecidedAt(edit record.EditID) (clock.Stamp, error)
	CreationRejected(space record.Space, id record.ID) (bool, error)
	// Edit returns a tentative or committed edit, or nil.
	Edit(id record.EditID) (*record.Edit, error)
	HasBlob(hash record.Hash) bool
	Frontier(space record.Space) record.Frontier
}

// isRestrictable reports whether records of a kind can be restricted to a team.
func (d Restrictions) isRestrictable(kindName string) bool {
	kind, known := d.kinds.Kind(kindName)
	if !known {
		return false
	}
	_, has := kind.Field(record.FieldRestrictedTo)
	return has
}

// needsReservation reports whether a new restricted record of a kind takes its number from a placeholder.
func (d Restrictions) needsReservation(kindName string) bool {
	kind, known := d.kinds.Kind(kindName)
	return known && kind.Prefix != "" && d.isRestrictable(kindName)
}

// parentsOf returns the records that a record of the kind belongs to; see Kind.RestrictedWith. A merged duplicate belongs to the kept
// record, which shows its notes and files.
func (d Restrictions) parentsOf(kindName string, value FieldValues) []record.ID {
	kind, known := d.kinds.Kind(kindName)
	if !known {
		return nil
	}
	var parents []record.ID
	for _, field := range kind.RestrictedWith {
		if parent := value(field).AsRef(); parent != (record.ID{}) {
			parents = append(parents, parent)
		}
	}
	if kind.Has(succession.Mergeable) && value(record.FieldArchived).AsFlag() && len(value(sitemove.FieldMovedTo)) == 0 {
		if choice := succession.Read(value(succession.Field)); choice.Scope == succession.Everything {
			parents = append(parents, choice.To)
		}
	}
	return parents
}

// inheritedTeam returns the team that a record's parents are restricted to or are about to be, or zero.
func (d Restrictions) inheritedTeam(r record.Reader, state *record.State) (record.ID, error) {
	for _, id := range d.parentsOf(state.Kind, state.Shown) {
		parent, err := r.Committed(id)
		if err != nil {
			return record.ID{}, err
		}
		if parent != nil && !parent.IsPlaceholder() && parent.Destination().IsRestricted() {
			return parent.Destination().Team(), nil
		}
	}
	return record.ID{}, nil
}

// restrictionSetBy returns the value that a mutation gives to the field that restricts its record, and whether it gives one.
func restrictionSetBy(m *record.Mutation) (record.Value, bool) {
	if m.Field == record.FieldRestrictedTo && m.Op != record.OpSettle {
		return m.Value, true
	}
	if at := slices.IndexFunc(m.With, func(p record.Pair) bool { return p.Field == record.FieldRestrictedTo }); at >= 0 {
		return m.With[at].Value, true
	}
	return nil, false
}

// validate returns the reason to refuse an edit that writes the engine's own fields, restricts a record that cannot be restricted or to
// something other than a team, or lifts a restriction that the record has from the record it belongs to.
func (d Restrictions) validate(r record.Reader, author record.ID, mutations []record.Mutation) (*record.Reason, error) {
	kinds := map[record.ID]string{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			kinds[m.Record] = m.Kind
		}
		if record.IsPlacementField(m.Field) ||
			slices.ContainsFunc(m.With, func(p record.Pair) bool { return record.IsPlacementField(p.Field) }) {
			return Invalid(i18n.T("desk.placementField", "This field is maintained by Holdfast and cannot be edited.")), nil
		}
		value, restricts := restrictionSetBy(m)
		if !restricts {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if state != nil {
			kinds[m.Record] = state.Kind
		}
		if reason, err := d.validateTeam(r, kinds[m.Record], value); reason != nil || err != nil {
			return reason, err
		}
		if state == nil || len(value) > 0 || author == (record.ID{}) {
			continue
		}
		if team, err := d.inheritedTeam(r, state); err != nil || team != (record.ID{}) {
			return Invalid(i18n.T(
				"desk.restrictionInherited", "This record belongs to a restricted record. Lift the restriction of that record instead.",
			)), err
		}
	}
	return nil, nil
}

// validateTeam refuses to restrict a record of the kind to value, unless that is empty or the kind can be restricted and value is a team.
func (d Restrictions) validateTeam(r record.Reader, kind string, value record.Value) (*record.Reason, error) {
	if len(value) == 0 {
		return nil, nil
	}
	if !d.isRestrictable(kind) {
		return Invalid(i18n.T("desk.notRestrictable", "Records of this type are needed on every device, so they cannot be restricted.")), nil
	}
	team, err := r.Committed(value.AsRef())
	if err != nil || team != nil && team.Kind == identity.Team {
		return nil, err
	}
	return Invalid(i18n.T("desk.restrictionNeedsTeam", "A record can only be restricted to an existing team. Select a team.")), nil
}

// checkLocally returns the error for a person's draft that validate refuses, or that restricts a record to a team without active members,
// because nobody could read it any more.
func (d Restrictions) checkLocally(op string, draft record.Draft) error {
	reason, err := d.validate(d.records.Views(), draft.Author, draft.Mutations)
	if err != nil {
		return err
	}
	if reason != nil {
		return fault.New(fault.Code(reason.Code), op, reason.Message())
	}
	for i := range draft.Mutations {
		value, _ := restrictionSetBy(&draft.Mutations[i])
		if team := value.AsRef(); team != (record.ID{}) && !d.hasMembers(team) {
			return fault.New(fault.Invalid, op, i18n.T(
				"desk.restrictionTeamEmpty",
				"The team “{{.team}}” has no active members, so nobody could read the record. Add a member to the team first.",
				"team", d.records.NameOf(team),
			))
		}
	}
	return nil
}

// hasMembers reports whether an active person belongs to a team, counting tentative edits.
func (d Restrictions) hasMembers(team record.ID) bool {
	people := d.records.RecordsFrom(d.records.Views()).MembersOf(team)
	return slices.ContainsFunc(people, func(person record.ID) bool { return identity.IsMember(d.records.Views(), person, team) })
}

// errRestricted returns the error for an edit of a record that the person or this device may not read.
func errRestricted(op string) error {
	return fault.New(Restricted, op, i18n.T(
		"desk.editRestricted", "This record is restricted to a team, so you cannot edit it here. Ask a member of that team.",
	))
}
