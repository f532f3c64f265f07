package sim

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/node"
)

// Some seeds run two releases of the program. The newer one has a kind, a field and an operation that the older one does not know.
const (
	gizmo         = "gizmo"
	newerField    = "hull"
	opRaise       = record.Op("raise") // adds to a counter
	opGizmo       = record.Op("gizmo") // marks the creation of a gizmo in the ledger
	newerPercent  = 35                 // share of an upgraded device's edits that use the new features
	upgradeSpread = 40                 // maximum steps between two upgrades
)

// newerKinds is the newer release's catalogue.
var newerKinds = func() record.Catalogue {
	newer := slices.Concat(fields, []record.Definition{{Name: newerField, Label: "Hull", Rule: record.RuleRegister, Type: record.TypeText}})
	all := slices.Clone(kinds)
	for i := range all {
		if all[i].Name != deviceKind {
			all[i].Fields = newer
		}
	}
	return append(all, record.Kind{Name: gizmo, Label: "Gizmo", Title: "title", Fields: []record.Definition{
		{Name: "title", Label: "Title", Rule: record.RuleRegister, Type: record.TypeText}}})
}()

// kinds returns the catalogue of the device's release.
func (d *device) kinds() record.Catalogue {
	if d.upgraded {
		return slices.Concat(newerKinds, d.extraKinds)
	}
	return slices.Concat(kinds, d.extraKinds)
}

// decider evaluates edits with the simulation's rules and the catalogue of a node's release.
type decider struct {
	kinds record.Catalogue
	newer bool
	mover ticketMover
	store *store.Store // of the deciding node
}

var _ node.VersionChecker = decider{}

// Decide evaluates an edit of a ticket with the ticket mover, and any other with the simulation's rules as this release interprets it.
func (d decider) Decide(
	ctx context.Context,
	committed record.Reader,
	edit *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if d.mover != nil && d.mover.concerns(edit) {
		return d.mover.decide(ctx, d.store, committed, edit, received)
	}
	return record.Evaluate(committed, rules{}, d.kinds, d.interpret(edit), received)
}

// MayGiveUp always returns true: in the simulation, any edit may end another edit's wait for a missing record.
func (decider) MayGiveUp(record.Reader, *record.Edit, *record.Edit) bool { return true }

// Ready reports whether the records that an edit needs are committed. The ticket mover answers for edits of tickets.
func (d decider) Ready(committed record.Reader, edit *record.Edit) bool {
	if d.mover != nil && d.mover.concerns(edit) {
		return d.mover.ready(d.store, committed, edit)
	}
	return record.Ready(committed, d.interpret(edit))
}

// Understands reports whether the simulated node's release can evaluate an edit. If it cannot, the leader leaves the edit undecided.
func (d decider) Understands(edit *record.Edit) bool { return d.kinds.Understands(edit) }

// interpret returns an edit as the node's release understands it: the newer one treats opRaise as a counter operation.
func (d decider) interpret(edit *record.Edit) *record.Edit {
	raises := func(m record.Mutation) bool { return m.Op == opRaise }
	if !d.newer || !slices.ContainsFunc(edit.Mutations, raises) {
		return edit
	}
	understood := *edit
	understood.Mutations = slices.Clone(edit.Mutations)
	for i := range understood.Mutations {
		if raises(understood.Mutations[i]) {
			understood.Mutations[i].Op = record.OpCount
		}
	}
	return &understood
}

// upgradeNext upgrades a random device and schedules the next upgrade. It does neither once all devices are upgraded or have a full disk.
func (w *world) upgradeNext() error {
	old := slices.DeleteFunc(slices.Clone(w.devices), func(d *device) bool { return d.upgraded || d.disk.limitedSpace > 0 })
	if len(old) == 0 {
		return nil
	}
	w.scheduleAfter(1+w.rand.IntN(upgradeSpread), rareEvent{"another upgrade", 0, (*world).upgradeNext})
	w.mixedReleases = true
	return w.upgradeDevice(pick(w, old))
}

// upgradeDevice disconnects a device and restarts it on the newer release.
func (w *world) upgradeDevice(d *device) error {
	w.tracef("%s is upgraded", d.name)
	w.disconnect(d)
	if err := d.store.Close(); err != nil {
		return err
	}
	d.upgraded = true
	return w.openUndamaged(d)
}

// finishUpgrades upgrades all devices if any is upgraded, because edits that the older release does not understand wait for that.
func (w *world) finishUpgrades() error {
	for _, d := range w.devices {
		if !w.mixedReleases || d.upgraded {
			continue
		}
		if err := w.upgradeDevice(d); err != nil {
			return err
		}
	}
	return nil
}

// draftNewerEdit drafts an edit that only the newer release can make. The ledger entry is nil if the device lacks the chosen record.
func (w *world) draftNewerEdit(d *device, space record.Space) (*savedEdit, record.Draft, error) {
	draft := record.Draft{Space: space, Author: d.person}
	made := w.gizmos[space]
	if w.chance(40) && len(made) > 0 {
		return w.draftGizmoUpdate(d, made[len(made)-1-w.rand.IntN(min(len(made), 2))], draft)
	}
	view, err := w.pickRecord(d, space)
	if err != nil {
		return nil, draft, err
	}
	e := &savedEdit{value: w.uniqueValue()}
	switch {
	case view == nil || w.chance(30):
		e.record, e.op, e.field, e.creates = w.newID(), opGizmo, "title", true
		draft.Mutations = []record.Mutation{
			{Op: record.OpCreate, Record: e.record, Kind: gizmo},
			{Op: record.OpSet, Record: e.record, Field: "title", Value: e.value},
		}
	case w.chance(50):
		e.record, e.op, e.field = view.ID, record.OpSet, newerField
		draft.Mutations = []record.Mutation{{
			Op: record.OpSet, Record: view.ID, Field: newerField, Value: e.value, Seen: view.SeenIn(newerField),
		}}
	default:
		e.record, e.op, e.field, e.value, e.delta = view.ID, opRaise, "stock", nil, int64(1+w.rand.IntN(5))
		draft.Mutations = []record.Mutation{{Op: opRaise, Record: view.ID, Field: "stock", Delta: e.delta}}
	}
	draft.Action = string(e.op)
	return e, draft, nil
}

// draftGizmoUpdate fills draft with a new title for a gizmo, a test record kind that only the simulated newer release knows. It also
// returns what the final checks expect of the edit, or nil if the device lacks the record.
func (w *world) draftGizmoUpdate(d *device, id record.ID, draft record.Draft) (*savedEdit, record.Draft, error) {
	view, err := d.store.View(id)
	if err != nil || view == nil {
		return nil, draft, err
	}
	e := &savedEdit{record: id, op: record.OpSet, field: "title", value: w.uniqueValue()}
	draft.Action = "reshape"
	draft.Mutations = []record.Mutation{{Op: record.OpSet, Record: id, Field: "title", Value: e.value, Seen: view.SeenIn("title")}}
	return e, draft, nil
}
