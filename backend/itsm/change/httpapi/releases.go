package httpapi

import (
	"context"
	"net/http"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
)

// ReleaseNotesDraft holds generated release notes.
type ReleaseNotesDraft struct {
	Notes string `json:"notes" doc:"in Markdown; empty: the release contains nothing yet"`
}

type notesInput struct {
	api.ByID
	Language string `query:"language" default:"en" doc:"the language of the headings, such as de"`
}

// registerReleases adds the route to draft release notes from a release's contents.
func (s routes) registerReleases(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/releases/{id}/notes", "draft-release-notes",
		"Draft release notes from a release's contents. Nothing is saved", s.draftNotes,
	)
}

// draftNotes generates Markdown release notes from a release's changes and fixes. Nothing is saved.
func (s routes) draftNotes(ctx context.Context, in *notesInput) (*api.Body[ReleaseNotesDraft], error) {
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
	changes, err := referencedRecords(v, state, release.FieldChanges)
	if err != nil {
		return nil, err
	}
	fixes, err := referencedRecords(v, state, release.FieldFixes)
	if err != nil {
		return nil, err
	}
	var content release.Content
	for _, included := range changes {
		item := releaseItem(v, included)
		if included.Shown(change.FieldOutage).AsFlag() {
			content.Outage = append(content.Outage, item)
		}
		item.Reason = included.Shown(change.FieldReason).AsText()
		content.Changes = append(content.Changes, item)
	}
	for _, fix := range fixes {
		content.Fixes = append(content.Fixes, releaseItem(v, fix))
	}
	return api.Respond(ReleaseNotesDraft{Notes: release.DraftNotes(content, headings)}, nil)
}

// referencedRecords returns the records in a set field, omitting those that are not on this device.
func referencedRecords(v *api.Services, state *record.State, field string) ([]*record.State, error) {
	var all []*record.State
	for _, element := range state.Fields[field].Elements {
		referenced, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return nil, err
		}
		if referenced != nil {
			all = append(all, referenced)
		}
	}
	return all, nil
}

// releaseItem returns a record's number and title as an entry for the release notes.
func releaseItem(v *api.Services, state *record.State) release.Item {
	kind, _ := v.Kinds.Kind(state.Kind)
	return release.Item{Number: state.Shown(record.FieldNumber).AsText(), Title: state.Shown(kind.Title).AsText()}
}
