package automation

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Field is the log of the rule runs on a record. Only the system writes it.
const Field = "automation"

// Keys in the map of a log entry.
const (
	itemRule    = "rule"
	itemLabel   = "label"
	itemChain   = "chain"
	itemDone    = "done"
	itemFailure = "trouble"
	itemMessage = "message"
)

// Run is a log entry that either schedules a rule to run on a record or completes such an entry.
type Run struct {
	ID        record.ID // the id of the entry
	Rule      string    // the rule's key
	Label     string    // the rule's label at the time
	Chain     []string  // the keys of the rules whose actions led here, in order
	Completes record.ID // the entry that this one completes; zero if it schedules a run
	Failure   string    // why the rule was not carried out, as an English sentence
	message   string    // Failure in the form of [i18n.Text.Encode]; empty in the entries of earlier releases
}

// NewRun returns the log entry that schedules an automation rule on the record on. Its id derives from the record, the rule and cause,
// which identifies the trigger, so the rule runs once for each. chain lists the rules whose edits led to this run; if the rule is among
// them, it would loop forever, so the entry records a failure.
func NewRun(rule *Rule, on record.ID, cause string, chain []string) Run {
	run := Run{ID: uuid.NewSHA1(on, []byte("rule\x00"+rule.Key+"\x00"+cause)), Rule: rule.Key, Label: rule.Label, Chain: chain}
	if slices.Contains(chain, rule.Key) {
		run.Failure = failureLoop
	}
	return run
}

// Completion returns the entry that completes a run on the record with the id on. failure says why the run was not carried out, or is
// empty on success.
func (r *Run) Completion(on record.ID, failure i18n.Text) Run {
	end := Run{
		ID: uuid.NewSHA1(on, []byte("done\x00"+r.ID.String())), Rule: r.Rule, Label: r.Label, Chain: r.Chain, Completes: r.ID,
	}
	if !failure.IsZero() {
		end.Failure, end.message = failure.String(), failure.Encode()
	}
	return end
}

// Mutation returns the mutation that appends the entry to a record's log.
func (r *Run) Mutation(on record.ID) record.Mutation {
	named := map[string]record.Value{itemRule: record.Text(r.Rule), itemLabel: record.Text(r.Label)}
	for name, text := range map[string]string{itemChain: strings.Join(r.Chain, " "), itemFailure: r.Failure, itemMessage: r.message} {
		if text != "" {
			named[name] = record.Text(text)
		}
	}
	if r.Completes != (record.ID{}) {
		named[itemDone] = record.Ref(r.Completes)
	}
	return record.Mutation{Op: record.OpAppend, Record: on, Field: Field, Item: r.ID, Value: record.Named(named)}
}

// DecodeRun decodes an entry of a record's log of automation rule runs.
func DecodeRun(id record.ID, value record.Value) Run {
	named := value.AsNamed()
	return Run{
		ID: id, Rule: named[itemRule].AsText(), Label: named[itemLabel].AsText(), Chain: strings.Fields(named[itemChain].AsText()),
		Completes: named[itemDone].AsRef(), Failure: named[itemFailure].AsText(), message: named[itemMessage].AsText(),
	}
}

// PendingRuns returns the runs of a record that are not completed yet, oldest first. Runs that were stopped as loops are not pending.
func PendingRuns(state *record.State) []Run {
	items := state.Fields[Field].Items
	if len(items) == 0 {
		return nil
	}
	var open []Run
	ended := map[record.ID]bool{}
	for i := range items {
		run := DecodeRun(items[i].ID, items[i].Value)
		if ended[run.Completes] = true; run.Completes == (record.ID{}) && run.Failure == "" {
			open = append(open, run)
		}
	}
	return slices.DeleteFunc(open, func(run Run) bool { return ended[run.ID] })
}

// Failures that the log stores. They are keys for [Run.FailureText], and keep the wording that released versions store.
const (
	failureLoop        = "It was about to run again because of what it had done itself, and was stopped."
	FailureRuleRemoved = "The rule was taken out of the configuration before it was carried out."
)

// FailureText returns why the run failed, or the empty text.
func (r *Run) FailureText() i18n.Text {
	switch r.Failure {
	case failureLoop:
		return i18n.T("automation.loopStopped", "The rule was stopped because its own actions would have triggered it again.")
	case FailureRuleRemoved:
		return i18n.T("automation.ruleRemoved", "The rule was removed from the configuration before it ran.")
	}
	return i18n.Decode(r.message, r.Failure)
}

// Time returns a run's place in time on a record: that of the edit which triggered it, or which triggered the first rule of its chain.
func Time(state *record.State, run record.ID) clock.Stamp {
	items := state.Fields[Field].Items
	at := slices.IndexFunc(items, func(item record.Item) bool { return item.ID == run })
	if at < 0 {
		return 0
	}
	triggered, _ := TriggerTime(state, items[at].Origin)
	return triggered
}

// TriggerTime reports whether a rule made an edit of a record, and returns the Time of its run. Any other edit has its own time.
func TriggerTime(state *record.State, edit record.Origin) (at clock.Stamp, byRule bool) {
	for _, item := range state.Fields[Field].Items {
		// A moved ticket's whole log has the edit that created it.
		if item.Edit != edit.Edit || edit.Author != (record.ID{}) || edit.Edit == state.Created.Edit {
			continue
		}
		run := DecodeRun(item.ID, item.Value).Completes
		isEarlier := func(other record.Item) bool { return other.ID == run && other.At < item.At }
		if slices.ContainsFunc(state.Fields[Field].Items, isEarlier) {
			return Time(state, run), true
		}
	}
	return edit.At, false
}
