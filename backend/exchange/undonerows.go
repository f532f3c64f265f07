package exchange

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
	"holdfast/backend/itsm/ticket"
)

// undoneRows describes the records of undone imports. A corrected row may derive another id than before, but must still become its record's
// replacement, so that late work on that record reaches it.
type undoneRows struct {
	byID     map[record.ID]undoneRow
	byNumber map[string][]record.ID // by their number in the source, which may be empty
}

type undoneRow struct {
	kind, site, title, text, created string
	requester                        record.ID
	state                            *record.State // only if its title does not tell it from others with its number; see isSharedByParts
}

func (u *undoneRows) note(state *record.State) {
	if u.byID == nil {
		u.byID, u.byNumber = map[record.ID]undoneRow{}, map[string][]record.ID{}
	}
	if _, isNoted := u.byID[state.ID]; isNoted {
		return
	}
	number := state.Text(trait.FieldSourceNumber)
	u.byNumber[number] = append(u.byNumber[number], state.ID)
	row := undoneRow{
		state.Kind, state.Space.Site(), state.Text(trait.FieldTitle), textTrait(state.Text(trait.FieldDescription)), createdTrait(state),
		state.Ref(trait.FieldCaller), nil,
	}
	if isSharedByParts(state.Kind) {
		row.state = state
	}
	u.byID[state.ID] = row
}

// latest returns the last undone record among id and its replacements, or id.
func (u *undoneRows) latest(id record.ID) record.ID {
	for u.byID[desk.ReplacementID(id)].kind != "" {
		id = desk.ReplacementID(id)
	}
	return id
}

func createdTrait(state *record.State) string {
	if state.Created.On == 0 {
		return ""
	}
	return minuteKey(state.Created.On.Time())
}

// undoneWithNumber returns the undone records that a row with a source number, or with none, could replace.
func (t *Table) undoneWithNumber(number string) []record.ID {
	undone := &t.directory.undone
	return slices.DeleteFunc(slices.Clone(undone.byNumber[number]), func(id record.ID) bool {
		row := undone.byID[id]
		isLike := row.kind == t.kind.Name || ticket.IsTicket(row.kind) && ticket.IsTicket(t.kind.Name)
		return !isLike || !t.kind.Shared && row.site != t.space.Site() || undone.latest(id) != id
	})
}

func (t *Table) traitsOfUndone(id record.ID) match.Traits {
	row := t.directory.undone.byID[id]
	traits := match.Traits{Title: normaliseName(row.title), Text: row.text, Created: row.created}
	if person, isUndone := t.directory.undone.byID[row.requester]; isUndone {
		traits.Requester = person.title
	} else if row.requester != (record.ID{}) {
		traits.Requester = row.requester.String()
	}
	return traits
}

// viewReplaced returns the record that a row stands for, or nil. That is the replacement even where late work has made the undone record
// active again.
func (t *Table) viewReplaced(id record.ID) (*record.State, error) {
	state, err := t.views.View(id)
	for next := state; err == nil && desk.WasArchived(next); {
		if next, err = t.views.View(desk.ReplacementID(next.ID)); next != nil && !next.Archived {
			state = next
		}
	}
	return state, err
}

// adoptUndoneID gives an item that has no record the id of the undone one that its row corrects, and returns the replacement if it exists.
func (t *Table) adoptUndoneID(item *Item, cells []string) (*record.State, error) {
	if t.directory == nil || len(t.directory.undone.byID) == 0 || t.directory.undone.byID[item.Record].kind != "" {
		return nil, nil
	}
	found := []record.ID{t.corrections[item.Record]}
	if number := t.sourceNumber(cells); number != "" {
		found = slices.DeleteFunc(t.undoneWithNumber(number), func(id record.ID) bool {
			row, undone := t.traitsOfRow(cells), t.traitsOfUndone(id)
			row.Title = normaliseName(item.Title)
			return t.seen[id] || t.isStoredShare(id) || !resembles(row, undone) && !(t.isRevision && agreements(row, undone) > 0)
		})
	}
	if len(found) != 1 || found[0] == (record.ID{}) {
		return nil, nil
	}
	existing, err := t.views.View(found[0])
	switch {
	case existing == nil:
		item.Record = found[0]
	case existing.IsPlaceholder() || existing.Kind == t.kind.Name && createdTrait(existing) == t.traitsOfRow(cells).Created:
		item.Record = existing.ID
		return existing, err
	}
	return nil, err
}
