package program

import (
	"encoding/json"
	"testing"

	"holdfast/app/device/drafts"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
)

// saveDraftText leaves an unsaved text for a record's field, as the interface does, and notes that the record was opened.
func saveDraftText(t *testing.T, p *Program, of record.ID, field, text string) {
	t.Helper()
	value, err := json.Marshal(map[string]string{"value": text, "before": text})
	if err == nil {
		err = p.Drafts().Save(drafts.Draft{Key: of.String() + "/" + field, Value: value}, drafts.Sequence{Page: "page", Number: 1})
	}
	if err == nil {
		err = p.Drafts().AddRecentRecord(of.String(), p.config.Wall())
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestErasingAFieldDeletesItsDraft checks that the draft of an erased text goes with it, while the drafts of other fields stay.
func TestErasingAFieldDeletesItsDraft(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	defer closeProgram(t, p)
	made := createTicket(t, p)
	saveDraftText(t, p, made, "title", "Fussmatte")
	saveDraftText(t, p, made, "description", "It rains.")
	if _, err := erasure.Erase(
		t.Context(), p.site.desk, p.site.actor(), made, erasure.Request{Field: "title", Why: "It was a secret"},
	); err != nil {
		t.Fatal(err)
	}
	waittest.For(t, "only the draft of the description to be left", func() (any, bool) {
		left, err := p.Drafts().All()
		return left, err == nil && len(left) == 1 && left[0].Key == made.String()+"/description"
	})
}
