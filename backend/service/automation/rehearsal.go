package automation

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// Rehearse gives when a rule would have had something to do on a record, from the record's history and up to now. What the rule itself would have changed, and
// what would have followed from that, is left out. caller is the field that says who asked.
func Rehearse(
	rule *Rule, kind *record.Kind, rows []record.Change, caller string, refers func(record.ID, string) bool, now time.Time,
) []time.Time {
	var times []time.Time
	says := map[string][]record.Value{}
	value := func(field string) []record.Value { return says[field] }
	var touched clock.Stamp // by a person, last
	quietUntil := func(next clock.Stamp) {
		if touched == 0 || !slices.Contains(rule.On, Quiet) || !rule.Fires(kind, &Moment{Quiet: true, Value: value}, refers) {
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
			quietUntil(edit[0].At)
		}
		moment := &Moment{Created: len(says) == 0 && touched == 0, Value: value}
		for i := range edit {
			moment.hear(kind, &edit[i], says, caller)
		}
		if rule.Fires(kind, moment, refers) {
			times = append(times, edit[0].At.Time())
		}
		if person || touched == 0 {
			touched = edit[0].At
		}
	}
	quietUntil(clock.At(now))
	return times
}

// hear takes in one row of a history.
func (m *Moment) hear(kind *record.Kind, row *record.Change, says map[string][]record.Value, caller string) {
	definition, known := kind.Field(row.Field)
	if !known {
		return
	}
	if definition.Rule == record.RuleList {
		if row.Field != "replies" || row.Author == (record.ID{}) {
			return
		}
		if who := says[caller]; len(who) == 1 && who[0].AsRef() == row.Author {
			m.Answered = true
		} else {
			m.Replied = true
		}
		return
	}
	before := says[row.Field]
	after := said(row.To)
	if definition.Rule == record.RuleSet {
		after = slices.DeleteFunc(slices.Clone(before), row.From.Equal)
		after = append(after, said(row.To)...)
	}
	if says[row.Field] = after; !slices.EqualFunc(before, after, record.Value.Equal) {
		m.Changed = append(m.Changed, row.Field)
	}
}

func said(value record.Value) []record.Value {
	if len(value) == 0 {
		return nil
	}
	return []record.Value{value}
}
