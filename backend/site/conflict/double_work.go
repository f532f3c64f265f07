package conflict

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// DoubleWork is something that people did twice because they could not see each other's edits.
type DoubleWork struct {
	ID       string               `json:"id"`
	Type     string               `json:"type" doc:"such as renewal, email_address, technician, licence_seat, stock or major_incident"`
	Sentence i18n.Text            `json:"sentence" doc:"who did what, and how to correct it"`
	Records  []site.RecordSummary `json:"records"`
	People   []site.Ref           `json:"people" doc:"who did the work"`
	Mine     bool                 `json:"mine"`

	Refusal   i18n.Text `json:"refusal,omitzero" doc:"why the reader cannot accept it"`
	Escalated bool      `json:"escalated,omitempty" doc:"it has been open for a day, and has passed to the reader"`

	Finding doublework.Finding `json:"-"`
}

// Includes reports whether a history row comes from one of the competing actions, whose edits in several spaces are saved together.
func (w *DoubleWork) Includes(row record.Change) bool {
	return slices.ContainsFunc(w.Finding.Claims, func(claim doublework.Claim) bool {
		return claim.Author == row.Author && claim.At.Time().Sub(row.At.Time()).Abs() < time.Second
	})
}

// FindDoubleWork returns the findings of which the reader may see every record.
func FindDoubleWork(v *Reviewer) ([]DoubleWork, error) {
	views, records, now := []DoubleWork{}, v.Desk.Records(), v.Now()
	isHidden := func(id record.ID) bool { return records.Get(id) == nil || records.Get(id).IsPlaceholder() }
	err := v.EachDoubleWork(func(rule *doublework.Rule, finding doublework.Finding) {
		if slices.ContainsFunc(finding.Records(), isHidden) {
			return
		}
		if view := doubleWorkView(v, records, rule, finding); !view.Sentence.IsZero() {
			view.Escalated = partiesToDoubleWork(records, &view).deliveryAt(v, records, now).IsEscalated
			views = append(views, view)
		}
	})
	return views, cmp.Or(err, records.Err())
}

func doubleWorkView(v *Reviewer, records *desk.RecordCache, rule *doublework.Rule, finding doublework.Finding) DoubleWork {
	view := DoubleWork{ID: finding.ID, Type: rule.Name, Mine: slices.Contains(finding.People(), v.Actor.Person), Finding: finding}
	for _, id := range finding.Records() {
		view.Records = append(view.Records, v.RecordSummary(id))
	}
	var names []i18n.Text
	for _, id := range finding.People() {
		person := v.Ref(id)
		view.People, names = append(view.People, *person), append(names, i18n.Verbatim(person.Title))
	}
	if _, err := finding.AcceptDrafts(v.Desk, v.Actor); fault.Is(err, fault.Forbidden) {
		view.Refusal = fault.MessageOf(err)
	}
	view.Sentence = rule.Describe(records, finding.Claims, i18n.And(names...))
	return view
}

// DoubleWorkList lists the double work that is neither corrected nor accepted.
type DoubleWorkList struct {
	DoubleWork []DoubleWork `json:"doubleWork"`
}

// AcceptDoubleWork marks a finding as intended. It fails with fault.NotFound if the reader has no such finding.
func AcceptDoubleWork(ctx context.Context, r *Reviewer, finding string) (DoubleWorkList, error) {
	found, err := FindDoubleWork(r)
	at := slices.IndexFunc(found, func(w DoubleWork) bool { return w.ID == finding })
	if at < 0 {
		message := i18n.T("api.doubleWorkGone", "This duplicate work has been resolved or has changed. Check the sync conflicts again.")
		return DoubleWorkList{}, cmp.Or[error](err, fault.New(fault.NotFound, "api.acceptDoubleWork", message))
	}
	err = found[at].Finding.Accept(ctx, r.Desk, r.Actor)
	return DoubleWorkList{slices.Delete(found, at, at+1)}, err
}
