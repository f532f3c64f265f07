package desk

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
)

// HoldingTeam is the team, without members, that gets a restricted record after a recovery while its own team is unknown.
var HoldingTeam = uuid.NewSHA1(uuid.Nil, []byte("holdfast/holding team"))

// KeepsRestriction reports whether content may be copied from one record to another without gaining readers: the source is unrestricted,
// or both are restricted to the same team.
func KeepsRestriction(from, to *record.State) bool {
	return from.RestrictedTo() == record.ID{} || from.RestrictedTo() == to.RestrictedTo()
}

// CascadeTargets returns those of the targets to which a person's edit of the record from may be passed on: the person may read them, and
// they keep its restriction.
func (d *Desk) CascadeTargets(person record.ID, from *record.State, targets []*record.State) []*record.State {
	return slices.DeleteFunc(slices.Clone(targets), func(to *record.State) bool {
		return !KeepsRestriction(from, to) || !identity.MayRead(d.Views(), person, to)
	})
}

// Codes of the refusals that concern restricted records.
const (
	// Restricted means that the person or their device may not read the record.
	Restricted fault.Code = "restricted"
	// ReasonLate parks an edit that was made before its device learned that the record has changed its space. The leader then delivers it.
	ReasonLate = "restriction_changed"
	// ReasonNotRestricted parks an edit that was made for a restricted record whose restriction did not take effect.
	ReasonNotRestricted = "not_restricted"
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

// IsRestrictable reports whether records of a kind can be restricted to a team.
func (d *Desk) IsRestrictable(kindName string) bool {
	kind, known := d.kinds.Kind(kindName)
	if !known {
		return false
	}
	_, has := kind.Field(record.FieldRestrictedTo)
	return has
}

// RestrictionParents returns the records that a record of the kind belongs to; see Kind.RestrictedWith. A merged duplicate belongs to the
// kept record, which shows its notes and files.
func (d *Desk) RestrictionParents(kindName string, value FieldValues) []record.ID {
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

// InheritedTeam returns the team that a record's parents are restricted to or are about to be, or zero.
func (d *Desk) InheritedTeam(r record.Reader, state *record.State) (record.ID, error) {
	for _, id := range d.RestrictionParents(state.Kind, state.Shown) {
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

// RestrictionSetBy returns the value that a mutation gives to the field that restricts its record, and whether it gives one.
func RestrictionSetBy(m *record.Mutation) (record.Value, bool) {
	if m.Field == record.FieldRestrictedTo && m.Op != record.OpSettle {
		return m.Value, true
	}
	if at := slices.IndexFunc(m.With, func(p record.Pair) bool { return p.Field == record.FieldRestrictedTo }); at >= 0 {
		return m.With[at].Value, true
	}
	return nil, false
}

// validateRestrictions returns the reason to refuse an edit that writes the engine's own fields, restricts a record that cannot be
// restricted or to something other than a team, or lifts a restriction that the record has from the record it belongs to.
func (d *Desk) validateRestrictions(r record.Reader, author record.ID, mutations []record.Mutation) (*record.Reason, error) {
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
		value, restricts := RestrictionSetBy(m)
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
		if reason, err := d.ValidateRestrictionTeam(r, kinds[m.Record], value); reason != nil || err != nil {
			return reason, err
		}
		if state == nil || len(value) > 0 || author == (record.ID{}) {
			continue
		}
		if team, err := d.InheritedTeam(r, state); err != nil || team != (record.ID{}) {
			return Invalid(i18n.T(
				"desk.restrictionInherited", "This record belongs to a restricted record. Lift the restriction of that record instead.",
			)), err
		}
	}
	return nil, nil
}

// ValidateRestrictionTeam refuses to restrict a record of the kind to value, unless that is empty or the kind can be restricted and value
// is a team.
func (d *Desk) ValidateRestrictionTeam(r record.Reader, kind string, value record.Value) (*record.Reason, error) {
	if len(value) == 0 {
		return nil, nil
	}
	if !d.IsRestrictable(kind) {
		return Invalid(i18n.T("desk.notRestrictable", "Records of this type are needed on every device, so they cannot be restricted.")), nil
	}
	team, err := r.Committed(value.AsRef())
	if err != nil || team != nil && team.Kind == identity.Team {
		return nil, err
	}
	return Invalid(i18n.T("desk.restrictionNeedsTeam", "A record can only be restricted to an existing team. Select a team.")), nil
}

// checkRestrictionsLocally returns the error for a person's draft that validateRestrictions refuses, or that restricts a record to a team
// without active members, because nobody could read it any more.
func (d *Desk) checkRestrictionsLocally(op string, draft record.Draft) error {
	reason, err := d.validateRestrictions(d.Views(), draft.Author, draft.Mutations)
	if err != nil {
		return err
	}
	if reason != nil {
		return fault.New(fault.Code(reason.Code), op, reason.Message())
	}
	for i := range draft.Mutations {
		value, _ := RestrictionSetBy(&draft.Mutations[i])
		if team := value.AsRef(); team != (record.ID{}) && !d.hasMembers(team) {
			return fault.New(fault.Invalid, op, i18n.T(
				"desk.restrictionTeamEmpty",
				"The team “{{.team}}” has no active members, so nobody could read the record. Add a member to the team first.",
				"team", d.NameOf(team),
			))
		}
	}
	return nil
}

// hasMembers reports whether an active person belongs to a team, counting tentative edits.
func (d *Desk) hasMembers(team record.ID) bool {
	people := d.RecordsFrom(d.Views()).MembersOf(team)
	return slices.ContainsFunc(people, func(person record.ID) bool { return identity.IsMember(d.Views(), person, team) })
}

// ErrRestricted returns the error for an edit of a record that the person or this device may not read.
func ErrRestricted(op string) error {
	return fault.New(Restricted, op, i18n.T(
		"desk.editRestricted", "This record is restricted to a team, so you cannot edit it here. Ask a member of that team.",
	))
}

// refuseOutsider refuses an edit of existing restricted records by somebody outside their team, and keeps its comments. An edit that only
// creates records or adds comments passes, since there would be nothing to review. So does a node's own, because the node decides whom it
// lets write, such as a requester in the portal.
func refuseOutsider(r record.Reader, e *record.Edit) *record.Reason {
	needsMembership := func(m record.Mutation) bool {
		isComment := m.Op == record.OpAppend && slices.Contains(CommentLists, m.Field)
		return !isComment && !e.Creates(m.Record)
	}
	if !e.Space.IsRestricted() || e.Author == (record.ID{}) || identity.IsMember(r, e.Author, e.Space.Team()) || IsNode(r, e.ID.Device) ||
		!slices.ContainsFunc(e.Mutations, needsMembership) {
		return nil
	}
	reason := record.NewReason(Restricted, i18n.T(
		"desk.authorNotMember",
		"The author of this edit is not a member of the team that the record is restricted to. Comments were kept; review the rest.",
	), nil)
	// Every list entry would be kept, and nothing has checked the others, such as votes.
	reason.KeepComments = !slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return m.Op == record.OpAppend && needsMembership(m)
	})
	return reason
}

// Envelopes encrypts the edits of a device that may not hold their space.
type Envelopes interface {
	// SealEnvelope encrypts data so that only nodes can read it.
	SealEnvelope(plain []byte) ([]byte, error)
	// OpenEnvelope decrypts it on a node. It fails with fault.Corrupt if the data is not a sealed envelope.
	OpenEnvelope(sealed []byte) ([]byte, error)
}

// ActionInheritRestriction is the action of a system edit that gives a record the restriction of the record it belongs to.
const ActionInheritRestriction = "inherit_restriction"

// InheritanceDraft returns the system edit that restricts a record to a team, or lifts its restriction if team is zero.
func InheritanceDraft(state *record.State, team record.ID) record.Draft {
	restriction := state.SetMutation(record.FieldRestrictedTo, record.Ref(team))
	return SystemDraft(state.Space, ActionInheritRestriction, []record.Mutation{restriction})
}
