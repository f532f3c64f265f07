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

// itemStep is the key of the step in a trait.FieldReminders item.
const itemStep = "step"

// Reminder is an escalation step that an SLA timer has reached, such as 75% of its target.
type Reminder struct {
	Metric string
	Party  string
	Start  time.Time // when the cycle started
	Step   string
}

// ParseReminder decodes an item of trait.FieldReminders. ok is false if the value lacks an SLA metric or a step, and so is no such item.
func ParseReminder(value record.Value) (r Reminder, ok bool) {
	named := value.AsNamed()
	r = Reminder{Metric: named[itemMetric].AsText(), Party: named[itemTeam].AsText(), Step: named[itemStep].AsText()}
	r.Start = named[itemStart].AsInstant().Time()
	return r, r.Metric != "" && r.Step != ""
}

// Mutation returns the mutation that logs an SLA reminder on a ticket. The entry's id derives from the ticket, the SLA clock with its start
// time, and the threshold reached (such as "75%"), so every device produces the same entry.
func (r *Reminder) Mutation(ticket record.ID) record.Mutation {
	key := strings.Join([]string{"step", r.Metric, r.Party, strconv.FormatInt(r.Start.UnixMilli(), 10), r.Step}, "\x00")
	named := map[string]record.Value{
		itemMetric: record.Text(r.Metric), itemStep: record.Text(r.Step), itemStart: record.Instant(clock.At(r.Start)),
	}
	if r.Party != "" {
		named[itemTeam] = record.Text(r.Party)
	}
	return record.Mutation{
		Op: record.OpAppend, Record: ticket, Field: trait.FieldReminders, Value: record.Named(named),
		Item: uuid.NewSHA1(ticket, []byte(key)),
	}
}
