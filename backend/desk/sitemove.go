package desk

import (
	"regexp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// Actions of the edits that move a record to another site. An edit never crosses spaces, so a person makes one at the old site, and the
// leader proposes the rest as system edits until the move is complete.
const (
	ActionMove        = "move"     // a person moves a record; from then on it takes only comments at the old site
	ActionArrive      = "arrive"   // the record is created at the new site
	ActionMoveTasks   = "go_along" // its tasks and parts are moved too, and arrive in the same way
	ActionCopyEntries = "follow"   // entries added at the old site since the move are copied to the new one
	ActionForward     = "forward"  // the old site records the record's new number
)

// ReasonMoved is the code of an edit that is refused because the record was moved to another site.
const ReasonMoved fault.Code = "moved"

// SiteCodePattern matches every well-formed site code. The codes of new sites follow a stricter pattern.
var SiteCodePattern = regexp.MustCompile(`^[A-Za-z0-9_-]{1,32}$`)

// RefuseEditOfMoved refuses a person's edit of a record that was moved to another site, unless IsAllowedAfterMove accepts its
// mutations.
func (d *Desk) RefuseEditOfMoved(r record.Reader, author record.ID, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return nil, nil
	}
	checked := map[record.ID]bool{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			checked[m.Record] = true
		}
		if checked[m.Record] || IsAllowedAfterMove(m) {
			continue
		}
		checked[m.Record] = true
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if state == nil || !d.Kinds().Has(state.Kind, trait.Movable) {
			continue
		}
		if site := sitemove.MovedTo(state); site != "" {
			return movedRefusal(site, state.Shown(sitemove.FieldMovedAs).AsText()), nil
		}
	}
	return nil, nil
}

// movedRefusal is the refusal of an edit of a record that was moved to a site. number is its number there, or "" if that is not known
// yet. The edit's comments are kept.
func movedRefusal(site, number string) *record.Reason {
	args := map[string]string{"site": site}
	message := i18n.T(
		"desk.movedBeforeCommit",
		"The record was moved to {{.site}} before this edit was committed. Replies and notes were carried over. The rest can be applied on a device that syncs both sites.",
		"site", site,
	)
	if number != "" {
		args["number"] = number
		message = i18n.T(
			"desk.movedAsBeforeCommit",
			"The record was moved to {{.site}} as {{.number}} before this edit was committed. Replies and notes were carried over. The rest can be applied on a device that syncs both sites.",
			"site", site, "number", number,
		)
	}
	reason := record.NewReason(ReasonMoved, message, args)
	reason.KeepComments = true
	return reason
}

// IsAllowedAfterMove reports whether a mutation may be applied to the record that a move left behind: it adds an entry that is copied
// to the new site, changes no content, or erases content.
func IsAllowedAfterMove(m *record.Mutation) bool {
	switch m.Op {
	case record.OpAppend:
		return slices.Contains(CommentLists, m.Field)
	case record.OpSettle:
		return m.Field == ""
	case record.OpAdd:
		return m.Field == record.FieldFormerNumbers
	}
	return m.Op.Redacts()
}

// CommentLists are the lists that people append to.
var CommentLists = []string{trait.FieldReplies, trait.FieldNotes, trait.FieldWork, attachment.Field}

// protectSystemFields refuses a person's edit of fields that only the system sets, such as SLA breaches and the fields of a site move.
// It allows a valid move, the reassignment of an approval, and imports that restore records as they were.
func (d *Desk) protectSystemFields(r record.Reader, e *record.Edit) (*record.Reason, error) {
	if e.Author == (record.ID{}) {
		return nil, nil
	}
	created, moved := map[record.ID]bool{}, map[record.ID]bool{}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		switch {
		case m.Op == record.OpCreate:
			created[m.Record] = true
		case slices.ContainsFunc(m.With, func(p record.Pair) bool { return sitemove.IsMoveField(p.Field) }):
			return invalidMoveRefusal(), nil
		case IsReassignment(e.Action, m): // see validateReassignment
		case slices.Contains(d.hooks.fields.SystemOnly, m.Field) && !(e.Action == ActionImport && created[m.Record]):
			return record.NewReason(
				"not_system", i18n.T("desk.breachesBySystem", "SLA breaches are recorded by the sync nodes and cannot be edited."), nil,
			), nil
		case !sitemove.IsMoveField(m.Field):
		case e.Action == ActionImport && created[m.Record]:
			moved[m.Record] = moved[m.Record] || m.Field == sitemove.FieldMovedTo
		default:
			if reason, err := d.validateMove(r, e, m); reason != nil || err != nil {
				return reason, err
			}
		}
	}
	for id, isMoved := range moved { // an import may restore a completed move, but not start one
		if isMoved && ValuesOf(id, e.Mutations)[sitemove.FieldMovedAs].AsText() == "" {
			return invalidMoveRefusal(), nil
		}
	}
	return nil, nil
}

// invalidMoveRefusal returns the refusal of an edit that writes the fields of a site move without being a valid move.
func invalidMoveRefusal() *record.Reason {
	return record.NewReason(
		"not_a_move",
		i18n.T("desk.notAMove", "A record cannot be moved by editing its fields. Use the action for moving it to another site."), nil,
	)
}

// validateMove returns why a person's edit may not move a record to another site, or nil. The edit must have ActionMove and consist of that
// one mutation, the kind must be movable (see IsMovable), and the target must be another site that the edit's device syncs.
func (d *Desk) validateMove(r record.Reader, e *record.Edit, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil || state == nil {
		return nil, err // the evaluation reports the missing record
	}
	site := sitemove.SiteIn(m.Value)
	if e.Action != ActionMove || len(e.Mutations) != 1 || m.Op != record.OpSet || m.Field != sitemove.FieldMovedTo ||
		!m.Value.Equal(sitemove.MovedToValue(site)) ||
		!IsMovable(d.Kinds(), state.Kind) {
		return invalidMoveRefusal(), nil
	}
	if site == state.Space.Site() || !SiteCodePattern.MatchString(site) {
		return record.NewReason("not_a_site", i18n.T("desk.notASite", "The record can only be moved to another site."), nil), nil
	}
	serves, err := d.deviceServesSite(r, e.ID.Device, site)
	if err != nil || serves {
		return nil, err
	}
	return record.NewReason(
		"not_your_site",
		i18n.T(
			"desk.moveSiteNotSynced",
			"The device that requested the move does not sync the site {{.site}}, so it cannot move records there.", "site", site,
		),
		map[string]string{"site": site},
	), nil
}

// deviceServesSite reports whether a device syncs a site: one of its own or, for a node, any site of the organisation.
func (d *Desk) deviceServesSite(r record.Reader, id record.DeviceID, site string) (bool, error) {
	device, err := r.Committed(identity.DeviceRecord(id))
	if err != nil {
		return false, err
	}
	if slices.Contains(identity.SitesOf(device), site) {
		return true, nil
	}
	if device == nil || device.Shown(identity.FieldRole).AsText() != identity.RoleNode {
		return false, nil
	}
	known, err := record.HolderOf(r, record.Organisation, identity.Site, identity.FieldCode, record.Text(site))
	return known != record.ID{}, err
}

// IsMovable reports whether people can move records of a kind to another site. A task moves only with its parent.
func IsMovable(kinds record.Catalogue, kind string) bool {
	return kind != task.Task && kinds.Has(kind, trait.Movable)
}

// keepsMovedRecord reports whether records of a kind still refer to what target left behind when it moved. A document such as a
// signed receipt does, because its site must still be able to print it, and so does a task, because it moves too.
func keepsMovedRecord(d *Desk, kind string, target *record.State) bool {
	return (d.RulesOf(kind).Repeat != nil || kind == task.Task) && sitemove.MovedTo(target) != ""
}

// IsArrival reports whether an edit creates a moved record at its new site.
func IsArrival(e *record.Edit) bool { return e.Action == ActionArrive && e.Author == (record.ID{}) }

// ArrivalOrigin returns the old and the new id of a record that arrives from another site. Both are zero for any other edit.
func ArrivalOrigin(e *record.Edit) (from, id record.ID) {
	for i := range e.Mutations {
		if m := &e.Mutations[i]; m.Field == sitemove.FieldMovedFrom {
			return sitemove.RecordIn(m.Value), m.Record
		}
	}
	return record.ID{}, record.ID{}
}

// WasMovedTo reports whether a record was moved to the site of a space.
func WasMovedTo(old *record.State, space record.Space) bool {
	return old != nil && sitemove.MovedTo(old) != "" && space.Site() == sitemove.MovedTo(old)
}

// refuseArrivalWithoutMove refuses the arrival of a record whose move is not committed, because a recovery lost it or another move won.
// The edits of people at the new site must not keep waiting for it.
func refuseArrivalWithoutMove(r record.Reader, e *record.Edit) (*record.Reason, error) {
	if !IsArrival(e) {
		return nil, nil
	}
	from, _ := ArrivalOrigin(e)
	old, err := r.Committed(from)
	if err != nil || WasMovedTo(old, e.Space) {
		return nil, err
	}
	return record.NewReason(
		"not_sent",
		i18n.T(
			"desk.moveNotCommitted",
			"The move of this record to this site was not committed, so the record remains at its previous site. Edits made here are awaiting review.",
		),
		nil,
	), nil
}
