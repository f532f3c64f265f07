package configedit

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// AutomationReview lists the rules, recurrences and connections that may change protected facts.
type AutomationReview struct {
	Items      []ReviewedAutomation `json:"items"`
	MayConfirm bool                 `json:"mayConfirm"`
}

// ReviewedAutomation is one rule, recurrence or connection, with the person who is responsible for it.
type ReviewedAutomation struct {
	Key         string               `json:"key" doc:"identifies it with its present settings"`
	Label       string               `json:"label"`
	Type        i18n.Text            `json:"type" doc:"what it is, such as a rule or a mailbox"`
	File        string               `json:"file,omitempty" doc:"the configuration file that defines it"`
	Record      *site.Ref            `json:"record,omitempty" doc:"the record that defines it"`
	Addresses   []string             `json:"addresses,omitempty" doc:"an approver's email addresses and login; only for administrators"`
	Responsible *site.Ref            `json:"responsible,omitempty"`
	Facts       []desk.ProtectedFact `json:"facts"`
	NeedsReview bool                 `json:"needsReview" doc:"it is not confirmed, and no active administrator is responsible for it"`
	ConfirmedBy *site.Ref            `json:"confirmedBy,omitempty"`
	ConfirmedAt *time.Time           `json:"confirmedAt,omitempty"`
}

type ConfirmAutomationInputBody struct {
	Key      string `json:"key"`
	Withdraw bool   `json:"withdraw,omitempty" doc:"ends its confirmation instead"`
}

// ConfirmAutomation lets a writer change protected facts, or withdraws that.
func ConfirmAutomation(ctx context.Context, r *Editor, in *ConfirmAutomationInputBody) (AutomationReview, error) {
	if err := r.Desk.ConfirmWriter(ctx, r.Actor, in.Key, in.Withdraw); err != nil {
		return AutomationReview{}, err
	}
	return ReviewAutomation(ctx, r)
}

// ReviewAutomation lists the automated writers, first those that need a review.
func ReviewAutomation(_ context.Context, r *Editor) (AutomationReview, error) {
	records := r.Desk.Records()
	isAdministrator := func(person record.ID) bool { return r.Desk.IsAdministrator(r.Desk.Views(), person) }
	review := AutomationReview{Items: []ReviewedAutomation{}, MayConfirm: isAdministrator(r.Actor.Person)}
	var settled []ReviewedAutomation
	for _, writer := range desk.AutomatedWriters(records) {
		item := ReviewedAutomation{
			Key: writer.Key, Label: writer.Label, File: writer.File, Record: r.Ref(writer.Record), Responsible: r.Ref(writer.Person),
			Facts: writer.Facts, Type: i18n.T("api.reviewedRule", "Rule"),
		}
		if state := records.Get(writer.Record); state != nil {
			kind, _ := r.Kinds.Kind(state.Kind)
			item.Type = i18n.Term(kind.Label)
			if state.Kind == identity.Person && review.MayConfirm {
				item.Addresses = addressesOfApprover(state)
			}
		}
		if confirmation, isConfirmed := writer.Confirmation(records); isConfirmed {
			item.ConfirmedBy, item.ConfirmedAt = r.Ref(confirmation.Author), new(confirmation.When().Time())
		} else {
			isApprover := item.Record != nil && item.Record.Kind == identity.Person
			item.NeedsReview = isApprover || writer.Person != record.ID{} && !isAdministrator(writer.Person)
		}
		if item.NeedsReview {
			review.Items = append(review.Items, item)
		} else {
			settled = append(settled, item)
		}
	}
	review.Items = append(review.Items, settled...)
	return review, records.Err()
}

func addressesOfApprover(person *record.State) []string {
	all := append([]string{person.Text(identity.FieldEmail)}, person.Texts(identity.FieldOtherEmails)...)
	return slices.DeleteFunc(append(all, person.Text(identity.FieldLogin)), func(address string) bool { return address == "" })
}

// AutomationChecks tells administrators of the rules and integrations that wait for their review.
func AutomationChecks(ctx context.Context, r *Editor) []site.Check {
	if !r.Desk.IsAdministrator(r.Desk.Views(), r.Actor.Person) {
		return nil
	}
	review, _ := ReviewAutomation(ctx, r) // an unreadable record must not fail the page that reports damage
	waiting := len(slices.DeleteFunc(review.Items, func(item ReviewedAutomation) bool { return !item.NeedsReview }))
	if waiting == 0 {
		return nil
	}
	return []site.Check{{Name: "automation_review", Count: waiting, Sentence: i18n.T(
		"api.checkAutomationReview",
		"Rules, integrations or approvers that wait for an administrator’s review: {{.count}}. Open Configuration → Automation review.",
		"count", waiting,
	)}}
}
