package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/knowledge"
)

// completeEdit adds what an edit means for the draft, on its author's device. A transition to Published carries the draft's text, so that
// it publishes what its author saw, whatever reaches the leader first.
func completeEdit(d *desk.Desk, article *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error) {
	edited := desk.ValuesSetBy(mutations)[article.ID]
	status := edited[knowledge.FieldStatus].AsText()
	if status == knowledge.Published && knowledge.HasDraft(article) &&
		!slices.Contains([]string{desk.ActionUndo, approvals.ActionAdvance, actionDiscard}, action) {
		if err := checkDraftIsSettled(d, article, mutations); err != nil {
			return nil, err
		}
		mutations = slices.Concat(mutations, slices.DeleteFunc(publishing(article), func(m record.Mutation) bool {
			return sets(edited, m.Field, knowledge.DraftOf[m.Field])
		}))
	}
	for _, field := range knowledge.DraftedFields { // a draft without edits must not bring an earlier text back
		draft := knowledge.DraftOf[field]
		if sets(edited, field) && !sets(edited, draft) && len(article.Fields[draft].Values) == 1 &&
			article.Shown(draft).Equal(article.Shown(field)) {
			mutations = append(slices.Clip(mutations), knowledge.Write(article, draft, edited[field]))
		}
	}
	if status == "" {
		return mutations, nil
	}
	stays := staysPublished(d, article, action, status, edited)
	return slices.Concat(mutations, markStaying(article, stays)), nil
}

// checkDraftIsSettled refuses to publish a draft that has a sync conflict, or that has changed since the page showed it.
func checkDraftIsSettled(d *desk.Desk, article *record.State, mutations []record.Mutation) error {
	if knowledge.HasDraftConflict(article) {
		return errDraftConflict
	}
	for _, m := range mutations {
		if m.Op == record.OpTransition && len(m.Base) > 0 && !m.Base.Equal(approvals.SubjectVersion(d, article)) {
			return errDraftChanged
		}
	}
	return nil
}

// sets reports whether an edit sets any of the fields.
func sets(edited map[string]record.Value, fields ...string) bool {
	return slices.ContainsFunc(fields, func(field string) bool { _, found := edited[field]; return found })
}

// staysPublished reports whether readers keep an article that has another status than Published after an edit. They do from the start of
// a second review until it is retired, unless somebody bypasses the draft: nobody has reviewed that text.
func staysPublished(d *desk.Desk, before *record.State, action, status string, edited map[string]record.Value) bool {
	isRewritten := slices.ContainsFunc(knowledge.DraftedFields, func(field string) bool {
		return sets(edited, field) && !edited[field].Equal(before.Shown(field))
	})
	switch {
	case status == knowledge.Published, d.Phase(knowledge.Article, status) == string(workflow.Closed), isRewritten:
		return false
	case before.Text(knowledge.FieldStatus) != knowledge.Published:
		return before.Shown(knowledge.FieldStaysPublished).AsFlag()
	case action == desk.ActionUndo: // only a publication that ended a second review has cleared the mark
		return before.Origin(knowledge.FieldStaysPublished).Edit == before.Origin(knowledge.FieldStatus).Edit
	}
	return status == reviewPathOf(d, before).status
}

// markStaying returns the mutation that stores the result of staysPublished, if one is needed.
func markStaying(article *record.State, stays bool) []record.Mutation {
	const field = knowledge.FieldStaysPublished
	if article.Shown(field).AsFlag() == stays && len(article.Fields[field].Values) <= 1 {
		return nil
	}
	return []record.Mutation{article.SetMutation(field, record.Flag(stays))}
}

// statusAfter returns an article's status after an edit and the transitions that the leader has derived from it.
func statusAfter(c *desk.EffectContext) string {
	if derived := desk.ValuesSetBy(c.Derived)[c.State.ID][knowledge.FieldStatus]; len(derived) > 0 {
		return derived.AsText()
	}
	return c.State.Text(knowledge.FieldStatus)
}

// maintainVersions keeps an article's published version and draft in step after any edit. It overrules what the edit itself says about
// staying published, so that nobody can publish by that mark.
func maintainVersions(c *desk.EffectContext) []record.Mutation {
	article := c.State
	if article.Kind != knowledge.Article {
		return nil
	}
	before, err := c.Reader.Committed(article.ID)
	if err != nil || before == nil {
		return markStaying(article, false)
	}
	status := statusAfter(c)
	derived := markStaying(article, staysPublished(c.Desk, before, c.Edit.Action, status, c.Edited))
	switch {
	case status != knowledge.Published || before.Text(knowledge.FieldStatus) == status:
	case article.Text(knowledge.FieldStatus) != status && knowledge.HasDraft(article): // the votes were on exactly this draft
		return append(derived, publishing(article)...)
	case !knowledge.IsPublished(before) && c.Edit.Action != desk.ActionImport:
		derived = append(derived, markPublication(article, c.Edited)...)
	}
	return append(derived, followDirectEdit(c, before)...)
}
