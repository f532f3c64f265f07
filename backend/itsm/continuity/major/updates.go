package major

import (
	"cmp"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// UpdateMinutesMax is a day.
const UpdateMinutesMax = 24 * 60

// Update is what people were told.
type Update struct {
	By      record.ID
	At      time.Time
	Text    string
	Tickets int    // how many got it as a reply
	Public  bool   // it went on the status page
	Others  string // who else was told, and how
}

// Value gives the entry of a new update.
func (u *Update) Value() record.Value {
	named := map[string]record.Value{trait.ItemText: record.Text(u.Text), "tickets": record.Integer(int64(u.Tickets)), "public": record.Flag(u.Public)}
	if u.Others != "" {
		named["others"] = record.Text(u.Others)
	}
	return record.Named(named)
}

// Updates gives those of a major incident, oldest first.
func Updates(state *record.State) (updates []Update) {
	for _, item := range state.Fields[FieldUpdates].Items {
		named := item.Value.AsNamed()
		updates = append(updates, Update{
			By: item.Author, At: item.When().Time(), Text: named[trait.ItemText].AsText(),
			Tickets: int(named["tickets"].AsInteger()), Public: named["public"].AsFlag(), Others: named["others"].AsText(),
		})
	}
	return updates
}

// Since gives when a major incident came into a state; zero: it is in another one.
func Since(state *record.State, status string) time.Time {
	if state.Shown(trait.FieldStatus).AsText() != status {
		return time.Time{}
	}
	return state.Fields[trait.FieldStatus].Values[0].When().Time()
}

// OverSince gives when a major incident came into the state behind its active time; zero: it is proposed or active.
func OverSince(state *record.State) time.Time {
	return cmp.Or(Since(state, Resolved), Since(state, Reviewed), Since(state, Closed), Since(state, Rejected))
}

// Interval gives the time between two updates of a major incident.
func (r *Rules) Interval(state *record.State) time.Duration {
	own := min(max(state.Shown(FieldUpdateMinutes).AsInteger(), 0), UpdateMinutesMax)
	return time.Duration(cmp.Or(int(own), r.UpdateMinutes)) * time.Minute
}

// UpdateDue gives when people are to hear next, which is at once when it is accepted; zero: it is not active.
func (r *Rules) UpdateDue(state *record.State) time.Time {
	accepted, told := Since(state, Active), state.Fields[FieldUpdates].Items
	if accepted.IsZero() || len(told) == 0 {
		return accepted
	}
	return told[len(told)-1].When().Time().Add(r.Interval(state))
}
