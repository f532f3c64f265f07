package automation

import (
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/recurrence"
	"holdfast/backend/service/sla"
)

// Recurring is the template of a record that is created on a schedule.
type Recurring struct {
	File     string // the configuration file that defines it
	Key      string // the name of its file
	Label    string
	Kind     string
	Sites    []string // site codes; empty means every site
	Fields   map[string]string
	Tags     []string
	Schedule recurrence.Schedule
}

// RecordID returns the id of the record for a site and day. It is deterministic, so every device creates the same record.
func (r *Recurring) RecordID(site string, at time.Time) record.ID {
	day := sla.DateOf(at.In(r.Schedule.Zone()))
	return uuid.NewSHA1(uuid.NameSpaceOID, []byte(strings.Join([]string{"holdfast recurring", site, r.Key, day.String()}, "\x00")))
}
