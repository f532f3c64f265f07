package sim

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var mutantCount = flag.Int("mutants", 0, "how many mutants of the merge and apply code must be caught; -1: all")

// mutant is a plausible bug: one text replaced by another in the body of one function.
type mutant struct {
	name, file, text, instead string
}

// mutants must all be noticed within mutantSeeds.
var mutants = []mutant{
	{
		"the winner is who arrives last",
		"backend/engine/record/merge.go",
		"return slices.Insert(slices.Clip(values), at, held)",
		"return slices.Insert(slices.Clip(values), at-at, held)",
	},
	{
		"the loser is dropped",
		"backend/engine/record/merge.go",
		"\tif len(f.Values) > 0 {\n\t\tf.Values = insertHeld(f.Values, held)\n\t\treturn\n",
		"\tif len(f.Values) > 0 {\n\t\tf.Values = insertHeld(f.Values, held)[:1]\n\t\treturn\n",
	},
	{
		"what the author saw is ignored",
		"backend/engine/record/merge.go",
		"return h.Edit == self || saw.has(h.Edit) })\n\t}\n}",
		"return h.Edit == self && !saw.has(self) })\n\t}\n}",
	},
	{"the last claim wins", "backend/engine/record/evaluate.go", "if !s.Shown(m.Field).Equal(m.Base) {", "if s == nil {"},
	{"a merged text has one side only", "backend/engine/record/text.go", "Value: Text(result.Text)}", "Value: held.Value}"},
	{"a counter is overwritten", "backend/engine/record/merge.go", "f.Sum += m.Delta", "f.Sum = m.Delta"},
	{
		"a number is given twice", "backend/engine/record/number.go", "Field{Rule: RuleCounter, Sum: next}",
		"Field{Rule: RuleCounter, Sum: max(next/2, 1)}",
	},
	{"a duplicate is not flagged", "backend/engine/record/unique.go", "f.Values[i].Duplicate = holder\n", "_ = holder\n"},
	{
		"the comment of a parked edit is lost",
		"backend/engine/record/decision.go",
		"\t\tif m.Op == OpAppend {\n\t\t\tp.applyFieldMutation(s, withKeptFields(*m, e.edit.Mutations))\n\t\t} else {",
		"\t\tif m.Op == OpAppend {\n\t\t\tcontinue\n\t\t} else {",
	},
	{
		"a clock that is ahead wins",
		"backend/engine/record/evaluate.go",
		"at := min(e.Time, received.Add(limit.ClockTolerance))",
		"at := max(e.Time, received-received.Add(limit.ClockTolerance))",
	},
	{"an edit is decided again", "sync/node/plan.go", "case e.ID.Sequence <= committed:", "case e.ID.Sequence < committed:"},
	{
		"a save is answered before it is on the disk",
		"backend/engine/store/journal.go",
		"\t\terr = j.file.Sync()\n\t}\n\tif err != nil {\n\t\treturn j.rollBack",
		"\t}\n\tif err != nil {\n\t\treturn j.rollBack",
	},
	{
		"an edit that lost its id is forgotten", "backend/engine/store/apply.go", "mine := e.ID.Device == a.store.device\n",
		"mine := false\n",
	},
	{"a decided edit stays tentative", "backend/engine/store/apply.go", "\t\ta.update.removed = append(a.update.removed, held)\n", ""},
	{
		"the chain of an incarnation is not checked", "backend/engine/store/receive.go", "case e.Previous != last:",
		"case e.Previous != last && e.Format == 0:",
	},
	{
		"tentative edits go when a space is taken over", "backend/engine/store/rebase.go",
		"\t\t\tcase e.ID.Sequence > committed.Sequence:\n\t\t\t\tcontinue\n", "",
	},
	{
		"the digest forgets what a record was",
		"backend/engine/store/applyrows.go",
		"a.frontier.Digest = a.frontier.Digest.Minus(w.oldDigest)",
		"a.frontier.Digest = a.frontier.Digest.Plus(w.oldDigest)",
	},
	{"an entry applies at another frontier of the same number", "sync/node/plan.go", "\t\tBefore: s.Frontier.Chain,\n", ""},
	{
		"a refused transition happens",
		"backend/engine/record/evaluate.go",
		"return e.rules.Transition(e.reader, s, e.edit, m)",
		"_ = e.rules.Transition(e.reader, s, e.edit, m)\n\t\treturn nil",
	},
	{
		"a remove wins over an add that it did not see",
		"backend/engine/record/collections.go",
		"return id == self || saw.has(id) }\n\tdropped",
		"return id == self || saw.has(id) || len(seen) > 0 }\n\tdropped",
	},
	{
		"who builds on a refused record waits for ever", "sync/node/plan.go", "|| !r.input.Refused(id) {",
		"|| r.input.Refused != nil {",
	},
	{
		"who is behind a recovery stays behind",
		"sync/session/generations.go",
		"!s.cfg.Generations.IsAbandoned(mine) && !behind {",
		"!s.cfg.Generations.IsAbandoned(mine) && (behind || !behind) {",
	},
	{
		"what a recovery left behind is not offered again",
		"backend/engine/store/withdraw.go",
		"w.put(editKey(famTentative, q.Space, q.Edit), q.Sealed)",
		"func(Quarantined) error { return nil }(q)",
	},
	{
		"what only the founder held counts as agreed", "sync/generation/statement.go", "return b.Commit - uint64(len(b.Tail)) }",
		"return b.Commit }",
	},
	{
		"a row of the history is not written",
		"backend/engine/store/applyrows.go",
		"historyKey(a.entry.Space, id, d.outcome.Commit)",
		"historyKey(a.entry.Space, id, d.outcome.Commit&^1)",
	},
	{
		"a damaged log is taken up to within an entry",
		"backend/engine/store/salvage.go",
		"r.broken[space], r.entry = true, record.Entry{}\n",
		"err := r.flush(ctx)\n\t\tr.broken[space] = true\n\t\treturn err\n",
	},
	{
		"a ticket that was moved keeps changing at its old site",
		"backend/desk/sitemove.go",
		"if site := sitemove.MovedTo(state); site != \"\" {",
		"if site := sitemove.MovedTo(state); site == state.Space.Site() {",
	},
	{
		"what is said after a move stays behind",
		"backend/itsm/relocation/service/arrival.go",
		"here, nil); len(following) > 0 {",
		"here, nil); len(following) > 1 {",
	},
	{"a ticket arrives that was not sent", "backend/desk/sitemove.go", "\tif !IsArrival(e) {\n", "\tif IsArrival(e) {\n"},
	{
		"a number from before a recovery is forgotten",
		"backend/engine/store/withdraw.go",
		"if o.Commit > w.importing.common || !kept {",
		"if o.Commit > w.importing.common && !kept {",
	},
	{"a spare laptop's edits do not wait for its admission", "sync/node/plan.go", "return checker.Ready\n", "_ = checker\n"},
	{
		"a withdrawn authorisation still admits", "sync/enrol/provisional.go", "!= WithRecoveryKey && !facts.AdmitterAuthorised,",
		"== \"\" && !facts.AdmitterAuthorised,",
	},
}

// mutantSeeds is the number of seeds within which a mutant must be caught.
const mutantSeeds = 100

// caught matches the line with which a run reports a violated invariant.
var caught = regexp.MustCompile(`seed (\d+): .*`)

// TestMutants shows that the checks can fail, by injecting each bug into the real code. That builds the simulation again, so without
// -mutants it only checks that each bug still fits the source.
func TestMutants(t *testing.T) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range mutants {
		if n := strings.Count(readSource(t, root, m.file), m.text); n != 1 {
			t.Fatalf("%s: the text is %d times in %s: %s", m.name, n, m.file, m.text)
		}
	}
	asked := *mutantCount
	if asked == 0 {
		return
	}
	if asked < 0 || asked > len(mutants) {
		asked = len(mutants)
	}
	program := buildWithMutants(t, root, mutants[:asked])
	run := func(t *testing.T, active string, seeds int) ([]byte, error) {
		test := exec.CommandContext(
			t.Context(), program, "-test.run=^TestSeeds$", "-test.timeout=10m", "-halt", "-seeds", fmt.Sprint(seeds),
		)
		test.Env = append(os.Environ(), mutantVariable+"="+active)
		return test.CombinedOutput()
	}
	if said, err := run(t, "", 1); err != nil {
		t.Fatalf("the simulation fails while no mutant is active: %v\n%s", err, said[:min(len(said), 2000)])
	}
	for _, m := range mutants[:asked] {
		t.Run(m.name, func(t *testing.T) {
			said, err := run(t, m.name, mutantSeeds)
			found := caught.Find(said)
			if err == nil || found == nil {
				t.Fatalf("nothing was noticed in %d seeds: %v\n%s", mutantSeeds, err, said[:min(len(said), 2000)])
			}
			t.Logf("%s", found)
		})
	}
}
