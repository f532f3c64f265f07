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
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// tickets is the real service desk as a mover: its rules decide on the simulation's tickets, and what it owes is what its own leaders propose.
type tickets struct {
	rules   *desk.Rulebook
	rand    *rand.Rand
	devices map[record.ID]*record.State // what the organisation knows of each device and of the person who works on it, who share an id here
	known   map[record.ID]bool          // the tickets
	order   []*written                  // what makes them, oldest first
}

var _ mover = (*tickets)(nil)

func newTickets(t *testing.T, seed uint64) *tickets {
	t.Helper()
	tree, err := config.Starter()
	if err != nil {
		t.Fatal(err)
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	return &tickets{
		rules: &desk.Rulebook{Workflows: loaded.Workflows, Priorities: loaded.Priorities, Policy: loaded.Policy},
		rand:  rand.New(rand.NewPCG(seed, 13)), devices: map[record.ID]*record.State{}, known: map[record.ID]bool{},
	}
}

func (*tickets) kinds() record.Catalogue { return ticket.Kinds() }

// concerns is mover's. Nothing but what follows from moves is written in the system's name here.
func (t *tickets) concerns(e *record.Edit) bool {
	return e.Author == record.ID{} || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		return t.known[m.Record] || m.Op == record.OpCreate && ticket.Is(m.Kind)
	})
}

// deskOf gives the desk of a device by its store.
func (t *tickets) deskOf(s *store.Store) *desk.Desk {
	d, err := desk.New(
		desk.Config{Store: s, Kinds: itsm.Kinds(), Modules: itsm.DeskModules(), Rulebook: func() *desk.Rulebook { return t.rules }, NewID: uuid.NewV7, Log: slog.New(slog.DiscardHandler)},
	)
	if err != nil {
		panic(err) // the life cycles of the program itself do not load
	}
	return d
}

// ready is mover's.
func (t *tickets) ready(s *store.Store, committed record.Reader, e *record.Edit) bool {
	return t.deskOf(s).Decider().Ready(organised{committed, t}, e)
}

// decide is mover's. That a device is shut out the simulation decides for all its edits alike.
func (t *tickets) decide(
	ctx context.Context,
	s *store.Store,
	committed record.Reader,
	e *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if (rules{}).Permit(committed, e) != nil {
		return record.Evaluate(committed, rules{}, kinds, e, received)
	}
	return t.deskOf(s).Decider().Decide(ctx, organised{committed, t}, e, received)
}

// organised is committed state with what the organisation knows of devices and people.
type organised struct {
	record.Reader
	tickets *tickets
}

// Committed is record.Reader's.
func (o organised) Committed(id record.ID) (*record.State, error) {
	if device := o.tickets.devices[id]; device != nil {
		return device, nil
	}
	return o.Reader.Committed(id)
}

// enlist makes the devices known: each to an administrator, who works on it alone.
func (t *tickets) enlist(w *world) {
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
			identity.FieldTitle: shown(record.Text(d.name)), identity.FieldRole: shown(record.Text(role)), identity.FieldPerson: shown(record.Ref(d.person)),
			identity.FieldRoles: {Rule: record.RuleSet, Elements: []record.Element{{Value: record.Text(desk.RoleAdministrator)}}},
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

func (t *tickets) chance(percent int) bool { return t.rand.IntN(100) < percent }

func choose[T any](t *tickets, from []T) T { return from[t.rand.IntN(len(from))] }

func (t *tickets) newID() record.ID {
	var id record.ID
	for i := range id {
		id[i] = byte(t.rand.Uint32())
	}
	id[6], id[8] = id[6]&0x0f|0x70, id[8]&0x3f|0x80
	return id
}

// saved is mover's.
func (t *tickets) saved(e *written) {
	t.known[e.record] = true
	if e.creates {
		t.order = append(t.order, e)
	}
}

// workPercent is how often somebody does something to a ticket in a step.
const workPercent = 22

// work is mover's.
func (t *tickets) work(w *world) error {
	if !t.chance(workPercent) {
		return nil
	}
	t.enlist(w)
	d := choose(t, w.devices)
	if d.store == nil {
		return nil
	}
	view, err := t.pick(d)
	if err != nil {
		return err
	}
	if view == nil || t.chance(8) {
		entry, draft := t.creation(w, d)
		return w.users().save(d, entry, draft)
	}
	entry, draft := t.change(w, d, view)
	return w.users().save(d, entry, draft)
}

// pick gives the view of one of the newest tickets that a device has, or nil.
func (t *tickets) pick(d *device) (*record.State, error) {
	for range 3 {
		if len(t.order) == 0 {
			break
		}
		e := t.order[len(t.order)-1-t.rand.IntN(min(len(t.order), 5))]
		if view, err := d.store.View(e.record); view != nil || err != nil {
			return view, err
		}
	}
	return nil, nil
}

// opTicket stands in the ledger for whatever is done to a ticket.
const opTicket record.Op = "ticket"

func (t *tickets) creation(w *world, d *device) (*written, record.Draft) {
	e := &written{record: t.newID(), op: opTicket, field: trait.FieldTitle, value: w.users().token(), creates: true}
	return e, record.Draft{Space: choose(t, d.spaces[1:]), Author: d.person, Action: "create", Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: e.record, Kind: ticket.Incident},
		{Op: record.OpSet, Record: e.record, Field: trait.FieldTitle, Value: e.value},
		{Op: record.OpTransition, Record: e.record, Field: trait.FieldStatus, Value: record.Text("new")},
		{Op: record.OpSet, Record: e.record, Field: ticket.FieldChannel, Value: record.Text("phone")},
		{Op: record.OpSet, Record: e.record, Field: trait.FieldCaller, Value: record.Ref(d.person)},
	}}
}

// change lets somebody do one thing to a ticket, and perhaps say something along with it. Of a ticket that has gone people mostly know so.
func (t *tickets) change(w *world, d *device, v *record.State) (*written, record.Draft) {
	e := &written{record: v.ID, op: opTicket}
	draft := record.Draft{Space: v.Space, Author: d.person}
	m := record.Mutation{Op: record.OpAppend, Field: choose(t, []string{trait.FieldReplies, trait.FieldNotes})}
	if sitemove.MovedTo(v) == "" || t.chance(10) {
		m = t.mutation(w, e, v)
	}
	m.Record, draft.Action = v.ID, "edit"
	if m.Field == sitemove.FieldMovedTo {
		draft.Action = desk.ActionMove
	}
	if m.Op == record.OpAppend {
		e.comment, m.Item, m.Value = t.newID(), record.ID{}, t.words(w)
		m.Item = e.comment
	}
	draft.Mutations = []record.Mutation{m}
	if m.Op != record.OpAppend && draft.Action != desk.ActionMove && t.chance(20) {
		e.comment = t.newID()
		draft.Mutations = append(
			draft.Mutations,
			record.Mutation{Op: record.OpAppend, Record: v.ID, Field: trait.FieldNotes, Item: e.comment, Value: t.words(w)},
		)
	}
	e.field = m.Field
	return e, draft
}

func (*tickets) words(w *world) record.Value {
	return record.Named(map[string]record.Value{trait.ItemText: w.users().token()})
}

func (t *tickets) mutation(w *world, e *written, v *record.State) record.Mutation {
	switch n := t.rand.IntN(100); {
	case n < 30:
		there := slices.DeleteFunc(w.all()[1:], func(s record.Space) bool { return s == v.Space })
		return record.Mutation{Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.Toward(choose(t, there).Site()), Seen: v.SeenIn(sitemove.FieldMovedTo)}
	case n < 50:
		e.value = w.users().token()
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

// tend is mover's.
func (t *tickets) tend(w *world, n *device) (wrote bool, err error) {
	t.enlist(w)
	seen := map[record.ID]bool{}
	for i := 0; i < len(t.order); i++ { // what arrives may itself be moved
		id := t.order[i].record
		if seen[id] {
			continue
		}
		seen[id] = true
		drafts, err := ticketservice.MoveEdits(t.deskOf(n.store), organised{n.store, t}, id, w.late)
		if err != nil {
			return wrote, err
		}
		for _, draft := range drafts {
			if t.proposed(n, draft) {
				continue
			}
			w.tally["moves: "+draft.Action]++
			entry := &written{record: draft.Mutations[0].Record, op: record.Op(draft.Action), creates: draft.Action == desk.ActionArrive}
			if err := w.users().save(n, entry, draft); err != nil {
				return wrote, err
			}
			wrote = true
		}
	}
	return wrote, nil
}

// proposed reports whether a node waits for the decision on a proposal of its own already.
func (t *tickets) proposed(n *device, draft record.Draft) bool {
	first := draft.Mutations[0]
	return slices.ContainsFunc(n.store.PendingOf(first.Record), func(e *record.Edit) bool {
		return e.Author == record.ID{} && e.ID.Device == n.ID() && e.Action == draft.Action && e.Mutations[0].Item == first.Item
	})
}
