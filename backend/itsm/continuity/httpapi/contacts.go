package httpapi

import (
	"context"
	"net/http"
	"strings"
	"unicode"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type confirmInput struct {
	Body struct {
		Phone string `json:"phone" maxLength:"200"`
	}
}

// registerContacts adds the routes that return the call tree, and confirm the user's contact details.
func (s routes) registerContacts(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/contacts", "call-tree", "Get the call tree",
		web.WithoutInput(s.Server, continuityservice.GetCallTree),
	)
	web.Handle(
		router, http.MethodPost, "/continuity/contacts/confirm", "confirm-contact", "Confirm your emergency contact details",
		web.WithReadContext(s.Server, confirmContact),
	)
}

// confirmContact saves the user's emergency phone number and marks it as confirmed now. The number must contain a digit.
func confirmContact(ctx context.Context, r *site.ReadContext, in *confirmInput) (site.RecordView, error) {
	if !strings.ContainsFunc(in.Body.Phone, unicode.IsDigit) {
		return site.RecordView{}, fault.New(
			fault.Invalid, "api.confirmContact",
			i18n.T("continuity.phoneRequired", "Enter a phone number at which you can be reached outside the office."),
		)
	}
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: me.ID, Mutations: []record.Mutation{
		me.SetMutation(identity.FieldEmergencyPhone, record.Text(strings.TrimSpace(in.Body.Phone))),
		me.SetMutation(identity.FieldConfirmedAt, record.Instant(clock.At(r.AsOf))),
	}}))
}
