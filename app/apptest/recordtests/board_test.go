package recordtests_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site"
)

func TestTheTicketBoardOrdersRequestStatusesByPhase(t *testing.T) {
	p := apptest.New(t)
	p.Create(t, "request", apptest.Fields{
		"title": "A laptop", "caller": p.Actor().Person, "channel": "phone", "service": p.CreateLiveService(t, "Laptops"),
	}, "awaiting_approval")
	p.Settle(t)
	var columns []string
	for _, column := range apptest.Get[site.Board](t, p, "/board?kind=incident&kind=request&by=status").Columns {
		columns = append(columns, column.Key+":"+column.Phase)
	}
	got := strings.Join(columns, " ")
	if !strings.Contains(got, "awaiting_approval:open on_hold:paused") || !strings.HasSuffix(got, "closed:closed cancelled:closed") {
		t.Errorf("the columns are %s", got)
	}
}
