package service

import (
	"cmp"
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
)

// isArrivalObsolete reports whether the edit that creates a moved record at its new site is obsolete: the record already exists there,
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

// isForwardingObsolete reports whether to drop the edit that stores a moved record's new number in old, its record at the former site. That
// is so if old is nil or is forwarded already, or if the record is missing at the new site: a cluster recovery may have lost it there,
// and storing the number would keep it from being created again.
func isForwardingObsolete(r record.Reader, old *record.State) (bool, error) {
	if old == nil || isForwarded(old) {
		return true, nil
	}
	_, here, err := sitemove.Destination(r, old)
	return here == nil, err
}

// isForwarded reports whether a move is complete at the old site. An asset is archived there, so that no list, count or licence has it
// twice, in any release.
func isForwarded(old *record.State) bool {
	return len(old.Shown(sitemove.FieldMovedAs)) > 0 && (old.Kind != asset.Asset || old.Archived)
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

// MoveEdits returns the next system edits that complete a moved record at its new site and point to it from the old one. They depend
// only on committed state, so a second call returns the same edits, which then have no effect. id is the record at either site, or one
// of its tasks, visits or duplicates. recoverySettled is true once devices have had time to bring back what a cluster recovery lost.
func MoveEdits(d *desk.Desk, r record.Reader, id record.ID, recoverySettled bool) ([]record.Draft, error) {
	state, err := r.Committed(id)
	if err != nil || state == nil {
		return nil, err
	}
	var drafts []record.Draft
	from, _ := sitemove.MovedFrom(state)
	others, records := []record.ID{from, parentOf(state)}, d.RecordsFrom(r)
	if survivor := merging.Survivor(records, state); survivor != nil {
		others = append(others, survivor.ID)
	}
	if err := records.Err(); err != nil {
		return nil, err
	}
	for _, other := range others {
		if other == (record.ID{}) {
			continue
		}
		old, err := r.Committed(other)
		if err != nil {
			return nil, err
		}
		if drafts, err = moveEditsFor(d, r, lineage.Current(r, old, lineage.Conversion), id, recoverySettled, drafts); err != nil {
			return nil, err
		}
	}
	return moveEditsFor(d, r, lineage.Current(r, state, lineage.Conversion), id, recoverySettled, drafts)
}

// moveEditsFor appends to drafts the next system edits that complete the move of the record old to another site, if it was moved. recent
// is the record whose change prompted the call. A record that a cluster recovery lost at its new site is recreated only if recoverySettled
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
	duplicates, err := duplicatesOf(d, r, old)
	if err != nil {
		return nil, err
	}
	number := old.Shown(sitemove.FieldMovedAs).AsText()
	switch {
	case sitemove.WasImported(old) && (here == nil || !desk.KeepsRestriction(old, here)):
		return drafts, nil // only an import can bring the new record, and whoever imports it must not receive restricted notes
	case id == (record.ID{}):
		return nil, fault.New(
			fault.Conflict,
			"desk.Onward",
			i18n.T(
				"relocation.moveIDInUse",
				"{{.number}} cannot be moved to {{.site}}, because another record there uses its ID. The record is intact at its original site.",
				"number", old.Shown(trait.FieldNumber).AsText(), "site", sitemove.MovedTo(old),
			),
		)
	case here == nil && (number == "" || recoverySettled):
		draft, err := arrivalDraft(d, r, withDuplicates(r, old, duplicates), id)
		if err != nil {
			return nil, err
		}
		return append(drafts, draft), nil
	case here == nil: // a recovery lost its arrival; a device that has it will bring it back with all later work
		return drafts, nil
	}
	if following := missingEntries(withDuplicates(r, old, duplicates), here, nil); len(following) > 0 {
		drafts = append(drafts, desk.SystemDraft(here.Space, desk.ActionCopyEntries, withRecord(here.ID, following)))
	}
	childEdits, err := moveChildren(d, r, old, here, recent)
	drafts = append(drafts, childEdits...) // first, so that parts leave while they still refer to old
	if !isForwarded(old) && len(here.Shown(trait.FieldNumber)) > 0 {
		drafts = append(drafts, forwardingDraft(old, here))
	}
	return drafts, err
}

// forwardingDraft returns the system edit that completes a move at the old site. An asset gets its new record as its successor, which
// makes links, references and names in the configuration follow.
func forwardingDraft(old, here *record.State) record.Draft {
	mutations := []record.Mutation{old.SetMutation(sitemove.FieldMovedAs, here.Shown(trait.FieldNumber))}
	if old.Kind == asset.Asset {
		successor := succession.Choice{To: here.ID, Scope: succession.Everything, ByAdministrator: true}
		mutations = append(mutations,
			old.SetMutation(succession.Field, successor.Value()),
			record.Mutation{Op: record.OpArchive, Record: old.ID, Seen: old.SeenAll()})
	}
	return desk.SystemDraft(old.Space, desk.ActionForward, mutations)
}

// withRecord makes all mutations apply to the record id, in place.
func withRecord(id record.ID, mutations []record.Mutation) []record.Mutation {
	for i := range mutations {
		mutations[i].Record = id
	}
	return mutations
}

// arrivalDraft returns the system edit that creates a moved record at its new site, with its fields, their authors and times, and as much
// of the conversation as fits. The old numbers become former numbers, the record records where it came from, and an archived record stays
// archived. A note lists any conflicting values and references that only the old site can show.
func arrivalDraft(d *desk.Desk, r record.Reader, old *record.State, id record.ID) (record.Draft, error) {
	mutations := []record.Mutation{{Op: record.OpCreate, Kind: old.Kind, By: old.Created.Author, On: old.Created.When()}}
	var names []string
	for name := range old.Fields {
		if !sitemove.IsMoveField(name) && !record.IsPlacementField(name) && name != record.FieldArchived && name != trait.FieldNumber &&
			name != succession.FieldReturnedFrom && !slices.Contains(mergeFields, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	records := d.RecordsFrom(r)
	if team := teamAtNewSite(records, old); team != nil {
		names = slices.DeleteFunc(names, func(name string) bool { return name == trait.FieldTeam })
		mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: trait.FieldTeam, Value: record.Ref(team.ID)})
	}
	for _, name := range names {
		field := old.Fields[name]
		mutations = append(mutations, copyField(name, &field)...)
	}
	mutations = append(mutations, copyReturns(records, old)...)
	if err := cmp.Or(records.Err(), remapCompanions(r, old.Kind, mutations)); err != nil {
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
	// The arrival has the original time of creation, by which the metrics would take the ticket for an import.
	if ticket.IsTicket(old.Kind) && old.Created.On == 0 && ticket.IsNative(old) {
		mutations = append(mutations, record.Mutation{Op: record.OpSet, Field: ticket.FieldNative, Value: record.Flag(true)})
	}
	if old.Kind == asset.Asset {
		mutations = withAssetHistory(d, old, mutations)
	}
	text, err := arrivalNote(d, r, old)
	if err != nil {
		return record.Draft{}, err
	}
	if text != "" {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Field: trait.FieldNotes, Item: uuid.NewSHA1(id, []byte("arrival")),
			Value: arrivalEntry(old, text),
		})
	}
	mutations = append(mutations, missingEntries(old, nil, mutations)...)
	if old.Archived && !(old.Kind == asset.Asset && isForwarded(old)) {
		mutations = append(mutations, record.Mutation{Op: record.OpArchive})
	}
	space := record.RestrictedSpace(sitemove.MovedTo(old), old.RestrictedTo())
	return desk.SystemDraft(space, desk.ActionArrive, withRecord(id, mutations)), nil
}

// copyReturns returns the mutations by which a record in a queue keeps waiting for the successors of those from whom it was taken.
func copyReturns(records *desk.RecordCache, old *record.State) (mutations []record.Mutation) {
	for _, id := range old.Refs(succession.FieldReturnedFrom) {
		if retired := records.Get(id); succession.AwaitsPickUp(old, retired) {
			field := succession.QueueField(retired)
			mutations = append(mutations,
				record.Mutation{Op: record.OpSet, Field: field, On: old.Origin(field).When()},
				record.Mutation{Op: record.OpAdd, Field: succession.FieldReturnedFrom, Value: record.Ref(id)})
		}
	}
	return mutations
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

// missingEntries returns the mutations that copy a moved record's list entries from old to here, its record at the new site, which may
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

// teamAtNewSite returns the default team that takes over an open ticket which had none, or only that of its old site. It returns nil if
// the team stays as it is.
func teamAtNewSite(records *desk.RecordCache, old *record.State) *record.State {
	from, to := records.Site(old.Space.Site()), records.Site(sitemove.MovedTo(old))
	if from == nil || to == nil || !ticket.IsTicket(old.Kind) || old.RestrictedTo() != (record.ID{}) ||
		desk.IsFinalPhase(workflow.Phase(records.Desk().Phase(old.Kind, old.Text(trait.FieldStatus)))) {
		return nil
	}
	own, team := old.Ref(trait.FieldTeam), records.Get(to.Ref(identity.FieldDefaultTeam))
	if team == nil || team.Archived || own != (record.ID{}) && own != from.Ref(identity.FieldDefaultTeam) {
		return nil
	}
	return team
}
