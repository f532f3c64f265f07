package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// moveReversal takes back a location update: it replaces the values of the edits in seen with location, which may be empty.
type moveReversal struct {
	location string
	seen     []string
}

// findMoveReversal returns how to reverse the person's move of an asset to a round's location, or nil if they have not moved it there
// since they scanned it. A colleague's edit stays: a later one has already replaced the move, and a concurrent one becomes the location.
func findMoveReversal(v *site.Services, state, round *record.State) *moveReversal {
	values := state.Fields[asset.FieldLocation].Values
	own := slices.IndexFunc(values, func(held record.Held) bool {
		return held.Author == v.Actor.Person && held.Edit != state.Created.Edit && isAtRound(held.Value.AsText(), round)
	})
	if own < 0 {
		return nil
	}
	history, _ := v.Desk.History(state.ID) // without it, the earlier location is unknown
	move := moveAfterScan(history, values[own].Edit, round.ID)
	if move == nil {
		return nil
	}
	for _, other := range values {
		if other.Edit != move.Edit {
			return &moveReversal{other.Value.AsText(), []string{move.Edit.String(), other.Edit.String()}}
		}
	}
	return &moveReversal{move.From.AsText(), []string{move.Edit.String()}}
}

// moveAfterScan returns the history row in which an edit set the location, or nil unless it follows the asset's current scan in a round.
func moveAfterScan(history []record.Change, edit record.EditID, round record.ID) *record.Change {
	var scan, move *record.Change
	for i, row := range history {
		switch {
		case row.Field == asset.FieldSeenIn && row.To.Equal(record.Ref(round)):
			scan = &history[i]
		case row.Field == asset.FieldSeenIn && row.From.Equal(record.Ref(round)):
			scan = nil
		case row.Field == asset.FieldLocation && row.Edit == edit:
			move = &history[i]
		}
	}
	if scan == nil || move == nil || move.At < scan.At {
		return nil
	}
	return move
}

// isAtRound reports whether a location is the round's own, and not merely a room within it.
func isAtRound(location string, round *record.State) bool {
	return stocktake.IsSamePlace(location, round.Text(stocktake.FieldLocation))
}

// locationsAfterUndo returns, by asset id, where undoing a scan of the round would move the asset back to.
func locationsAfterUndo(r *site.ReadContext, round *record.State, scanned []record.ID) map[string]string {
	locations, table := map[string]string{}, r.Tables.For(asset.Asset)
	for _, id := range scanned {
		if row, listed := table.Row(id); !listed || !isAtRound(firstValue(table, &row, asset.FieldLocation), round) {
			continue
		}
		if state := r.Cache.Get(id); state != nil {
			if reversal := findMoveReversal(r.Services, state, round); reversal != nil {
				locations[id.String()] = reversal.location
			}
		}
	}
	return locations
}

// undoScanIntent removes an asset from a round and reverses its move, in one edit. Otherwise, it would be missing at its new location.
func undoScanIntent(v *site.Services, action phone.Action, state, round *record.State) (desk.Intent, error) {
	intent := sightingIntent(state.ID, round.ID)
	intent.Mutations[0].Op = record.OpRemove
	reversal := findMoveReversal(v, state, round)
	if reversal == nil {
		return intent, nil
	}
	var location any // nil clears the field
	if reversal.location != "" {
		location = reversal.location
	}
	moveBack, err := phone.SetMutation(v, action, state, asset.FieldLocation, location, phone.SeenValue{Seen: reversal.seen})
	intent.Mutations = append(intent.Mutations, moveBack)
	return intent, err
}
