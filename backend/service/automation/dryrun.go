package automation

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// DryRun replays a record's history (rows) and returns the times up to now at which a rule would have fired, on edits or after inactivity.
// It ignores parked and poison edits, and does not simulate the rule's effects. requesterField names the field that holds the requester,
// and refers reports whether a name in the rule's conditions denotes the record with a given id.
func DryRun(
	rule *Rule, kind *record.Kind, rows []record.Change, requesterField string, refers func(record.ID, string) bool, now time.Time,
) []time.Time {
	var times []time.Time
	values := map[string][]record.Value{}
	value := func(field string) []record.Value { return values[field] }
	var touched clock.Stamp // when a person last edited the record
	checkQuiet := func(next clock.Stamp) {
		if touched == 0 || !slices.Contains(rule.On, Quiet) || !rule.Fires(kind, &Moment{Inactive: true, Value: value}, refers) {
			return
		}
		if due, err := sla.Due(rule.Calendar, touched.Time(), rule.After, nil); err == nil && clock.At(due.Due) <= next {
			times = append(times, due.Due)
		}
	}
	for len(rows) > 0 {
		end := 1
		for end < len(rows) && rows[end].Edit == rows[0].Edit {
			end++
		}
		edit := rows[:end]
		rows = rows[end:]
		if edit[0].Result == record.Parked || edit[0].Result == record.Poison {
			continue
		}
		person := edit[0].Author != (record.ID{})
		if person {
			checkQuiet(edit[0].At)
		}
		moment := &Moment{Created: len(values) == 0 && touched == 0, Value: value}
		for i := range edit {
			moment.applyRow(kind, &edit[i], values, requesterField)
		}
		if rule.Fires(kind, moment, refers) {
			times = append(times, edit[0].At.Time())
		}
		if person || touched == 0 {
			touched = edit[0].At
		}
	}
	checkQuiet(clock.At(now))
	return times
}

// applyRow replays one row of a record's history for a dry run of a rule. It updates values, and notes in m which field changed or whether
// the requester (the person in requesterField) or an agent replied.
func (m *Moment) applyRow(kind *record.Kind, row *record.Change, values map[string][]record.Value, requesterField string) {
	definition, known := kind.Field(row.Field)
	if !known {
		return
	}
	if definition.Rule == record.RuleList {
		if row.Field != "replies" || row.Author == (record.ID{}) {
			return
		}
		if who := values[requesterField]; len(who) == 1 && who[0].AsRef() == row.Author {
			m.RequesterReplied = true
		} else {
			m.AgentReplied = true
		}
		return
	}
	before := values[row.Field]
	after := valueList(row.To)
	if definition.Rule == record.RuleSet {
		after = slices.DeleteFunc(slices.Clone(before), row.From.Equal)
		after = append(after, valueList(row.To)...)
	}
	if values[row.Field] = after; !slices.EqualFunc(before, after, record.Value.Equal) {
		m.Changed = append(m.Changed, row.Field)
	}
}

// valueList returns a list with the value, or nil if the value is empty.
func valueList(value record.Value) []record.Value {
	if len(value) == 0 {
		return nil
	}
	return []record.Value{value}
}
