package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// phonePagesMax bounds the download during an alert storm.
const phonePagesMax = 50

// PhonePages lists the user's open pages, newest incident first.
type PhonePages struct {
	Pages   []PhonePage `json:"pages"`
	Omitted int         `json:"omitted" doc:"the number of further open pages"`
}

// PhonePage is an open page with the facts of its incident.
type PhonePage struct {
	OpenPage
	Priority        string `json:"priority"`
	PriorityLabel   string `json:"priorityLabel"`
	DescriptionHTML string `json:"descriptionHtml" doc:"sanitised"`
	Service         string `json:"service,omitempty"`
	Requester       string `json:"requester,omitempty"`
	RequesterPhone  string `json:"requesterPhone,omitempty"`
	EscalatedFrom   string `json:"escalatedFrom,omitempty" doc:"the name of the person who was paged before"`
}

// PhoneAcknowledgement acknowledges a page about the action's record.
type PhoneAcknowledgement struct {
	Page string `json:"page" doc:"the id of the page that was shown"`
}

// ListPhonePages returns the user's open pages.
func ListPhonePages(_ context.Context, v *site.Services) (PhonePages, error) {
	r := v.NewReadContext()
	pages := actorsPages(r)
	list := PhonePages{Pages: []PhonePage{}, Omitted: max(len(pages)-phonePagesMax, 0)}
	for _, page := range slices.Backward(pages[list.Omitted:]) {
		list.Pages = append(list.Pages, phonePage(r, page))
	}
	return list, r.Cache.Err()
}

// phonePage describes a page and its incident.
func phonePage(r *site.ReadContext, page paging.Page) PhonePage {
	incident := r.Cache.Get(page.Incident)
	requester, priority := cmp.Or(r.Cache.Get(incident.Ref(trait.FieldCaller)), &record.State{}), incident.Text(trait.FieldPriority)
	view := PhonePage{
		OpenPage: openPage(r, page),
		Priority: priority, PriorityLabel: r.Label(incident.Kind, trait.FieldPriority, priority),
		DescriptionHTML: r.RenderMarkdown(incident.Text(trait.FieldDescription)),
		Service:         r.Ref(incident.Ref(trait.FieldService)).TitleOrEmpty(),
		Requester:       cmp.Or(requester.Text(identity.FieldTitle), incident.Text(trait.FieldCallerName)),
		RequesterPhone:  identity.WorkPhone(requester),
	}
	if identity.MayRead(r.Cache.Reader(), page.EscalatedFrom, incident) { // otherwise they were never paged
		view.EscalatedFrom = r.Ref(page.EscalatedFrom).TitleOrEmpty()
	}
	return view
}

// AcknowledgeFromPhone acknowledges the page that a phone showed, possibly hours ago.
func AcknowledgeFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneAcknowledgement) error {
	page, err := site.ParseID(in.Page)
	if err != nil {
		return err
	}
	incident, err := v.NewReadContext().FindAny(ctx, action.Record.String())
	if err != nil {
		return err
	}
	return AcknowledgeShown(ctx, v.Desk, v.Actor, incident, page)
}
