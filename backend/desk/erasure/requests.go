package erasure

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// maxReasonBytes limits the reason for an erasure.
const maxReasonBytes = 1000

// Request names content to erase permanently.
type Request struct {
	Field string
	Item  record.ID // one entry of a list; zero means everything that the field ever held
	Why   string    // stays in the history, so it must not repeat the erased content
	// KeepInUse spares what is still in use: a field's current value, or an entry's file for the other records that have it.
	KeepInUse bool
	// KeepSplitCopies spares the other tickets that have the content because of a split, and what a sync conflict's note repeats.
	KeepSplitCopies bool
}

func (r Request) reachesAll() bool { return !r.KeepSplitCopies && !r.KeepInUse }

// Erase permanently erases everything that a field ever held, or one list entry with its file and the leader's notes that repeat it.
// Once that is committed, every device drops the content from records, history, log and disk. Earlier bundles, backups, exports and
// copies are not affected. It fails with fault.Forbidden, fault.Invalid, or fault.Conflict if the content is not committed yet.
// A record's lists include those of its merged duplicates.
func Erase(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, r Request) (*record.State, error) {
	drafts, err := Plan(d, actor, id, r)
	if err == nil {
		err = Save(ctx, d, drafts)
	}
	if err != nil {
		return nil, err
	}
	return d.Store().View(id)
}

// Save saves all of the drafts from Plan or none, so that a crash cannot leave an erasure half done. Content that several
// plans reach is erased once.
func Save(ctx context.Context, d *desk.Desk, drafts []record.Draft) error {
	type erasure struct {
		op           record.Op
		holder, item record.ID
		field        string
	}
	planned := map[erasure]bool{}
	_, err := d.Store().Append(ctx, slices.DeleteFunc(drafts, func(draft record.Draft) bool {
		m := &draft.Mutations[0]
		key := erasure{m.Op, m.Record, m.Item, m.Field}
		isRepeated := planned[key]
		planned[key] = true
		return isRepeated
	})...)
	return err
}

// Plan returns the edits that Erase would save, or the error with which it would fail.
func Plan(d *desk.Desk, actor desk.Actor, id record.ID, r Request) ([]record.Draft, error) {
	const op = "desk.Redact"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	r.Why = strings.TrimSpace(r.Why)
	if r.Why == "" || len(r.Why) > maxReasonBytes {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"desk.erasureReason",
				"Enter a short reason for the erasure. The reason is kept, so do not repeat the erased content in it.",
			),
		)
	}
	records := d.Records()
	var drafts []record.Draft
	for _, place := range placesToErase(records, state, r) {
		part := r
		part.Field, part.Item = place.Field, place.Item
		erasing, err := erasureDrafts(d, op, actor, place.Holder, part)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, erasing...)
	}
	for _, original := range originalsOfNote(d, state, r) {
		erasing, err := erasureDrafts(d, op, actor, state, original)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, erasing...)
	}
	return drafts, cmp.Or(records.Err(), desk.CheckSitesAreSynced(d, drafts)) // the store would refuse these together with all other plans
}

// placesToErase returns the content of a request and those of its copies that the same people can read, so that they vanish at once. The
// leader finds all others, except a duplicate's value that merely equals the survivor's.
func placesToErase(records *desk.RecordCache, state *record.State, r Request) []lineage.Place {
	named, steps := lineage.Place{Holder: state, Field: r.Field, Item: r.Item}, lineage.Conversion|lineage.Entry
	if r.reachesAll() {
		steps |= lineage.Split
	}
	places := slices.DeleteFunc(lineage.Reach(records, named, steps), func(p lineage.Place) bool {
		return !p.HasContent() || sitemove.MovedTo(p.Holder)+sitemove.MovedTo(state) != "" ||
			p.Holder.Destination() != state.Destination() && !slices.Contains(records.Duplicates(state), p.Holder)
	})
	field := state.Fields[r.Field]
	if len(places) == 0 || field.Redactable(&record.Mutation{Op: record.OpRedact, Item: r.Item}) {
		places = append(places, named)
	}
	for _, duplicate := range records.Duplicates(state) {
		if r.Item == (record.ID{}) && !r.KeepInUse && sharesValue(duplicate, state, r.Field) {
			places = append(places, lineage.Place{Holder: duplicate, Field: r.Field})
		}
	}
	return places
}

// sharesValue reports whether a duplicate has one of the survivor's values of a field. A unique value that it gave up is in its history.
func sharesValue(duplicate, survivor *record.State, field string) bool {
	kept := lineage.Place{Holder: survivor, Field: field}.Values()
	return duplicate.Fields[field].Rule == record.RuleUnique ||
		slices.ContainsFunc(lineage.Place{Holder: duplicate, Field: field}.Values(), func(value record.Value) bool {
			return slices.ContainsFunc(kept, value.Equal)
		})
}

// eraseHistoryOfEmptySet turns the erasure of a set without members into that of its former ones, which may be all that is left of it.
func eraseHistoryOfEmptySet(state *record.State, m *record.Mutation) {
	if field := state.Fields[m.Field]; m.Op == record.OpRedact && field.Rule == record.RuleSet && len(field.Elements) == 0 {
		m.Op = record.OpRedactSparing
	}
}

// erasureDrafts returns the edits that erase content from one record, or the error for which they would be refused.
func erasureDrafts(d *desk.Desk, op string, actor desk.Actor, state *record.State, r Request) ([]record.Draft, error) {
	m := record.Mutation{Op: record.OpRedact, Record: state.ID, Field: r.Field, Item: r.Item, Value: record.Text(r.Why)}
	// The value with which a ticket was converted is in use only while its current record has it.
	if r.KeepInUse && lineage.Current(d.Views(), state, lineage.Conversion).Shown(r.Field).Equal(state.Shown(r.Field)) {
		m.Op = record.OpRedactSparing
	}
	if r.reachesAll() {
		m.From = reachesAll
	}
	eraseHistoryOfEmptySet(state, &m)
	if err := checkErasable(d, op, state, &m); err != nil {
		return nil, err
	}
	if r.Item != (record.ID{}) { // the history shows the reason in place of the entry
		m.Value = record.Named(map[string]record.Value{record.EntryText: m.Value})
	} else if m.Op == record.OpRedact {
		m.Seen = seenByErasure(d, state, r.Field, actor.Person)
	}
	draft := record.Draft{Space: state.Space, Author: actor.Person, Action: record.ActionRedact, Mutations: []record.Mutation{m}}
	if err := d.CheckLocally(op, draft); err != nil {
		return nil, err
	}
	drafts := []record.Draft{draft}
	m.Seen = nil
	if next := d.RulesOf(state.Kind).Drafts[r.Field]; next != "" {
		copied, field := m, state.Fields[next]
		if copied.Field = next; len(field.Values) > 0 && field.Redactable(&copied) {
			draft.Mutations = []record.Mutation{copied}
			drafts = append(drafts, draft)
		}
	}
	for _, note := range notesRepeating(state, r.Field, r.Item) {
		m.Field, m.Item = trait.FieldNotes, note
		draft.Mutations = []record.Mutation{m}
		drafts = append(drafts, draft)
	}
	return drafts, nil
}

// KindForErasure returns a record's kind together with its removed custom fields.
func KindForErasure(d *desk.Desk, kind *record.Kind, state *record.State) *record.Kind {
	removed := desk.RemovedFieldsOf(d, kind, state)
	if len(removed) == 0 {
		return kind
	}
	extended := *kind
	extended.Fields = slices.Concat(kind.Fields, removed)
	return &extended
}

// checkErasable returns at once the error for an erasure m that the leader would park: fault.Conflict if the record or the content is not
// committed yet, and fault.Invalid if there is nothing to erase. op names the calling operation in the error.
func checkErasable(d *desk.Desk, op string, state *record.State, m *record.Mutation) error {
	committed, err := d.Store().Committed(state.ID)
	if err != nil {
		return err
	}
	if committed == nil {
		return fault.New(
			fault.Conflict, op, i18n.T("desk.eraseUncommittedRecord", "This record is not committed yet. Erase it after it has synced."),
		)
	}
	hasContent := func(s *record.State) bool {
		f := s.FieldToErase(d.Kinds(), m.Field)
		return f.Redactable(m)
	}
	switch {
	case hasContent(committed): // the system is checked too, and before a guard gives a reason that misleads
		reason, err := d.ValidateErasure(d.Views(), m)
		if reason != nil {
			return fault.New(fault.Code(reason.Code), op, reason.Message())
		}
		return err
	case hasContent(state):
		return fault.New(
			fault.Conflict, op, i18n.T("desk.eraseUncommittedContent", "This content is not committed yet. Erase it after it has synced."),
		)
	}
	return fault.New(fault.Invalid, op, desk.NothingToEraseMessage)
}

func IsErasure(e *record.Edit) bool { return e.Action == record.ActionRedact }
