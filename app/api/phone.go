package api

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's routes that belong to no area.
func (s *routes) registerPhone(router *web.Router) {
	web.Handle(router, http.MethodGet, "/phone/session", "phone-session", "Get the phone's person and the node's time", s.session)
	web.HandleChunk(router, http.MethodPut, "/phone/uploads/{id}", "phone-upload", "Upload the next chunk of an action's file", s.upload)
	web.HandleStream(
		router, http.MethodGet, "/phone/pictures/{id}/{item}", "phone-picture", "Download an attached picture, scaled down if it is large",
		attachment.OctetStream, s.picture,
	)
	web.HandlePhoneAction(router, "set", "Set a field from a phone", site.SetFromPhone)
	web.HandlePhoneAction(router, "transition", "Change a record's status from a phone", site.TransitionFromPhone)
}

// PhoneSession says whose phone it is.
type PhoneSession struct {
	Person   site.NamedID `json:"person"`
	Zone     string       `json:"zone" doc:"the IANA time zone of the person's site"`
	Language string       `json:"language" doc:"the person's language, or else the organisation's"`
	Now      time.Time    `json:"now" doc:"the node's time, by which the phone corrects its own"`
}

// session responds with the phone's person, their time zone and language, and the node's time.
func (s *routes) session(ctx context.Context, _ *web.None) (*web.Body[PhoneSession], error) {
	v, err := s.Services(ctx, "api.phoneSession")
	if err != nil {
		return nil, err
	}
	person, err := v.Store.View(v.Actor.Person)
	return web.Respond(PhoneSession{
		Person: site.NamedID{ID: v.Actor.Person.String(), Name: v.Desk.NameOf(v.Actor.Person)},
		Zone:   v.Zone().String(), Language: v.Desk.LocaleFor(person).Tag(), Now: v.Now().UTC(),
	}, err)
}
