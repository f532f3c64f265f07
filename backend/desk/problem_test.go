package desk_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	problemservice "holdfast/backend/itsm/problem/service"
)

func (b *bench) problem() *record.State {
	b.t.Helper()
	b.device = "b"
	state, err := b.Create(b.t.Context(), tech, desk.Creation{Kind: "problem", Fields: map[string]record.Value{"title": record.Text("VPN drops every hour")}})
	if err != nil {
		b.t.Fatal(err)
	}
	b.expect(record.Applied, "")
	return state
}

// service makes one as Ana.
func (b *bench) service() record.ID {
	b.t.Helper()
	b.device = "a"
	defer func() { b.device = "b" }()
	service, err := b.Create(b.t.Context(), admin, desk.Creation{Kind: "service", Fields: map[string]record.Value{"title": record.Text("VPN")}})
	if err != nil {
		b.t.Fatal(err)
	}
	return service.ID
}

// stage takes a step of a life cycle with the fields that belong to it.
func (b *bench) stage(id record.ID, to string, with ...record.Pair) error {
	_, err := b.Change(b.t.Context(), tech, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpTransition, Field: "status", Value: record.Text(to), With: with},
	}})
	return err
}

func text(field, value string) record.Pair {
	return record.Pair{Field: field, Value: record.Text(value)}
}

// A technician may work on problems because they may work on tickets; the life cycle, the priority and the phases come with the definition.
func TestAProblemGoesItsWay(t *testing.T) {
	b := newBench(t)
	made := b.problem()
	if made.Shown("status").AsText() != "new" || made.Shown("priority").AsText() == "" || !strings.HasPrefix(made.Shown("number").AsText(), "PRB-LYO-") {
		t.Errorf("made as %v", made.Fields)
	}
	if err := b.stage(made.ID, "assess"); !fault.Is(err, workflow.FieldMissing) ||
		fault.SentenceOf(err) != "Assess needs description, owner, service. Fill that in and try again." {
		t.Errorf("assessed without a statement: %v", err)
	}
	service := b.service()
	for _, step := range []struct {
		to   string
		with []record.Pair
	}{
		{"assess", []record.Pair{text("description", "Drops for all."), {Field: "owner", Value: record.Ref(ben)}, {Field: "service", Value: record.Ref(service)}}},
		{"analysis", nil},
		{"fixing", []record.Pair{text("cause", "A timer of the firewall"), text("fix", "New firmware")}},
		{"resolved", []record.Pair{text("resolution_code", "fix_applied")}},
	} {
		if err := b.stage(made.ID, step.to, step.with...); err != nil {
			t.Fatalf("%s: %v", step.to, err)
		}
		b.expect(record.Applied, "")
	}
	done := b.committed[made.ID]
	if len(done.Shown("resolved_at")) == 0 || len(done.Fields["phases"].Items) != 1 {
		t.Errorf("resolved without a trace: %v", done.Fields["phases"])
	}
	if err := b.stage(made.ID, "analysis"); err != nil {
		t.Fatal(err)
	}
	b.expect(record.Parked, "role_missing") // it is for who answers for services
}

func TestARiskIsAcceptedForAReason(t *testing.T) {
	b := newBench(t)
	id := b.problem().ID
	b.force("b", ben, id, "edit", record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text("analysis")})
	b.expect(record.Parked, "transition_refused")
	service := b.service()
	if err := b.stage(id, "assess", text("description", "x"), record.Pair{Field: "owner", Value: record.Ref(ben)}, record.Pair{Field: "service", Value: record.Ref(service)}); err != nil {
		t.Fatal(err)
	}
	if err := b.stage(id, "analysis"); err != nil {
		t.Fatal(err)
	}
	if err := b.stage(id, "resolved", text("resolution_code", "risk_accepted")); fault.SentenceOf(
		err,
	) != "Resolved needs resolution. Fill that in and try again." {
		t.Errorf("accepted without a reason: %v", err)
	}
	if err := b.stage(id, "resolved", text("resolution_code", "fix_applied"), text("resolution_text", "Done")); fault.SentenceOf(
		err,
	) != "Resolved needs cause, fix. Fill that in and try again." {
		t.Errorf("a fix that nobody described: %v", err)
	}
	if err := b.stage(id, "resolved", text("resolution_code", "risk_accepted"), text("resolution_text", "Twice a year, a minute each")); err != nil {
		t.Error(err)
	}
	b.expect(record.Applied, "")
}

// Two people who write down cause and workaround without seeing each other make a known error together.
func TestAProblemIsAKnownErrorOnceCauseAndWorkaroundAreThere(t *testing.T) {
	b := newBench(t)
	id := b.problem().ID
	b.force("b", ben, id, "edit", record.Mutation{Op: record.OpText, Field: "cause", Value: record.Text("A timer")})
	b.expect(record.Applied, "")
	if b.committed[id].Shown("known_error").AsFlag() {
		t.Error("known without a workaround")
	}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpText, Field: "workaround", Value: record.Text("Dial in again")})
	b.expect(record.Applied, "")
	if !b.committed[id].Shown("known_error").AsFlag() {
		t.Error("cause and workaround are there, and it is no known error")
	}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpText, Field: "workaround", Base: record.Text("Dial in again")})
	if b.committed[id].Shown("known_error").AsFlag() {
		t.Error("known although the workaround was taken out")
	}
}

func TestALinkIsSeenFromBothSidesAndTakenBackFromEither(t *testing.T) {
	b := newBench(t)
	incident, problem := b.incident(), b.problem()
	if _, err := b.Link(t.Context(), tech, incident.ID, link.CausedBy, problem.ID); err != nil {
		t.Fatal(err)
	}
	b.expect(record.Applied, "")
	edits := len(b.outcomes)
	if _, err := b.Link(t.Context(), tech, problem.ID, link.Causes, incident.ID); err != nil || len(b.outcomes) != edits {
		t.Errorf("the same said from the other side is another edit: %v", err)
	}
	for _, c := range []struct {
		of   record.ID
		want desk.Linked
	}{{incident.ID, desk.Linked{As: link.CausedBy, To: problem.ID}}, {problem.ID, desk.Linked{As: link.Causes, To: incident.ID}}} {
		links, err := b.Links(b.committed[c.of])
		if err != nil || len(links) != 1 || links[0] != c.want {
			t.Errorf("links %v, %v; want %v", links, err, c.want)
		}
	}
	if _, err := b.Unlink(t.Context(), tech, problem.ID, link.Causes, incident.ID); err != nil {
		t.Fatal(err)
	}
	if links, err := b.Links(b.committed[incident.ID]); err != nil || len(links) != 0 {
		t.Errorf("it is there still: %v, %v", links, err)
	}
	if _, err := b.Link(t.Context(), tech, incident.ID, link.CausedBy, incident.ID); !fault.Is(err, fault.Invalid) {
		t.Errorf("linked with itself: %v", err)
	}
}

// caused makes a problem that is being fixed, and an incident on hold and one at work that it causes.
func (b *bench) caused() (id, held, busy record.ID) {
	b.t.Helper()
	service := b.service()
	b.device = "a"
	held, busy = b.incident().ID, b.incident().ID
	id = b.problem().ID
	for _, incident := range []record.ID{held, busy} {
		if _, err := b.Link(b.t.Context(), tech, incident, link.CausedBy, id); err != nil {
			b.t.Fatal(err)
		}
	}
	for _, step := range []struct {
		id   record.ID
		to   string
		with []record.Pair
	}{
		{held, "on_hold", []record.Pair{text("hold_reason", "Waits for the new firmware")}},
		{busy, "in_progress", nil},
		{id, "assess", []record.Pair{text("description", "Drops for all."), {Field: "owner", Value: record.Ref(ben)}, {Field: "service", Value: record.Ref(service)}}},
		{id, "analysis", nil},
		{id, "fixing", []record.Pair{text("cause", "A timer of the firewall"), text("fix", "New firmware")}},
	} {
		if err := b.stage(step.id, step.to, step.with...); err != nil {
			b.t.Fatal(err)
		}
		b.expect(record.Applied, "")
	}
	return id, held, busy
}

func TestAFixResolvesWhatWaitsForItAndTellsTheCallers(t *testing.T) {
	b := newBench(t)
	id, held, busy := b.caused()
	if err := b.stage(id, "resolved", text("resolution_code", "fix_applied")); err != nil {
		t.Fatal(err)
	}
	b.expect(record.Applied, "")
	solved := b.committed[held]
	if solved.Shown("status").AsText() != "resolved" || solved.Shown("resolution_text").AsText() != "New firmware" || len(solved.Fields["status"].Values) != 1 {
		t.Errorf("the one that waited is %s: %v", solved.Shown("status").AsText(), solved.Fields["status"])
	}
	if replies := solved.Fields["replies"].Items; len(replies) != 1 || replies[0].Value.AsNamed()["text"].AsText() != "New firmware" {
		t.Errorf("the caller was told %v", replies)
	}
	if got := b.committed[busy].Shown("status").AsText(); got != "in_progress" {
		t.Errorf("the one that somebody works on is %s", got)
	}
}

// Whoever ends a problem hears before what becomes of its incidents, and what their callers will read.
func TestAFixSaysBeforeWhomItReaches(t *testing.T) {
	b := newBench(t)
	id, held, busy := b.caused()
	ending := func() desk.Step {
		steps, err := b.Steps(b.committed[id], "status", ben)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range steps {
			if step.To == "resolved" {
				return step
			}
		}
		t.Fatal("no step ends the problem")
		return desk.Step{}
	}
	step := ending()
	if step.Frees == nil || len(step.Frees.Solved) != 1 || step.Frees.Solved[0].ID != held || len(step.Frees.Open) != 1 || step.Frees.Open[0].ID != busy {
		t.Errorf("a fix frees %+v, want the one on hold, and the other one to stay open", step.Frees)
	}
	if code, words := step.Usual["resolution_code"].AsText(), step.Usual["resolution_text"].AsText(); code != "fix_applied" || words != "New firmware" {
		t.Errorf("proposed are %q and %q", code, words)
	}
	if len(step.Required) != 2 || step.Required[1].Name != "resolution_text" {
		t.Errorf("asked for are %v, want what the caller reads too", step.Required)
	}
	if err := b.stage(id, "analysis"); err != nil {
		t.Fatal(err)
	}
	if step := ending(); step.Frees != nil || step.Usual["resolution_code"].AsText() != "risk_accepted" {
		t.Errorf("before there is a fix, the end is %+v", step)
	}
}

// What was accepted as a risk, and is fixed later on, does not stay an accepted risk.
func TestAProblemThatIsAnalysedAgainEndsAnew(t *testing.T) {
	b := newBench(t)
	id, _, _ := b.caused()
	if err := b.stage(id, "resolved", text("resolution_code", "risk_accepted"), text("resolution_text", "The device goes in May")); err != nil {
		t.Fatal(err)
	}
	b.force("a", ana, id, "edit", record.Mutation{Op: record.OpTransition, Field: "status", From: "resolved", Value: record.Text("analysis")})
	b.expect(record.Applied, "")
	state := b.committed[id]
	if code, words := state.Shown("resolution_code"), state.Shown("resolution_text"); len(code) > 0 || len(words) > 0 {
		t.Errorf("it is analysed again, and still ended as %q: %q", code.AsText(), words.AsText())
	}
	if err := b.stage(id, "fixing"); err != nil {
		t.Fatal(err)
	}
	if err := b.stage(id, "resolved"); !fault.Is(err, workflow.FieldMissing) {
		t.Errorf("resolved without saying how: %v", err)
	}
}

func TestAnAcceptedRiskIsOnlyNoted(t *testing.T) {
	b := newBench(t)
	id, held, _ := b.caused()
	if err := b.stage(id, "resolved", text("resolution_code", "risk_accepted"), text("resolution_text", "The device goes in May")); err != nil {
		t.Fatal(err)
	}
	state := b.committed[held]
	if state.Shown("status").AsText() != "on_hold" || len(state.Fields["notes"].Items) != 1 || len(state.Fields["replies"].Items) != 0 {
		t.Errorf("%s, notes %v, replies %v", state.Shown("status").AsText(), state.Fields["notes"].Items, state.Fields["replies"].Items)
	}
}

func TestAWorkaroundGoesToAllIncidentsInOneStep(t *testing.T) {
	b := newBench(t)
	id, held, busy := b.caused()
	if _, err := problemservice.SendWorkaround(t.Context(), b.Desk, tech, id, ""); !fault.Is(err, workflow.FieldMissing) {
		t.Errorf("none is written down: %v", err)
	}
	if _, err := b.Change(t.Context(), tech, desk.Intent{Record: id, Mutations: []record.Mutation{
		{Op: record.OpText, Field: "workaround", Value: record.Text("Dial in again")},
	}}); err != nil {
		t.Fatal(err)
	}
	told, err := problemservice.SendWorkaround(t.Context(), b.Desk, tech, id, "")
	if err != nil || told != 2 {
		t.Errorf("%d were told: %v", told, err)
	}
	for _, incident := range []record.ID{held, busy} {
		if replies := b.committed[incident].Fields["replies"].Items; len(replies) != 1 || replies[0].Value.AsNamed()["text"].AsText() != "Dial in again" {
			t.Errorf("said %v", replies)
		}
	}
}

func TestAWorkaroundGoesInOtherWordsToThoseChosen(t *testing.T) {
	b := newBench(t)
	id, held, busy := b.caused()
	told, err := problemservice.SendWorkaround(t.Context(), b.Desk, tech, id, "Dial in again, Carla.", busy)
	if err != nil || told != 1 {
		t.Errorf("%d were told: %v", told, err)
	}
	said := b.committed[busy].Fields["replies"].Items
	if len(said) != 1 || said[0].Value.AsNamed()["text"].AsText() != "Dial in again, Carla." || len(b.committed[held].Fields["replies"].Items) != 0 {
		t.Errorf("said %v, and to the other %v", said, b.committed[held].Fields["replies"].Items)
	}
	if _, err := problemservice.SendWorkaround(t.Context(), b.Desk, tech, id, "x", id); !fault.Is(err, fault.Invalid) {
		t.Errorf("nobody is told, and the answer is %v", err)
	}
}

func TestWhatADuplicateCausesIsCausedByTheOriginal(t *testing.T) {
	b := newBench(t)
	service := b.service()
	b.device = "a"
	incident := b.incident().ID
	original, double := b.problem().ID, b.problem().ID
	if _, err := b.Link(t.Context(), tech, double, link.Causes, incident); err != nil {
		t.Fatal(err)
	}
	if err := b.stage(double, "assess", text("description", "x"), record.Pair{Field: "owner", Value: record.Ref(ben)}, record.Pair{Field: "service", Value: record.Ref(service)}); err != nil {
		t.Fatal(err)
	}
	if err := b.stage(double, "duplicate", record.Pair{Field: "duplicate_of", Value: record.Ref(original)}); err != nil {
		t.Fatal(err)
	}
	links, err := b.Links(b.committed[original])
	if err != nil || len(links) != 1 || links[0] != (desk.Linked{As: link.Causes, To: incident}) {
		t.Errorf("the original causes %v, %v", links, err)
	}
}

func TestAProblemIsMadeOfIncidents(t *testing.T) {
	b := newBench(t)
	first, second := b.incident(), b.incident()
	if _, err := b.Change(t.Context(), admin, desk.Intent{Record: first.ID, Mutations: []record.Mutation{
		{Op: record.OpText, Field: "description", Value: record.Text("Every hour, for all.")},
	}}); err != nil {
		t.Fatal(err)
	}
	made, err := problemservice.CreateFromIncidents(t.Context(), b.Desk, admin, []record.ID{first.ID, second.ID}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b.expect(record.Applied, "")
	incidents, err := problemservice.OpenIncidents(b.Desk, b.committed[made.ID])
	if err != nil || len(incidents) != 2 || made.Shown("title").AsText() != "VPN drops" || !made.Shown("priority").Equal(first.Shown("priority")) {
		t.Errorf("%d incidents, %v, %v", len(incidents), err, made.Fields)
	}
	if got := made.Shown("description").AsText(); got != "Every hour, for all." {
		t.Errorf("the problem is described as %q", got)
	}
}
