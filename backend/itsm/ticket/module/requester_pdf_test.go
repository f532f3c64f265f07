package module_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

func TestThePDFOfAMergedTicketLeavesOutOtherRequesters(t *testing.T) {
	p := apptest.New(t)
	rita, otto := p.Create(t, "person", apptest.Fields{"title": "Rita"}), p.Create(t, "person", apptest.Fields{"title": "Otto"})
	target := p.CreateIncident(t, apptest.Fields{"caller": rita})
	again := p.CreateIncident(t, apptest.Fields{"caller": rita, "description": "Still no printer"})
	ottos := p.CreateIncident(t, apptest.Fields{"caller": otto, "description": "My payslip is stuck"})
	p.Comment(t, ottos, "replies", "Which payslip?")
	p.Merge(t, uuid.MustParse(again), target)
	p.Merge(t, uuid.MustParse(ottos), target)
	p.Comment(t, target, "replies", "The printer works again")
	p.CommitMutations(t, uuid.MustParse(target), record.Mutation{
		Op: record.OpAppend, Record: uuid.MustParse(target), Field: trait.FieldReplies, Item: uuid.New(),
		Value: record.Named(map[string]record.Value{
			"text": record.Text("Fetch it from HR"), ticket.ItemAudience: record.Text(ottos),
		}),
	})
	p.Settle(t)

	others := []string{"My payslip is stuck", "Which payslip?", "Fetch it from HR"}
	forRita := p.PDFText(t, "/records/"+target+"/paper", "for-the-requester")
	apptest.AssertContains(t, forRita, "Still no printer", "The printer works again")
	apptest.AssertOmits(t, forRita, append(others, "Otto")...)
	apptest.AssertContains(t, p.PDFText(t, "/records/"+target+"/paper?notes=true", "for-the-desk"), others...)
}
