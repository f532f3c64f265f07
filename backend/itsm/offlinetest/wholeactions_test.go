package offlinetest

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/desktest"
)

// scene is a business action with several effects, which people can take in two ways.
type scene struct {
	act func(l *laptop, variant int)
	// result describes everything that the action changes.
	result func() string
}

var scenes = map[string]func(*office, *rapid.T) scene{
	"plan a visit": (*office).visitScene, "hand assets over": (*office).handoverScene, "resolve a problem": (*office).problemScene,
	"run a macro": (*office).macroScene,
}

// The expected results are those of one person acting alone and online.
func TestABusinessActionAppliesWholeOrWaitsWhole(t *testing.T) {
	o := newOffice(t)
	for name, prepare := range scenes {
		t.Run(name, func(t *testing.T) {
			o.T = t
			rapid.Check(t, func(r *rapid.T) {
				o.reset()
				o.checkScene(r, prepare(o, r))
			})
		})
	}
}

func (o *office) checkScene(r *rapid.T, s scene) {
	variants, edits := map[*laptop]int{}, map[*laptop][]*record.Edit{}
	for _, l := range o.laptops {
		variants[l] = rapid.IntRange(0, 1).Draw(r, l.name)
		s.act(l, variants[l])
		edits[l] = l.takeEdits()
	}
	order := rapid.Permutation([]int{0, 1, 2}).Draw(r, "order of reconnection")
	first := o.laptops[order[0]]
	o.commitAll(r, edits[first])
	alone := s.result()
	for _, i := range order[1:] {
		l := o.laptops[i]
		parked, conflicts := o.reconnect(edits[l])
		if got := s.result(); got != alone {
			r.Fatalf("%s's action changed\n%s\nto\n%s", l.name, alone, got)
		}
		if want := max(variants[l]-variants[first], variants[first]-variants[l]); conflicts != want {
			r.Fatalf("%s has %d conflicts, want %d", l.name, conflicts, want)
		}
		if conflicts > 0 {
			o.checkSettling(r, s, l, parked)
		}
	}
}

// reconnect decides edits. It counts one conflict for each that is not applied cleanly, unless it waits with another.
func (o *office) reconnect(edits []*record.Edit) (parked []*record.Edit, conflicts int) {
	for _, edit := range edits {
		outcome := decide(o.Harness, edit)
		if outcome.Result == record.Parked {
			parked = append(parked, edit)
		}
		if _, waits := offline.WaitsWith(outcome.Reason); !waits && outcome.Result != record.Applied && outcome.Result != record.Merged {
			conflicts++
		}
	}
	return parked, conflicts
}

// commitAll decides edits that must apply, and returns the edits that they settle.
func (o *office) commitAll(r *rapid.T, edits []*record.Edit) (settled []record.EditID) {
	for _, edit := range edits {
		outcome := decide(o.Harness, edit)
		if outcome.Result != record.Applied {
			r.Fatalf("the result is %s: %+v", outcome.Result, outcome.Reason)
		}
		settled = append(settled, outcome.Settles...)
	}
	return settled
}

// checkSettling dismisses a parked action and applies it, each time from the same records.
func (o *office) checkSettling(r *rapid.T, s scene, l *laptop, parked []*record.Edit) {
	before, kept := o.States, s.result()
	defer func() { o.States = before }()
	settle := func(err error) {
		if err != nil {
			r.Fatal(err)
		}
		o.States = maps.Clone(before)
		settled := o.commitAll(r, l.takeEdits())
		if slices.ContainsFunc(parked, func(e *record.Edit) bool { return !slices.Contains(settled, e.ID) }) {
			r.Fatal("a part of the action still waits")
		}
	}
	drafts, err := offline.DismissDrafts(l.Desk, l.actor, parked)
	l.tentative = l.seal(drafts)
	if settle(err); s.result() != kept {
		r.Fatalf("dismissing gives %s", s.result())
	}
	_, err = offline.Retry(o.T.Context(), l.Desk, l.actor, parked)
	settle(err)
	for id, values := range desk.ValuesSetBy(parked[0].Mutations) {
		if state := o.States[id]; state == nil || !has(state, action{values: values}) {
			r.Fatalf("applying %q gives %s", values, s.result())
		}
	}
}

// describe lists all values and entries of some fields.
func (o *office) describe(id record.ID, fields ...string) (text string) {
	for _, name := range fields {
		field := o.States[id].Fields[name]
		text += fmt.Sprintf("%s=%q (%d conflicts, %d entries) ", name, o.States[id].Shown(name), len(field.Conflicts()), len(field.Items))
	}
	return text
}

func hour(n int) record.Value {
	return record.Instant(clock.At(time.Date(2030, 1, 1, n, 0, 0, 0, time.UTC)))
}

func (o *office) visitScene(r *rapid.T) scene {
	id, fields := o.NewIncident().ID, []string{"assignee", "visit_start", "visit_end"}
	if rapid.Bool().Draw(r, "task") {
		id = o.MustCreate(desktest.Admin, "task", map[string]record.Value{"title": record.Text("Mount the rack")})
		fields = []string{"assignee", "start", "end"}
	}
	differing := rapid.IntRange(1, 7).Draw(r, "bits of the differing fields")
	return scene{
		act: func(l *laptop, variant int) {
			bits, shown := variant*differing, l.shown(id)
			o.save(r, l, id, shown.SetMutation(fields[0], record.Ref(o.laptops[bits&1].actor.Person)),
				shown.SetMutation(fields[1], hour(8+bits&2)), shown.SetMutation(fields[2], hour(12+bits&4)))
		},
		result: func() string { return o.describe(id, fields...) },
	}
}

func (o *office) handoverScene(r *rapid.T) scene {
	var assets []record.ID
	for range rapid.IntRange(1, 3).Draw(r, "assets") {
		assets = append(assets, o.MustCreate(desktest.Admin, "asset", map[string]record.Value{
			"name": record.Text("Laptop"), "class": record.Text(o.starter.Choices("asset", "class")[0].Key),
		}))
	}
	handOver := func(l *laptop, h assetservice.Handover) {
		h.Assets = assets
		drafts, _, err := h.Drafts(l.Desk, l.actor)
		desktest.Must(o.T, err)
		l.tentative = l.seal(drafts)
	}
	ways := []assetservice.Handover{
		{Direction: "out", Person: desktest.Ana}, {Direction: "out", Person: desktest.Ben},
		{Direction: "out", Person: desktest.Ben, Until: hour(0)},
	}
	if holder := o.laptops[0]; rapid.Bool().Draw(r, "in use") {
		handOver(holder, assetservice.Handover{Direction: "out", Person: holder.actor.Person})
		o.commitAll(r, holder.takeEdits())
		ways = append(ways, assetservice.Handover{Direction: "back", Person: holder.actor.Person})
	}
	ways = rapid.Permutation(ways).Draw(r, "ways")
	return scene{
		act: func(l *laptop, variant int) { handOver(l, ways[variant]) },
		result: func() (text string) {
			for _, state := range o.States {
				if state.Kind == "receipt" && !state.Archived {
					text += "receipt "
				}
			}
			for _, id := range assets {
				text += o.describe(id, "status", "user", "lent_until", "lent_by")
			}
			return text
		},
	}
}

// A fix resolves the incidents that wait for it, and an accepted risk leaves them a note.
func (o *office) problemScene(r *rapid.T) scene {
	kind, _ := o.Kinds().Kind("problem")
	problem, incident := o.createIn(kind, "fixing").id, o.NewIncident().ID
	o.MustEdit(desktest.Admin, incident,
		record.Mutation{Op: record.OpAdd, Field: "links", Value: record.Link{As: "caused_by", To: problem}.Value()},
		record.Mutation{Op: record.OpSet, Field: "service", Value: record.Ref(o.service)})
	desktest.Must(o.T, o.TryTransition(incident, "on_hold", desktest.TextPair("hold_reason", "Waiting for the fix")))
	return scene{
		act: func(l *laptop, variant int) {
			step := desk.TransitionTo(l.shown(problem), "resolved")
			step.With = []record.Pair{
				desktest.TextPair("resolution_code", []string{"fix_applied", "risk_accepted"}[variant]),
				desktest.TextPair("resolution_text", "Decided"), desktest.TextPair("cause", "Firmware"), desktest.TextPair("fix", "Update"),
			}
			if o.save(r, l, problem, step); len(l.tentative) != 2 {
				r.Fatal("the problem's resolution does not reach its incident")
			}
		},
		result: func() string {
			return o.describe(problem, "resolution_code") + o.describe(incident, "status", "replies", "notes")
		},
	}
}

// The requester is told of a decision once, and only if it applies.
func (o *office) macroScene(r *rapid.T) scene {
	id := o.NewIncident().ID
	return scene{
		act: func(l *laptop, variant int) {
			reason, step := []string{"We wait for you.", "We wait for a part."}[variant], desk.TransitionTo(l.shown(id), "on_hold")
			step.With = []record.Pair{desktest.TextPair("hold_reason", reason)}
			o.save(r, l, id, desktest.CommentMutation("replies", reason, desktest.NewID(o.T)), step)
		},
		result: func() string { return o.describe(id, "status", "hold_reason", "replies") },
	}
}
