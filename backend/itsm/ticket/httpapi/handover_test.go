package httpapi

import (
	"testing"

	"holdfast/backend/core/clock"
)

func TestOverdueBacklogDoesNotDisplaceUpcomingTickets(t *testing.T) {
	const now = 100
	found := []attentionItem{{at: 500, held: true}}
	for at := clock.Stamp(1); at <= now+35; at++ {
		found = append(found, attentionItem{at: at})
	}
	chosen, coming, overdue := selectForHandover(found, now)
	if len(chosen) != 41 || chosen[0].at != now+1 || !chosen[30].held || chosen[31].at != now || coming != 5 || overdue != 90 {
		t.Errorf("chosen are %v, beside %d that come and %d overdue", chosen, coming, overdue)
	}
}
