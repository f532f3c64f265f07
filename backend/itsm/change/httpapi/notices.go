package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
)

// ChangeNotice is a draft notice to the people whom a change affects.
type ChangeNotice struct {
	When      string    `json:"when" enum:",before,during,after" doc:"before, during or after; empty if there is nothing to announce yet"`
	Text      string    `json:"text"`
	People    []api.Ref `json:"people" doc:"the users and owners of impacted records, and the change's watchers"`
	Addresses []string  `json:"addresses" doc:"their email addresses"`
	Sent      bool      `json:"sent" doc:"a notice was sent since its state or times last changed"`
}

type noticeInput struct {
	api.ByID
	api.LocaleParams
}

type sendNoticeInput struct {
	api.ByID
	Body struct {
		Text string `json:"text" minLength:"1"`
	}
}

// registerNotices adds the routes that draft and send the notice to the people whom a change affects.
func (s routes) registerNotices(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/changes/{id}/notice", "draft-notice",
		"Draft a notice to the users affected by a change. Nothing is saved",
		s.draftNotice,
	)
	api.Handle(
		router, http.MethodPost, "/changes/{id}/notice", "send-notice",
		"Send a notice to the users affected by a change. It appears in My work",
		s.sendNotice,
	)
}

// draftNotice returns the suggested text and recipients of a notice for a change's current state. Nothing is saved or sent.
func (s routes) draftNotice(ctx context.Context, in *noticeInput) (*api.Body[ChangeNotice], error) {
	v, state, err := s.loadChange(ctx, "api.draftNotice", in.ID)
	if err != nil {
		return nil, err
	}
	localizer, err := in.Localizer(v)
	view := ChangeNotice{
		When: change.NoticePhase(state.Shown(trait.FieldStatus).AsText()), People: []api.Ref{}, Addresses: []string{},
		Sent: change.IsNoticeCurrent(state),
	}
	if err != nil || view.When == "" {
		return api.Respond(view, err)
	}
	affected, err := noticeRecipients(v, state)
	for _, person := range affected {
		view.People = append(view.People, *v.Ref(person.ID))
		if address := person.Shown(identity.FieldEmail).AsText(); address != "" {
			view.Addresses = append(view.Addresses, address)
		}
	}
	view.Text = localizer.Text(buildNotice(v, state, localizer).Text())
	return api.Respond(view, err)
}

// buildNotice collects the facts for a change notice. It names the impacted services that are live or listed in the change, or else the
// change's assets.
func buildNotice(v *api.Services, state *record.State, localizer api.Localizer) *change.Notice {
	at := func(field string) string {
		instant := state.Shown(field).AsInstant().Time()
		return localizer.DateTimeWithZone(instant)
	}
	notice := &change.Notice{
		State: state.Shown(trait.FieldStatus).AsText(), CloseCode: state.Shown(change.FieldClosureCode).AsText(),
		Title: state.Shown(trait.FieldTitle).AsText(), Reason: state.Shown(change.FieldReason).AsText(),
		Start: at(trait.FieldStart), End: at(trait.FieldEnd), Outage: state.Shown(change.FieldOutage).AsFlag(),
		Contact: v.Desk.NameOf(cmp.Or(state.Shown(trait.FieldOwner).AsRef(), state.Shown(change.FieldImplementer).AsRef())),
	}
	named := state.Refs(change.FieldServices)
	touched := v.Refs(slices.DeleteFunc(impactedRecords(v, state), func(id record.ID) bool {
		impacted := v.RecordSummary(id)
		return impacted.Kind != catalog.Service || impacted.Status != catalog.StageLive && !slices.Contains(named, id)
	}))
	if len(touched) == 0 {
		touched = v.Refs(state.Refs(change.FieldAssets))
	}
	for _, ref := range touched {
		notice.Affected = append(notice.Affected, ref.Title)
	}
	slices.Sort(notice.Affected)
	return notice
}

// noticeRecipients returns the people to notify of a change: its watchers, and the users, owners and deputies of the impacted assets and
// services. The actor, inactive people and those who may not read the change are left out.
func noticeRecipients(v *api.Services, state *record.State) ([]*record.State, error) {
	ids := state.Refs(trait.FieldWatchers)
	for _, id := range impactedRecords(v, state) {
		impacted, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if impacted != nil {
			ids = append(
				ids, impacted.Shown(asset.FieldUser).AsRef(), impacted.Shown(trait.FieldOwner).AsRef(),
				impacted.Shown(catalog.FieldDeputy).AsRef(),
			)
		}
	}
	seen := map[record.ID]bool{{}: true, v.Actor.Person: true}
	var affected []*record.State
	for _, id := range ids {
		if seen[id] {
			continue
		}
		seen[id] = true
		person, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if person != nil && identity.IsActive(person) && identity.MayRead(v.Desk.Views(), id, state) {
			affected = append(affected, person)
		}
	}
	return affected, nil
}

// sendNotice appends a notice to a change as a reply and mentions each affected person, which notifies them. It fails with
// fault.Invalid if they do not fit in one edit.
func (s routes) sendNotice(ctx context.Context, in *sendNoticeInput) (*api.Body[api.RecordView], error) {
	const op = "api.sendNotice"
	v, state, err := s.loadChange(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	affected, err := noticeRecipients(v, state)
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
	return v.Edit(ctx, state.ID, "notice", mutations...)
}
