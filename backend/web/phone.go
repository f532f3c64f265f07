package web

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// PhoneBase is the path that every operation of the phone app begins with. All routes below it have the class PhoneOnly.
const PhoneBase = Base + "/phone/"

// PhoneData is a dataset that a phone stores for offline use.
type PhoneData[T any] struct {
	Version string `json:"version"`
	Data    *T     `json:"data,omitempty" doc:"absent if the phone already has this version"`
}

type phoneDataInput struct {
	Known string `query:"known" doc:"the version that the phone has"`
}

// HandlePhoneData serves a dataset at /phone/data/name. Its version is a hash of its content, so build must be deterministic.
func HandlePhoneData[T any](router *Router, name, summary string, build func(ctx context.Context, v *site.Services) (T, error)) {
	Handle(router, http.MethodGet, "/phone/data/"+name, "phone-data-"+name, summary,
		func(ctx context.Context, in *phoneDataInput) (*Body[PhoneData[T]], error) {
			return respondWithPhoneData(ctx, router.server, in.Known, build)
		})
}

type phoneSelectionInput struct {
	Known string   `query:"known" doc:"the version that the phone has"`
	Keys  []string `query:"key,explode" maxItems:"100" doc:"what the dataset should hold"`
}

// HandlePhoneSelection is HandlePhoneData for a dataset whose content the phone chooses by keys.
func HandlePhoneSelection[T any](router *Router, name, summary string, build func(v *site.Services, keys []string) (T, error)) {
	Handle(router, http.MethodGet, "/phone/data/"+name, "phone-data-"+name, summary,
		func(ctx context.Context, in *phoneSelectionInput) (*Body[PhoneData[T]], error) {
			return respondWithPhoneData(ctx, router.server, in.Known, func(_ context.Context, v *site.Services) (T, error) {
				return build(v, in.Keys)
			})
		})
}

// respondWithPhoneData builds a dataset, and omits its content if the phone knows that version.
func respondWithPhoneData[T any](
	ctx context.Context, s *Server, known string, build func(context.Context, *site.Services) (T, error),
) (*Body[PhoneData[T]], error) {
	v, err := s.currentServices(ctx, "api.phoneData")
	if err != nil {
		return nil, err
	}
	data, err := build(ctx, v)
	if err != nil {
		return nil, err
	}
	hash := sha256.New()
	err = json.NewEncoder(hash).Encode(translated(data, site.RequestLocale(ctx)))
	response := PhoneData[T]{Version: hex.EncodeToString(hash.Sum(nil)[:16])}
	if response.Version != known {
		response.Data = &data
	}
	return Respond(response, err)
}

// phoneListWait is how long a phone's request waits for the lists to catch up with the store.
const phoneListWait = 20 * time.Second

// currentServices returns the request's services once the lists show every saved edit. A phone retires an action as soon as it has
// downloaded data after it, so stale data would make the action disappear from its screens.
func (s *Server) currentServices(ctx context.Context, op string) (*site.Services, error) {
	waiting, cancel := context.WithTimeout(ctx, phoneListWait)
	defer cancel()
	if s.host.AwaitLists(waiting); waiting.Err() != nil {
		return nil, fault.New(fault.Unavailable, op, i18n.T("api.phoneNodeBusy", "The sync node is busy. The app will try again shortly."))
	}
	return s.Services(ctx, op)
}
