package module_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/desktest"
	problemservice "holdfast/backend/itsm/problem/service"
)

// A technician may work on problems because they may work on tickets. Workflow, priority and phases come with the definition of the kind.
func TestAProblemFollowsItsWorkflow(t *testing.T) {
	h := desktest.New(t)
	made := h.NewProblem()
	if made.Shown("status").AsText() != "new" || made.Shown("priority").AsText() == "" ||
		!strings.HasPrefix(made.Shown("number").AsText(), "PRB-LYO-") {
		t.Errorf("made as %v", made.Fields)
	}
	if err := h.TryTransition(made.ID, "assess"); !fault.Is(err, workflow.FieldMissing) ||
		fault.SentenceOf(err) != "The status “Assessment” requires: Description, Owner, Service. Enter the missing information and try again." {
		t.Errorf("assessed without a statement: %v", err)
	}
	service := h.NewService()
	for _, step := range []struct {
		to   string
		with []record.Pair
	}{
		{
			"assess",
			[]record.Pair{
				desktest.TextPair("description", "Drops for all."), {Field: "owner", Value: record.Ref(desktest.Ben)},
				{Field: "service", Value: record.Ref(service)},
			},
		},
		{"analysis", nil},
		{"fixing", []record.Pair{desktest.TextPair("cause", "A timer of the firewall"), desktest.TextPair("fix", "New firmware")}},
		{"resolved", []record.Pair{desktest.TextPair("resolution_code", "fix_applied")}},
	} {
		if err := h.TryTransition(made.ID, step.to, step.with...); err != nil {
			t.Fatalf("%s: %v", step.to, err)
		}
		h.Expect(record.Applied, "")
	}
	done := h.States[made.ID]
	if len(done.Shown("resolved_at")) == 0 || len(done.Fields["phases"].Items) != 1 {
		t.Errorf("resolved without a trace: %v", done.Fields["phases"])
	}
	if err := h.TryTransition(made.ID, "analysis"); err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Parked, "role_missing") // the transition needs a role that a technician lacks
}

func TestARiskIsAcceptedForAReason(t *testing.T) {
	h := desktest.New(t)
	id := h.NewProblem().ID
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("analysis")})
	h.Expect(record.Parked, "transition_refused")
	service := h.NewService()
	if err := h.TryTransition(
		id, "assess", desktest.TextPair("description", "x"), record.Pair{Field: "owner", Value: record.Ref(desktest.Ben)},
		record.Pair{Field: "service", Value: record.Ref(service)},
	); err != nil {
		t.Fatal(err)
	}
	if err := h.TryTransition(id, "analysis"); err != nil {
		t.Fatal(err)
	}
	if err := h.TryTransition(id, "resolved", desktest.TextPair("resolution_code", "risk_accepted")); fault.SentenceOf(
		err,
	) != "The status “Resolved” requires: Resolution. Enter the missing information and try again." {
		t.Errorf("accepted without a reason: %v", err)
	}
	if err := h.TryTransition(
		id, "resolved", desktest.TextPair("resolution_code", "fix_applied"), desktest.TextPair("resolution_text", "Done"),
	); fault.SentenceOf(
		err,
	) != "The status “Resolved” requires: Root cause, Permanent fix. Enter the missing information and try again." {
		t.Errorf("a fix that nobody described: %v", err)
	}
	if err := h.TryTransition(
		id, "resolved", desktest.TextPair("resolution_code", "risk_accepted"),
		desktest.TextPair("resolution_text", "Twice a year, a minute each"),
	); err != nil {
		t.Error(err)
	}
	h.Expect(record.Applied, "")
}

// Two people who write down cause and workaround without seeing each other make a known error together.
func TestAProblemIsAKnownErrorOnceCauseAndWorkaroundAreThere(t *testing.T) {
	h := desktest.New(t)
	id := h.NewProblem().ID
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpText, Field: "cause", Value: record.Text("A timer")})
	h.Expect(record.Applied, "")
	if h.States[id].Shown("known_error").AsFlag() {
		t.Error("known without a workaround")
	}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpText, Field: "workaround", Value: record.Text("Dial in again")})
	h.Expect(record.Applied, "")
	if !h.States[id].Shown("known_error").AsFlag() {
		t.Error("cause and workaround are there, and it is no known error")
	}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpText, Field: "workaround", Base: record.Text("Dial in again")})
	if h.States[id].Shown("known_error").AsFlag() {
		t.Error("known although the workaround was taken out")
	}
}

// newProblemWithIncidents creates a problem that is being fixed, and two incidents that it causes: one on hold and one in progress.
func newProblemWithIncidents(h *desktest.Harness) (id, held, busy record.ID) {
	h.T.Helper()
	service := h.NewService()
	h.Device = "a"
	held, busy = h.NewIncident().ID, h.NewIncident().ID
	id = h.NewProblem().ID
	for _, incident := range []record.ID{held, busy} {
		if _, err := h.Link(h.T.Context(), desktest.Technician, incident, link.CausedBy, id); err != nil {
			h.T.Fatal(err)
		}
	}
	for _, step := range []struct {
		id   record.ID
		to   string
		with []record.Pair
	}{
		{held, "on_hold", []record.Pair{desktest.TextPair("hold_reason", "Waits for the new firmware")}},
		{busy, "in_progress", nil},
		{
			id, "assess",
			[]record.Pair{
				desktest.TextPair("description", "Drops for all."), {Field: "owner", Value: record.Ref(desktest.Ben)},
				{Field: "service", Value: record.Ref(service)},
			},
		},
		{id, "analysis", nil},
		{id, "fixing", []record.Pair{desktest.TextPair("cause", "A timer of the firewall"), desktest.TextPair("fix", "New firmware")}},
	} {
		if err := h.TryTransition(step.id, step.to, step.with...); err != nil {
			h.T.Fatal(err)
		}
		h.Expect(record.Applied, "")
	}
	return id, held, busy
}

func TestAFixResolvesIncidentsOnHoldAndInformsTheirRequesters(t *testing.T) {
	h := desktest.New(t)
	id, held, busy := newProblemWithIncidents(h)
	if err := h.TryTransition(id, "resolved", desktest.TextPair("resolution_code", "fix_applied")); err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Applied, "")
	solved := h.States[held]
	if solved.Shown("status").AsText() != "resolved" || solved.Shown("resolution_text").AsText() != "New firmware" ||
		len(solved.Fields["status"].Values) != 1 {
		t.Errorf("the one that waited is %s: %v", solved.Shown("status").AsText(), solved.Fields["status"])
	}
	if replies := solved.Fields["replies"].Items; len(replies) != 1 || replies[0].Value.AsNamed()["text"].AsText() != "New firmware" {
		t.Errorf("the caller was told %v", replies)
	}
	if got := h.States[busy].Shown("status").AsText(); got != "in_progress" {
		t.Errorf("the one that somebody works on is %s", got)
	}
}

// Whoever resolves a problem sees in advance what happens to its incidents, and what their requesters will read.
func TestAFixPreviewsTheIncidentsThatItResolves(t *testing.T) {
	h := desktest.New(t)
	id, held, busy := newProblemWithIncidents(h)
	ending := func() desk.OfferedTransition {
		steps, err := h.OfferedTransitions(h.States[id], "status", desktest.Ben)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range steps {
			if step.To == "resolved" {
				return step
			}
		}
		t.Fatal("no step ends the problem")
		return desk.OfferedTransition{}
	}
	step := ending()
	if step.Incidents == nil || len(step.Incidents.Resolved) != 1 || step.Incidents.Resolved[0].ID != held ||
		len(step.Incidents.Optional) != 1 || step.Incidents.Optional[0].ID != busy {
		t.Errorf("a fix frees %+v, want the one on hold, and the other one as a choice", step.Incidents)
	}
	if code, words := step.Defaults["resolution_code"].AsText(),
		step.Defaults["resolution_text"].AsText(); code != "fix_applied" || words != "New firmware" {
		t.Errorf("proposed are %q and %q", code, words)
	}
	if len(step.Required) != 2 || step.Required[1].Name != "resolution_text" {
		t.Errorf("asked for are %v, want what the caller reads too", step.Required)
	}
	if err := h.TryTransition(id, "analysis"); err != nil {
		t.Fatal(err)
	}
	if step := ending(); step.Incidents != nil || step.Defaults["resolution_code"].AsText() != "risk_accepted" {
		t.Errorf("before there is a fix, the end is %+v", step)
	}
}

// A problem that was accepted as a risk and is fixed later does not stay an accepted risk.
func TestAReopenedProblemNeedsANewResolution(t *testing.T) {
	h := desktest.New(t)
	id, _, _ := newProblemWithIncidents(h)
	if err := h.TryTransition(
		id, "resolved", desktest.TextPair("resolution_code", "risk_accepted"),
		desktest.TextPair("resolution_text", "The device goes in May"),
	); err != nil {
		t.Fatal(err)
	}
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{
		Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("analysis"),
	})
	h.Expect(record.Applied, "")
	state := h.States[id]
	if code, words := state.Shown("resolution_code"), state.Shown("resolution_text"); len(code) > 0 || len(words) > 0 {
		t.Errorf("it is analysed again, and still ended as %q: %q", code.AsText(), words.AsText())
	}
	if err := h.TryTransition(id, "fixing"); err != nil {
		t.Fatal(err)
	}
	if err := h.TryTransition(id, "resolved"); !fault.Is(err, workflow.FieldMissing) {
		t.Errorf("resolved without saying how: %v", err)
	}
}

func TestAnAcceptedRiskIsOnlyNoted(t *testing.T) {
	h := desktest.New(t)
	id, held, _ := newProblemWithIncidents(h)
	if err := h.TryTransition(
		id, "resolved", desktest.TextPair("resolution_code", "risk_accepted"),
		desktest.TextPair("resolution_text", "The device goes in May"),
	); err != nil {
		t.Fatal(err)
	}
	state := h.States[held]
	if state.Shown("status").AsText() != "on_hold" || len(state.Fields["notes"].Items) != 1 || len(state.Fields["replies"].Items) != 0 {
		t.Errorf("%s, notes %v, replies %v", state.Shown("status").AsText(), state.Fields["notes"].Items, state.Fields["replies"].Items)
	}
}

func TestAWorkaroundIsSentToAllIncidentsInOneBatch(t *testing.T) {
	h := desktest.New(t)
	id, held, busy := newProblemWithIncidents(h)
	if _, err := problemservice.SendWorkaround(t.Context(), h.Desk, desktest.Technician, id, ""); !fault.Is(err, workflow.FieldMissing) {
		t.Errorf("none is written down: %v", err)
	}
	if _, err := h.Edit(t.Context(), desktest.Technician, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpText, Field: "workaround", Value: record.Text("Dial in again")},
	}}); err != nil {
		t.Fatal(err)
	}
	told, err := problemservice.SendWorkaround(t.Context(), h.Desk, desktest.Technician, id, "")
	if err != nil || told != 2 {
		t.Errorf("%d were told: %v", told, err)
	}
	for _, incident := range []record.ID{held, busy} {
		if replies := h.States[incident].Fields["replies"].Items; len(replies) != 1 ||
			replies[0].Value.AsNamed()["text"].AsText() != "Dial in again" {
			t.Errorf("said %v", replies)
		}
	}
}

func TestACustomWorkaroundIsSentToSelectedIncidents(t *testing.T) {
	h := desktest.New(t)
	id, held, busy := newProblemWithIncidents(h)
	told, err := problemservice.SendWorkaround(t.Context(), h.Desk, desktest.Technician, id, "Dial in again, Carla.", busy)
	if err != nil || told != 1 {
		t.Errorf("%d were told: %v", told, err)
	}
	said := h.States[busy].Fields["replies"].Items
	if len(said) != 1 || said[0].Value.AsNamed()["text"].AsText() != "Dial in again, Carla." ||
		len(h.States[held].Fields["replies"].Items) != 0 {
		t.Errorf("said %v, and to the other %v", said, h.States[held].Fields["replies"].Items)
	}
	if _, err := problemservice.SendWorkaround(t.Context(), h.Desk, desktest.Technician, id, "x", id); !fault.Is(err, fault.Invalid) {
		t.Errorf("nobody is told, and the answer is %v", err)
	}
}

func TestTheIncidentsOfADuplicateAreLinkedToTheOriginal(t *testing.T) {
	h := desktest.New(t)
	service := h.NewService()
	h.Device = "a"
	incident := h.NewIncident().ID
	original, double := h.NewProblem().ID, h.NewProblem().ID
	if _, err := h.Link(t.Context(), desktest.Technician, double, link.Causes, incident); err != nil {
		t.Fatal(err)
	}
	if err := h.TryTransition(
		double, "assess", desktest.TextPair("description", "x"), record.Pair{Field: "owner", Value: record.Ref(desktest.Ben)},
		record.Pair{Field: "service", Value: record.Ref(service)},
	); err != nil {
		t.Fatal(err)
	}
	if err := h.TryTransition(double, "duplicate", record.Pair{Field: "duplicate_of", Value: record.Ref(original)}); err != nil {
		t.Fatal(err)
	}
	links, err := h.Links(h.States[original])
	if err != nil || len(links) != 1 || links[0] != (desk.Linked{As: link.Causes, To: incident}) {
		t.Errorf("the original causes %v, %v", links, err)
	}
}

func TestAProblemIsCreatedFromIncidents(t *testing.T) {
	h := desktest.New(t)
	first, second := h.NewIncident(), h.NewIncident()
	if _, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{Record: first.ID, Mutations: []record.Mutation{
		{Op: record.OpText, Field: "description", Value: record.Text("Every hour, for all.")},
	}}); err != nil {
		t.Fatal(err)
	}
	made, err := problemservice.CreateFromIncidents(t.Context(), h.Desk, desktest.Admin, []record.ID{first.ID, second.ID}, nil)
	if err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Applied, "")
	incidents, err := problemservice.OpenIncidents(h.Desk, h.States[made.ID])
	if err != nil || len(incidents) != 2 || made.Shown("title").AsText() != "VPN drops" ||
		!made.Shown("priority").Equal(first.Shown("priority")) {
		t.Errorf("%d incidents, %v, %v", len(incidents), err, made.Fields)
	}
	if got := made.Shown("description").AsText(); got != "Every hour, for all." {
		t.Errorf("the problem is described as %q", got)
	}
}
