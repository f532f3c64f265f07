package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type notesInput struct {
	web.ByID
	Language string `query:"language" default:"en" doc:"the language of the headings, such as de"`
}

func draftNotes(_ context.Context, r *site.ReadContext, state *record.State, in *notesInput) (changeservice.ReleaseNotesDraft, error) {
	return changeservice.DraftReleaseNotes(r, state, in.Language), nil
}
