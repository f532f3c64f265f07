package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/web"
)

// ReleaseNotesDraft holds generated release notes.
type ReleaseNotesDraft struct {
	Notes string `json:"notes" doc:"in Markdown; empty: the release contains nothing yet"`
}

type notesInput struct {
	web.ByID
	Language string `query:"language" default:"en" doc:"the language of the headings, such as de"`
}

// registerReleases adds the route to draft release notes from a release's contents.
func (s routes) registerReleases(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/releases/{id}/notes", "draft-release-notes",
		"Draft release notes from a release's contents. Nothing is saved", s.draftNotes,
	)
}

// draftNotes generates Markdown release notes from a release's changes and fixes. Nothing is saved.
func (s routes) draftNotes(ctx context.Context, in *notesInput) (*web.Body[ReleaseNotesDraft], error) {
	v, state, err := s.LoadRecord(ctx, "api.draftNotes", in.ID)
	if err != nil {
		return nil, err
	}
	if state.Kind != release.Release {
		return nil, fault.New(fault.NotFound, "api.draftNotes", i18n.T("change.notARelease", "This record is not a release."))
	}
	locale := i18n.For(in.Language)
	headings := release.Headings{
		New:    locale.Text(i18n.T("change.releaseNotesNew", "What's new")),
		Solved: locale.Text(i18n.T("change.releaseNotesFixed", "Fixed issues")),
		Outage: locale.Text(i18n.T("change.releaseNotesOutage", "Expected service interruptions")),
	}
	changes, err := changeservice.ReferencedRecords(v, state, release.FieldChanges)
	if err != nil {
		return nil, err
	}
	fixes, err := changeservice.ReferencedRecords(v, state, release.FieldFixes)
	if err != nil {
		return nil, err
	}
	var content release.Content
	for _, included := range changes {
		item := changeservice.ReleaseItem(v, included)
		if included.Shown(change.FieldOutage).AsFlag() {
			content.Outage = append(content.Outage, item)
		}
		item.Reason = included.Shown(change.FieldReason).AsText()
		content.Changes = append(content.Changes, item)
	}
	for _, fix := range fixes {
		content.Fixes = append(content.Fixes, changeservice.ReleaseItem(v, fix))
	}
	return web.Respond(ReleaseNotesDraft{Notes: release.DraftNotes(content, headings)}, nil)
}
