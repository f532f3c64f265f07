package scenario

import (
	"net/http"
	"testing"

	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// writeDraft rewrites a file in a device's configuration draft.
func writeDraft(t *testing.T, d *device, name string, write func(before string) string) {
	t.Helper()
	path := "/config/file?path=" + name
	var file site.ConfigFile
	_ = d.try(http.MethodGet, path, nil, &file) // A file that does not exist yet has no text.
	var edited configedit.ConfigEditResult
	err := d.try(http.MethodPut, path, map[string]any{"text": write(file.Text), "base": file.Commit}, &edited)
	if err != nil || len(edited.Problems) > 0 {
		t.Fatalf("%s: %v %+v", name, err, edited.Problems)
	}
}

// publishFiles writes files to a device's configuration draft and publishes it.
func publishFiles(t *testing.T, d *device, files map[string]func(before string) string) string {
	t.Helper()
	for name, write := range files {
		writeDraft(t, d, name, write)
	}
	var publication configedit.Publication
	if err := d.try(
		http.MethodPost, "/config/publish", map[string]any{"message": "What is new"}, &publication,
	); err != nil || publication.Commit == "" {
		t.Fatalf("%v: %+v", err, publication)
	}
	return publication.Commit
}
