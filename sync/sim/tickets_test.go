package sim

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/parts"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	relocation "holdfast/backend/itsm/relocation/service"
	"holdfast/backend/itsm/ticket"
)

// ticketDesk adapts the real service desk to ticketMover. Its rules decide the simulation's ticket edits, and its follow-up edits are
// those that real leaders propose.
type ticketDesk struct {
	rules     *desk.Rulebook
	rand      *rand.Rand
	desks     map[*store.Store]*desk.Desk
	devices   map[record.ID]*record.State // the organisation's record of each device and its user, who share an ID here
	known     map[record.ID]bool          // the IDs of all tickets
	creations []*savedEdit                // the edits that create them, oldest first
}

var _ ticketMover = (*ticketDesk)(nil)

func newTicketDesk(t *testing.T, seed uint64) *ticketDesk {
	t.Helper()
	tree, err := config.Starter()
	if err != nil {
		t.Fatal(err)
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	return &ticketDesk{
		rules: &desk.Rulebook{Workflows: loaded.Workflows, Priorities: loaded.Priorities, Policy: loaded.Policy},
		rand:  rand.New(rand.NewPCG(seed, 13)), devices: map[record.ID]*record.State{}, known: map[record.ID]bool{},
		desks: map[*store.Store]*desk.Desk{},
	}
}

func (*ticketDesk) kinds() record.Catalogue { return ticket.Kinds() }

// concerns implements ticketMover. In the simulation, only follow-ups of moves are written in the system's name.
func (t *ticketDesk) concerns(e *record.Edit) bool {
	return e.Author == record.ID{} || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return t.known[m.Record] || m.Op == record.OpCreate && ticket.IsTicket(m.Kind)
	})
}

// deskOf returns the desk that uses a device's store.
func (t *ticketDesk) deskOf(s *store.Store) *desk.Desk {
	if d := t.desks[s]; d != nil {
		return d
	}
	d, err := parts.NewDesk(
		desk.Config{
			Store: s, Kinds: itsm.Kinds(), Modules: itsm.DeskModules(), Rulebook: func() *desk.Rulebook { return t.rules },
			NewID: uuid.NewV7, Log: slog.New(slog.DiscardHandler),
		},
	)
	if err != nil {
		panic(err) // The built-in workflows failed to load.
	}
	t.desks[s] = d
	return d
}

// ready implements ticketMover.
func (t *ticketDesk) ready(s *store.Store, committed record.Reader, e *record.Edit) bool {
	return leader.Decider{Desk: t.deskOf(s)}.Ready(stateWithIdentities{committed, t}, e)
}

// decide implements ticketMover. Revocation is handled by the simulation's rules, as for all other edits.
func (t *ticketDesk) decide(
	ctx context.Context,
	s *store.Store,
	committed record.Reader,
	e *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if (rules{}).Permit(committed, e) != nil {
		return record.Evaluate(committed, rules{}, kinds, e, received)
	}
	return leader.Decider{Desk: t.deskOf(s)}.Decide(ctx, stateWithIdentities{committed, t}, e, received)
}

// stateWithIdentities is committed state plus the organisation's records of devices and people.
type stateWithIdentities struct {
	record.Reader
	tickets *ticketDesk
}

// Committed implements record.Reader.
func (i stateWithIdentities) Committed(id record.ID) (*record.State, error) {
	if device := i.tickets.devices[id]; device != nil {
		return device, nil
	}
	return i.Reader.Committed(id)
}

// registerDevices creates a record for each device, with an administrator as its only user.
func (t *ticketDesk) registerDevices(w *world) {
	for _, d := range w.devices {
		id := record.ID(d.ID())
		role := identity.RoleDesktop
		if d.node {
			role = identity.RoleNode
		}
		shown := func(v record.Value) record.Field {
			return record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: v}}}
		}
		s := &record.State{ID: id, Kind: identity.Device, Space: record.Organisation, Fields: map[string]record.Field{
			identity.FieldTitle: shown(record.Text(d.name)), identity.FieldRole: shown(record.Text(role)),
			identity.FieldPerson: shown(record.Ref(d.person)),
			identity.FieldRoles:  {Rule: record.RuleSet, Elements: []record.Element{{Value: record.Text(membership.RoleAdministrator)}}},
		}}
		var sites record.Field
		for _, space := range d.spaces[1:] {
			sites.Elements = append(sites.Elements, record.Element{Value: record.Text(space.Site())})
		}
		s.Fields[identity.FieldSites] = sites
		s.Fields[identity.FieldSite] = shown(sites.Elements[0].Value)
		t.devices[id] = s
	}
}

func (t *ticketDesk) chance(percent int) bool { return t.rand.IntN(100) < percent }

func choose[T any](t *ticketDesk, from []T) T { return from[t.rand.IntN(len(from))] }

func (t *ticketDesk) newID() record.ID {
	var id record.ID
	for i := range id {
		id[i] = byte(t.rand.Uint32())
	}
	id[6], id[8] = id[6]&0x0f|0x70, id[8]&0x3f|0x80
	return id
}

// onSaved implements ticketMover.
func (t *ticketDesk) onSaved(e *savedEdit) {
	t.known[e.record] = true
	if e.creates {
		t.creations = append(t.creations, e)
	}
}

// workPercent is the probability that a user works on a ticket in a step.
const workPercent = 22

// maybeEditTicket implements ticketMover.
func (t *ticketDesk) maybeEditTicket(w *world) error {
	if !t.chance(workPercent) {
		return nil
	}
	t.registerDevices(w)
	d := choose(t, w.devices)
	if d.store == nil {
		return nil
	}
	view, err := t.pickTicket(d)
	if err != nil {
		return err
	}
	if view == nil || t.chance(8) {
		entry, draft := t.draftCreation(w, d)
		return w.save(d, entry, draft)
	}
	entry, draft := t.draftUpdate(w, d, view)
	return w.save(d, entry, draft)
}

// pickTicket returns the view of one of the newest tickets that a device has, or nil.
func (t *ticketDesk) pickTicket(d *device) (*record.State, error) {
	for range 3 {
		if len(t.creations) == 0 {
			break
		}
		e := t.creations[len(t.creations)-1-t.rand.IntN(min(len(t.creations), 5))]
		if view, err := d.store.View(e.record); view != nil || err != nil {
			return view, err
		}
	}
	return nil, nil
}

// opTicket marks any edit of a ticket in the ledger.
const opTicket record.Op = "ticket"

func (t *ticketDesk) draftCreation(w *world, d *device) (*savedEdit, record.Draft) {
	e := &savedEdit{record: t.newID(), op: opTicket, field: trait.FieldTitle, value: w.uniqueValue(), creates: true}
	return e, record.Draft{Space: choose(t, d.spaces[1:]), Author: d.person, Action: "create", Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: e.record, Kind: ticket.Incident},
		{Op: record.OpSet, Record: e.record, Field: trait.FieldTitle, Value: e.value},
		{Op: record.OpTransition, Record: e.record, Field: trait.FieldStatus, Value: record.Text("new")},
		{Op: record.OpSet, Record: e.record, Field: ticket.FieldChannel, Value: record.Text("phone")},
		{Op: record.OpSet, Record: e.record, Field: trait.FieldCaller, Value: record.Ref(d.person)},
	}}
}

// draftUpdate drafts one mutation of a ticket, sometimes with a comment. Users usually notice when a ticket has moved away.
func (t *ticketDesk) draftUpdate(w *world, d *device, v *record.State) (*savedEdit, record.Draft) {
	e := &savedEdit{record: v.ID, op: opTicket}
	draft := record.Draft{Space: v.Space, Author: d.person}
	m := record.Mutation{Op: record.OpAppend, Field: choose(t, []string{trait.FieldReplies, trait.FieldNotes})}
	if sitemove.MovedTo(v) == "" || t.chance(10) {
		m = t.randomMutation(w, e, v)
	}
	m.Record, draft.Action = v.ID, "edit"
	if m.Field == sitemove.FieldMovedTo {
		draft.Action = desk.ActionMove
	}
	if m.Op == record.OpAppend {
		e.comment, m.Item, m.Value = t.newID(), record.ID{}, t.uniqueComment(w)
		m.Item = e.comment
	}
	draft.Mutations = []record.Mutation{m}
	if m.Op != record.OpAppend && draft.Action != desk.ActionMove && t.chance(20) {
		e.comment = t.newID()
		draft.Mutations = append(
			draft.Mutations,
			record.Mutation{Op: record.OpAppend, Record: v.ID, Field: trait.FieldNotes, Item: e.comment, Value: t.uniqueComment(w)},
		)
	}
	e.field = m.Field
	return e, draft
}

func (*ticketDesk) uniqueComment(w *world) record.Value {
	return record.Named(map[string]record.Value{trait.ItemText: w.uniqueValue()})
}

func (t *ticketDesk) randomMutation(w *world, e *savedEdit, v *record.State) record.Mutation {
	switch n := t.rand.IntN(100); {
	case n < 30:
		there := slices.DeleteFunc(w.allSpaces()[1:], func(s record.Space) bool { return s == v.Space })
		return record.Mutation{
			Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue(choose(t, there).Site()),
			Seen: v.SeenIn(sitemove.FieldMovedTo),
		}
	case n < 50:
		e.value = w.uniqueValue()
		return record.Mutation{Op: record.OpSet, Field: trait.FieldTitle, Value: e.value, Seen: v.SeenIn(trait.FieldTitle)}
	case n < 60:
		return record.Mutation{
			Op:    record.OpClaim,
			Field: trait.FieldAssignee,
			Value: record.Ref(record.ID(choose(t, w.devices).ID())),
			Base:  v.Shown(trait.FieldAssignee),
			Seen:  v.SeenIn(trait.FieldAssignee),
		}
	case n < 70:
		return record.Mutation{Op: choose(t, []record.Op{record.OpArchive, record.OpRestore}), Seen: v.SeenAll()}
	case n < 75:
		return record.Mutation{
			Op:    record.OpTransition,
			Field: trait.FieldStatus,
			From:  v.Shown(trait.FieldStatus).AsText(),
			Value: record.Text("in_progress"),
		}
	case n < 80:
		return record.Mutation{Op: record.OpAdd, Field: trait.FieldTags, Value: record.Text(fmt.Sprint("tag ", t.rand.IntN(4)))}
	}
	return record.Mutation{Op: record.OpAppend, Field: choose(t, []string{trait.FieldReplies, trait.FieldNotes})}
}

// proposeFollowUps implements ticketMover.
func (t *ticketDesk) proposeFollowUps(w *world, n *device) (wrote bool, err error) {
	t.registerDevices(w)
	seen := map[record.ID]bool{}
	for i := 0; i < len(t.creations); i++ { // A ticket that arrives may itself be moved.
		id := t.creations[i].record
		if seen[id] {
			continue
		}
		seen[id] = true
		drafts, err := relocation.MoveEdits(t.deskOf(n.store), stateWithIdentities{n.store, t}, id, w.convergedOnce)
		if err != nil {
			return wrote, err
		}
		for _, draft := range drafts {
			if t.isAlreadyProposed(n, draft) {
				continue
			}
			w.tally["moves: "+draft.Action]++
			entry := &savedEdit{record: draft.Mutations[0].Record, op: record.Op(draft.Action), creates: draft.Action == desk.ActionArrive}
			if err := w.save(n, entry, draft); err != nil {
				return wrote, err
			}
			wrote = true
		}
	}
	return wrote, nil
}

// isAlreadyProposed reports whether the node already has such a proposal pending.
func (t *ticketDesk) isAlreadyProposed(n *device, draft record.Draft) bool {
	first := draft.Mutations[0]
	return slices.ContainsFunc(n.store.PendingOf(first.Record), func(e *record.Edit) bool {
		return e.Author == record.ID{} && e.ID.Device == n.ID() && e.Action == draft.Action && e.Mutations[0].Item == first.Item
	})
}
