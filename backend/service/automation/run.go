package automation

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// Field is the list of what rules did to a record. Only the system writes it.
const Field = "automation"

// Names in the map of its entries.
const (
	itemRule    = "rule"
	itemLabel   = "label"
	itemChain   = "chain"
	itemDone    = "done"
	itemTrouble = "trouble"
)

// Run is a note that a rule has something to do on a record, or what came of it.
type Run struct {
	ID      record.ID // of the entry
	Rule    string    // its key
	Label   string    // what it was called then
	Chain   []string  // the keys of the rules whose doing led here, the first one first
	Done    record.ID // the note whose work this one ends; zero: this is work to be done
	Trouble string    // why nothing came of it, as a sentence
}

// RunOf notes that a rule has something to do on a record because of an edit. Whoever notes it makes the same entry, so that it is done once. One that was in
// the chain before would go on for ever: that is noted, and not done.
func RunOf(rule *Rule, on record.ID, because string, chain []string) Run {
	run := Run{ID: uuid.NewSHA1(on, []byte("rule\x00"+rule.Key+"\x00"+because)), Rule: rule.Key, Label: rule.Label, Chain: chain}
	if slices.Contains(chain, rule.Key) {
		run.Trouble = "It was about to run again because of what it had done itself, and was stopped."
	}
	return run
}

// End gives the note that a run is over; trouble says why nothing came of it, "" that it was carried out.
func (r *Run) End(on record.ID, trouble string) Run {
	return Run{ID: uuid.NewSHA1(on, []byte("done\x00"+r.ID.String())), Rule: r.Rule, Label: r.Label, Chain: r.Chain, Done: r.ID, Trouble: trouble}
}

// Entry gives the mutation that writes a note.
func (r *Run) Entry(on record.ID) record.Mutation {
	named := map[string]record.Value{itemRule: record.Text(r.Rule), itemLabel: record.Text(r.Label)}
	for name, text := range map[string]string{itemChain: strings.Join(r.Chain, " "), itemTrouble: r.Trouble} {
		if text != "" {
			named[name] = record.Text(text)
		}
	}
	if r.Done != (record.ID{}) {
		named[itemDone] = record.Ref(r.Done)
	}
	return record.Mutation{Op: record.OpAppend, Record: on, Field: Field, Item: r.ID, Value: record.Named(named)}
}

// ReadRun reads an entry.
func ReadRun(id record.ID, value record.Value) Run {
	named := value.AsNamed()
	return Run{
		ID: id, Rule: named[itemRule].AsText(), Label: named[itemLabel].AsText(), Chain: strings.Fields(named[itemChain].AsText()),
		Done: named[itemDone].AsRef(), Trouble: named[itemTrouble].AsText(),
	}
}

// Owed gives the runs of a record that nobody has ended yet, in the order in which they came about.
func Owed(state *record.State) []Run {
	items := state.Fields[Field].Items
	if len(items) == 0 {
		return nil
	}
	var open []Run
	ended := map[record.ID]bool{}
	for i := range items {
		run := ReadRun(items[i].ID, items[i].Value)
		if ended[run.Done] = true; run.Done == (record.ID{}) && run.Trouble == "" {
			open = append(open, run)
		}
	}
	return slices.DeleteFunc(open, func(run Run) bool { return ended[run.ID] })
}
