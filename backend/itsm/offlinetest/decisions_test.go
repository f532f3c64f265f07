package offlinetest

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

const defaultSeed = 1

// TestMain fixes the seed and the number of sequences for each kind. Rapid's flags override them.
func TestMain(m *testing.M) {
	for name, value := range map[string]any{"seed": defaultSeed, "checks": 100, "nofailfile": true, "shrinktime": "2m"} {
		if err := flag.Set("rapid."+name, fmt.Sprint(value)); err != nil {
			panic(err)
		}
	}
	m.Run()
}

// starts is the model's own list of the transitions that only begin work. All others are decisions.
var starts = []string{
	"incident new assigned", "incident new in_progress", "incident assigned in_progress", "incident in_progress assigned",
	"incident on_hold in_progress", "request new in_fulfilment", "request approved in_fulfilment", "request on_hold in_fulfilment",
	"problem new assess", "problem assess analysis", "release plan build", "improvement proposed under_way", "audit planned under_way",
	"access_review planned under_way",
}

func (s subject) isStart(a action) bool {
	return slices.Contains(starts, s.kind.Name+" "+a.from+" "+a.to)
}

func (s subject) decisionsOf(l *laptop, actions []action) []action {
	return slices.DeleteFunc(slices.Clone(actions), func(a action) bool { return a.by != l || s.isStart(a) })
}

// has reports whether a record has all values of an action.
func has(state *record.State, a action) bool {
	for field, value := range a.values {
		if !state.Shown(field).Equal(value) {
			return false
		}
	}
	return true
}

func TestOfflineDecisionsKeepTheirMeaning(t *testing.T) {
	o := newOffice(t)
	var sequences, actions, conflicts int
	for _, kind := range o.Kinds() {
		if _, hasWorkflow := o.Workflow(kind.Name); !hasWorkflow {
			continue
		}
		t.Run(kind.Name, func(t *testing.T) {
			o.T = t
			before := actions
			rapid.Check(t, func(r *rapid.T) {
				o.reset()
				s := o.create(r, &kind)
				for range rapid.IntRange(1, 3).Draw(r, "partitions") {
					made, parked := o.partition(r, s)
					actions, conflicts = actions+made, conflicts+parked
				}
				sequences++
			})
			if actions == before {
				t.Error("no action was generated")
			}
		})
	}
	t.Logf("%d sequences, %d changes of status, %d conflicts", sequences, actions, conflicts)
}

// partition lets everybody work apart, reconnects them in both orders, and settles the conflicts. It counts both for the last order.
func (o *office) partition(r *rapid.T, s subject) (actions, conflicts int) {
	var made []action
	var notes []record.ID
	for range rapid.IntRange(1, 6).Draw(r, "steps") {
		l := o.laptops[rapid.IntRange(0, len(o.laptops)-1).Draw(r, "person")]
		if a, ok := o.changeStatus(r, l, s); ok {
			made = append(made, a)
		}
		if field, _ := s.kind.Field("notes"); field.Rule == record.RuleList && rapid.Bool().Draw(r, "note") {
			notes = append(notes, desktest.NewID(o.T))
			o.save(r, l, s.id, desktest.CommentMutation("notes", "Seen", notes[len(notes)-1]))
		}
	}
	edits, before := map[*laptop][]*record.Edit{}, o.States
	for _, l := range o.laptops {
		edits[l] = l.takeEdits()
	}
	order := slices.Clone(o.laptops)
	for range 2 {
		slices.Reverse(order)
		r.Log("reconnecting, beginning with", order[0].name)
		o.States = maps.Clone(before)
		j := judge{r: r, office: o, subject: s, made: made, knows: map[*laptop]int{}, lostDecision: map[*laptop]bool{}}
		for _, l := range order {
			for _, edit := range edits[l] {
				j.decide(edit)
			}
		}
		for _, note := range notes {
			if !slices.ContainsFunc(o.States[s.id].Fields["notes"].Items, func(item record.Item) bool { return item.ID == note }) {
				r.Fatal("a note was lost")
			}
		}
		for _, a := range j.parked {
			o.settleInEveryWay(r, s, a)
		}
		conflicts = j.conflicts
	}
	return len(made), conflicts
}

// judge is the model. It follows the committed decisions, and how many of them each person made or shared.
type judge struct {
	r       *rapid.T
	office  *office
	subject subject
	made    []action

	decisions    []action
	knows        map[*laptop]int
	parked       []action
	conflicts    int
	lostDecision map[*laptop]bool
}

// decide commits an edit and checks what it did.
func (j *judge) decide(edit *record.Edit) {
	s := j.subject
	before := j.office.States[s.id]
	outcome := decide(j.office.Harness, edit)
	after, isParked := j.office.States[s.id], outcome.Result == record.Parked
	if fields := s.kind.ConflictedFields(after); len(fields) > 0 {
		j.r.Fatalf("the values of two actions are mixed in %s", fields[0].Name)
	}
	at := slices.IndexFunc(j.made, func(a action) bool { return a.edit == edit })
	if at < 0 {
		if isParked {
			j.r.Fatalf("an edit that changes no status was parked: %s", outcome.Reason.Sentence)
		}
		return
	}
	a, was, is := j.made[at], before.Text(s.status), after.Text(s.status)
	informed := j.knows[a.by] == len(j.decisions)
	applied := after.Origin(s.status).Edit == edit.ID
	switch {
	case applied && !informed:
		j.r.Fatalf("%v overrode %v, which its author had not seen", a, j.decisions[len(j.decisions)-1])
	case applied && (is != a.to || !has(after, a)):
		j.r.Fatalf("%v led to %s or to other values", a, is)
	case applied && !s.isStart(a):
		j.decisions = append(j.decisions, a)
		j.knows[a.by] = len(j.decisions)
	case applied:
	case was != is:
		j.r.Fatalf("%v was not applied, but changed the status to %s", a, is)
	case isParked:
		j.checkConflictIsNeeded(a, before, informed, outcome.Reason)
		j.parked = append(j.parked, a)
		if _, waits := offline.WaitsWith(outcome.Reason); !waits {
			j.conflicts++
		}
		j.lostDecision[a.by] = j.lostDecision[a.by] || offline.IsConcurrentDecision(outcome.Reason)
	case s.isStart(a):
	case (is == a.to || s.isStart(action{from: a.to, to: is})) && has(after, a):
		j.knows[a.by] = len(j.decisions)
	case !has(after, a),
		!j.hasConflict(a.by) && !slices.ContainsFunc(j.made, func(b action) bool { return b.by != a.by && b.passes(a.to) }):
		j.r.Fatalf("%v vanished without a conflict", a)
	}
}

// contradicts reports whether two actions give a field different values, and a record has the second one.
func (a action) contradicts(b action, state *record.State) bool {
	for field, value := range a.values {
		if other, isSet := b.values[field]; isSet && !other.Equal(value) && state.Shown(field).Equal(other) {
			return true
		}
	}
	return false
}

// passes reports whether an action leads to or through a status.
func (a action) passes(status string) bool {
	return slices.ContainsFunc(a.edit.Mutations, func(m record.Mutation) bool { return m.Value.AsText() == status })
}

func (j *judge) hasConflict(l *laptop) bool {
	return slices.ContainsFunc(j.parked, func(a action) bool { return a.by == l })
}

// checkConflictIsNeeded fails if ordinary cooperation caused a conflict.
func (j *judge) checkConflictIsNeeded(a action, state *record.State, informed bool, why *record.Reason) {
	s, status, reason := j.subject, state.Text(j.subject.status), why.Sentence
	switch {
	case j.hasConflict(a.by):
		if offline.IsConcurrentDecision(why) && j.lostDecision[a.by] {
			j.r.Fatalf("%v follows a lost decision, but is a conflict of its own", a)
		}
	case slices.ContainsFunc(j.decisions, func(b action) bool { return informed && b.by != a.by && b.edit.Time > a.edit.Time }):
		// Online, the decision that they share would have come again after this action.
	case len(j.knows) > 1 && why.Code == "judged_changed": // an approval covers only the edits that its author saw
	case slices.ContainsFunc(j.made, func(b action) bool { return b.by != a.by && a.contradicts(b, state) }):
	case informed:
		j.r.Fatalf("%v missed no decision, but was parked: %s", a, reason)
	case s.isStart(a) && (a.from != "on_hold" || status != "on_hold"):
		j.r.Fatalf("%v only began work, but was parked: %s", a, reason)
	case len(j.decisions) == 1 && len(s.decisionsOf(a.by, j.made)) == 1 && status == a.to && has(state, a):
		j.r.Fatalf("%v is what the other person did, but was parked: %s", a, reason)
	}
}

// settleInEveryWay applies a parked action where that is offered, and dismisses it, each time from the same records.
func (o *office) settleInEveryWay(r *rapid.T, s subject, a action) {
	before := o.States
	settle := func(way string) *record.State {
		o.States = maps.Clone(before)
		defer func() { o.States = before }()
		outcome := decide(o.Harness, a.by.takeEdits()[0])
		if outcome.Result != record.Applied || !slices.Contains(outcome.Settles, a.edit.ID) {
			r.Fatalf("%s %v gives %s: %+v", way, a, outcome.Result, outcome.Reason)
		}
		return o.States[s.id]
	}
	if _, notOffered := offline.Retry(o.T.Context(), a.by.Desk, a.by.actor, []*record.Edit{a.edit}); notOffered == nil {
		state := settle("applying")
		machine, _ := o.Workflow(s.kind.Name)
		_, _, asks := machine.Decision(state.Text(s.status))
		needsNewApproval := before[s.id].Text(s.status) == a.to && (asks || state.Text(s.status) == machine.Initial()) // for its new values
		if state.Text(s.status) != a.to && !needsNewApproval || !has(state, a) {
			r.Fatalf("applying %v gives %s or other values", a, state.Text(s.status))
		}
	} else if status := before[s.id].Text(s.status); s.kind.Name == "incident" && status != "closed" && status != "cancelled" &&
		len(desk.MissingFieldsOf(notOffered)) == 0 && !fault.Is(notOffered, "field_missing") {
		r.Fatalf("%v cannot be applied to an incident that is %s: %v", a, status, notOffered)
	}
	o.save(r, a.by, s.id, record.Mutation{Op: record.OpSettle, Seen: []record.EditID{a.edit.ID}})
	if settle("dismissing").Origin(s.status) != before[s.id].Origin(s.status) {
		r.Fatalf("dismissing %v changed the status", a)
	}
}
