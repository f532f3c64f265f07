package publicationtest_test

import (
	"regexp"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

var statusKey = regexp.MustCompile(`\b(key|from|to): (\w+)`)

// configuredWorkflow is a workflow as the site starts with it.
type configuredWorkflow struct {
	kind       *record.Kind
	field      record.Definition
	path, text string
	states     []workflow.State
}

func (o office) workflows() (all []configuredWorkflow) {
	for _, kind := range o.Desk().Kinds() {
		if machine, ok := o.Desk().Workflow(kind.Name); ok {
			w := configuredWorkflow{kind: &kind, path: "workflows/kinds/" + kind.Name + ".yaml", states: machine.States()}
			w.field, _ = kind.Field(site.StateField(&kind))
			if w.text = o.Parts().Config.FileSchema(w.path).Template; w.text == "" {
				w.path = "workflows/" + kind.Name + ".yaml"
				w.text = o.file(w.path)
			}
			all = append(all, w)
		}
	}
	return all
}

func TestNoStatusOfAnyWorkflowChangesItsPhase(t *testing.T) {
	o := newOffice(t)
	workflows, refused := o.workflows(), map[[2]string]bool{}
	// Each status takes the key of a later one, which keeps the workflow valid, until every key has had another phase.
	for shift, isComplete := 1, false; !isComplete; shift++ {
		files := config.Tree{}
		for _, w := range workflows {
			files[w.path] = statusKey.ReplaceAllStringFunc(w.text, func(entry string) string {
				parts := statusKey.FindStringSubmatch(entry)
				at := slices.IndexFunc(w.states, func(s workflow.State) bool { return s.Key == parts[2] })
				return parts[1] + ": " + w.states[(at+shift)%len(w.states)].Key
			})
		}
		o.draft(files)
		effect := o.effect()
		if shift == 1 && o.Publish(t).State != "refused" {
			t.Fatal("the publication was not refused")
		}
		isComplete = true
		for _, w := range workflows {
			for i, state := range w.states {
				taken := w.states[(i+shift)%len(w.states)]
				id, want := [2]string{w.kind.Name, taken.Key}, taken.Phase != state.Phase
				if id == [2]string{"request", "rejected"} && state.Phase == workflow.Paused {
					want = false // older sites have it in that phase, and may adopt the new workflow or revert it
				}
				if got := find(effect.Refused, w.kind.Name, w.field.Name, taken.Key).Key != ""; got != want {
					t.Errorf("%v from %s to %s: refused is %t", id, taken.Phase, state.Phase, got)
				}
				refused[id] = refused[id] || want
				isComplete = isComplete && (refused[id] || shift >= len(w.states))
			}
		}
	}
}

func TestEveryRemovedStatusKeepsItsLabelAndPhase(t *testing.T) {
	o := newOffice(t)
	files := config.Tree{"replies/ask-back.yaml": "", "macros/waits-for-parts.yaml": "", "mappings/servicenow-log.yaml": ""}
	for _, path := range []string{"replies/on-its-way.yaml", "replies/restart.yaml", "macros/take-over.yaml"} {
		files[path] = o.edited(path, "status: ", "status: new_")
	}
	var records []record.Draft
	var states []workflow.State
	for _, w := range o.workflows() {
		files[w.path], states = statusKey.ReplaceAllString(w.text, "$1: new_$2"), append(states, w.states...)
		for _, state := range w.states {
			records = append(records, o.holding(w.kind, w.field, state.Key))
		}
	}
	o.save(records)
	o.draft(files)
	effect := o.effect()
	o.publish(nil)
	for i, state := range states {
		kind, m := records[i].Mutations[0].Kind, records[i].Mutations[1]
		if kind == "privacy_request" && state.Key == "done" {
			continue // a job reopens one that was completed without a search
		}
		if find(effect.Statuses, kind, m.Field, state.Key).Records == 0 {
			t.Errorf("%s %s: its record was not shown before publishing", kind, state.Key)
			continue
		}
		label, phase := o.says(m.Record.String())[m.Field], o.Desk().PhaseOf(o.Record(t, m.Record.String()))
		isListed := slices.Contains(o.Desk().Having(kind, map[string][]string{"phase": {string(state.Phase)}}), m.Record)
		if label != state.Label || phase != string(state.Phase) || !isListed {
			t.Errorf("%s %s is now %q and %s; listed in its phase: %t", kind, state.Key, label, phase, isListed)
		}
	}
	apptest.AssertContains(t, o.ReportText(t, "count?kind=incident&by=status&period=all"), "Cancelled 1")
}

func TestRecordsLeaveARemovedStatusOnlyWithinItsPhase(t *testing.T) {
	o := newOffice(t, apptest.Frozen())
	const path = "workflows/incident.yaml"
	started, resolved := o.CreateIncident(t, nil), o.CreateIncident(t, nil)
	o.Transition(t, started, "in_progress")
	o.Resolve(t, resolved, o.Create(t, "service", apptest.Fields{"title": "VPN"}))
	o.draft(config.Tree{
		path: o.edited(path, "in_progress", "working", "phase: resolved", "phase: resolved", ": resolved", ": fixed"),
	})
	closing := configedit.ConfigReplacement{Kind: "incident", Field: "status", Key: "in_progress", Successor: "closed"}
	o.AssertRefused(t, "/config/replace", closing, "cannot replace")
	o.replace("incident", "status", "in_progress", "working")
	o.replace("incident", "status", "resolved", "fixed")
	o.publish(nil)
	o.replace("incident", "status", "in_progress", "working")
	o.Settle(t)
	o.RequireStatus(t, started, "working")
	o.Clock.AdvanceDays(11)
	o.RunJobs(t)
	o.WaitForStatus(t, resolved, "closed")
}
