package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// hasArrived reports whether a ticket that arrives is here already.
func hasArrived(r record.Reader, e *record.Edit) (bool, error) {
	from, id := desk.ArrivalOrigin(e)
	if here, err := r.Committed(id); err != nil || here != nil || from == (record.ID{}) {
		return true, err
	}
	old, err := r.Committed(from)
	if err != nil || !desk.WasSentTo(old, e.Space) {
		return false, err
	}
	next, here, err := sitemove.Landing(r, old)
	return id != next || here != nil, err
}

// isForwardingObsolete reports whether a ticket that was moved points to where it went already, was refused itself, or has not arrived: a recovery may have left its
// arrival behind, and who pointed there now would keep it from arriving again.
func isForwardingObsolete(r record.Reader, old *record.State) (bool, error) {
	if old == nil || len(old.Shown(sitemove.FieldMovedAs)) > 0 {
		return true, nil
	}
	_, here, err := sitemove.Landing(r, old)
	return here == nil, err
}

// MoveTicket sends a ticket to another site. What the mover may do there is for the leader to decide: it knows which sites the device is for.
func MoveTicket(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, site string) (*record.State, error) {
	const op = "desk.Move"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	switch {
	case !d.IsMovable(state.Kind):
		return nil, fault.New(fault.Invalid, op, "Only tickets can be moved to another site.")
	case state.Archived:
		return nil, fault.New(fault.Conflict, op, "This ticket is archived. Bring it back first, then move it.")
	case state.Space.Site() == site || !desk.SiteCodePattern.MatchString(site):
		return nil, fault.New(fault.Invalid, op, "Name another site to move the ticket to.")
	}
	if sitemove.MovedTo(state) == site {
		return state, nil // asked for again
	}
	return d.Change(ctx, actor, desk.Intent{Record: id, Action: desk.ActionMove, Mutations: []record.Mutation{{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.Toward(site),
	}}})
}

// carryBytes and carryItems bound what one edit carries over of a long conversation; the rest comes in further edits.
const (
	carryBytes = 256 << 10
	carryItems = 500
)

// isPartOfMove reports whether a record was moved to another site or came from one.
func isPartOfMove(state *record.State) bool {
	from, _ := sitemove.MovedFrom(state)
	return from != (record.ID{}) || sitemove.MovedTo(state) != ""
}

// MoveEdits gives what the system has to do next so that a ticket that was moved is whole at its new site, and pointed to from the old one. It follows from
// committed state alone; asking twice gives the same edits, and the second of each comes to nothing. id is that of the ticket on either side, or of a
// task or visit for it. late says that whoever held what a recovery of the cluster took back would have brought it again by now.
func MoveEdits(d *desk.Desk, r record.Reader, id record.ID, late bool) ([]record.Draft, error) {
	state, err := r.Committed(id)
	if err != nil || state == nil {
		return nil, err
	}
	var drafts []record.Draft
	from, _ := sitemove.MovedFrom(state)
	for _, other := range []record.ID{from, ParentOf(state)} {
		if other == (record.ID{}) {
			continue
		}
		old, err := r.Committed(other)
		if err != nil {
			return nil, err
		}
		if drafts, err = moveEditsFor(d, r, old, id, late, drafts); err != nil {
			return nil, err
		}
	}
	return moveEditsFor(d, r, state, id, late, drafts)
}

func moveEditsFor(d *desk.Desk, r record.Reader, old *record.State, noted record.ID, late bool, drafts []record.Draft) ([]record.Draft, error) {
	if old == nil || sitemove.MovedTo(old) == "" || !d.Kinds().Has(old.Kind, trait.Movable) {
		return drafts, nil
	}
	id, here, err := sitemove.Landing(r, old)
	if err != nil {
		return nil, err
	}
	number := old.Shown(sitemove.FieldMovedAs).AsText()
	switch {
	case id == (record.ID{}):
		return nil, fault.Newf(
			fault.Conflict,
			"desk.Onward",
			"The ticket %s cannot arrive at %s: its place there is taken. It is whole where it was.",
			old.Shown(trait.FieldNumber).AsText(),
			sitemove.MovedTo(old),
		)
	case here == nil && (number == "" || late):
		draft, err := arrival(d, r, old, id)
		if err != nil {
			return nil, err
		}
		return append(drafts, draft), nil
	case here == nil: // it was there once; a recovery took it back, and whoever held it brings it again with all that was done there
		return drafts, nil
	}
	if following := carried(old, here, nil); len(following) > 0 {
		drafts = append(drafts, desk.SystemDraft(here.Space, desk.ActionFollow, onto(here.ID, following)))
	}
	if now := here.Shown(trait.FieldNumber); number == "" && len(now) > 0 {
		drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionForward, []record.Mutation{{
			Op: record.OpSet, Record: old.ID, Field: sitemove.FieldMovedAs, Value: now, Seen: old.SeenIn(sitemove.FieldMovedAs),
		}}))
	}
	along, err := goAlong(d, r, old, here, noted)
	return append(drafts, along...), err
}

func onto(id record.ID, mutations []record.Mutation) []record.Mutation {
	for i := range mutations {
		mutations[i].Record = id
	}
	return mutations
}

// arrival makes the ticket at its new site: every field with its author and time, and the conversation as far as it fits into one edit.
func arrival(d *desk.Desk, r record.Reader, old *record.State, id record.ID) (record.Draft, error) {
	mutations := []record.Mutation{{Op: record.OpCreate, Kind: old.Kind, By: old.Created.Author, On: old.Created.When()}}
	var names []string
	for name := range old.Fields {
		if !sitemove.IsMoving(name) && name != record.FieldArchived && name != trait.FieldNumber {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		field := old.Fields[name]
		mutations = append(mutations, valuesOf(name, &field)...)
	}
	if err := repoint(r, mutations); err != nil {
		return record.Draft{}, err
	}
	for _, number := range []string{old.Shown(trait.FieldNumber).AsText(), desk.Provisional(d.Kinds(), old), old.Shown(sitemove.FieldMovedAs).AsText()} {
		if number != "" {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: record.FieldFormerNumbers, Value: record.Text(number)})
		}
	}
	mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: sitemove.FieldMovedFrom, Value: sitemove.From(old)})
	words, err := leftBehind(d, r, old)
	if err != nil {
		return record.Draft{}, err
	}
	if words != "" {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Field: trait.FieldNotes, Item: uuid.NewSHA1(id, []byte("arrival")),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(words)}),
		})
	}
	mutations = append(mutations, carried(old, nil, mutations)...)
	if old.Archived {
		mutations = append(mutations, record.Mutation{Op: record.OpArchive})
	}
	return desk.SystemDraft(record.SiteSpace(sitemove.MovedTo(old)), desk.ActionArrive, onto(id, mutations)), nil
}

// valuesOf gives the mutations that make a field what it shows; entries of lists come apart from it.
func valuesOf(name string, field *record.Field) []record.Mutation {
	var mutations []record.Mutation
	op := map[record.Rule]record.Op{
		record.RuleRegister: record.OpSet, record.RuleUnique: record.OpSet, record.RuleText: record.OpText, record.RuleState: record.OpTransition,
	}[field.Rule]
	if op != "" && len(field.Values) > 0 && len(field.Values[0].Value) > 0 {
		held := field.Values[0]
		mutations = append(mutations, record.Mutation{Op: op, Field: name, Value: held.Value, By: held.Author, On: held.When()})
	}
	for _, element := range field.Elements {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: name, Value: element.Value})
	}
	if field.Rule == record.RuleCounter && field.Sum != 0 {
		mutations = append(mutations, record.Mutation{Op: record.OpCount, Field: name, Delta: field.Sum})
	}
	return mutations
}

// carried gives the entries that the new ticket lacks, oldest list first, as many as fit into an edit that holds beside already.
func carried(old, here *record.State, beside []record.Mutation) []record.Mutation {
	var names []string
	for name := range old.Fields {
		names = append(names, name)
	}
	slices.Sort(names)
	room := carryBytes
	for i := range beside {
		room -= len(beside[i].Value)
	}
	var mutations []record.Mutation
	for _, name := range names {
		known := map[record.ID]bool{}
		if here != nil {
			for _, item := range here.Fields[name].Items {
				known[item.ID] = true
			}
		}
		for _, item := range old.Fields[name].Items {
			if known[item.ID] {
				continue
			}
			if room -= len(item.Value); len(mutations) == carryItems || room < 0 && len(beside)+len(mutations) > 0 {
				return mutations
			}
			mutations = append(mutations, record.Mutation{
				Op: record.OpAppend, Field: name, Item: item.ID, Value: item.Value, By: item.Author, On: item.When(),
			})
		}
	}
	return mutations
}

// leftBehind says what of a ticket its fields cannot say at the new site: values that somebody else set without seeing the one that is shown, and whom it names
// that only the old site knows. "" when there is nothing.
func leftBehind(d *desk.Desk, r record.Reader, old *record.State) (string, error) {
	kind, known := d.Kinds().Kind(old.Kind)
	if !known {
		return "", nil
	}
	var words strings.Builder
	for _, definition := range kind.Fields {
		field := old.Fields[definition.Name]
		for _, other := range field.Conflicts() {
			shown, _, err := wordOf(d, r, definition, other.Value)
			if err != nil {
				return "", err
			}
			fmt.Fprintf(&words, "\n- %s: %s (%s)", definition.Label, shown, other.When().Time().Format("2006-01-02 15:04 UTC"))
		}
		named := make([]record.Value, 0, 1+len(field.Elements))
		if len(field.Values) > 0 {
			named = append(named, field.Values[0].Value)
		}
		for _, element := range field.Elements {
			named = append(named, element.Value)
		}
		for _, value := range named {
			title, local, err := wordOf(d, r, definition, value)
			if err != nil {
				return "", err
			}
			if local && definition.Name != task.FieldFor && definition.Name != task.FieldAfter {
				fmt.Fprintf(&words, "\n- %s: %s, known at %s only", definition.Label, title, old.Space.Site())
			}
		}
	}
	if words.Len() == 0 {
		return "", nil
	}
	return "Beside what the ticket shows, this stood in it at " + old.Space.Site() + ":\n" + words.String(), nil
}

// wordOf gives a value in words, and whether it is a record that only a site knows.
func wordOf(d *desk.Desk, r record.Reader, definition record.Definition, value record.Value) (words string, local bool, err error) {
	if definition.Type != record.TypeRef {
		return cmp.Or(value.AsText(), "(nothing)"), false, nil
	}
	state, err := r.Committed(value.AsRef())
	if err != nil || state == nil {
		return value.AsRef().String(), false, err
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return value.AsRef().String(), false, nil
	}
	return cmp.Or(state.Shown(kind.Title).AsText(), state.ID.String()), state.Space != record.Organisation, nil
}
