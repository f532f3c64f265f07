package api

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"holdfast/app/device/drafts"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Draft is text that the user has typed but not saved.
type Draft struct {
	Key   string    `json:"key" minLength:"1" doc:"identifies a record's field or a form"`
	At    time.Time `json:"at" doc:"when it was last changed"`
	Value any       `json:"value" doc:"any JSON value; sending null deletes the draft"`
}

// Drafts lists the user's drafts on this device.
type Drafts struct {
	Drafts  []Draft               `json:"drafts"`
	Unsaved map[string]fault.Code `json:"unsaved,omitempty" doc:"by key, the error code of each draft that could not be written to disk yet"`
}

// RecentRecords lists the records most recently opened on this device.
type RecentRecords struct {
	Records []RecentRecord `json:"records"`
}

// RecentRecord is a recently opened record with its current status.
type RecentRecord struct {
	site.Ref
	StatusLabel string `json:"statusLabel,omitempty"`
}

// registerDrafts adds the routes that keep this device's unsaved drafts and its list of recently opened records.
func (s *routes) registerDrafts(router *web.Router) {
	web.Handle(router, http.MethodGet, "/drafts", "drafts", "List the unsaved drafts on this device", s.listDrafts)
	web.Handle(router, http.MethodPut, "/drafts", "keep-draft", "Save or delete a draft", s.saveDraft)
	web.Handle(router, http.MethodGet, "/opened", "opened", "List the records recently opened on this device", s.listRecentRecords)
	web.Handle(
		router, http.MethodPost, "/opened", "note-opened", "Add a record to the recently opened ones",
		web.WithBody(s.Server, s.addRecentRecord),
	)
}

// listDrafts responds with all input that the user typed on this device but did not save. It needs no site.
func (s *routes) listDrafts(ctx context.Context, _ *web.None) (*web.Body[Drafts], error) {
	personal, _ := s.personalStore(ctx)
	stored, err := personal.All()
	all := Drafts{Drafts: make([]Draft, 0, len(stored)), Unsaved: personal.Unsaved()}
	for _, draft := range stored {
		all.Drafts = append(all.Drafts, Draft{Key: draft.Key, At: draft.At, Value: draft.Value})
	}
	return web.Respond(all, err)
}

type draftInput struct {
	Body struct {
		Draft
		Page string `json:"page" doc:"an identifier of the browser page, chosen by the client"`
		Turn int64  `json:"turn" doc:"a sequence number per page; a request that arrives after a later one is ignored"`
	}
}

// saveDraft stores unsaved input on this device, or deletes it if the value is null. A request that a later one from the same page has
// overtaken is ignored.
func (s *routes) saveDraft(ctx context.Context, in *draftInput) (*web.Body[emptyResponse], error) {
	stored, _ := s.personalStore(ctx)
	turn := drafts.Sequence{Page: in.Body.Page, Number: in.Body.Turn}
	if in.Body.Value == nil {
		return web.Respond(emptyResponse{}, stored.Delete(in.Body.Key, turn))
	}
	raw, err := json.Marshal(in.Body.Value)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, "api.keepDraft", i18n.T("api.draftNotSaved", "The draft could not be saved."))
	}
	return web.Respond(emptyResponse{}, stored.Save(drafts.Draft{Key: in.Body.Key, At: in.Body.At.UTC(), Value: raw}, turn))
}

// listRecentRecords returns the recently opened records with their current titles. It omits records that no longer exist.
func (s *routes) listRecentRecords(ctx context.Context, _ *web.None) (*web.Body[RecentRecords], error) {
	found := RecentRecords{Records: []RecentRecord{}}
	if s.program.Services() == nil {
		return web.Respond(found, nil)
	}
	v, err := s.Services(ctx, "api.opened")
	if err != nil {
		return nil, err
	}
	personal, _ := s.personalStore(ctx)
	ids, err := personal.RecentRecords()
	for _, text := range ids {
		if id, err := site.ParseID(text); err == nil {
			if ref := v.Ref(id); ref != nil && ref.Kind != "" && v.HasRecord(text) {
				found.Records = append(found.Records, RecentRecord{*ref, v.RecordSummary(id).StatusLabel})
			}
		}
	}
	return web.Respond(found, err)
}

type RecentRecordInputBody struct {
	ID string `json:"id"`
}

// addRecentRecord notes on this device that a record was just opened.
func (s *routes) addRecentRecord(ctx context.Context, r *site.ReadContext, in *RecentRecordInputBody) (emptyResponse, error) {
	id, err := site.ParseID(in.ID)
	if err != nil {
		return emptyResponse{}, err
	}
	personal, _ := s.personalStore(ctx)
	return emptyResponse{}, personal.AddRecentRecord(id.String(), r.Now())
}

// emptyResponse is the body of a response that only signals success.
type emptyResponse struct{}
