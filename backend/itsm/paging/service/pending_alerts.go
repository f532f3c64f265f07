package service

import (
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
)

// Pending returns the number of open pages and of recent major incident updates that are due on some notification channel and, as far as
// this device knows, have not been sent through it. Read errors are kept for records.Err.
func Pending(records *desk.RecordCache, now time.Time) (pages, updates int) {
	active := channel.Active(records.Find(channel.Kind, nil))
	if len(active) == 0 {
		return 0, 0
	}
	count := func(candidates []outbound.Candidate) (n int) {
		for i := range candidates {
			log := paging.Log(records.Get(candidates[i].Ticket))
			if len(outbound.Plan(&candidates[i], log, func(record.ID) bool { return true }, now)) > 0 {
				n++
			}
		}
		return n
	}
	return count(PageCandidates(records, active, now)), count(UpdateCandidates(records, active, now))
}
