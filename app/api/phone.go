package api

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's routes that belong to no area.
func (s *routes) registerPhone(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/phone/session", "phone-session", "Get the phone's person and the node's time",
		web.WithoutInput(s.Server, getPhoneSession),
	)
	web.HandleChunk(
		router, http.MethodPut, "/phone/uploads/{id}", "phone-upload", "Upload the next chunk of an action's file",
		web.WithIDAndBody(s.uploads, phone.UploadChunk),
	)
	web.HandleStream(
		router, http.MethodGet, "/phone/pictures/{id}/{item}", "phone-picture", "Download an attached picture, scaled down if it is large",
		attachment.OctetStream, web.WithDownload(s.Server, s.picture),
	)
	web.HandlePhoneAction(router, "set", "Set a field from a phone", phone.Set)
	web.HandlePhoneAction(router, "transition", "Change a record's status from a phone", phone.Transition)
}

// PhoneSession says whose phone it is.
type PhoneSession struct {
	Person   site.NamedID `json:"person"`
	Zone     string       `json:"zone" doc:"the IANA time zone of the person's site"`
	Language string       `json:"language" doc:"the person's language, or else the organisation's"`
	Now      time.Time    `json:"now" doc:"the node's time, by which the phone corrects its own"`
}

// getPhoneSession responds with the phone's person, their time zone and language, and the node's time.
func getPhoneSession(_ context.Context, r *site.ReadContext) (PhoneSession, error) {
	person, err := r.Store.View(r.Actor.Person)
	return PhoneSession{
		Person: site.NamedID{ID: r.Actor.Person.String(), Name: r.Desk.NameOf(r.Actor.Person)},
		Zone:   r.Zone().String(), Language: r.Desk.LocaleFor(person).Tag(), Now: r.Now().UTC(),
	}, err
}
