package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

func TestAnOrderIsMergedOnlyIntoItsRepetition(t *testing.T) {
	p := apptest.New(t)
	service := createLiveService(t, p, "Computers", p.Create(t, "team", apptest.Fields{"title": "Workshop"}))
	otto, rita := p.Create(t, "person", apptest.Fields{"title": "Otto"}), p.Create(t, "person", apptest.Fields{"title": "Rita"})
	order := func(caller string) string {
		return apptest.Post[ticketservice.TicketView](t, p, "/forms/laptop/request", apptest.Fields{
			"service": service, "answers": apptest.Fields{"reason": "new", "model": "standard"}, "caller": caller,
		}).ID
	}
	ottos, repeated, ritas, question := order(otto), order(otto), order(rita), p.CreateIncident(t, nil)
	undecided := requestLaptop(t, p, "900").String()
	p.Settle(t)
	for _, c := range []struct{ from, into, refusal string }{
		{ottos, ritas, "different orders"}, {ottos, question, "its own approval"}, {undecided, question, "its own approval"},
		{repeated, ottos, ""}, {question, ottos, ""},
	} {
		result := p.Merge(t, uuid.MustParse(c.from), c.into)
		if (result.Changed == 1) != (c.refusal == "") {
			t.Fatalf("the merge gave %+v, want the refusal %q", result, c.refusal)
		}
		for _, reason := range result.Reasons {
			apptest.AssertContains(
				t, reason.Sentence.String(), c.refusal, p.Record(t, c.from).Text("number"), p.Record(t, c.into).Text("number"),
			)
		}
	}
}
