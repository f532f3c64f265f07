package approvals

import (
	"maps"
	"slices"
	"strings"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// withPredictedRound returns a record with the approval round that the leader will start once it has the tentative edits, so that people
// can vote in it while no node is reachable. If the leader starts another round, their votes are parked. It returns state itself if no
// round is predicted.
func withPredictedRound(d *desk.Desk, state *record.State) *record.State {
	if state.Pending == 0 || !d.HasApprovals(state) {
		return state
	}
	request, approve := editRequestingApproval(d, state)
	if request == nil || request.Action == desk.ActionImport {
		return state
	}
	round := newRound(d, d.Views(), request, state, approval.CurrentRound(state), approve)
	if len(round.Groups) == 0 || approval.RoundByID(state, round.ID) != nil {
		return state
	}
	return withRound(state, &round, request)
}

// withRound returns a copy of a record with round appended to its approval rounds, attributed to the edit request. It saves nothing.
func withRound(state *record.State, round *approval.Round, request *record.Edit) *record.State {
	predicted := *state
	predicted.Fields = maps.Clone(state.Fields)
	rounds := state.Fields[trait.FieldApprovals]
	origin := record.Origin{Edit: request.ID, Author: request.Author, At: request.Time}
	rounds.Items = append(slices.Clip(rounds.Items), record.Item{Origin: origin, ID: round.ID, Value: round.Encode()})
	predicted.Fields[trait.FieldApprovals] = rounds
	return &predicted
}

// predictedSubjectVersion returns the version of a record to store with a vote in an approval round that the leader has not started yet:
// the edits behind the fields under approval (SubjectVersion), and the record's tentative edits. The leader uses it to reject the vote if
// it commits other edits to those fields first. It is nil if there are no such fields.
func predictedSubjectVersion(d *desk.Desk, state *record.State) record.Value {
	version := SubjectVersion(d, state).AsNamed()
	if len(version) == 0 {
		return nil
	}
	var ids []string
	for _, edit := range d.TentativeEdits(state.ID) {
		ids = append(ids, edit.ID.String())
	}
	version[desk.VersionTentative] = record.Text(strings.Join(ids, " "))
	return record.Named(version)
}

// missedSubjectEdit reports whether a vote was cast without knowledge of an edit to a field under approval. Only votes cast before the
// leader started their round record what the voter saw, so it is false for all others.
func missedSubjectEdit(d *desk.Desk, state *record.State, vote *record.Mutation) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	return known && len(desk.UnseenFields(kind, state, record.EditID{}, vote)) > 0
}

// Predicted returns a record with the approval round and the pending approvers that the leader will derive from its tentative edits. It
// returns state itself if there is nothing to predict, and never modifies it. The result must not be used to build an edit.
func Predicted(d *desk.Desk, state *record.State) *record.State {
	if state.Pending == 0 || !d.HasApprovals(state) {
		return state
	}
	predicted := *withPredictedRound(d, state)
	round := approval.CurrentRound(&predicted)
	if round == nil {
		return state
	}
	deciders := state.Fields[trait.FieldDeciders]
	deciders.Elements = nil
	if result := approval.Tally(round, approval.VotesOn(state)); result.Outcome == approval.Waiting && d.AwaitsApproval(state) {
		for _, person := range pendingVoters(d, d.Views(), state, round, &result) {
			deciders.Elements = append(deciders.Elements, record.Element{Value: record.Ref(person)})
		}
	}
	predicted.Fields = maps.Clone(predicted.Fields)
	predicted.Fields[trait.FieldDeciders] = deciders
	return &predicted
}

// Unrouted returns the records that await approval in a round that the leader has not started yet, so that no list names their approvers.
// Its cost grows with the number of records that have tentative edits and await approval, not with the number of all records.
func Unrouted(d *desk.Desk) []record.ID {
	var unrouted []record.ID
	for _, kind := range d.Kinds() {
		if !kind.Has(trait.HasApprovals) {
			continue
		}
		statuses := decisionStates(d, kind.Name)
		if len(statuses) == 0 {
			continue
		}
		wanted := map[string][]string{query.FacetKind: {kind.Name}, query.FacetMark: {query.MarkPending}, trait.FieldStatus: statuses}
		for _, id := range d.Having(kind.Name, wanted) {
			if state, err := d.Store().View(id); err == nil && state != nil && withPredictedRound(d, state) != state {
				unrouted = append(unrouted, id)
			}
		}
	}
	return unrouted
}

// editRequestingApproval returns the last tentative edit for which the leader will start an approval round: one that moves the record
// into a state that awaits approval, changes a field under approval in such a state, or creates a form request. approve is the transition
// that an approval would take. request is nil if there is no such edit, or if the record is shown as not submitted.
func editRequestingApproval(d *desk.Desk, state *record.State) (request *record.Edit, approve workflow.Transition) {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow {
		return nil, approve
	}
	statusOf := func(s *record.State) string { return s.Shown(trait.FieldStatus).AsText() }
	if _, _, asks := machine.Decision(statusOf(state)); !asks && statusOf(state) == machine.Initial() {
		return nil, approve
	}
	before, err := d.Store().Committed(state.ID)
	if err != nil {
		return nil, approve
	}
	for _, edit := range d.TentativeEdits(state.ID) {
		after := record.Fold(state.ID, before, []*record.Edit{edit})
		if after == nil {
			continue
		}
		if before == nil {
			before = &record.State{}
			if to := automaticSubmission(d, machine, after); to != "" {
				after.Fields[trait.FieldStatus] = record.Field{Rule: record.RuleState, Values: []record.Held{{Value: record.Text(to)}}}
			}
		}
		step, _, asks := machine.Decision(statusOf(after))
		if asks && (statusOf(after) != statusOf(before) || subjectDiffers(kind, before, after)) {
			request, approve = edit, step
		}
		before = after
	}
	return request, approve
}
