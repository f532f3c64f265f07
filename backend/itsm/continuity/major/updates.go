package major

import (
	"cmp"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// MaxUpdateMinutes is the longest interval between updates: one day.
const MaxUpdateMinutes = 24 * 60

// Update is one status update to stakeholders.
type Update struct {
	Edit    record.EditID
	By      record.ID
	At      time.Time
	Text    string
	Tickets int    // the number of tickets that received it as a reply
	Public  bool   // it was published on the status page
	Others  string // who else was informed, and how
}

// Value encodes a new update as an item of FieldUpdates.
func (u *Update) Value() record.Value {
	named := map[string]record.Value{
		trait.ItemText: record.Text(u.Text), "tickets": record.Integer(int64(u.Tickets)), "public": record.Flag(u.Public),
	}
	if u.Others != "" {
		named["others"] = record.Text(u.Others)
	}
	return record.Named(named)
}

// Updates returns the updates of a major incident, oldest first.
func Updates(state *record.State) (updates []Update) {
	for _, item := range state.Fields[FieldUpdates].Items {
		updates = append(updates, UpdateOf(item))
	}
	return updates
}

// UpdateOf decodes one item of a major incident's list of status updates, with its author and time.
func UpdateOf(item record.Item) Update {
	named := item.Value.AsNamed()
	return Update{
		Edit: item.Edit, By: item.Author, At: item.When().Time(), Text: named[trait.ItemText].AsText(),
		Tickets: int(named["tickets"].AsInteger()), Public: named["public"].AsFlag(), Others: named["others"].AsText(),
	}
}

// InStateSince returns when a major incident entered the given state, or zero if it is in another one.
func InStateSince(state *record.State, status string) time.Time {
	if state.Shown(trait.FieldStatus).AsText() != status {
		return time.Time{}
	}
	return state.Fields[trait.FieldStatus].Values[0].When().Time()
}

// InactiveSince returns when a major incident entered its current state, or zero if it is still proposed or active.
func InactiveSince(state *record.State) time.Time {
	return cmp.Or(InStateSince(state, Resolved), InStateSince(state, Reviewed), InStateSince(state, Closed), InStateSince(state, Rejected))
}

// Interval returns the time between updates: the major incident's own setting, or else the configured one.
func (r *Rules) Interval(state *record.State) time.Duration {
	own := min(max(state.Shown(FieldUpdateMinutes).AsInteger(), 0), MaxUpdateMinutes)
	return time.Duration(cmp.Or(int(own), r.UpdateMinutes)) * time.Minute
}

// UpdateDue returns when the next update is due; the first is due on acceptance. It is zero unless the major incident is active.
// The updates of all declarations of the outage count.
func (r *Rules) UpdateDue(state *record.State, declarations []*record.State) time.Time {
	accepted, last := InStateSince(state, Active), LastUpdate(declarations)
	if accepted.IsZero() || last.IsZero() {
		return accepted
	}
	return last.Add(r.Interval(state))
}

// LastUpdate returns the time of the newest update of any of the major incidents, or zero.
func LastUpdate(states []*record.State) (last time.Time) {
	for _, state := range states {
		if updates := state.Fields[FieldUpdates].Items; len(updates) > 0 {
			last = clock.Later(last, updates[len(updates)-1].When().Time())
		}
	}
	return last
}
