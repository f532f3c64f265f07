package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// isArrivalObsolete reports whether the edit that creates a moved ticket at its new site is obsolete: the ticket already exists there,
// or must be created under another id.
func isArrivalObsolete(r record.Reader, e *record.Edit) (bool, error) {
	from, id := desk.ArrivalOrigin(e)
	if here, err := r.Committed(id); err != nil || here != nil || from == (record.ID{}) {
		return true, err
	}
	old, err := r.Committed(from)
	if err != nil || !desk.WasMovedTo(old, e.Space) {
		return false, err
	}
	next, here, err := sitemove.Destination(r, old)
	return id != next || here != nil, err
}

// isForwardingObsolete reports whether to drop the edit that stores a moved ticket's new number in old, its record at the former site. That
// is so if old is nil or has the number already, or if the ticket is missing at the new site: a cluster recovery may have lost it there,
// and storing the number would keep it from being created again.
func isForwardingObsolete(r record.Reader, old *record.State) (bool, error) {
	if old == nil || len(old.Shown(sitemove.FieldMovedAs)) > 0 {
		return true, nil
	}
	_, here, err := sitemove.Destination(r, old)
	return here == nil, err
}

// MoveTicket saves the edit that marks a ticket as moved to another site, and returns the ticket at its old site. The leader decides
// whether the move is allowed, because it knows which sites the device serves, and then creates the ticket at the new site.
func MoveTicket(ctx context.Context, d *desk.Desk, actor desk.Actor, id record.ID, site string) (*record.State, error) {
	const op = "desk.Move"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	switch {
	case !desk.IsMovable(d.Kinds(), state.Kind):
		return nil, fault.New(fault.Invalid, op, i18n.T("ticket.moveNotTicket", "Only tickets can be moved to another site."))
	case state.Archived:
		return nil, fault.New(fault.Conflict, op, i18n.T("ticket.moveArchived", "This ticket is archived. Restore it before you move it."))
	case state.Space.Site() == site || !desk.SiteCodePattern.MatchString(site):
		return nil, fault.New(fault.Invalid, op, i18n.T("ticket.moveSiteMissing", "Select a different site to move the ticket to."))
	}
	if sitemove.MovedTo(state) == site {
		return state, nil // a repeated request
	}
	return d.Edit(ctx, actor, desk.Intent{Record: id, Action: desk.ActionMove, Mutations: []record.Mutation{{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue(site),
	}}})
}

// maxCopyBytes and maxCopyItems limit how much of a long conversation one edit copies. The rest follows in further edits.
const (
	maxCopyBytes = 256 << 10
	maxCopyItems = 500
)

// isPartOfMove reports whether a record was moved to another site or came from one.
func isPartOfMove(state *record.State) bool {
	from, _ := sitemove.MovedFrom(state)
	return from != (record.ID{}) || sitemove.MovedTo(state) != ""
}

// MoveEdits returns the next system edits that complete a moved ticket at its new site and point to it from the old one. They depend
// only on committed state, so a second call returns the same edits, which then have no effect. id is the ticket at either site, or one
// of its tasks or visits. recoverySettled is true once devices have had time to bring back what a cluster recovery lost.
func MoveEdits(d *desk.Desk, r record.Reader, id record.ID, recoverySettled bool) ([]record.Draft, error) {
	state, err := r.Committed(id)
	if err != nil || state == nil {
		return nil, err
	}
	var drafts []record.Draft
	from, _ := sitemove.MovedFrom(state)
	for _, other := range []record.ID{from, parentOf(state)} {
		if other == (record.ID{}) {
			continue
		}
		old, err := r.Committed(other)
		if err != nil {
			return nil, err
		}
		if drafts, err = moveEditsFor(d, r, old, id, recoverySettled, drafts); err != nil {
			return nil, err
		}
	}
	return moveEditsFor(d, r, state, id, recoverySettled, drafts)
}

// moveEditsFor appends to drafts the next system edits that complete the move of the ticket old to another site, if it was moved. recent
// is the record whose change prompted the call. A ticket that a cluster recovery lost at its new site is recreated only if recoverySettled
// is true, meaning that devices have had time to bring it back.
func moveEditsFor(
	d *desk.Desk, r record.Reader, old *record.State, recent record.ID, recoverySettled bool, drafts []record.Draft,
) ([]record.Draft, error) {
	if old == nil || sitemove.MovedTo(old) == "" || !d.Kinds().Has(old.Kind, trait.Movable) {
		return drafts, nil
	}
	id, here, err := sitemove.Destination(r, old)
	if err != nil {
		return nil, err
	}
	number := old.Shown(sitemove.FieldMovedAs).AsText()
	switch {
	case sitemove.WasImported(old) && (here == nil || !desk.KeepsRestriction(old, here)):
		return drafts, nil // only an import can bring the new ticket, and whoever imports it must not receive restricted notes
	case id == (record.ID{}):
		return nil, fault.New(
			fault.Conflict,
			"desk.Onward",
			i18n.T(
				"ticket.moveIDInUse",
				"Ticket {{.number}} cannot be moved to {{.site}}, because another record there uses its ID. The ticket is intact at its original site.",
				"number", old.Shown(trait.FieldNumber).AsText(), "site", sitemove.MovedTo(old),
			),
		)
	case here == nil && (number == "" || recoverySettled):
		draft, err := arrivalDraft(d, r, old, id)
		if err != nil {
			return nil, err
		}
		return append(drafts, draft), nil
	case here == nil: // a recovery lost its arrival; a device that has it will bring it back with all later work
		return drafts, nil
	}
	if following := missingEntries(old, here, nil); len(following) > 0 {
		drafts = append(drafts, desk.SystemDraft(here.Space, desk.ActionCopyEntries, withRecord(here.ID, following)))
	}
	if now := here.Shown(trait.FieldNumber); number == "" && len(now) > 0 {
		drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionForward, []record.Mutation{{
			Op: record.OpSet, Record: old.ID, Field: sitemove.FieldMovedAs, Value: now, Seen: old.SeenIn(sitemove.FieldMovedAs),
		}}))
	}
	childEdits, err := moveChildren(d, r, old, here, recent)
	return append(drafts, childEdits...), err
}

// withRecord makes all mutations apply to the record id, in place.
func withRecord(id record.ID, mutations []record.Mutation) []record.Mutation {
	for i := range mutations {
		mutations[i].Record = id
	}
	return mutations
}

// arrivalDraft returns the system edit that creates a moved ticket at its new site, with its fields, their authors and times, and as much
// of the conversation as fits. The old numbers become former numbers, the ticket records where it came from, and an archived ticket stays
// archived. A note lists any conflicting values and references that only the old site can show.
func arrivalDraft(d *desk.Desk, r record.Reader, old *record.State, id record.ID) (record.Draft, error) {
	mutations := []record.Mutation{{Op: record.OpCreate, Kind: old.Kind, By: old.Created.Author, On: old.Created.When()}}
	var names []string
	for name := range old.Fields {
		if !sitemove.IsMoveField(name) && !record.IsPlacementField(name) && name != record.FieldArchived && name != trait.FieldNumber {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		field := old.Fields[name]
		mutations = append(mutations, copyField(name, &field)...)
	}
	if err := remapTaskReferences(r, mutations); err != nil {
		return record.Draft{}, err
	}
	for _, number := range []string{
		old.Shown(trait.FieldNumber).AsText(), desk.ProvisionalNumber(d.Kinds(), old), old.Shown(sitemove.FieldMovedAs).AsText(),
	} {
		if number != "" {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: record.FieldFormerNumbers, Value: record.Text(number)})
		}
	}
	mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: sitemove.FieldMovedFrom, Value: sitemove.MovedFromValue(old)})
	text, err := arrivalNote(d, r, old)
	if err != nil {
		return record.Draft{}, err
	}
	if text != "" {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Field: trait.FieldNotes, Item: uuid.NewSHA1(id, []byte("arrival")),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
		})
	}
	mutations = append(mutations, missingEntries(old, nil, mutations)...)
	if old.Archived {
		mutations = append(mutations, record.Mutation{Op: record.OpArchive})
	}
	space := record.RestrictedSpace(sitemove.MovedTo(old), old.RestrictedTo())
	return desk.SystemDraft(space, desk.ActionArrive, withRecord(id, mutations)), nil
}

// copyField returns the mutations that reproduce a field's displayed value, members or count. List entries are copied separately.
func copyField(name string, field *record.Field) []record.Mutation {
	var mutations []record.Mutation
	op := map[record.Rule]record.Op{
		record.RuleRegister: record.OpSet, record.RuleUnique: record.OpSet, record.RuleText: record.OpText,
		record.RuleState: record.OpTransition,
	}[field.Rule]
	if op != "" && len(field.Values) > 0 && len(field.Values[0].Value) > 0 {
		current := field.Values[0]
		mutations = append(mutations, record.Mutation{Op: op, Field: name, Value: current.Value, By: current.Author, On: current.When()})
	}
	for _, element := range field.Elements {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: name, Value: element.Value})
	}
	if field.Rule == record.RuleCounter && field.Sum != 0 {
		mutations = append(mutations, record.Mutation{Op: record.OpCount, Field: name, Delta: field.Sum})
	}
	return mutations
}

// missingEntries returns the mutations that copy a moved ticket's list entries from old to here, its record at the new site, which may
// be nil. It skips the entries that here has, and returns as many as fit into one edit together with otherMutations.
func missingEntries(old, here *record.State, otherMutations []record.Mutation) []record.Mutation {
	names := slices.Sorted(maps.Keys(old.Fields))
	room := maxCopyBytes
	for i := range otherMutations {
		room -= len(otherMutations[i].Value)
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
			if room -= len(item.Value); len(mutations) == maxCopyItems || room < 0 && len(otherMutations)+len(mutations) > 0 {
				return mutations
			}
			mutations = append(mutations, record.Mutation{
				Op: record.OpAppend, Field: name, Item: item.ID, Value: item.Value, By: item.Author, On: item.When(),
			})
		}
	}
	return mutations
}

// arrivalNote describes what a moved ticket's fields cannot show at the new site: conflicting values, and references to records that
// only the old site has. It returns "" if there are none.
func arrivalNote(d *desk.Desk, r record.Reader, old *record.State) (string, error) {
	kind, known := d.Kinds().Kind(old.Kind)
	if !known {
		return "", nil
	}
	var lines []i18n.Text
	for _, definition := range kind.Fields {
		field := old.Fields[definition.Name]
		for _, other := range field.Conflicts() {
			shown, _, err := describeValue(d, r, old, definition, other.Value)
			if err != nil {
				return "", err
			}
			lines = append(
				lines,
				i18n.T(
					"ticket.moveConflictingValue", "{{.field}}: {{.value}} ({{.at}} UTC)", "field", i18n.Term(definition.Label), "value",
					shown, "at", other.When().Time().UTC(),
				),
			)
		}
		named := make([]record.Value, 0, 1+len(field.Elements))
		if len(field.Values) > 0 {
			named = append(named, field.Values[0].Value)
		}
		for _, element := range field.Elements {
			named = append(named, element.Value)
		}
		for _, value := range named {
			title, local, err := describeValue(d, r, old, definition, value)
			if err != nil {
				return "", err
			}
			if local && definition.Name != task.FieldFor && definition.Name != task.FieldAfter {
				lines = append(
					lines,
					i18n.T(
						"ticket.moveLocalValue", "{{.field}}: {{.value}}, available only at {{.site}}", "field",
						i18n.Term(definition.Label), "value", title, "site", old.Space.Site(),
					),
				)
			}
		}
	}
	if len(lines) == 0 {
		return "", nil
	}
	heading := i18n.T("ticket.moveAdditionalValues", "Additional values that this ticket had at {{.site}}:", "site", old.Space.Site())
	return d.Locale().Text(i18n.Join("\n\n- ", heading, i18n.Join("\n- ", lines...))), nil
}

// describeValue returns a field value of the ticket old as text. A reference yields the record's title, or its number if the title would
// escape its restriction, and any other empty value yields "(empty)". local is true if the value refers to a record that belongs to one
// site, not to the whole organisation.
func describeValue(
	d *desk.Desk, r record.Reader, old *record.State, definition record.Definition, value record.Value,
) (text string, local bool, err error) {
	if definition.Type != record.TypeRef {
		return cmp.Or(formatValue(d, old, definition, value), d.Locale().Text(i18n.T("ticket.moveEmptyValue", "(empty)"))), false, nil
	}
	state, err := r.Committed(value.AsRef())
	if err != nil || state == nil {
		return value.AsRef().String(), false, err
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return value.AsRef().String(), false, nil
	}
	if !desk.KeepsRestriction(state, old) {
		return cmp.Or(state.Text(trait.FieldNumber), state.ID.String()), state.Space.Site() != "", nil
	}
	return cmp.Or(state.Shown(kind.Title).AsText(), state.ID.String()), state.Space.Site() != "", nil
}

// formatValue returns a value other than a reference as text in the organisation's language, or "" if it is empty.
func formatValue(d *desk.Desk, old *record.State, definition record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	locale := d.Locale()
	switch definition.Type {
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return locale.Decimal(float64(value.AsInteger())/100, 2)
	case record.TypeFlag:
		if value.AsFlag() {
			return locale.Text(i18n.T("ticket.moveFlagSet", "Yes"))
		}
		return locale.Text(i18n.T("ticket.moveFlagUnset", "No"))
	case record.TypeInstant:
		at := value.AsInstant().Time().UTC()
		if definition.Day {
			return locale.Date(sla.DateFromStored(at, d.ZoneOf(old.Space)).Midnight(time.UTC))
		}
		return locale.DateTime(at) + " UTC"
	case record.TypeChoice:
		choices := definition.Choices
		if configured := d.Rulebook().Choices; configured != nil {
			choices = slices.Concat(configured(old.Kind, definition.Name), choices)
		}
		if at := slices.IndexFunc(choices, func(c record.Choice) bool { return c.Key == value.AsText() }); at >= 0 {
			return locale.Term(cmp.Or(choices[at].Label, choices[at].Key))
		}
	}
	return value.AsText()
}
