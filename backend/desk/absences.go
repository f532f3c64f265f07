package desk

import (
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// AbsentUntil returns the last day of a person's current absence, such as "2027-07-16", or "" if they are present. Days are those of the
// person's site, or of fallbackSite if they have none.
func (c *RecordCache) AbsentUntil(person *record.State, fallbackSite string, now time.Time) string {
	if len(person.Fields[identity.FieldAbsences].Elements) == 0 {
		return "" // most people have none, which saves looking up their site
	}
	return identity.AbsentUntil(person, now.In(c.ZoneOf(record.SiteSpace(c.SiteOf(person, fallbackSite)))))
}
