package sim

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// ledger lists the edits that users were told are saved.
type ledger struct {
	edits          []*savedEdit
	records        map[record.Space][]record.ID
	valueCount     int // values generated so far, which makes each one unique
	unacknowledged []unacknowledgedSave
}

// unacknowledgedSave is a save that got no answer because the power failed.
type unacknowledgedSave struct {
	entry *savedEdit
	draft record.Draft
}

// savedEdit is one acknowledged edit of one record.
type savedEdit struct {
	id      record.EditID // as it was saved
	hash    record.Hash
	by      *device
	space   record.Space
	record  record.ID
	op      record.Op
	field   string
	value   record.Value // a register's value, which must stay findable forever
	comment record.ID    // a list item that must survive whatever happens to the rest
	delta   int64
	refused bool   // the author lacks permission: nothing applies, but all is kept
	creates bool   // it creates the record
	number  string // the number that the record had before a recovery
	ticket  bool   // the ticketMover checks it
	// possiblyLost is true if the only disk that held the edit was lost, so that the whole edit may be gone.
	possiblyLost bool
}

// newLedger returns an empty list of the edits that simulated users were told are saved, and which therefore must not be lost.
func newLedger() ledger {
	return ledger{records: map[record.Space][]record.ID{}}
}

// editOnRandomDevice lets a simulated user create or modify a record on a randomly chosen device.
func (w *world) editOnRandomDevice() error { return w.editOn(pick(w, w.devices)) }

// editOn saves a random edit on a device.
func (w *world) editOn(d *device) error {
	space := pick(w, d.spaces)
	if d.upgraded && w.chance(newerPercent) {
		entry, draft, err := w.draftNewerEdit(d, space)
		if err != nil || entry == nil {
			return err
		}
		return w.save(d, entry, draft)
	}
	view, err := w.pickRecord(d, space)
	if err != nil {
		return err
	}
	var entry *savedEdit
	var draft record.Draft
	if view == nil || w.chance(6) {
		entry, draft = w.draftCreation(d, space)
	} else {
		entry, draft = w.draftUpdate(d, view)
	}
	draft.Space = space
	return w.save(d, entry, draft)
}

// save saves a draft on a device and, if that is acknowledged, adds it to the ledger and checks the device. A refusal by a full disk is
// ignored, and a save cut off by a power failure is remembered as unacknowledged.
func (w *world) save(d *device, entry *savedEdit, draft record.Draft) error {
	entry.space, entry.by = draft.Space, d
	ids, err := d.store.Append(w.ctx, draft)
	switch {
	case w.isExpectedDiskFull(d, err):
		return nil
	case err != nil && d.disk.hasLostPower():
		w.tracef("%s does not get an answer to %s of %s", d.name, entry.op, entry.record.String()[:8])
		w.ledger.unacknowledged = append(w.ledger.unacknowledged, unacknowledgedSave{entry, draft})
		return nil
	case err != nil:
		return err
	}
	saved, held := d.store.PendingEdit(ids[0])
	if !held {
		return fmt.Errorf("edit %s was saved and is not held", shortID(ids[0]))
	}
	w.addToLedger(entry, saved)
	if d.disk.hasLostPower() {
		return nil
	}
	return w.settleAndCheck(d)
}

// addToLedger records an acknowledged edit, and the record if the edit creates one. It notifies the ticket mover of an edit of a
// ticket.
func (w *world) addToLedger(entry *savedEdit, saved *record.Edit) {
	entry.id, entry.hash = saved.ID, saved.Sealed.Hash()
	w.ledger.edits = append(w.ledger.edits, entry)
	if w.moving && w.mover.concerns(saved) {
		entry.ticket = true
		w.mover.onSaved(entry)
	}
	if entry.op == opGizmo {
		w.gizmos[entry.space] = append(w.gizmos[entry.space], entry.record)
	}
	if entry.op == record.OpCreate {
		w.ledger.records[entry.space] = append(w.ledger.records[entry.space], entry.record)
	}
	w.tracef("%s writes %s: %s of %s", entry.by.name, shortID(entry.id), entry.op, entry.record.String()[:8])
}

// has reports whether an edit with the same id and hash is listed as acknowledged to a user.
func (l *ledger) has(saved *record.Edit) bool {
	return slices.ContainsFunc(l.edits, func(e *savedEdit) bool { return e.id == saved.ID && e.hash == saved.Sealed.Hash() })
}

// adoptUnacknowledged adds to the ledger the saves that survived a power cut without being acknowledged. From now on they must not be
// lost.
func (w *world) adoptUnacknowledged(d *device) {
	for _, attempt := range w.ledger.unacknowledged {
		for _, held := range d.store.Pending(attempt.draft.Space) {
			if !w.ledger.has(held) && attempt.matches(held) {
				w.tally["unanswered and there"]++
				w.addToLedger(attempt.entry, held)
			}
		}
	}
	w.ledger.unacknowledged = nil
}

// matches reports whether the edit is the one that this save wrote.
func (s *unacknowledgedSave) matches(e *record.Edit) bool {
	return s.draft.Action == e.Action && slices.EqualFunc(s.draft.Mutations, e.Mutations, func(x, y record.Mutation) bool {
		return x.Op == y.Op && x.Record == y.Record && x.Field == y.Field && x.Item == y.Item && x.Delta == y.Delta &&
			x.Value.Equal(y.Value)
	})
}

// shortID abbreviates an edit id for traces and errors, as device prefix, incarnation number and sequence.
func shortID(id record.EditID) string {
	return fmt.Sprintf("%s.%x.%d", id.Device.String()[:6], id.Number, id.Sequence)
}

// pickRecord returns the device's view of one of the space's newest records, or nil if it finds none.
func (w *world) pickRecord(d *device, space record.Space) (*record.State, error) {
	all := w.ledger.records[space]
	for range 3 {
		if len(all) == 0 {
			break
		}
		id := all[len(all)-1-w.rand.IntN(min(len(all), 4))] // Most work is on a few records, so that edits conflict.
		view, err := d.store.View(id)
		if view != nil || err != nil {
			return view, err
		}
	}
	return nil, nil
}

// newID returns a seeded random record ID in the form of a version 7 UUID.
func (w *world) newID() record.ID {
	var id record.ID
	for i := range id {
		id[i] = byte(w.rand.Uint32())
	}
	id[6], id[8] = id[6]&0x0f|0x70, id[8]&0x3f|0x80
	return id
}

// uniqueValue advances a counter and returns a text such as "value 7", which is unique within the run.
func (w *world) uniqueValue() record.Value {
	w.ledger.valueCount++
	return record.Text(fmt.Sprintf("value %d", w.ledger.valueCount))
}

// draftCreation drafts a new record with a unique title, and returns with it what the final checks expect of that edit. The record is of
// the test kind "part" in the organisation's space, and of the test kind "case" elsewhere.
func (w *world) draftCreation(d *device, space record.Space) (*savedEdit, record.Draft) {
	kind := "case"
	if space == record.Organisation {
		kind = "part"
	}
	e := &savedEdit{record: w.newID(), op: record.OpCreate, field: "title", value: w.uniqueValue(), creates: true}
	return e, record.Draft{Space: space, Author: d.person, Action: "create", Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: e.record, Kind: kind},
		{Op: record.OpSet, Record: e.record, Field: "title", Value: e.value},
		{Op: record.OpText, Record: e.record, Field: "body", Value: record.Text(initialText)},
		{Op: record.OpTransition, Record: e.record, Field: "status", Value: record.Text("new")},
	}}
}

// initialText separates its lines with blank ones, so that concurrent edits of different lines can merge.
var initialText = func() string {
	var lines []string
	for i := range 12 {
		lines = append(lines, fmt.Sprint("line ", i), "")
	}
	return strings.Join(lines, "\n")
}()

// draftUpdate drafts a random mutation of a record as the device sees it, sometimes with a comment or as a forbidden action, and
// returns its ledger entry too.
func (w *world) draftUpdate(d *device, v *record.State) (*savedEdit, record.Draft) {
	e := &savedEdit{record: v.ID}
	from := ordinaryMutations
	if w.contended && w.chance(50) {
		from = contendedMutations
	}
	m := pick(w, from)(w, e, v)
	m.Record = v.ID
	e.op, e.field = m.Op, m.Field
	draft := record.Draft{Space: v.Space, Author: d.person, Action: string(m.Op), Mutations: []record.Mutation{m}}
	if m.Op == record.OpAppend {
		e.comment = m.Item
	} else if w.chance(20) {
		e.comment = w.newID()
		draft.Mutations = append(draft.Mutations, record.Mutation{
			Op: record.OpAppend, Record: v.ID, Field: "notes", Item: e.comment, Value: w.uniqueValue(),
		})
	}
	if w.chance(3) {
		draft.Action, e.refused = "forbidden", true
	}
	return e, draft
}

// rewriteLine returns a text mutation that replaces a random line (the first, third, fifth, …) of the body of record v with a unique value.
func rewriteLine(w *world, _ *savedEdit, v *record.State) record.Mutation {
	base := v.Shown("body")
	lines := strings.Split(base.AsText(), "\n")
	lines[2*w.rand.IntN((len(lines)+1)/2)] = w.uniqueValue().AsText()
	return record.Mutation{
		Op: record.OpText, Field: "body", Value: record.Text(strings.Join(lines, "\n")), Base: base, Seen: v.SeenIn("body"),
	}
}

// nextStatuses returns the allowed transitions from a status. From an invalid tentative status, only the initial one follows.
func nextStatuses(status string) []string {
	if allowed := transitions[status]; len(allowed) > 0 {
		return allowed
	}
	return transitions[""]
}

// contendedMutations often conflict: they add and remove one tag, and attempt transitions that may be forbidden.
var contendedMutations = []func(w *world, e *savedEdit, v *record.State) record.Mutation{
	addTag, addTag,
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		elements := v.Fields["tags"].Elements
		at := slices.IndexFunc(elements, func(el record.Element) bool { return el.Value.AsText() == contendedTag })
		if at < 0 {
			return addTag(w, nil, v)
		}
		return record.Mutation{Op: record.OpRemove, Field: "tags", Value: elements[at].Value, Seen: elements[at].Adds}
	},
	func(w *world, e *savedEdit, v *record.State) record.Mutation {
		e.value = w.uniqueValue()
		return record.Mutation{
			Op:    record.OpTransition,
			Field: "status",
			From:  v.Shown("status").AsText(),
			Value: record.Text(pick(w, []string{"new", "working", "done", "lost"})),
			Seen:  v.SeenIn("result"),
			With:  []record.Pair{{Field: "result", Value: e.value}},
		}
	},
}

const contendedTag = "tag 0"

// addTag returns a mutation that adds the one tag that simulated users add and remove concurrently to provoke conflicts.
func addTag(*world, *savedEdit, *record.State) record.Mutation {
	return record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text(contendedTag)}
}

// ordinaryMutations modify a record in every way that the merge rules support.
var ordinaryMutations = []func(w *world, e *savedEdit, v *record.State) record.Mutation{
	func(w *world, e *savedEdit, v *record.State) record.Mutation {
		e.value = w.uniqueValue()
		return record.Mutation{Op: record.OpSet, Field: "title", Value: e.value, Seen: v.SeenIn("title")}
	},
	rewriteLine, rewriteLine, rewriteLine, // weighted, because texts merge only when two users edit the same one
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		return record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text(fmt.Sprint("tag ", w.rand.IntN(5)))}
	},
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		elements := v.Fields["tags"].Elements
		if len(elements) == 0 {
			return record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text("tag 0")}
		}
		el := pick(w, elements)
		return record.Mutation{Op: record.OpRemove, Field: "tags", Value: el.Value, Seen: el.Adds}
	},
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		return record.Mutation{Op: record.OpAppend, Field: "notes", Item: w.newID(), Value: w.uniqueValue()}
	},
	func(w *world, e *savedEdit, v *record.State) record.Mutation {
		e.delta = int64(w.rand.IntN(9) - 4)
		return record.Mutation{Op: record.OpCount, Field: "stock", Delta: e.delta}
	},
	func(w *world, e *savedEdit, v *record.State) record.Mutation {
		from := v.Shown("status").AsText()
		e.value = w.uniqueValue()
		return record.Mutation{Op: record.OpTransition, Field: "status", From: from, Value: record.Text(pick(w, nextStatuses(from))),
			Seen: v.SeenIn("result"),
			With: []record.Pair{{Field: "result", Value: e.value}}}
	},
	func(w *world, e *savedEdit, v *record.State) record.Mutation {
		e.value = w.uniqueValue()
		return record.Mutation{Op: record.OpClaim, Field: "owner", Value: e.value, Base: v.Shown("owner"), Seen: v.SeenIn("owner")}
	},
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		return record.Mutation{
			Op: record.OpSet, Field: "serial", Value: record.Text(fmt.Sprint("serial ", w.rand.IntN(6))), Seen: v.SeenIn("serial"),
		}
	},
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		return record.Mutation{Op: pick(w, []record.Op{record.OpArchive, record.OpRestore}), Seen: v.SeenAll()}
	},
	func(w *world, _ *savedEdit, v *record.State) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: "urgent", Value: record.Flag(w.chance(50)), Seen: v.SeenIn("urgent")}
	},
}
