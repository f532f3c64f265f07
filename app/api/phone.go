package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
)

// PhoneBase is the path that every operation of the phone app begins with. All routes below it have the class PhoneOnly.
const PhoneBase = Base + "/phone/"

// registerPhone adds the phone app's routes that belong to no area.
func registerPhone(router *Router) {
	s := phoneRoutes{router.server}
	Handle(router, http.MethodGet, "/phone/session", "phone-session", "Get the phone's person and the node's time", s.session)
	HandleChunk(router, http.MethodPut, "/phone/uploads/{id}", "phone-upload", "Upload the next chunk of an action's file", s.upload)
	registerStream(
		router, http.MethodGet, "/phone/pictures/{id}/{item}", "phone-picture", "Download an attached picture, scaled down if it is large",
		attachment.OctetStream, s.picture,
	)
	HandlePhoneAction(router, "set", "Set a field from a phone", setFromPhone)
	HandlePhoneAction(router, "transition", "Change a record's status from a phone", transitionFromPhone)
}

// PhoneSession says whose phone it is.
type PhoneSession struct {
	Person   NamedID   `json:"person"`
	Zone     string    `json:"zone" doc:"the IANA time zone of the person's site"`
	Language string    `json:"language" doc:"the person's language, or else the organisation's"`
	Now      time.Time `json:"now" doc:"the node's time, by which the phone corrects its own"`
}

// session responds with the phone's person, their time zone and language, and the node's time.
func (s phoneRoutes) session(ctx context.Context, _ *None) (*Body[PhoneSession], error) {
	v, err := s.Services(ctx, "api.phoneSession")
	if err != nil {
		return nil, err
	}
	person, err := v.Store.View(v.Actor.Person)
	return Respond(PhoneSession{
		Person: NamedID{ID: v.Actor.Person.String(), Name: v.Desk.NameOf(v.Actor.Person)},
		Zone:   v.Zone().String(), Language: v.Desk.LocaleFor(person).Tag(), Now: v.Now().UTC(),
	}, err)
}

// PhoneData is a dataset that a phone stores for offline use.
type PhoneData[T any] struct {
	Version string `json:"version"`
	Data    *T     `json:"data,omitempty" doc:"absent if the phone already has this version"`
}

type phoneDataInput struct {
	Known string `query:"known" doc:"the version that the phone has"`
}

// HandlePhoneData serves a dataset at /phone/data/name. Its version is a hash of its content, so build must be deterministic.
func HandlePhoneData[T any](router *Router, name, summary string, build func(ctx context.Context, v *Services) (T, error)) {
	Handle(router, http.MethodGet, "/phone/data/"+name, "phone-data-"+name, summary,
		func(ctx context.Context, in *phoneDataInput) (*Body[PhoneData[T]], error) {
			v, err := phoneRoutes{router.server}.currentServices(ctx, "api.phoneData")
			if err != nil {
				return nil, err
			}
			data, err := build(ctx, v)
			if err != nil {
				return nil, err
			}
			hash := sha256.New()
			err = json.NewEncoder(hash).Encode(translated(data, RequestLocale(ctx)))
			response := PhoneData[T]{Version: hex.EncodeToString(hash.Sum(nil)[:16])}
			if response.Version != in.Known {
				response.Data = &data
			}
			return Respond(response, err)
		})
}

// phoneListWait is how long a phone's request waits for the lists to catch up with the store.
const phoneListWait = 20 * time.Second

// currentServices returns the request's services once the lists show every saved edit. A phone retires an action as soon as it has
// downloaded data after it, so stale data would make the action disappear from its screens.
func (s phoneRoutes) currentServices(ctx context.Context, op string) (*Services, error) {
	waiting, cancel := context.WithTimeout(ctx, phoneListWait)
	defer cancel()
	if s.program.AwaitLists(waiting); waiting.Err() != nil {
		return nil, fault.New(fault.Unavailable, op, i18n.T("api.phoneNodeBusy", "The sync node is busy. The app will try again shortly."))
	}
	return s.Services(ctx, op)
}
