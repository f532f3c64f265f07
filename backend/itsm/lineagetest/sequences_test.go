package lineagetest

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/core/testtier"
)

const (
	// sequencesPerOffice keeps the lists and the leader's jobs short in a long run.
	sequencesPerOffice = 40
	// patience is how long a violation must last.
	patience = 10 * time.Second
)

var (
	survey = flag.Bool("survey", false, "go on after a violation, and report each kind of violation once")
	shrink = flag.Bool("shrink", true, "leave out the steps that a violation does not need")
	replay = flag.String("sequence", "", "the only fixed sequences to run, as a failure prints them, separated by semicolons")
)

// TestMain fixes the seed and the number of sequences. Rapid's flags override them.
func TestMain(m *testing.M) {
	for name, value := range map[string]string{"rapid.seed": "1", "rapid.checks": "30"} {
		if err := flag.Set(name, value); err != nil {
			panic(err)
		}
	}
	m.Run()
}

var subjectNames = []string{"a", "b", "c"}

// nextSubject returns the subject into which one is merged.
func nextSubject(name string) string { return subjectNames[slices.Index(subjectNames, name)+1] }

type step struct {
	by, verb, on string
	round        int
}

func (s step) String() string { return s.by + " " + s.verb + " " + s.on }

// sequence is written as "incident: Ana notes a | Ben converts a, Ana edits a". Everybody syncs after each round, at the bars.
type sequence struct {
	kind   string
	rounds [][]step
}

func parse(text string) (s sequence) {
	s.kind, text, _ = strings.Cut(strings.TrimSpace(text), ":")
	for round, steps := range strings.Split(text, "|") {
		s.rounds = append(s.rounds, nil)
		for words := range slices.Chunk(strings.Fields(strings.ReplaceAll(steps, ",", " ")), 3) {
			s.rounds[round] = append(s.rounds[round], step{words[0], words[1], words[2], round})
		}
	}
	return s
}

func (s sequence) String() string {
	var rounds []string
	for _, round := range s.rounds {
		var steps []string
		for _, step := range round {
			steps = append(steps, step.String())
		}
		rounds = append(rounds, strings.Join(steps, ", "))
	}
	return s.kind + ": " + strings.Join(rounds, " | ")
}

// subjectNames returns as many subjects as the steps need.
func (s sequence) subjectNames() []string {
	last := "a"
	for _, step := range slices.Concat(s.rounds...) {
		if last = max(last, step.on); step.verb == "merges" {
			last = max(last, nextSubject(step.on))
		}
	}
	return subjectNames[:slices.Index(subjectNames, last)+1]
}

// verbsFor returns the operations or the other verbs that apply to a kind of subject.
func verbsFor(kindName string, areOperations bool) []string {
	kind, _ := registry.Kind(specs[kindName].kind)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(verbs)), func(name string) bool {
		return verbs[name].isOperation != areOperations || !verbs[name].applies(kind) || name == "unmerges" || name == "applies" ||
			name == "approves" && kindName != "order"
	})
}

// pick draws evenly, whereas rapid.SampledFrom prefers the first values.
func pick[T any](r *rapid.T, values ...T) T { return rapid.Permutation(values).Draw(r, "order")[0] }

// drawOperations returns one or two operations, and sometimes the undo of a merge. A step without a verb stands for a round of other work.
func drawOperations(r *rapid.T, kind string) []step {
	operations := []step{{verb: pick(r, verbsFor(kind, true)...), on: "a"}}
	if pick(r, true, false) {
		next := step{verb: pick(r, verbsFor(kind, true)...), on: "a"}
		if operations[0].verb == "merges" {
			next.on = "b"
		} else if next.verb == "merges" {
			operations[0].on = pick(r, "a", "b")
		}
		operations = append(operations, next)
	}
	if at := slices.IndexFunc(operations, func(s step) bool { return s.verb == "merges" }); at >= 0 && pick(r, true, false) {
		if last := operations[len(operations)-1]; last.verb == "merges" {
			operations = append(operations, step{on: last.on}) // a round of work before the undo
			at = len(operations) - 2
		}
		operations = append(operations, step{verb: "unmerges", on: operations[at].on})
	}
	return operations
}

// drawWork prefers the verbs that write and erase text, and the subject of the operation, because other steps rarely meet.
func drawWork(r *rapid.T, kind, by string, subjects []string, counts ...int) (steps []step) {
	needsLeader := []string{"hears", "approves"}
	all := slices.DeleteFunc(verbsFor(kind, false), func(verb string) bool { return by == "Ben" && slices.Contains(needsLeader, verb) })
	textual := slices.DeleteFunc(slices.Clone(all), func(verb string) bool {
		return !slices.Contains([]string{"edits", "retitles", "hears", "erases-text", "erases-value", "erases-entry"}, verb)
	})
	for range pick(r, counts...) {
		steps = append(steps, step{by: by, verb: pick(r, pick(r, all, textual)...), on: pick(r, subjects...)})
	}
	return steps
}

func drawSequence(r *rapid.T) sequence {
	kind := pick(r, append(slices.Sorted(maps.Keys(specs)), "incident", "incident", "incident", "request", "request", "asset", "asset")...)
	operations, others := drawOperations(r, kind), verbsFor(kind, false)
	s := sequence{kind, [][]step{nil}}
	subjects := sequence{rounds: [][]step{operations}}.subjectNames()
	for range pick(r, 2, 3, 4) {
		verb := pick(r, slices.DeleteFunc(slices.Clone(others), func(verb string) bool { return strings.HasPrefix(verb, "erases") })...)
		s.rounds[0] = append(s.rounds[0], step{by: "Ana", verb: verb, on: pick(r, subjects...)})
	}
	for _, operation := range operations {
		people := rapid.Permutation([]string{"Ana", "Ben"}).Draw(r, "operator and colleague")
		likely := append(slices.Clip(subjects), operation.on)
		own, other := drawWork(r, kind, people[0], likely, 0, 0, 1), drawWork(r, kind, people[1], likely, 0, 1, 1, 2)
		if len(other) > 0 && slices.Contains([]string{"edits", "retitles", "sets", "holds"}, other[0].verb) && pick(r, true, true, false) {
			own = []step{{by: people[0], verb: other[0].verb, on: other[0].on}}
		}
		if operation.by = people[0]; operation.verb != "" {
			own = slices.Insert(own, pick(r, 0, 0, len(own)), operation)
		} else if slices.Contains(others, "hears") {
			own = append(own, step{by: "Ana", verb: pick(r, "hears", "replies"), on: operation.on})
		}
		if len(operations) == 1 && pick(r, true, false) { // the colleague does one too
			other = slices.Insert(other, 0, step{by: people[1], verb: pick(r, verbsFor(kind, true)...), on: "a"})
		}
		s.rounds = append(s.rounds, slices.Insert(other, pick(r, 0, len(other)), own...))
	}
	for _, erasure := range slices.Concat(s.rounds...) {
		if verb := pick(r, "notes", "replies", "attaches"); erasure.verb == "erases-entry" && slices.Contains(others, verb) {
			s.rounds[0] = append(s.rounds[0], step{by: "Ana", verb: verb, on: erasure.on})
		}
	}
	return parse(s.String()) // which numbers the rounds
}

func TestARecordStaysItselfInRandomSequences(t *testing.T) {
	testtier.Slow(t)
	var sequences []sequence
	rapid.Check(t, func(r *rapid.T) { sequences = append(sequences, drawSequence(r)) })
	steps, refused := 0, 0
	runAll(t, sequences, func(x *trial) {
		steps, refused = steps+len(x.done)+len(x.refusals), refused+len(x.refusals)
	})
	if t.Logf("%d of %d steps were refused", refused, steps); refused > steps/4 && steps > 100 {
		t.Error("too few steps were possible to prove anything")
	}
}

// fixedSequences are combinations that the default seed rarely produces.
var fixedSequences = []string{
	"incident: | Ana edits a, Ana retitles a, Ana changes-requester a, Ben converts a, Ben edits a",
	"incident: | Ana retitles a, Ana changes-requester a, Ben converts a, Ben retitles a, Ben changes-requester a",
	"incident: | Ben erases-text a, Ana moves a",
	"person: | Ana erases-value a, Ben merges a",
	"person: | Ben erases-value a, Ana merges a",
	"person: | Ben retitles a, Ben retitles a, Ana merges a",
	"incident: | Ben erases-text a, Ana converts a",
	"incident: Ana notes a | Ben erases-entry a, Ana moves a",
	"incident: Ana replies a | Ben erases-entry a, Ana splits a",
	"article: | Ben erases-text a, Ana drafts a",
	"article: | Ben drafts a, Ana erases-text a",
	"order: | Ana merges a | Ana approves b",
	"incident: | Ana merges a | Ana hears a, Ana replies a, Ana hears a | Ana unmerges a",
	"asset: Ana lends a | Ana merges a",
	"asset: Ana lends a, Ana lends b | Ana merges a",
	"incident: Ana hears a, Ana links-child b | Ana merges a | Ana moves b",
	"asset: Ana checks-out a | Ana moves a",
	"asset: | Ben checks-out a, Ana moves a",
	"asset: Ana checks-out a | Ana moves a | Ana merges a",
	"incident: | Ben edits a, Ben edits a, Ana moves a, Ana edits a",
	"incident: | Ben edits a, Ben edits a, Ana moves a",
	"incident: | Ana moves a, Ben links-from a, Ben links-to a, Ben edits a, Ben holds a",
	"incident: | Ana moves a, Ana holds a, Ben holds a",
	"incident: | Ana merges a | Ana replies a | Ana unmerges a, Ben erases-entry a",
	"request: | Ben edits a, Ana moves a, Ana erases-text a",
	"incident: | Ana erases-text a, Ana moves a, Ben edits a",
	"request: | Ana holds a, Ana erases-value a, Ben converts a",
	"request: | Ana holds a, Ben converts a | Ana erases-text a",
	"asset: Ana notes a, Ana notes a | Ben moves a | Ben erases-entry a",
	"asset: | Ana lends a, Ben merges a | Ana lends a, Ben unmerges a",
	"asset: | Ana merges a | Ben unmerges a, Ben erases-value a",
	"team: | Ben merges a | Ana erases-value a, Ben unmerges a",
	"person: | Ben retitles a, Ana retitles a, Ana merges a | Ana unmerges a",
	"supplier: Ana refers-to a, Ana refers-to b | Ben retitles a, Ana merges a | Ana unmerges a",
	"location: Ana refers-to a, Ana refers-to b | Ben retitles a, Ana merges a | Ana retitles b | Ben unmerges a",
	"location: Ana refers-to a | Ben merges a, Ana retitles a | Ana retitles b",
	"location: | Ana refers-to a, Ana retitles a, Ben merges a",
	"location: Ana refers-to a | Ana retitles a, Ben retitles a, Ben merges a | Ben unmerges a",
	"person: | Ben sets a, Ana sets a, Ana merges a | Ben erases-value a, Ana unmerges a",
	"incident: | Ana erases-text a | Ben edits a, Ana moves a",
	"order: Ana approves a, Ana attaches a | Ana moves a",
	"incident: | Ana erases-text a, Ben edits a, Ben erases-text a",
	"incident: | Ana merges a | Ben merges b | Ana replies b | Ana unmerges b",
	"incident: | Ben edits a | Ben edits a, Ana converts a, Ana edits a | Ana edits a",
	"person: | Ben retitles b, Ben merges a, Ana retitles b, Ana retitles a | Ben unmerges a",
	"incident: | Ana edits a, Ben erases-text a",
	"incident: | Ben edits a, Ben erases-text a, Ana edits a",
	"incident: | Ben edits a, Ben erases-text a, Ana converts a, Ana edits a",
	"incident: | Ben erases-text a, Ana edits a, Ana moves a, Ana edits a",
	"incident: | Ana sets a, Ben erases-value a",
	"article: | Ana drafts a, Ben erases-text a",
	"person: | Ana sets a, Ben erases-value a",
	"location: | Ben merges a | Ben sets a, Ben erases-value a, Ana sets a",
	"team: | Ana sets a, Ben erases-value a | Ana erases-value a",
	"request: Ana adds-task a | Ana merges a, Ben moves a",
	"request: | Ana moves a, Ana erases-text a, Ben converts a, Ben edits a",
	"asset: | Ben merges a, Ana erases-value a, Ana moves a",
	"asset: | Ben lends a, Ana lends b, Ana merges a | Ana applies a",
	"incident: | Ben converts a, Ana converts a, Ana erases-value a",
	"request: | Ben converts a, Ben links-child a, Ana merges a",
	"incident: | Ben erases-text a, Ana moves a | Ben edits a, Ana edits a, Ana converts a",
	"asset: | Ben sets a, Ana sets a, Ana merges a | Ana moves b, Ben erases-value b",
	"person: | Ana merges a | Ben erases-value a, Ana merges b, Ana sets c | Ana unmerges b",
	"asset: | Ana merges a, Ben checks-out a | Ana unmerges a, Ben checks-in a",
	"asset: Ana adds-task a | Ana moves a | Ben merges a | Ben unmerges a",
	"request: Ana notes a | Ana splits a, Ana erases-entry a, Ben splits a",
	"asset: Ana lends a | Ana merges a | Ana checks-in a | Ana unmerges a",
	"asset: | Ben lends a, Ana lends b, Ana merges a | Ana unmerges a | Ana applies a",
	"incident: | Ben converts a, Ben notes a, Ben adds-task a, Ben edits a, Ben edits a, Ana edits a, Ana moves a | Ana applies a",
	"incident: | Ben converts a, Ben edits a, Ben retitles a, Ana edits a, Ana holds a | Ana applies a",
	"team: Ana sets c | Ben sets b, Ana merges b | Ben erases-value c, Ana unmerges b",
	"team: Ana sets b | Ben sets a, Ana merges a | Ben erases-value a, Ana unmerges a",
	"asset: | Ana moves a, Ana adds-task a | Ana moves a",
	"request: | Ben converts a, Ana edits a | Ana edits a, Ana splits a, Ben erases-text a",
	"article: | Ana erases-text a, Ana edits a, Ben drafts a | Ana drafts a",
	"asset: Ana sets c | Ana merges a | Ben merges b, Ana erases-value c | Ben unmerges b",
}

func TestARecordStaysItselfInFixedSequences(t *testing.T) {
	testtier.Slow(t)
	var sequences []sequence
	for text := range strings.SplitSeq(cmp.Or(*replay, strings.Join(slices.Concat(fixedSequences, plainSequences()), ";")), ";") {
		sequences = append(sequences, parse(text))
	}
	runAll(t, sequences, func(x *trial) {
		for _, refusal := range x.refusals {
			isExclusive := x.sequence.kind == "order" || strings.Contains(x.sequence.String(), "lends b")
			if !isExclusive || !strings.HasPrefix(refusal, "Ana merges") {
				t.Errorf("%v\nrefused: %s", x.sequence, refusal)
			}
		}
	})
}

// plainSequences apply every operation online to a record of every kind, with all the content and dependants that it can have.
func plainSequences() (texts []string) {
	leftOut := []string{"approves", "changes-requester", "checks-in", "checks-out", "holds"} // they exclude other steps or checks
	for _, kind := range slices.Sorted(maps.Keys(specs)) {
		text := kind + ":"
		for _, verb := range verbsFor(kind, false) {
			if !strings.HasPrefix(verb, "erases") && !slices.Contains(leftOut, verb) {
				text += " Ana " + verb + " a,"
			}
		}
		if kind == "order" { // last, because an edit needs a new approval
			text += " Ana approves a"
		}
		for _, operation := range verbsFor(kind, true) {
			if operation == "merges" && kind != "order" {
				texts = append(texts, text+"| Ana merges a | Ana unmerges a")
			} else if operation != "merges" && kind != "request" {
				texts = append(texts, text+"| Ana "+operation+" a")
			}
		}
	}
	return texts
}

func TestEveryKindWithAnOperationIsGenerated(t *testing.T) {
	for _, kind := range registry {
		for name, v := range verbs {
			if v.isOperation && v.applies(&kind) && specs[kind.Name].kind == "" {
				t.Errorf("somebody %s a record of the kind %s, which has no entry in specs", name, kind.Name)
			}
		}
	}
}

// runAll stops at the first violation, unless it is a survey.
func runAll(t *testing.T, sequences []sequence, inspect func(*trial)) {
	reported := map[string]bool{}
	goesOn := func() bool { return *survey || !t.Failed() }
	for chunk := range slices.Chunk(sequences, sequencesPerOffice) {
		if !goesOn() {
			return
		}
		t.Run("office", func(t *testing.T) {
			o := newOffice(t)
			for i := 0; i < len(chunk) && goesOn(); i++ {
				x := o.run(chunk[i], map[bool]time.Duration{false: patience}[*survey])
				inspect(x)
				for _, v := range x.violations {
					if !reported[v.summary] && goesOn() {
						reported[v.summary] = true
						t.Error(x.report(v.summary))
					}
				}
			}
		})
	}
}

// report describes a violation with the shortest sequence that leaving out single steps can reach.
func (x *trial) report(summary string) string {
	isSame := func(v violation) bool { return v.summary == summary }
	for round := len(x.rounds) - 1; round >= 0 && *shrink; round-- {
		for at := len(x.rounds[round]) - 1; at >= 0; at-- {
			shorter := parse(x.sequence.String())
			shorter.rounds[round] = slices.Delete(shorter.rounds[round], at, at+1)
			if candidate := x.run(shorter, 0); slices.ContainsFunc(candidate.violations, isSame) {
				x = candidate
			}
		}
	}
	var details []string
	for _, v := range x.violations {
		if isSame(v) {
			details = append(details, v.detail)
		}
	}
	slices.Sort(details)
	return fmt.Sprintf("%s\n-sequence '%v'\n%s", summary, x.sequence, strings.Join(slices.Compact(details), "; "))
}
