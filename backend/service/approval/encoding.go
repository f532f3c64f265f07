package approval

import (
	"cmp"
	"fmt"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Keys in the maps of a round, its groups and a vote.
const (
	itemSequence  = "turn"
	itemUntil     = "until"
	itemRequester = "requester"
	itemFiler     = "filer"
	itemDoneBy    = "implementer_field"
	itemContinues = "continues"
	itemDistinct  = "distinct"
	itemGroups    = "groups"
	itemLabel     = "label"
	itemQuorum    = "quorum"
	itemAdvisory  = "advisory"
	itemSeats     = "seats"
	itemRound     = "round"
	itemSeat      = "seat"
	itemMeeting   = "meeting"
	itemYes       = "yes"
)

// Encode returns the stored form of a round.
func (r *Round) Encode() record.Value {
	groups := map[string]record.Value{}
	for i, group := range r.Groups {
		groups[indexKey(i)] = record.Named(map[string]record.Value{
			itemLabel: record.Text(group.Label), itemQuorum: record.Text(string(group.Quorum)), itemAdvisory: record.Flag(group.Advisory),
			itemSeats: encodeRefs(group.Seats),
		})
	}
	named := map[string]record.Value{
		itemSequence: record.Integer(r.Sequence), itemRequester: record.Ref(r.Requester), itemGroups: record.Named(groups),
	}
	if r.Filer != (record.ID{}) {
		named[itemFiler] = record.Ref(r.Filer)
	}
	if r.ImplementerField != "" {
		named[itemDoneBy] = record.Text(r.ImplementerField)
	}
	if r.NeedsSeveralPeople() {
		named[itemDistinct] = record.Flag(true)
	}
	if r.Until != 0 {
		named[itemUntil] = record.Instant(r.Until)
	}
	if len(r.Continues) > 0 {
		named[itemContinues] = encodeRefs(r.Continues)
	}
	return record.Named(named)
}

// encodeRefs returns the stored form of a list of ids: a map keyed by indexKey.
func encodeRefs(ids []record.ID) record.Value {
	named := map[string]record.Value{}
	for i, id := range ids {
		named[indexKey(i)] = record.Ref(id)
	}
	return record.Named(named)
}

// decodeRefs is the inverse of encodeRefs.
func decodeRefs(list record.Value) (ids []record.ID) {
	for _, value := range listValues(list.AsNamed()) {
		ids = append(ids, value.AsRef())
	}
	return ids
}

// indexKey returns the map key for position i of a list. The keys sort in list order.
func indexKey(i int) string { return fmt.Sprintf("%04d", i) }

// listValues returns the values of a map keyed by indexKey, in order.
func listValues(named map[string]record.Value) []record.Value {
	values := make([]record.Value, 0, len(named))
	for i := range len(named) {
		values = append(values, named[indexKey(i)])
	}
	return values
}

// CurrentRound returns the latest round of a record, or nil if approval was never requested. The latest is the one committed last,
// regardless of its edit's timestamp.
func CurrentRound(state *record.State) *Round {
	var newest *Round
	for _, item := range state.Fields[trait.FieldApprovals].Items {
		if round := DecodeRound(item.ID, item.Value); newest == nil || round.Sequence > newest.Sequence {
			newest = round
		}
	}
	return newest.withImplementerOf(state)
}

// RoundByID returns the round of a record with the given id, or nil.
func RoundByID(state *record.State, id record.ID) *Round {
	for i := range state.Fields[trait.FieldApprovals].Items {
		if item := &state.Fields[trait.FieldApprovals].Items[i]; item.ID == id {
			return DecodeRound(item.ID, item.Value).withImplementerOf(state)
		}
	}
	return nil
}

// DecodeRound decodes a stored round.
func DecodeRound(id record.ID, entry record.Value) *Round {
	named := entry.AsNamed()
	round := &Round{
		ID: id, Sequence: named[itemSequence].AsInteger(), Requester: named[itemRequester].AsRef(), Filer: named[itemFiler].AsRef(),
		Distinct: named[itemDistinct].AsFlag(),
	}
	round.Continues, round.ImplementerField = decodeRefs(named[itemContinues]), named[itemDoneBy].AsText()
	if until := named[itemUntil]; len(until) > 0 {
		round.Until = until.AsInstant()
	}
	for _, value := range listValues(named[itemGroups].AsNamed()) {
		round.Groups = append(round.Groups, decodeGroup(value.AsNamed()))
	}
	return round
}

// decodeGroup decodes one stored approver group of a round.
func decodeGroup(named map[string]record.Value) Group {
	group := Group{Label: named[itemLabel].AsText(), Quorum: Quorum(named[itemQuorum].AsText()), Advisory: named[itemAdvisory].AsFlag()}
	group.Seats = decodeRefs(named[itemSeats])
	return group
}

// Encode returns the stored form of a vote. The voter and time are those of the edit that stores it.
func (v *Vote) Encode() record.Value {
	named := map[string]record.Value{
		itemRound: record.Ref(v.Round), itemSeat: record.Ref(v.Seat), itemYes: record.Flag(v.Yes), trait.ItemText: record.Text(v.Reason),
	}
	if v.Meeting != (record.ID{}) {
		named[itemMeeting] = record.Ref(v.Meeting)
	}
	return record.Named(named)
}

// DecodeVote decodes a stored vote. by and at are the author and time of its edit.
func DecodeVote(value record.Value, by record.ID, at clock.Stamp) Vote {
	named := value.AsNamed()
	return Vote{
		Round: named[itemRound].AsRef(), Seat: named[itemSeat].AsRef(), By: by, Yes: named[itemYes].AsFlag(),
		Reason: named[trait.ItemText].AsText(), At: at,
		Meeting: named[itemMeeting].AsRef(),
	}
}

// VotesOn returns all votes on a record in chronological order.
func VotesOn(state *record.State) []Vote {
	items := state.Fields[trait.FieldVotes].Items
	votes := make([]Vote, 0, len(items))
	for i := range items {
		vote := DecodeVote(items[i].Value, items[i].Author, items[i].When())
		vote.Tie = items[i].Edit.String()
		votes = append(votes, vote)
	}
	slices.SortStableFunc(votes, func(a, b Vote) int { return cmp.Compare(a.At, b.At) })
	return votes
}
