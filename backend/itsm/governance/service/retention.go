package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// erasuresPerBatch is how many erasures are decided before the leader checks again that they are still wanted.
const erasuresPerBatch = 500

// runsUnattended reports whether a retention rule is as it was when somebody turned unattended runs on, and they still may.
func runsUnattended(records *desk.RecordCache, rule *record.State) bool {
	approval := rule.Origin(governance.FieldUnattended)
	return rule.Text(governance.FieldUnattended) == governance.RetentionSettings(rule) && !rule.Archived &&
		rule.Origin(record.FieldArchived).At <= approval.At && mayRunUnattended(records, approval.Author)
}

// setUnattended turns a rule's unattended runs on for the settings that the actor saw, or off if those are empty, and adds a note.
func setUnattended(ctx context.Context, d *desk.Desk, actor desk.Actor, rule *record.State, settings string, locale i18n.Locale) error {
	text := i18n.T("governance.unattendedTurnedOn", "Unattended runs were turned on.")
	if settings == "" {
		text = i18n.T("governance.unattendedTurnedOff", "Unattended runs were turned off.")
	}
	note, err := noteOn(d, rule, locale.Text(text))
	if err == nil {
		set := rule.SetMutation(governance.FieldUnattended, record.Text(settings))
		_, err = d.Edit(ctx, actor, desk.Intent{Record: rule.ID, Mutations: []record.Mutation{set, note}})
	}
	return err
}

func noteOn(d *desk.Desk, state *record.State, text string) (record.Mutation, error) {
	item, err := d.NewID()
	entry := record.Named(map[string]record.Value{trait.ItemText: record.Text(text)})
	return record.Mutation{Op: record.OpAppend, Record: state.ID, Field: trait.FieldNotes, Item: item, Value: entry}, err
}

// RunRetention applies the retention rules that run unattended.
func (w *PrivacyWork) RunRetention(ctx context.Context) (err error) {
	records := w.Desk.CommittedRecords()
	for _, rule := range records.Find(governance.KindRetention, nil) {
		if runsUnattended(records, rule) {
			apply := func() (governance.PrivacyProgress, error) {
				return governance.PrivacyProgress{}, w.applyRule(ctx, rule)
			}
			err = errors.Join(err, w.attempt(ctx, rule, rule.Origin(governance.FieldUnattended).Edit.String(), apply))
		}
	}
	return errors.Join(err, records.Err())
}

func (w *PrivacyWork) applyRule(ctx context.Context, rule *record.State) error {
	matches, err := w.Find(ctx, rule)
	if err != nil || len(matches) == 0 {
		return err
	}
	statuses := map[record.ID]string{} // to spare the records that are reopened during the run
	for _, id := range recordsOf(matches) {
		statuses[id] = usageOf(w.Desk.CommittedRecords().Get(id))
	}
	var failure error
	proposed := map[record.ID]bool{}
	why := i18n.T("governance.unattendedReason", "Retention rule “{{.rule}}”", "rule", rule.Text(trait.FieldTitle)).String()
	for batch := range slices.Chunk(matches, erasuresPerBatch) {
		records := w.Desk.CommittedRecords()
		if now := records.Get(rule.ID); now == nil || !runsUnattended(records, now) ||
			governance.RetentionSettings(now) != governance.RetentionSettings(rule) {
			break
		}
		batch = matchesWhere(batch, func(m governance.PrivacyMatch) bool { return statuses[m.Record] == usageOf(records.Get(m.Record)) })
		err := w.erase(ctx, batch, why)
		if errors.Is(err, errNotCommitted) { // further batches would only queue up behind this one
			return err
		}
		failure = cmp.Or(failure, err)
		for _, match := range batch {
			proposed[match.Key()] = true
		}
	}
	return w.logRun(ctx, rule, proposed, failure)
}

// usageOf returns a text that changes when a record, which may be nil, comes back into use.
func usageOf(state *record.State) string {
	state = cmp.Or(state, &record.State{})
	return fmt.Sprint(state.Origin(trait.FieldStatus).Edit, state.Origin(identity.FieldActive).Edit)
}

// logRun notes on the rule how many of the matches with the proposed keys are gone. If any are left, it returns an unerasedRecords with
// the failure of the run, which may be nil.
func (w *PrivacyWork) logRun(ctx context.Context, rule *record.State, proposed map[record.ID]bool, failure error) error {
	found, err := w.Find(ctx, rule)
	if err != nil {
		return err
	}
	left := matchesWhere(found, func(m governance.PrivacyMatch) bool { return proposed[m.Key()] })
	for _, match := range left {
		delete(proposed, match.Key())
	}
	if len(left) > 0 {
		unrestricted := recordsOf(matchesWhere(left, func(m governance.PrivacyMatch) bool { return m.Team == record.ID{} }))
		failure = &unerasedRecords{cmp.Or(failure, error(errNotCommitted)), len(recordsOf(left)), unrestricted}
	}
	if len(proposed) == 0 {
		return failure
	}
	text := i18n.T(
		"governance.unattendedNote", "Texts and files erased permanently in an unattended run: {{.erased}}", "erased", len(proposed),
	)
	note, err := noteOn(w.Desk, rule, text.String())
	if err == nil {
		err = w.edit(ctx, rule, note)
	}
	return cmp.Or(failure, err)
}

// unerasedRecords is the failure of a run that has erased everything but some records.
type unerasedRecords struct {
	error
	count        int
	unrestricted []record.ID
}

func (e *unerasedRecords) Unwrap() error { return e.error }
