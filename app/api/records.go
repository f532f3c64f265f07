package api

import (
	"context"
	"net/http"

	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type createInput struct {
	Kind string `path:"id" doc:"the kind of the new record: incident, request, service…"`
	Body site.CreateInputBody
}

type EditInputBody struct {
	Action  string                 `json:"action,omitempty"`
	Changes []site.MutationRequest `json:"changes" minItems:"1"`

	StartWork bool `json:"startWork,omitempty" doc:"also move a new ticket out of its initial status if the edit assigns or answers it"`

	AssignOnStart bool `json:"assignOnStart,omitempty" doc:"also assign an unassigned ticket to you if the edit starts or resolves it"`
}

// registerRecords adds the routes that list the kinds, and those that read, create, edit and restrict records of any kind.
func (s *routes) registerRecords(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/kinds", "list-kinds", "List the record types with their fields, workflows and permitted actions",
		web.WithoutInput(s.Server, site.ListKinds),
	)
	web.Handle(
		router, http.MethodGet, "/records", "list-records", "List records of any kind with filters, sorting and counts",
		web.WithReadContext(s.Server, site.ListRecords),
	)
	web.HandleDownload(
		router, "/records/export", "export-records", "Export all pages of a record list", "text/csv",
		web.WithDownload(s.Server, exportRecords),
	)
	web.Handle(router, http.MethodPost, "/records/{id}", "create-record", "Create a record", web.WithReadContext(s.Server, createRecord))
	web.Handle(
		router, http.MethodGet, "/records/{id}", "get-record", "Get a record with all its fields",
		web.OfRecord(s.Server, site.AnyKind, getRecord),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/records/{id}/changes",
		"change-record",
		"Edit a record; the request states which version its author saw",
		web.WithRecordAndBody(s.Server, site.AnyKind, editRecord),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/records/{id}/remove",
		"remove-content",
		"Permanently erase a text or an entry with its attachment, on all devices and from the history",
		web.WithRecordAndBody(s.Server, site.AnyKind, eraseContent),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/history", "record-history", "Get a record's edit history with authors, times and devices",
		web.OfRecord(s.Server, site.AnyKind, site.RecordHistory),
	)
	web.Handle(
		router, http.MethodPost, "/records/changes", "change-records", "Apply or preview a bulk edit",
		web.WithBody(s.Server, site.BulkEdit),
	)
	web.Handle(
		router, http.MethodPost, "/records/changes/undo", "undo-changes",
		"Undo a bulk edit, except where records were edited since", web.WithBody(s.Server, site.UndoBulkEdit),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/replies", "ready-replies", "List the canned responses, filled in for a record",
		web.OfRecord(s.Server, site.AnyKind, site.ListCannedResponses),
	)
	web.Handle(router, http.MethodGet, "/macros", "list-macros", "List the macros", web.WithReadContext(s.Server, site.ListMacros))
	web.Handle(
		router, http.MethodGet, "/restriction", "restriction-options", "Get whether records can be restricted, and a new record's default",
		web.WithReadContext(s.Server, site.GetRestrictionOptions),
	)
	web.Handle(
		router, http.MethodGet, "/teams/{id}/readers", "team-readers", "List who can read the records that are restricted to a team",
		web.OfRecord(s.Server, identity.Team, site.ListTeamReaders),
	)
}

// EraseRequest names the content to erase permanently.
type EraseRequest struct {
	Field string `json:"field"`
	Item  string `json:"item,omitempty" doc:"for a list: the entry to erase; if omitted, every value that the field ever had"`
	Why   string `json:"why" doc:"the reason; it stays in the history, so it must not repeat the erased content"`
}

// eraseContent permanently erases a field's values or one list entry, on all devices and from the history, and responds with the
// record.
func eraseContent(ctx context.Context, r *site.ReadContext, state *record.State, in *EraseRequest) (_ site.RecordView, err error) {
	request := erasure.Request{Field: in.Field, Why: in.Why}
	if request.Item, err = site.ParseOptionalID(in.Item); err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(erasure.Erase(ctx, r.Desk, r.Actor, state.ID, request))
}

func createRecord(ctx context.Context, r *site.ReadContext, in *createInput) (site.RecordView, error) {
	return site.CreateRecord(ctx, r, in.Kind, &in.Body)
}

// editRecord saves the requested mutations of a record as one edit, and responds with the updated record.
func editRecord(ctx context.Context, r *site.ReadContext, state *record.State, in *EditInputBody) (site.RecordView, error) {
	intent := desk.Intent{Record: state.ID, Action: in.Action, StartsWork: in.StartWork, AssignsOnStart: in.AssignOnStart}
	return r.RecordResponse(site.EditWith(ctx, r.Services, state, intent, in.Changes))
}
