package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ChangeNotice is a draft notice to the people whom a change affects.
type ChangeNotice struct {
	When      string     `json:"when" enum:",before,during,after" doc:"before, during or after; empty if there is nothing to announce yet"`
	Text      string     `json:"text"`
	People    []site.Ref `json:"people" doc:"the users and owners of impacted records, and the change's watchers"`
	Addresses []string   `json:"addresses" doc:"their email addresses"`
	Sent      bool       `json:"sent" doc:"a notice was sent since its state or times last changed"`
}

type noticeInput struct {
	web.ByID
	site.LocaleParams
}

type sendNoticeInput struct {
	web.ByID
	Body struct {
		Text string `json:"text" minLength:"1"`
	}
}

// registerNotices adds the routes that draft and send the notice to the people whom a change affects.
func (s routes) registerNotices(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/changes/{id}/notice", "draft-notice",
		"Draft a notice to the users affected by a change. Nothing is saved",
		s.draftNotice,
	)
	web.Handle(
		router, http.MethodPost, "/changes/{id}/notice", "send-notice",
		"Send a notice to the users affected by a change. It appears in My work",
		s.sendNotice,
	)
}

// draftNotice returns the suggested text and recipients of a notice for a change's current state. Nothing is saved or sent.
func (s routes) draftNotice(ctx context.Context, in *noticeInput) (*web.Body[ChangeNotice], error) {
	v, state, err := s.loadChange(ctx, "api.draftNotice", in.ID)
	if err != nil {
		return nil, err
	}
	localizer, err := in.Localizer(v)
	view := ChangeNotice{
		When: change.NoticePhase(state.Shown(trait.FieldStatus).AsText()), People: []site.Ref{}, Addresses: []string{},
		Sent: change.IsNoticeCurrent(state),
	}
	if err != nil || view.When == "" {
		return web.Respond(view, err)
	}
	affected, err := changeservice.NoticeRecipients(v, state)
	for _, person := range affected {
		view.People = append(view.People, *v.Ref(person.ID))
		if address := person.Shown(identity.FieldEmail).AsText(); address != "" {
			view.Addresses = append(view.Addresses, address)
		}
	}
	view.Text = localizer.Text(changeservice.BuildNotice(v, state, localizer).Text())
	return web.Respond(view, err)
}

// sendNotice appends a notice to a change as a reply and mentions each affected person, which notifies them. It fails with
// fault.Invalid if they do not fit in one edit.
func (s routes) sendNotice(ctx context.Context, in *sendNoticeInput) (*web.Body[site.RecordView], error) {
	const op = "api.sendNotice"
	v, state, err := s.loadChange(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	affected, err := changeservice.NoticeRecipients(v, state)
	if err != nil {
		return nil, err
	}
	if len(affected) >= limit.MutationsMax {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"change.tooManyRecipients", "Too many users are affected to notify each of them here. Copy the text into an email instead.",
			),
		)
	}
	mutations := []record.Mutation{{Op: record.OpAppend, Field: trait.FieldReplies, Value: change.NoticeReply(state, in.Body.Text)}}
	for _, person := range affected {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: trait.FieldMentioned, Value: record.Ref(person.ID)})
	}
	return web.Respond(v.Edit(ctx, state.ID, "notice", mutations...))
}
