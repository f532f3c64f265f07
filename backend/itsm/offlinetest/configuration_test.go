package offlinetest

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/automation"
)

// tighten publishes a configuration on the leader alone that requires another field and no longer offers the channel "phone".
func (o *office) tighten() {
	o.Rules.Earlier = slices.Values([]*desk.Rulebook{o.starter})
	o.Rules.Fields = map[string][]record.Definition{
		"incident": {{Name: "own_cost_centre", Label: "Cost centre", Rule: record.RuleRegister, Type: record.TypeText, Required: true}},
	}
	o.Rules.Choices = func(kind, field string) []record.Choice {
		return slices.DeleteFunc(o.starter.Choices(kind, field), func(c record.Choice) bool { return c.Key == "phone" })
	}
}

// Online, the rule would act before the technician. The leader may propose and decide the rule's edit between any two of theirs.
func TestATicketLoggedOfflineMeetsRulesAndANewConfiguration(t *testing.T) {
	o := newOffice(t)
	kind, _ := o.Kinds().Kind("incident")
	rapid.Check(t, func(r *rapid.T) {
		o.reset()
		want := map[string]string{"subcategory": "Plotters", "urgency": "1", "status": "in_progress"}
		o.Rules.Automation = []automation.Rule{{
			Key: "plotters", Label: "Plotters", Kinds: []string{"incident"}, On: []automation.Event{automation.Created},
			Do: automation.Action{
				Fields: map[string]string{"subcategory": "Plotters", "urgency": "1"}, Status: "in_progress", Reply: "We are working on it.",
			},
		}}
		var incomplete []string
		if rapid.Bool().Draw(r, "new configuration") {
			o.tighten()
			incomplete = []string{"channel", "own_cost_centre"}
		}
		l, s := o.laptops[0], subjectOf(kind, desktest.NewID(t))
		_, err := l.Create(t.Context(), l.actor, desk.Creation{ID: s.id, Kind: "incident", Fields: map[string]record.Value{
			"title": record.Text("Hall plotter is dead"), "caller": record.Ref(desktest.Ana), "channel": record.Text("phone"),
		}})
		desktest.Must(t, err)
		for _, field := range rapid.SliceOfN(rapid.SampledFrom([]string{"subcategory", "urgency", "status"}), 0, 5).Draw(r, "edits") {
			if field != "status" {
				want[field] = rapid.SampledFrom([]string{"2", "3"}).Draw(r, field)
				o.save(r, l, s.id, l.shown(s.id).SetMutation(field, record.Text(want[field])))
			} else if a, ok := o.changeStatus(r, l, s); ok {
				want[field] = a.to
			}
		}
		o.syncWithRules(r, s, l.takeEdits())
		state := o.States[s.id]
		for field, value := range want {
			// An assignment does not take back the rule's start.
			if got := state.Text(field); got != value && (value != "assigned" || got != "in_progress") {
				r.Fatalf("%s is %q, want %q", field, got, value)
			}
		}
		if fields := kind.ConflictedFields(state); len(fields) > 0 {
			r.Fatalf("%s has a conflict", fields[0].Name)
		}
		if got := o.IncompleteFields(state); o.IsActive(state) && !slices.Equal(got, incomplete) {
			r.Fatalf("it asks for %v, want %v", got, incomplete)
		}
	})
}

// syncWithRules commits edits, and proposes and decides the rules' edits at random points between them.
func (o *office) syncWithRules(r *rapid.T, s subject, edits []*record.Edit) {
	var proposed *record.Draft
	for len(edits) > 0 || len(automation.PendingRuns(o.States[s.id])) > 0 {
		before := o.States[s.id]
		switch {
		case before == nil || len(edits) > 0 && !rapid.Bool().Draw(r, "rule's turn"):
			if outcome := decide(o.Harness, edits[0]); outcome.Result == record.Parked {
				r.Fatalf("an edit was parked: %s", outcome.Reason.Sentence)
			}
			edits = edits[1:]
		case proposed == nil:
			proposed = o.AutomationEdit(o, before)
		default:
			if outcome := decide(o.Harness, o.Seal(*proposed)); outcome.Result == record.Parked {
				r.Fatalf("the rule's edit was parked: %s", outcome.Reason.Sentence)
			}
			proposed = nil
			after := o.States[s.id]
			if len(after.Fields["replies"].Items) > len(before.Fields["replies"].Items) && after.Text("status") != "in_progress" {
				r.Fatalf("the requester is told of work on a ticket that is %s", after.Text("status"))
			}
		}
	}
}
