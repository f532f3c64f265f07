package site

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// FinishedView says that a record is evidence, and read-only until it is reopened.
type FinishedView struct {
	At time.Time `json:"at"`
	By *Ref      `json:"by" doc:"null if Holdfast finished it"`
	// FixedAt is set for a record that an earlier release has finished.
	FixedAt *time.Time `json:"fixedAt,omitempty" doc:"if its result was stored later: the time that the result shows"`
}

// storingDelay is how long the leader may take to store a result without that being worth a mention.
const storingDelay = 10 * time.Minute

// FinishedView returns who finished a final record and when, or nil for any other.
func (se *Services) FinishedView(state *record.State) *FinishedView {
	if !se.Desk.IsFinal(state) {
		return nil
	}
	by := state.Origin(trait.FieldStatus)
	view := &FinishedView{At: by.When().Time(), By: se.Ref(by.Author)}
	if stored := finishing.StoredAt(state); stored > by.When().Add(storingDelay) {
		view.FixedAt = new(stored.Time())
	}
	return view
}

// FinalResult returns the stored result of a final record, without the records that the reader does not have. It reports false if the
// record is not final, or its result is yet to be stored. Restricted records cannot be stored where outsiders read, so for their teams
// they are added as they are now.
func (r *ReadContext) FinalResult(ctx context.Context, state *record.State) (lines []finishing.Line, isStored bool) {
	if lines, isStored = finishing.LinesOf(state); !isStored || !r.Desk.IsFinal(state) {
		return nil, false
	}
	stored := make(map[record.ID]bool, len(lines))
	lines = slices.DeleteFunc(lines, func(line finishing.Line) bool {
		stored[line.Record] = true
		_, isPlaceholder, isKnown := lookUpRow(r.Services, line.Record)
		return isPlaceholder || !isKnown
	})
	if slices.ContainsFunc(r.Store.Spaces(), record.Space.IsRestricted) {
		_, withheld, err := presentResult(ctx, r, state)
		r.Cache.Fail(err)
		lines = append(lines, slices.DeleteFunc(withheld, func(line finishing.Line) bool { return stored[line.Record] })...)
	}
	return lines, true
}

// AsItStood returns the record of a line as the finished record shows it.
func (r *ReadContext) AsItStood(line finishing.Line) *record.State {
	present := cmp.Or(r.Cache.Get(line.Record), &record.State{ID: line.Record})
	past, err := r.Desk.AsOf(present, line.Version)
	r.Cache.Fail(err)
	return cmp.Or(past, present)
}

// PastSummary is RecordSummary for a record as it once stood.
func (se *Services) PastSummary(state *record.State) RecordSummary {
	view := se.RecordSummary(state.ID)
	kind, known := se.Kinds.Kind(state.Kind)
	if !known || view.Placeholder {
		return view
	}
	view.Title, view.Status = state.Text(kind.Title), state.Text(StateField(kind))
	if machine, hasWorkflow := se.Desk.Workflow(kind.Name); hasWorkflow {
		view.StatusLabel, view.StatusPhase = machine.Label(view.Status), string(machine.Phase(view.Status))
	}
	if field := se.Presenter(kind.Name).IconField; field != "" {
		view.Icon = se.choiceIcon(kind.Name, field, state.Text(field))
	}
	return view
}

// WhenFinished returns a context that reads other records as they stood when one became final, or r itself unless it is.
func (r *ReadContext) WhenFinished(state *record.State) *ReadContext {
	if !r.Desk.IsFinal(state) {
		return r
	}
	past := r.NewReadContext()
	past.Cache = r.Cache.WhenFinished(state)
	return past
}

// presentResult returns what a record shows now: the lines that all of its readers may know of, and the others.
func presentResult(ctx context.Context, r *ReadContext, state *record.State) (common, withheld []finishing.Line, err error) {
	lines, err := r.Presenter(state.Kind).Result(ctx, r, state)
	for _, line := range lines {
		row, _ := r.Tables.Row(line.Record)
		if line.Version = cmp.Or(row.Edited, clock.At(r.AsOf)); row.Space.IsRestricted() && row.Space.Team() != state.RestrictedTo() {
			withheld = append(withheld, line)
		} else {
			common = append(common, line)
		}
	}
	return common, withheld, cmp.Or(err, r.Cache.Err())
}

// resultDrafts returns the edits that store what a record shows now.
func resultDrafts(ctx context.Context, v *Services, state *record.State, author record.ID) (drafts []record.Draft, err error) {
	v.CatchUp(ctx)
	lines, _, err := presentResult(ctx, v.NewReadContext(), state)
	batch, idErr := v.Desk.NewID()
	parts, splitErr := finishing.Split(lines, batch)
	for i, part := range parts {
		drafts = append(drafts, record.Draft{
			Space: state.Space, Author: author, Action: desk.ActionStoreResult, Mutations: []record.Mutation{{
				Op: record.OpAppend, Record: state.ID, Field: trait.FieldFinalResults, Item: uuid.NewSHA1(batch, []byte(strconv.Itoa(i))),
				Value: part,
			}},
		})
	}
	return drafts, cmp.Or(err, idErr, splitErr)
}

// finalResultDrafts returns the edits that store the results of the records that drafts finish. They are saved together, so that a crash
// leaves both or neither. A phone's action is left to the leader, because every node that receives it would store one.
func finalResultDrafts(ctx context.Context, v *Services, drafts []record.Draft) (results []record.Draft, err error) {
	for _, draft := range drafts {
		for _, m := range draft.Mutations {
			if m.Op != record.OpTransition || draft.Client != nil {
				continue
			}
			row, _ := v.Tables.Row(m.Record)
			if v.Presenter(row.Kind).Result == nil || !v.Desk.IsFinalStatus(row.Kind, m.Value.AsText()) {
				continue
			}
			state, err := v.Desk.Find("api.finish", m.Record)
			if err != nil {
				return nil, err
			}
			if !v.Desk.IsFinal(state) {
				own, err := resultDrafts(ctx, v, state, draft.Author)
				if err != nil {
					return nil, err
				}
				results = append(results, own...)
			}
		}
	}
	return results, nil
}

// KindsWithResults returns the kinds whose records store a result when they are finished.
func (se *Services) KindsWithResults() []string {
	return slices.DeleteFunc(se.Kinds.Having(trait.Finishable), func(kind string) bool { return se.Presenter(kind).Result == nil })
}

// MissingResultDrafts returns the system edits that store the results of the records which a date, a phone or an earlier release has
// finished.
func MissingResultDrafts(ctx context.Context, v *Services) (drafts []record.Draft, err error) {
	records := v.Desk.Records()
	for _, kind := range v.KindsWithResults() {
		for _, state := range records.Find(kind, map[string][]string{query.FacetPhase: {string(workflow.Closed)}}) {
			if !v.Desk.IsFinal(state) || state.Pending > 0 || state.IsInTransit() || finishing.StoredAt(state) != 0 {
				continue
			}
			own, err := resultDrafts(ctx, v, state, record.ID{})
			if err != nil {
				return nil, err
			}
			drafts = append(drafts, own...)
		}
	}
	return drafts, records.Err()
}
