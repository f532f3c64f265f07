package api

import (
	"context"
	"net/http"

	"holdfast/backend/site"
	"holdfast/backend/site/presence"
	"holdfast/backend/web"
)

// PresentPerson is the JSON form of a presence.Person.
type PresentPerson struct {
	site.Ref
	Writes bool `json:"writes" doc:"the person is typing"`
}

// PresentPeople lists the people who have a record open.
type PresentPeople struct {
	People []PresentPerson `json:"people"`
}

type PresenceInputBody struct {
	Says string `json:"says" enum:"open,writes,left" doc:"repeat open at least once a minute while the record is open"`
}

var presenceActivities = map[string]presence.Signal{"open": presence.Opened, "writes": presence.Typing, "left": presence.Left}

// registerPresence adds the route that announces that a record is open on this device, and lists who else has it open.
func (s *routes) registerPresence(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/records/{id}/presence", "say-presence",
		"Announce that a record is open on this device, and list who else has it open; nothing is stored",
		web.WithIDAndBody(s.WithParts(), announcePresence),
	)
}

// announcePresence tells other devices that the actor has a record open, is typing or has left, and responds with who else has it open.
// Nothing is stored.
func announcePresence(ctx context.Context, r *web.Request, id string, in *PresenceInputBody) (PresentPeople, error) {
	state, err := r.FindAny(ctx, id) // it fails for a hidden record, whose viewers stay unknown
	if err != nil {
		return PresentPeople{}, err
	}
	all := PresentPeople{People: []PresentPerson{}}
	for _, present := range r.Parts.Presence.Announce(state, r.Actor.Person, presenceActivities[in.Says]) {
		if ref := r.Ref(present.ID); ref != nil {
			all.People = append(all.People, PresentPerson{*ref, present.Writes})
		}
	}
	return all, nil
}
