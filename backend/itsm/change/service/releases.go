package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/site"
)

// ReferencedRecords returns the records in a set field, omitting those that are not on this device.
func ReferencedRecords(v *site.Services, state *record.State, field string) ([]*record.State, error) {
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

// ReleaseItem returns a record's number and title as an entry for the release notes.
func ReleaseItem(v *site.Services, state *record.State) release.Item {
	kind, _ := v.Kinds.Kind(state.Kind)
	return release.Item{Number: state.Shown(record.FieldNumber).AsText(), Title: state.Shown(kind.Title).AsText()}
}

// ReleaseNotesDraft holds generated release notes.
type ReleaseNotesDraft struct {
	Notes string `json:"notes" doc:"in Markdown; empty: the release contains nothing yet"`
}

// DraftReleaseNotes generates Markdown release notes from a release's changes and fixes. Nothing is saved.
func DraftReleaseNotes(r *site.ReadContext, state *record.State, language string) (none ReleaseNotesDraft, err error) {
	locale := i18n.For(language)
	headings := release.Headings{
		New:    locale.Text(i18n.T("change.releaseNotesNew", "What's new")),
		Solved: locale.Text(i18n.T("change.releaseNotesFixed", "Fixed issues")),
		Outage: locale.Text(i18n.T("change.releaseNotesOutage", "Expected service interruptions")),
	}
	changes, err := ReferencedRecords(r.Services, state, release.FieldChanges)
	if err != nil {
		return none, err
	}
	fixes, err := ReferencedRecords(r.Services, state, release.FieldFixes)
	if err != nil {
		return none, err
	}
	var content release.Content
	for _, included := range changes {
		item := ReleaseItem(r.Services, included)
		if included.Shown(change.FieldOutage).AsFlag() {
			content.Outage = append(content.Outage, item)
		}
		item.Reason = included.Shown(change.FieldReason).AsText()
		content.Changes = append(content.Changes, item)
	}
	for _, fix := range fixes {
		content.Fixes = append(content.Fixes, ReleaseItem(r.Services, fix))
	}
	return ReleaseNotesDraft{Notes: release.DraftNotes(content, headings)}, nil
}
