package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// personalEntries are the lists whose entries are statements of their author, so nobody adds one under another name or date.
var personalEntries = []string{ticket.FieldRatings, governance.FieldReadings, governance.FieldAnswers}

// altersAttestation refuses an edit that overwrites what another person has attested: a rating, a control test, an audit finding, a
// risk decision or the proof of an access. An import may still complete the records that an import created.
func (d *Desk) altersAttestation(r record.Reader, author record.ID, action string, mutations []record.Mutation) (*record.Reason, error) {
	shelf := d.shelfOn(r)
	for i := range mutations {
		m := &mutations[i]
		state := shelf.One(m.Record)
		if state == nil || m.Op.Redacts() || action == ActionImport && state.Created.On != 0 {
			continue
		}
		forged := m.On != 0 || m.By != (record.ID{}) && m.By != author
		if forged && action != ActionImport && slices.Contains(personalEntries, m.Field) {
			return &record.Reason{Code: "not_author", Sentence: "This answer cannot be given in the name of another person."}, nil
		}
		if why := shelf.attestedByOther(state, author, m, action == ActionImport); why != "" {
			return &record.Reason{Code: string(fault.Forbidden), Sentence: why}, shelf.Err()
		}
	}
	return nil, shelf.Err()
}

// attestedByOther says why the author may not apply a mutation to a record, or "" if they may.
func (s *Shelf) attestedByOther(state *record.State, author record.ID, m *record.Mutation, imports bool) string {
	switch {
	case m.Field == ticket.FieldRatings && !mayRate(state, author):
		return "This ticket already has a rating. Only the requester can change it."
	case state.Kind == governance.KindEvidence && state.Created.Author != author:
		fields := []string{governance.FieldControl, governance.FieldResult, governance.FieldTestedOn, governance.FieldValidUntil}
		if overwrites(state, m, fields...) || s.hides(author, m) {
			return "Only the person who recorded this control test can change it. Record a new test instead."
		}
	case state.Kind == governance.KindFinding && state.Created.Author != author:
		audit := s.One(state.Ref(governance.FieldAudit))
		ownsAudit := audit != nil && audit.Ref(trait.FieldOwner) == author
		if !ownsAudit && (overwrites(state, m, governance.FieldAudit, governance.FieldGrade) || s.hides(author, m)) {
			return "Only the author of this finding or the owner of its audit can regrade, move or archive it."
		}
	case state.Kind == governance.KindRisk && state.Origin(trait.FieldStatus).Author != author:
		// Other edits of an accepted risk reopen the decision; see askedAgain.
		status := state.Text(trait.FieldStatus)
		decided := status == governance.Closed || status == governance.Accepted && imports
		if decided && overwrites(state, m, governance.FieldLikelihood, governance.FieldImpact, governance.FieldLoss, governance.FieldRate) {
			return "This risk was decided with its current score. Reopen it before you change the score."
		}
		if decided && status == governance.Accepted && overwrites(state, m, trait.FieldOwner, trait.FieldReviewOn, governance.FieldDecision) {
			return "This risk was accepted with its current owner, review date and reason. Reopen it before you change them."
		}
	case state.Kind == governance.KindGrant:
		for _, proof := range []string{governance.FieldGrantProof, governance.FieldRevokeProof} {
			if state.Text(proof) != "" && state.Origin(proof).Author != author && overwrites(state, m, proof) {
				return "Only the person who recorded this proof can change it. Add a note instead."
			}
		}
	}
	return ""
}

// mayRate allows the first rating, a correction by whoever entered it, and a new rating by the requester. Somebody who became the
// requester after the rating was given does not count.
func mayRate(state *record.State, author record.ID) bool {
	rating, given := ticket.RatingOn(state)
	if rating == nil || given.Author == author {
		return true
	}
	return state.Ref(trait.FieldCaller) == author && state.Origin(trait.FieldCaller).At <= given.At
}

// overwrites reports whether a mutation gives one of the fields a new value. Choosing between conflicting values does not.
func overwrites(state *record.State, m *record.Mutation, fields ...string) bool {
	return slices.ContainsFunc(append(slices.Clip(m.With), record.Pair{Field: m.Field, Value: m.Value}), func(pair record.Pair) bool {
		return slices.Contains(fields, pair.Field) && !has(state, pair) && !state.Shown(pair.Field).Equal(pair.Value)
	})
}

// hides reports whether a mutation archives a record although its author may not erase content.
func (s *Shelf) hides(author record.ID, m *record.Mutation) bool {
	if m.Op != record.OpArchive {
		return false
	}
	held, err := roles(s.from, author)
	return err != nil || !s.desk.rulebook().Policy.May(held, policy.RecordRedact).Allowed
}
