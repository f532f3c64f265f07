package service

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/service/sla"
)

// reviewPath says how a workflow reviews a published article.
type reviewPath struct {
	status        string
	isApproval    bool // only certain roles or approvers publish
	hasTransition bool // one leads from Published to status
}

// reviewPathOf reads the review path from an article's workflow.
func reviewPathOf(d *desk.Desk, article *record.State) reviewPath {
	path := reviewPath{status: knowledge.Review}
	machine, found := d.WorkflowOf(article)
	if !found {
		return path
	}
	for _, state := range machine.States() {
		if _, _, asks := machine.Decision(state.Key); asks && state.Key != knowledge.Published && state.Phase != workflow.Closed {
			path.status, path.isApproval = state.Key, true
			if state.Key != machine.Initial() {
				break
			}
		}
	}
	path.hasTransition = machine.Allowed(knowledge.Published, path.status) == nil
	return path
}

// reopenApproval sends a submitted draft to its approvers in a workflow that has no way back from Published.
func reopenApproval(c *desk.EffectContext) []record.Mutation {
	if c.State.Kind != knowledge.Article || c.Edit.Action != actionSubmit || statusAfter(c) != knowledge.Published ||
		!c.Edited[knowledge.FieldStaysPublished].AsFlag() || len(c.Edited) > 1 {
		return nil
	}
	if path := reviewPathOf(c.Desk, c.State); path.isApproval {
		return []record.Mutation{transition(c.State, path.status)}
	}
	return nil
}

// Reviewers returns who is asked to review an article: its owner if they can publish it, and otherwise everybody who can, but never the
// person who submitted it. It returns nobody if the article is not in review, or if an approval round asks its own approvers.
func Reviewers(d *desk.Desk, article *record.State) []record.ID {
	if article.Kind != knowledge.Article || article.Archived {
		return nil
	}
	machine, found := d.WorkflowOf(article)
	status := article.Text(knowledge.FieldStatus)
	if !found || status == machine.Initial() || status != reviewPathOf(d, article).status ||
		len(approvals.Predicted(d, article).Refs(trait.FieldDeciders)) > 0 {
		return nil
	}
	publish, _, isRestricted := machine.Decision(status)
	for _, role := range d.Rulebook().Policy.Roles() {
		if !isRestricted && d.Rulebook().Policy.May([]string{role.Key}, policy.ArticlePublish).Allowed {
			publish.Roles = append(publish.Roles, role.Key)
		}
	}
	submitter := article.Origin(knowledge.FieldStatus).Author
	people := slices.DeleteFunc(d.DirectApprovers(publish), func(person record.ID) bool { return person == submitter })
	if owner := article.Ref(trait.FieldOwner); slices.Contains(people, owner) {
		return []record.ID{owner}
	}
	return people
}

// InReview returns the articles that wait for a review.
func InReview(d *desk.Desk) []record.ID {
	status := reviewPathOf(d, &record.State{Kind: knowledge.Article}).status
	return d.Having(knowledge.Article, map[string][]string{knowledge.FieldStatus: {status}})
}

// ReturnedTo returns who submitted an article whose review has sent it back to Draft, and the zero id for any other record.
func ReturnedTo(d *desk.Desk, article *record.State) (submitter record.ID) {
	returned := article.Origin(knowledge.FieldStatus)
	if article.Kind != knowledge.Article || article.Text(knowledge.FieldStatus) != knowledge.Draft || returned == article.Created {
		return record.ID{}
	}
	rows, _ := d.History(article.ID)
	review := reviewPathOf(d, article).status
	for _, row := range rows {
		switch {
		case row.Field != knowledge.FieldStatus || row.Result == record.Parked:
		case row.To.AsText() == review:
			submitter = row.Author
		case row.Edit == returned.Edit && row.From.AsText() == review:
			return submitter
		}
	}
	return record.ID{}
}

// firstReviewMonths is the time from an article's creation to its first review.
const firstReviewMonths = 12

// ownerAndReviewDate returns the defaults of a new article.
func ownerAndReviewDate(d *desk.Desk, author desk.Actor) map[string]record.Value {
	zone := d.ZoneOf(record.SiteSpace(author.Site))
	due := sla.DateOf(d.Now().In(zone)).AddMonths(firstReviewMonths)
	return map[string]record.Value{
		trait.FieldOwner: record.Ref(author.Person), knowledge.FieldReviewOn: record.Instant(clock.At(due.Stored(zone))),
	}
}
