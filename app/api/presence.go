package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/presence"
	"holdfast/backend/engine/record"
)

// Company tells other devices which records are open here. Nothing of it is stored.
type Company interface {
	// Say takes what the page of a record says, and gives the people who have it open elsewhere.
	Say(state *record.State, word presence.Word) []Present
}

// Present is somebody who has a record open on another device.
type Present struct {
	Person record.ID
	Writes bool
}

// PresentPerson is somebody who has a record open on another device.
type PresentPerson struct {
	Ref
	Writes bool `json:"writes" doc:"they are writing right now"`
}

// PresentPeople are all of them.
type PresentPeople struct {
	People []PresentPerson `json:"people"`
}

type presenceInput struct {
	ByID
	Body struct {
		Says string `json:"says" enum:"open,writes,left" doc:"open: again at least once a minute while it is"`
	}
}

var presenceWords = map[string]presence.Word{"open": presence.Opened, "writes": presence.Writes, "left": presence.Left}

func (s *Server) registerPresence(router huma.API) {
	Handle(router, http.MethodPost, "/records/{id}/presence", "say-presence",
		"Say that a record is open here, and who else has it open; nothing of it is stored", s.sayPresence)
}

func (s *Server) sayPresence(ctx context.Context, in *presenceInput) (*Body[PresentPeople], error) {
	v, state, err := s.LoadRecord(ctx, "api.sayPresence", in.ID)
	if err != nil {
		return nil, err
	}
	all := PresentPeople{People: []PresentPerson{}}
	for _, present := range v.Company.Say(state, presenceWords[in.Body.Says]) {
		if ref := v.Ref(present.Person); ref != nil {
			all.People = append(all.People, PresentPerson{*ref, present.Writes})
		}
	}
	return Respond(all, nil)
}
