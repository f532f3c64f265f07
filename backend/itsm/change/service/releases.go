package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/site"
)

// referencedRecords returns the records in a set field, omitting those that are not on this device.
func referencedRecords(r *site.ReadContext, state *record.State, field string) (all []*record.State) {
	for _, id := range state.Refs(field) {
		if referenced := r.Cache.Get(id); referenced != nil {
			all = append(all, referenced)
		}
	}
	return all
}

// releaseItem returns a record's number and title as an entry for the release notes.
func releaseItem(v *site.Services, state *record.State) release.Item {
	kind, _ := v.Kinds.Kind(state.Kind)
	return release.Item{Number: state.Shown(record.FieldNumber).AsText(), Title: state.Shown(kind.Title).AsText()}
}

// ReleaseNotesDraft holds generated release notes.
type ReleaseNotesDraft struct {
	Notes string `json:"notes" doc:"in Markdown; empty: the release contains nothing yet"`
}

// DraftReleaseNotes generates Markdown release notes from a release's changes and fixes, without those that failed or were cancelled.
// Nothing is saved.
func DraftReleaseNotes(r *site.ReadContext, state *record.State, language string) ReleaseNotesDraft {
	locale := i18n.For(language)
	headings := release.Headings{
		New:    locale.Text(i18n.T("change.releaseNotesNew", "What's new")),
		Solved: locale.Text(i18n.T("change.releaseNotesFixed", "Fixed issues")),
		Outage: locale.Text(i18n.T("change.releaseNotesOutage", "Expected service interruptions")),
	}
	var content release.Content
	for _, included := range referencedRecords(r, state, release.FieldChanges) {
		if !change.IsDelivered(included.Text(trait.FieldStatus), included.Text(change.FieldClosureCode)) {
			continue
		}
		item := releaseItem(r.Services, included)
		if included.Shown(change.FieldOutage).AsFlag() {
			content.Outage = append(content.Outage, item)
		}
		item.Reason = included.Shown(change.FieldReason).AsText()
		content.Changes = append(content.Changes, item)
	}
	for _, fix := range referencedRecords(r, state, release.FieldFixes) {
		if fix.Text(trait.FieldCancelReason) == "" {
			content.Fixes = append(content.Fixes, releaseItem(r.Services, fix))
		}
	}
	return ReleaseNotesDraft{Notes: release.DraftNotes(content, headings)}
}
