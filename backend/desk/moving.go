package desk

import (
	"regexp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// Actions of the edits that bring a ticket to another site. An edit never crosses spaces, so there is one of a person at the old site, and what follows from it
// is the system's: the leader proposes it until it is done.
const (
	ActionMove    = "move"     // a person sends a ticket to another site; from then on it is shut at the old one
	ActionArrive  = "arrive"   // it is made at the new site
	ActionGoAlong = "go_along" // its tasks are sent after it, and arrive as it did
	ActionFollow  = "follow"   // what was said at the old site since is brought after it
	ActionForward = "forward"  // the old site learns the number that it has now
)

// ReasonMoved is the code of edits, and of refusals, of a ticket that was moved to another site.
const ReasonMoved fault.Code = "moved"

// SiteCodePattern is what a site's code looks like where nobody asked for more than that it is one.
var SiteCodePattern = regexp.MustCompile(`^[A-Za-z0-9_-]{1,32}$`)

// moved refuses what would change a ticket that has gone to another site; nil for what may be said there still. Whatever is said goes after it.
func (d *Desk) moved(r record.Reader, author record.ID, mutations []record.Mutation) (*record.Reason, error) {
	if author == (record.ID{}) {
		return nil, nil
	}
	looked := map[record.ID]bool{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			looked[m.Record] = true
		}
		if looked[m.Record] || follows(m) {
			continue
		}
		looked[m.Record] = true
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if state == nil || !d.Kinds().Has(state.Kind, trait.Movable) {
			continue
		}
		if site := sitemove.MovedTo(state); site != "" {
			return movedReason(site, state.Shown(sitemove.FieldMovedAs).AsText()), nil
		}
	}
	return nil, nil
}

func movedReason(site, number string) *record.Reason {
	reason := &record.Reason{Code: string(ReasonMoved), Speaks: true, Args: map[string]string{"site": site}}
	as := ""
	if number != "" {
		reason.Args["number"], as = number, " as "+number
	}
	reason.Sentence = "It was moved to " + site + as + " before this change was agreed. What was said in it went along; make the rest of it there if it is still right."
	return reason
}

// follows reports whether a mutation of a ticket that was moved is carried after it, touches nothing of it, or removes what stayed behind.
func follows(m *record.Mutation) bool {
	switch m.Op {
	case record.OpAppend:
		return slices.Contains(sayings, m.Field)
	case record.OpSettle:
		return m.Field == ""
	case record.OpAdd:
		return m.Field == record.FieldFormerNumbers
	}
	return m.Op.Redacts()
}

// sayings are the lists that people append to.
var sayings = []string{trait.FieldReplies, trait.FieldNotes, trait.FieldWork, attachment.Field}

// permitOwn refuses edits that set what is the system's to set: which promises were broken, and what belongs to a move, other than a person's that sends a
// ticket to a site that the device is for, and those of an import that brings tickets back as they were.
func (d *Decider) permitOwn(r record.Reader, e *record.Edit) (*record.Reason, error) {
	if e.Author == (record.ID{}) {
		return nil, nil
	}
	created, set := map[record.ID]bool{}, map[record.ID]string{}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		switch {
		case m.Op == record.OpCreate:
			created[m.Record] = true
		case slices.ContainsFunc(m.With, func(p record.Pair) bool { return sitemove.IsMoving(p.Field) }):
			return notAMove(), nil
		case reassigns(e.Action, m): // see invalidReassignment
		case slices.Contains(d.desk.hooks.fields.SystemOnly, m.Field) && !(e.Action == ActionImport && created[m.Record]):
			return &record.Reason{Code: "not_system", Sentence: "Which promises were broken is noted by the sync nodes, not by people."}, nil
		case !sitemove.IsMoving(m.Field):
		case e.Action == ActionImport && created[m.Record]:
			set[m.Record] += m.Field
		default:
			if reason, err := d.permitSending(r, e, m); reason != nil || err != nil {
				return reason, err
			}
		}
	}
	for _, fields := range set { // an import may bring back what a move left, but not begin one
		if fields == sitemove.FieldMovedTo {
			return notAMove(), nil
		}
	}
	return nil, nil
}

func notAMove() *record.Reason {
	return &record.Reason{Code: "not_a_move", Sentence: "A ticket is moved to another site by the step for that alone, not by changing its fields."}
}

// permitSending decides on the one mutation of a move.
func (d *Decider) permitSending(r record.Reader, e *record.Edit, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil || state == nil {
		return nil, err // the evaluation says that there is none
	}
	site := sitemove.SiteIn(m.Value)
	if e.Action != ActionMove || len(e.Mutations) != 1 || m.Op != record.OpSet || m.Field != sitemove.FieldMovedTo || !m.Value.Equal(sitemove.Toward(site)) ||
		!d.desk.IsMovable(state.Kind) {
		return notAMove(), nil
	}
	if site == state.Space.Site() || !SiteCodePattern.MatchString(site) {
		return &record.Reason{Code: "not_a_site", Sentence: "The ticket can only be moved to another site."}, nil
	}
	there, err := d.worksAt(r, e.ID.Device, site)
	if err != nil || there {
		return nil, err
	}
	return &record.Reason{
		Code:     "not_your_site",
		Sentence: "The device on which this was asked for is not for the site " + site + ", so it cannot move tickets there.",
		Args:     map[string]string{"site": site},
	}, nil
}

// worksAt reports whether a device receives a site: one of its own, or, on a node, any that the organisation knows.
func (d *Decider) worksAt(r record.Reader, id record.DeviceID, site string) (bool, error) {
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

// IsMovable reports whether people send records of a kind to another site. A task goes where its record goes.
func (d *Desk) IsMovable(kind string) bool {
	return kind != task.Task && d.Kinds().Has(kind, trait.Movable)
}
