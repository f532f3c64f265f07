package ticket

import (
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FieldReminders is the list of the steps that a ticket's clocks have come to, each once for a cycle.
const FieldReminders = trait.FieldReminders

// itemStep names the step in the map of its items.
const itemStep = "step"

// Reminder is a step that a clock came to, such as three quarters of its time.
type Reminder struct {
	Metric string
	Party  string
	Start  time.Time // of the cycle
	Step   string
}

// ReminderIn reads an item of FieldReminders.
func ReminderIn(value record.Value) (r Reminder, ok bool) {
	named := value.AsNamed()
	r = Reminder{Metric: named[itemMetric].AsText(), Party: named[itemTeam].AsText(), Step: named[itemStep].AsText()}
	r.Start = named[itemStart].AsInstant().Time()
	return r, r.Metric != "" && r.Step != ""
}

// Entry gives what notes the step. Its id follows from the ticket, the cycle and the step, so whoever notes it makes the same entry.
func (r *Reminder) Entry(ticket record.ID) record.Mutation {
	key := strings.Join([]string{"step", r.Metric, r.Party, strconv.FormatInt(r.Start.UnixMilli(), 10), r.Step}, "\x00")
	named := map[string]record.Value{itemMetric: record.Text(r.Metric), itemStep: record.Text(r.Step), itemStart: record.Instant(clock.At(r.Start))}
	if r.Party != "" {
		named[itemTeam] = record.Text(r.Party)
	}
	return record.Mutation{
		Op: record.OpAppend, Record: ticket, Field: FieldReminders, Value: record.Named(named), Item: uuid.NewSHA1(ticket, []byte(key)),
	}
}
