package branch

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
)

// Locations is the tree of one site's locations. Other records name a location by its name, which a comma and a detail may follow, as
// in "Building 2, room 14".
type Locations struct {
	byName map[string]*record.State
	byID   map[record.ID]*record.State
}

// NewLocations indexes the location records of one site. Of two with the same name, the first is meant.
func NewLocations(states []*record.State) Locations {
	l := Locations{map[string]*record.State{}, map[record.ID]*record.State{}}
	for _, state := range slices.Backward(states) {
		l.byName[reference.Key(state.Text(identity.FieldTitle))], l.byID[state.ID] = state, state
	}
	return l
}

// Named returns the location that a text names, or nil, and the detail that follows the name.
func (l Locations) Named(text string) (location *record.State, detail string) {
	for end := len(text); end > 0; end = strings.LastIndex(text[:end], ",") {
		if location := l.byName[reference.Key(text[:end])]; location != nil {
			return location, strings.TrimSpace(strings.TrimPrefix(text[end:], ","))
		}
	}
	return nil, ""
}

// Ancestors returns the locations above one, the nearest first. Offline edits can form a circle, which ends the list.
func (l Locations) Ancestors(location *record.State) (above []*record.State) {
	for at := location; at != nil; above = append(above, at) {
		if at = l.byID[at.Ref(identity.FieldParentLocation)]; at == nil || at == location || slices.Contains(above, at) {
			break
		}
	}
	return above
}

// Around returns the names of the locations above the one that a text names.
func (l Locations) Around(text string) (names []string) {
	location, _ := l.Named(text)
	for _, above := range l.Ancestors(location) {
		names = append(names, above.Text(identity.FieldTitle))
	}
	return names
}
