package leader_test

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/sample"
)

func TestNumberAndPriorityAreCommitted(t *testing.T) {
	h := desktest.New(t)
	for _, want := range []string{"INC-LYO-00001", "INC-LYO-00002"} {
		state := h.NewIncident()
		if got := state.Shown("number").AsText(); got != want {
			t.Errorf("number %q, want %q", got, want)
		}
		if got := state.Shown("priority").AsText(); got != "1" {
			t.Errorf("priority %q for highest impact and urgency, want 1", got)
		}
		if got := state.Shown("status").AsText(); got != "new" {
			t.Errorf("status %q, want new", got)
		}
	}
}

func TestPriorityFollowsImpactAndUrgency(t *testing.T) {
	h := desktest.New(t)
	state := h.NewIncident()
	field := state.Fields["urgency"]
	state, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: state.ID, Mutations: []record.Mutation{
		{Op: record.OpSet, Field: "urgency", Value: record.Text("3"), Seen: field.Seen()},
	}})
	if err != nil {
		t.Fatal(err)
	}
	if got := state.Shown("priority").AsText(); got == "1" || got == "" {
		t.Errorf("priority stays %q though urgency fell", got)
	}
}

func TestTransitionsNeedTheWorkflowsRequiredFields(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.ForceTransition(id, "new", "resolved")
	h.Expect(record.Parked, "transition_refused")
	h.ForceTransition(id, "new", "assigned")
	h.Expect(record.Parked, "field_missing")
	if sentence := h.LastOutcome().Reason.Sentence; !strings.Contains(sentence, "Team") {
		t.Errorf("the reason does not name the missing field: %s", sentence)
	}
	h.ForceTransition(id, "new", "in_progress", record.Pair{Field: "team", Value: record.Ref(desktest.Ben)}, record.Pair{
		Field: "assignee", Value: record.Ref(desktest.Ben),
	})
	if h.LastOutcome().Result == record.Parked {
		h.ForceTransition(id, "new", "assigned", record.Pair{Field: "team", Value: record.Ref(desktest.Ben)}, record.Pair{
			Field: "assignee", Value: record.Ref(desktest.Ben),
		})
	}
	h.Expect(record.Applied, "")
}

func TestTypedTextOfARefusedTransitionIsKept(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.ForceTransition(
		id,
		"in_progress",
		"resolved",
		record.Pair{Field: "resolution_text", Value: record.Text("Replaced the cable")},
		record.Pair{Field: "resolution_code", Value: record.Text("solved")},
	)
	if h.LastOutcome().Result != record.Parked {
		t.Fatalf("the outcome is %s, want parked", h.LastOutcome().Result)
	}
	kept := false
	for _, item := range h.States[id].Fields[trait.FieldNotes].Items {
		kept = kept || strings.Contains(item.Value.AsNamed()[trait.ItemText].AsText(), "Replaced the cable")
	}
	if !kept {
		t.Error("what was typed is not on the ticket")
	}
}

func TestReopeningCountsAndClearsTheResolution(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	service, err := h.Create(t.Context(), desktest.Admin, desk.Creation{
		Kind: "service", Fields: map[string]record.Value{"title": record.Text("VPN")},
	})
	if err != nil {
		t.Fatal(err)
	}
	who := []record.Pair{{Field: "team", Value: record.Ref(desktest.Ben)}, {Field: "assignee", Value: record.Ref(desktest.Ben)}}
	h.ForceTransition(id, "new", "assigned", who...)
	h.ForceTransition(id, "assigned", "in_progress")
	state := h.ForceTransition(id, "in_progress", "resolved", record.Pair{Field: "service", Value: record.Ref(service.ID)},
		record.Pair{Field: "resolution_code", Value: record.Text("solved")},
		record.Pair{Field: "resolution_text", Value: record.Text("Renewed")})
	h.Expect(record.Applied, "")
	if len(state.Shown("resolved_at")) == 0 {
		t.Error("nobody noted when it was resolved")
	}
	state = h.ForceTransition(id, "resolved", "in_progress")
	h.Expect(record.Applied, "")
	if got := state.Fields["reopen_count"].Sum; got != 1 {
		t.Errorf("reopened %d times, want 1", got)
	}
	if len(state.Shown("resolved_at")) != 0 {
		t.Error("a reopened ticket still says when it was resolved")
	}
}

func TestWhatAModifiedClientTriesIsParked(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	claim := record.Mutation{Op: record.OpClaim, Field: desk.FieldMain, Value: record.Text("deadbeef")}
	title := record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("Mine")}
	for _, c := range []struct {
		name, device string
		author       record.ID
		record       record.ID
		mutation     record.Mutation
		code         string
	}{
		{"a technician publishes configuration", "b", desktest.Ben, desk.RepositoryID, claim, "forbidden"},
		{
			"a technician makes himself administrator", "b", desktest.Ben, desktest.Ben,
			record.Mutation{Op: record.OpAdd, Field: identity.FieldRoles, Value: record.Text("administrator")}, "forbidden",
		},
		{"in somebody else's name", "b", desktest.Ana, id, title, "not_author"},
		{"in the system's name", "b", record.ID{}, id, title, "not_system"},
		{"from a device that nobody enrolled", "x", desktest.Ben, id, title, "unknown_device"},
	} {
		h.Force(c.device, c.author, c.record, "edit", c.mutation)
		if h.LastOutcome().Result != record.Parked || h.LastOutcome().Reason.Code != c.code {
			t.Errorf("%s: %s %v, want parked %s", c.name, h.LastOutcome().Result, h.LastOutcome().Reason, c.code)
		}
	}
	if got := h.States[id].Shown("title").AsText(); got != "VPN drops" {
		t.Errorf("the title is %q now", got)
	}
}

func TestClustersAreFoundedOnce(t *testing.T) {
	h := desktest.New(t)
	h.Force("x", record.ID{}, record.ID{}, desk.ActionFound, record.Mutation{Op: record.OpCreate, Kind: identity.Device})
	h.Expect(record.Parked, "unknown_device")
}

func TestEditsOfRevokedDevicesAreParked(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	if err := membership.Revoke(t.Context(), h.Desk, desktest.Admin, h.DeviceID("b"), membership.Revocation{
		Why: "Ben went to a competitor", As: identity.Left,
	}); err != nil {
		t.Fatal(err)
	}
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("Still here")})
	h.Expect(record.Parked, desk.DeviceRevoked)
	if err := membership.Revoke(t.Context(), h.Desk, desktest.Admin, h.DeviceID("b"), membership.Revocation{
		Why: "It was stolen", As: identity.Compromised,
	}); err != nil {
		t.Fatal(err)
	}
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpSet, Field: "title", Value: record.Text("It is me, Ben")})
	h.Expect(record.Parked, desk.DeviceCompromised)
}

func TestRevocationNeedsAReason(t *testing.T) {
	h := desktest.New(t)
	for _, r := range []membership.Revocation{
		{As: identity.Left}, {Why: " ", As: identity.Left}, {Why: "Stolen"}, {Why: "Stolen", As: "lost"},
	} {
		if err := membership.Revoke(t.Context(), h.Desk, desktest.Admin, h.DeviceID("b"), r); !fault.Is(err, fault.Invalid) {
			t.Errorf("%+v: %v", r, err)
		}
	}
}

func TestTheDeskRefusesAtOnceWhatTheLeaderWould(t *testing.T) {
	h := desktest.New(t)
	h.Device = "b"
	before := len(h.Outcomes)
	if _, err := h.Publish(t.Context(), desktest.Technician, "", "deadbeef", []byte("pack")); !fault.Is(err, fault.Forbidden) {
		t.Errorf("got %v, want %s", err, fault.Forbidden)
	}
	if len(h.Outcomes) != before {
		t.Error("a refused intent became an edit")
	}
}

func TestIntentsThatCouldNeverApplyAreRefused(t *testing.T) {
	h := desktest.New(t)
	state := h.NewIncident()
	for name, m := range map[string]record.Mutation{
		"unknown field":        {Op: record.OpSet, Field: "shoe size", Value: record.Text("43")},
		"derived field":        {Op: record.OpSet, Field: "number", Value: record.Text("INC-LYO-99999")},
		"wrong operation":      {Op: record.OpSet, Field: "tags", Value: record.Text("vip")},
		"empty title":          {Op: record.OpSet, Field: "title"},
		"text for a reference": {Op: record.OpSet, Field: "assignee", Value: record.Text("Ben")},
		"claim of a title":     {Op: record.OpClaim, Field: "title", Value: record.Text("Mine")},
	} {
		_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: state.ID, Mutations: []record.Mutation{m}})
		if !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: got %v, want %s", name, err, fault.Invalid)
		}
	}
}

func TestCreatingTwiceMakesOne(t *testing.T) {
	h := desktest.New(t)
	creation := desk.Creation{ID: desktest.Ben, Kind: "incident", Fields: map[string]record.Value{
		"title": record.Text("Once"), "caller": record.Ref(desktest.Ana), "channel": record.Text("phone"),
	}}
	creation.ID[15]++
	for range 2 {
		if _, err := h.Create(t.Context(), desktest.Admin, creation); err != nil {
			t.Fatal(err)
		}
	}
	if got := h.States[creation.ID].Shown("number").AsText(); got != "INC-LYO-00001" {
		t.Errorf("number %q, want the first", got)
	}
}

// A double click, or a request that is sent again before its answer is there, asks for one record twice at once.
func TestCreatingAtOnceMakesOne(t *testing.T) {
	h := desktest.New(t)
	creation := desk.Creation{ID: desktest.Ben, Kind: "incident", Fields: map[string]record.Value{
		"title": record.Text("Once"), "caller": record.Ref(desktest.Ana), "channel": record.Text("phone"),
	}}
	creation.ID[15]++
	before := len(h.Outcomes)
	h.ViewDelay = 2 * time.Millisecond // long enough for all to look before one has written
	var asked sync.WaitGroup
	for range 16 {
		asked.Go(func() {
			own := creation
			own.Fields = maps.Clone(creation.Fields)
			if state, err := h.Create(t.Context(), desktest.Admin, own); err != nil || state == nil {
				t.Errorf("got %v, %v, want the record", state, err)
			}
		})
	}
	asked.Wait()
	if got := len(h.Outcomes) - before; got != 1 {
		t.Errorf("%d edits, want one", got)
	}
}

func TestStarterPackApplies(t *testing.T) {
	titles := map[string][]string{}
	for _, language := range []string{"", "de"} {
		h := desktest.New(t)
		before := len(h.Outcomes)
		edits, err := sample.AddStarterPack(
			t.Context(), h.Desk, desktest.Admin, language, true, time.Date(2026, 5, 11, 10, 0, 0, 0, time.UTC),
		)
		if err != nil {
			t.Fatal(err)
		}
		for _, outcome := range h.Outcomes[before:] {
			if outcome.Result != record.Applied {
				t.Errorf("%s: %v", outcome.Result, outcome.Reason)
			}
		}
		for _, edit := range edits {
			for _, state := range h.States {
				// These are called the same in every language.
				named := []string{identity.Person, supplier.Supplier, licence.Licence, governance.KindSoA, governance.KindSoAEntry}
				if title := state.Shown("title").AsText(); state.Created.Edit == edit && title != "" &&
					!slices.Contains(named, state.Kind) {
					titles[language] = append(titles[language], title)
				}
			}
		}
	}
	if len(titles[""]) < 20 || len(titles["de"]) != len(titles[""]) {
		t.Fatalf("%d records in English, %d in German", len(titles[""]), len(titles["de"]))
	}
	same := slices.DeleteFunc(slices.Clone(titles["de"]), func(title string) bool { return !slices.Contains(titles[""], title) })
	if !slices.Equal(same, []string{"Service Desk", "Firewall", "Toner 26X"}) {
		t.Errorf("the German pack says %q as the English one does", same)
	}
}

func TestARejectedRequestSaysWhyAndMayBeSubmittedAgain(t *testing.T) {
	h := desktest.New(t)
	service, err := h.Create(t.Context(), desktest.Admin, desk.Creation{
		Kind: "service", Fields: map[string]record.Value{"title": record.Text("VPN")},
	})
	if err != nil {
		t.Fatal(err)
	}
	request, err := h.Create(t.Context(), desktest.Admin, desk.Creation{Kind: "request", Fields: map[string]record.Value{
		"title": record.Text("A second screen"), "caller": record.Ref(desktest.Ana), "channel": record.Text("phone"),
		"service": record.Ref(service.ID),
	}})
	if err != nil {
		t.Fatal(err)
	}
	id := request.ID
	for round := range 2 {
		h.ForceTransition(id, "new", "awaiting_approval")
		h.ForceTransition(id, "awaiting_approval", "rejected", record.Pair{Field: "cancel_reason", Value: record.Text("No budget")})
		h.Expect(record.Parked, "field_missing")
		if sentence := h.LastOutcome().Reason.Sentence; !strings.Contains(sentence, "Rejection reason") {
			t.Errorf("round %d: the reason does not name what is missing: %s", round, sentence)
		}
		state := h.ForceTransition(id, "awaiting_approval", "rejected", record.Pair{
			Field: "reject_reason", Value: record.Text("No budget"),
		})
		if got := state.Shown("reject_reason").AsText(); got != "No budget" {
			t.Errorf("round %d: rejected because of %q", round, got)
		}
		state = h.ForceTransition(id, "rejected", "new")
		if got := state.Shown("status").AsText(); got != "new" || len(state.Shown("reject_reason")) > 0 {
			t.Errorf(
				"round %d: submitted again it is %s and still rejected because of %q", round, got, state.Shown("reject_reason").AsText(),
			)
		}
	}
}

func TestEveryHoldNeedsItsOwnReason(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	h.ForceTransition(id, "new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Waits for a spare part")})
	h.ForceTransition(id, "on_hold", "in_progress")
	h.ForceTransition(id, "in_progress", "on_hold")
	h.Expect(record.Parked, "field_missing")
}

func TestTheSystemClosesNothingThatIsNotDue(t *testing.T) {
	h := desktest.New(t)
	id := h.NewIncident().ID
	service := record.Pair{Field: "service", Value: record.Ref(desktest.Ana)}
	solved := []record.Pair{
		service, {Field: "resolution_code", Value: record.Text("solved")}, {Field: "resolution_text", Value: record.Text("Renewed")},
	}
	h.ForceTransition(id, "new", "in_progress")
	h.ForceTransition(id, "in_progress", "resolved", solved...)
	closing := record.Mutation{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("closed")}
	h.Force("a", record.ID{}, id, desk.ActionAutoClose, closing)
	h.ExpectNoEffect(id, "resolved")

	draft, due := h.AutoClose(h.States[id], h.Clock.Add(10*24*time.Hour))
	if !due {
		t.Fatal("ten days after its resolution it is not due")
	}
	h.ForceTransition(id, "resolved", "in_progress")
	h.Clock = h.Clock.Add(11 * 24 * time.Hour)
	if _, err := h.Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	h.ExpectNoEffect(id, "in_progress")
	h.ForceTransition(id, "in_progress", "resolved", solved...)
	h.Clock = h.Clock.Add(9 * 24 * time.Hour)
	if _, err := h.Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	h.ExpectNoEffect(id, "resolved")
}
