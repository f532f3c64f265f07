package api

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/drafts"
	"holdfast/backend/core/fault"
)

// Draft is what a person has typed and not yet saved.
type Draft struct {
	Key   string    `json:"key" minLength:"1" doc:"what it is for: a record and its field, or a form"`
	At    time.Time `json:"at" doc:"when it was changed last"`
	Value any       `json:"value" doc:"as the interface wrote it; null, when it is handed in, forgets the draft"`
}

// Drafts are all of this device.
type Drafts struct {
	Drafts []Draft `json:"drafts"`
}

// Opened are the records that were opened last on this device.
type Opened struct {
	Records []Ref `json:"records"`
}

func (s deviceRoutes) registerDrafts(router huma.API) {
	Handle(router, http.MethodGet, "/drafts", "drafts", "What was typed on this device and is not saved yet", s.drafts)
	Handle(router, http.MethodPut, "/drafts", "keep-draft", "Keep what is being typed, or forget it", s.keepDraft)
	Handle(router, http.MethodGet, "/opened", "opened", "The records opened last on this device", s.opened)
	Handle(router, http.MethodPost, "/opened", "note-opened", "Remember that a record was opened", s.noteOpened)
}

func (s deviceRoutes) drafts(context.Context, *None) (*Body[Drafts], error) {
	kept, err := s.program.Drafts().All()
	all := Drafts{Drafts: make([]Draft, 0, len(kept))}
	for _, one := range kept {
		all.Drafts = append(all.Drafts, Draft{Key: one.Key, At: one.At, Value: one.Value})
	}
	return Respond(all, err)
}

type draftInput struct {
	Body struct {
		Draft
		Page string `json:"page" doc:"the page that it is typed in, by any name of its own"`
		Turn int64  `json:"turn" doc:"counts the changes made on that page: a request that arrives after a later one counts for nothing"`
	}
}

func (s deviceRoutes) keepDraft(_ context.Context, in *draftInput) (*Body[nothing], error) {
	kept, turn := s.program.Drafts(), drafts.Turn{Page: in.Body.Page, Number: in.Body.Turn}
	if in.Body.Value == nil {
		return Respond(nothing{}, kept.Drop(in.Body.Key, turn))
	}
	raw, err := json.Marshal(in.Body.Value)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, "api.keepDraft", "This draft cannot be written down.")
	}
	return Respond(nothing{}, kept.Keep(drafts.Draft{Key: in.Body.Key, At: in.Body.At.UTC(), Value: raw}, turn))
}

// opened gives the records as they are called now. One that is gone is left out.
func (s deviceRoutes) opened(context.Context, *None) (*Body[Opened], error) {
	found := Opened{Records: []Ref{}}
	v := s.program.Services()
	if v == nil {
		return Respond(found, nil)
	}
	ids, err := s.program.Drafts().Opened()
	for _, text := range ids {
		if id, err := ParseID(text); err == nil {
			if ref := v.Ref(id); ref != nil && ref.Kind != "" && v.HasRecord(text) {
				found.Records = append(found.Records, *ref)
			}
		}
	}
	return Respond(found, err)
}

type openedInput struct {
	Body struct {
		ID string `json:"id"`
	}
}

func (s deviceRoutes) noteOpened(_ context.Context, in *openedInput) (*Body[nothing], error) {
	v, err := s.Services("api.noteOpened")
	if err != nil {
		return nil, err
	}
	id, err := ParseID(in.Body.ID)
	if err != nil {
		return nil, err
	}
	return Respond(nothing{}, s.program.Drafts().NoteOpened(id.String(), v.Now()))
}

// nothing is the answer that something is kept, and nothing else.
type nothing struct{}
