package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/form"
	"holdfast/backend/site"
)

const phoneApprovalsMax = 100

// PhoneApprovals lists the records of any kind that await the user's approval, earliest deadline first.
type PhoneApprovals struct {
	Approvals []PhoneApproval `json:"approvals"`
	Omitted   int             `json:"omitted" doc:"the number of further pending approvals"`
}

// PhoneApproval is a pending approval with everything that the approver decides on.
type PhoneApproval struct {
	site.PendingApproval
	Seen      SeenApproval   `json:"seen" doc:"send it back with the vote"`
	Requester string         `json:"requester,omitempty"`
	Cost      string         `json:"cost,omitempty" doc:"the total price of a request from a form"`
	Facts     []ApprovalFact `json:"facts"`
	Texts     []ApprovalFact `json:"texts" doc:"such as a form's answers or a change's plans; the values are sanitised HTML"`
	Files     []ApprovalFile `json:"files"`
}

// ApprovalFact is a field of a record under approval, in the reader's language and the site's time zone.
type ApprovalFact struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

// ApprovalFile is an attachment of a record under approval.
type ApprovalFile struct {
	Name    string `json:"name"`
	Picture string `json:"picture,omitempty" doc:"the path of its content, if it is a picture"`
}

// ListPhoneApprovals returns the user's pending approvals.
func ListPhoneApprovals(ctx context.Context, v *site.Services) (PhoneApprovals, error) {
	pending, err := v.PendingApprovals()
	if err != nil {
		return PhoneApprovals{}, err
	}
	r := v.NewReadContext()
	localizer := site.Localizer{Locale: site.RequestLocale(ctx), Location: r.ZoneOfSite(r.Actor.Site)}
	list := PhoneApprovals{Approvals: []PhoneApproval{}, Omitted: max(len(pending.Records)-phoneApprovalsMax, 0)}
	for _, one := range pending.Records[:len(pending.Records)-list.Omitted] {
		state, err := r.FindAny(ctx, one.Record.ID)
		if err != nil {
			return list, err
		}
		// The round and the texts must come from the same version of the record.
		if round := v.ApprovalView(state); round != nil && round.May {
			one.Approval = *round
			list.Approvals = append(list.Approvals, phoneApproval(v, state, one, localizer))
		}
	}
	return list, r.Cache.Err()
}

// phoneApproval describes a record for its approver.
func phoneApproval(v *site.Services, state *record.State, pending site.PendingApproval, localizer site.Localizer) PhoneApproval {
	view := PhoneApproval{
		PendingApproval: pending, Seen: seenApproval(v, state, &pending.Approval), Files: []ApprovalFile{},
		Requester: cmp.Or(
			v.Desk.NameOf(state.Ref(trait.FieldCaller)), state.Text(trait.FieldCallerName), v.Desk.NameOf(state.Created.Author),
		),
	}
	answers := v.Desk.FormOf(state)
	if answers != nil && answers.Price != (form.Price{}) && answers.IsDescribedBy(state.Text(trait.FieldDescription)) {
		view.Cost = answers.Price.Display(localizer.Locale, answers.Currency())
	}
	view.Facts, view.Texts = approvalFacts(v, state, localizer)
	for _, file := range attachment.Of(state) {
		entry := ApprovalFile{Name: file.Name}
		if attachment.IsSafeImage(file.Media) {
			entry.Picture = attachment.Path(state.ID, file.ID)
		}
		view.Files = append(view.Files, entry)
	}
	return view
}

// approvalFacts returns the filled fields that an approver needs, split into short values and long texts.
func approvalFacts(v *site.Services, state *record.State, localizer site.Localizer) (facts, texts []ApprovalFact) {
	facts, texts = []ApprovalFact{}, []ApprovalFact{}
	kind, _ := v.Kinds.Kind(state.Kind) // only a known kind awaits approval
	for _, field := range v.RecordView(state).Fields {
		definition, _ := kind.Field(field.Name)
		if field.Display == "" || field.Value == false || !concernsApprover(definition) {
			continue
		}
		label := localizer.Term(field.Label)
		if definition.Type == record.TypeMarkdown {
			text := v.Desk.FormOf(state).Display(state.Text(field.Name), localizer.Locale)
			texts = append(texts, ApprovalFact{label, v.RenderMarkdown(text)})
		} else {
			facts = append(facts, ApprovalFact{label, formatFact(v, state, definition, field.Display, localizer)})
		}
	}
	return facts, texts
}

// concernsApprover reports whether a field is under approval, describes the record, or names its subject, as the person and the right of
// an access grant do. It leaves out what the other parts of a PhoneApproval show.
func concernsApprover(field record.Definition) bool {
	if field.Type == record.TypeEntry || slices.Contains([]string{trait.FieldTitle, trait.FieldForm, trait.FieldCaller}, field.Name) {
		return false
	}
	return field.Judged || field.Name == trait.FieldDescription || field.Required && field.Type == record.TypeRef
}

// formatFact returns the value of a filled field for the reader. display is its untranslated text.
func formatFact(v *site.Services, state *record.State, field record.Definition, display string, localizer site.Localizer) string {
	switch {
	case field.Day:
		return localizer.StoredDate(state.Time(field.Name))
	case field.Type == record.TypeInstant:
		return localizer.DateTime(state.Time(field.Name))
	case field.Type == record.TypeMoney:
		return v.AmountOf(state, field.Name).Format(localizer.Locale)
	case field.Type == record.TypeFlag:
		return localizer.Text(i18n.T("api.yes", "Yes"))
	case field.Type == record.TypeChoice:
		return localizer.Term(display)
	}
	return display
}
