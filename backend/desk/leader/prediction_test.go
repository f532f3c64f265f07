package leader_test

import (
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/ticket"
)

// The dry run of an import says what the leader would say.
func TestPredictedRefusalsMatchTheLeaders(t *testing.T) {
	h := desktest.New(t)
	existing := h.NewIncident().ID
	create := func(id record.ID, kind string) []record.Mutation {
		return []record.Mutation{
			{Op: record.OpCreate, Record: id, Kind: kind}, {Op: record.OpSet, Record: id, Field: "title", Value: record.Text("Mail")},
		}
	}
	for name, c := range map[string]struct {
		device    string
		author    record.ID
		mutations []record.Mutation
	}{
		"an administrator brings a service": {"a", desktest.Ana, create(desktest.NewID(t), catalog.Service)},
		"a technician brings a service":     {"b", desktest.Ben, create(desktest.NewID(t), catalog.Service)},
		"a technician brings a ticket":      {"b", desktest.Ben, create(desktest.NewID(t), ticket.Incident)},
		"the record is here":                {"a", desktest.Ana, create(existing, ticket.Incident)},
		"a status is written as if it were a text": {
			"a", desktest.Ana,
			append(create(desktest.NewID(t), identity.Person), record.Mutation{
				Op: record.OpAdd, Record: existing, Field: "status", Value: record.Text("x"),
			}),
		},
	} {
		draft := record.Draft{Space: record.SiteSpace("LYO"), Author: c.author, Action: desk.ActionImport, Mutations: c.mutations}
		prediction, err := leader.Predict(h.Desk, record.DeviceOf(h.DeviceKey(c.device)), draft, clock.At(h.Clock))
		foreseen := prediction.Refusal
		if err != nil {
			t.Fatal(err)
		}
		h.OnDevice(c.device, func() {
			if _, err := h.Append(t.Context(), draft); err != nil {
				t.Fatal(err)
			}
		})
		came := ""
		if reason := h.LastOutcome().Reason; reason != nil {
			came = reason.Sentence
		}
		if foreseen.String() != came {
			t.Errorf("%s: foreseen %q, came %q", name, foreseen, came)
		}
	}
}
