package imports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

// hiddenRecords knows the restricted records that the importing person cannot read, and that a table's rows may correct.
type hiddenRecords struct {
	*Imports
	fileName string
	// byKind is nil until load has run.
	byKind map[string][]hiddenRecord
}

// hiddenRecord has no more of a record than its placeholder has, so that a node gives the same answers as a desktop.
type hiddenRecord struct {
	creation
	number  string
	created time.Time
	// wasReadable says that it was created without its restriction.
	wasReadable bool
	// isImportedHere and isFromSameFile are known from this device's journal. The latter holds only for one that was readable at first.
	isImportedHere, isFromSameFile bool
}

type creation struct {
	id record.ID
	record.Origin
}

// listedAs returns the kind of a table that can have records of a kind. One list can mix all kinds of tickets.
func listedAs(kind string) string {
	if ticket.IsTicket(kind) {
		return ticket.Incident
	}
	return kind
}

// check warns of a new row without a number if it is for another team, or if an earlier import has lost sight of a record. team is the
// row's default restriction, or zero. The table has skipped the rows that it can connect with such a record.
//
// It also warns of every new row that a member's import would compare with a hidden record that was created by hand. Warning only of the
// matching row would let an outsider guess that record's name or serial number.
func (h *hiddenRecords) check(ctx context.Context, item *exchange.Item, table *ImportTable, team record.ID) error {
	kind, known := h.config.Kinds().Kind(item.Kind)
	if table == nil || !item.IsNew || item.Referenced || !known {
		return nil
	}
	isUnnumbered := table.Key == ""
	isMatchedByContent := slices.ContainsFunc(table.Columns, func(c ImportColumn) bool {
		return exchange.IsMatchedByField(kind, c.Field)
	})
	if _, isRestrictable := kind.Field(record.FieldRestrictedTo); !isRestrictable || !isUnnumbered && !isMatchedByContent {
		return nil
	}
	if err := h.load(ctx); err != nil {
		return err
	}
	hidden := h.byKind[listedAs(item.Kind)]
	wasImported := slices.ContainsFunc(hidden, func(r hiddenRecord) bool { return r.isImportedHere })
	// Of a record without a number that was restricted from the start, an outsider's desktop has not even a placeholder.
	wasTyped := slices.ContainsFunc(hidden, func(r hiddenRecord) bool { return !r.isDerived() && (kind.Prefix != "" || r.wasReadable) })
	if isMatchedByContent && wasTyped || isUnnumbered && len(hidden) > 0 && (wasImported || h.isForOtherTeam(item, team)) {
		title := max(slices.IndexFunc(table.Columns, func(c ImportColumn) bool { return c.Field == kind.Title }), 0)
		item.Warnings = append(item.Warnings, exchange.Warning{
			Cause: exchange.WarnUncompared, Column: table.Columns[title].Name, Count: 1, Sample: item.Title,
		})
	}
	return nil
}

func (h *hiddenRecords) isForOtherTeam(item *exchange.Item, team record.ID) bool {
	team = cmp.Or(desk.ValuesSetBy(item.Mutations)[item.Record][record.FieldRestrictedTo].AsRef(), team)
	return team != record.ID{} && !identity.IsMember(h.config.Desk.Views(), h.config.Actor.Person, team)
}

// load reads all records once, unless the person is in every team that has restricted ones.
func (h *hiddenRecords) load(ctx context.Context) error {
	if h.byKind != nil {
		return nil
	}
	h.byKind = map[string][]hiddenRecord{}
	records, person, runs := h.config.Desk.Records(), h.config.Actor.Person, h.journal.all()
	if !slices.ContainsFunc(records.Find(identity.Team, nil), func(team *record.State) bool {
		return team.Shown(identity.FieldHoldsRestricted).AsFlag() && !identity.IsMember(records.Reader(), person, team.ID)
	}) && !slices.ContainsFunc(runs, h.hasTentativeEnd) {
		return records.Err()
	}
	return h.config.Store.EachViewOrPlaceholder(ctx, func(state *record.State) error {
		if !state.IsPlaceholder() && identity.MayRead(records.Reader(), person, state) {
			return nil
		}
		hidden := hiddenRecord{creation: creation{state.ID, state.Created}, wasReadable: wasRestrictedLater(state)}
		if hidden.wasReadable { // Any other placeholder has no date from a source, and may only fill a gap in an export's numbers.
			hidden.number = state.Text(record.FieldNumber)
			if state.Created.On != 0 {
				hidden.created = state.Created.On.Time()
			}
		}
		if at := slices.IndexFunc(runs, func(r run) bool { return r.created(state) }); at >= 0 {
			hidden.isImportedHere, hidden.isFromSameFile = true, runs[at].Name == h.fileName && hidden.wasReadable
		}
		h.byKind[listedAs(state.Kind)] = append(h.byKind[listedAs(state.Kind)], hidden)
		return nil
	})
}

// wasRestrictedLater reports whether a restricted record, or that of a placeholder, was created without its restriction.
func wasRestrictedLater(state *record.State) bool {
	return state.WasTransferred() || state.IsInTransit() ||
		state.IsPlaceholder() && state.Origin(record.FieldPlaceholder).Edit != state.Created.Edit
}

// of implements exchange.TableOptions.Hidden.
func (h *hiddenRecords) of(ctx context.Context, kind *record.Kind) (list []exchange.HiddenRecord, err error) {
	if err := h.load(ctx); err != nil {
		return nil, err
	}
	hidden := h.byKind[listedAs(kind.Name)]
	readable, err := h.createdAround(ctx, listedAs(kind.Name), hidden)
	for _, r := range hidden {
		neighbours := r.neighbours(readable[r.Edit.Device])
		list = append(list, exchange.HiddenRecord{
			ID: r.id, Number: r.number, Created: r.created, Neighbours: neighbours,
			IsFromSameFile: r.isFromSameFile && len(neighbours) == 0,
		})
	}
	return list, err
}

// Only the importing device has a journal. Elsewhere, the records that one device created in quick succession count as one import.
const (
	neighboursApartMax = time.Minute
	neighboursMax      = 3 // on each side, because a corrected file may lack the nearest
)

// isDerived reports whether a record has an id like those that imports derive from their rows.
func (c creation) isDerived() bool { return c.id.Version() == 5 }

func (c creation) compare(other creation) int {
	return cmp.Or(cmp.Compare(c.At, other.At), cmp.Compare(c.Edit.Sequence, other.Edit.Sequence))
}

// createdAround returns the readable records of a kind that may be neighbours of hidden ones, by device and in the order of creation.
func (h *hiddenRecords) createdAround(ctx context.Context, kind string, hidden []hiddenRecord) (map[record.DeviceID][]creation, error) {
	periodOf := func(c creation) int64 { return c.At.Time().UnixNano() / int64(neighboursApartMax) }
	periods, byDevice := map[int64]bool{}, map[record.DeviceID][]creation{}
	for _, r := range hidden {
		if period := periodOf(r.creation); r.isDerived() {
			periods[period-1], periods[period], periods[period+1] = true, true, true
		}
	}
	if len(periods) == 0 {
		return nil, nil
	}
	err := h.config.Store.EachView(ctx, func(state *record.State) error {
		if c := (creation{state.ID, state.Created}); listedAs(state.Kind) == kind && c.isDerived() && periods[periodOf(c)] {
			byDevice[c.Edit.Device] = append(byDevice[c.Edit.Device], c)
		}
		return nil
	})
	for _, creations := range byDevice {
		slices.SortFunc(creations, creation.compare)
	}
	return byDevice, err
}

// neighbours returns the nearest of the sorted records that may come from the same import.
func (c creation) neighbours(sorted []creation) (ids []record.ID) {
	at, _ := slices.BinarySearchFunc(sorted, c, creation.compare)
	for _, other := range sorted[max(at-neighboursMax, 0):min(at+neighboursMax, len(sorted))] {
		if c.isDerived() && other.At.Time().Sub(c.At.Time()).Abs() <= neighboursApartMax {
			ids = append(ids, other.id)
		}
	}
	return ids
}

// hasTentativeEnd reports whether an import has not synced, so that the leader has not marked the teams of its records yet.
func (h *hiddenRecords) hasTentativeEnd(r run) bool {
	return slices.ContainsFunc(r.Edits, func(edits editRange) bool {
		_, isTentative := h.config.Store.PendingEdit(edits.at(edits.Count - 1))
		return isTentative
	})
}
