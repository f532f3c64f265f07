package importtests_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/limit"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/web"
)

// Upload chunks bypass the validation that other request bodies get, so their own checks are tested here.
func TestUploadChunksAreValidated(t *testing.T) {
	p := apptest.New(t)
	x, err := p.Imports().Begin(t.Context(), imports.ImportRequest{As: "jsonl", Name: "tickets.jsonl", Size: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	handler := p.Handler()
	for name, c := range map[string]struct {
		body  string
		taken bool
	}{
		"no JSON":          {`{"data": "AA`, false},
		"no base64":        {`{"data": "?"}`, false},
		"more than agreed": {`{"data": "` + strings.Repeat("AAAA", limit.BlobChunkBytes/3+1) + `"}`, false},
		"a whole piece":    {`{"data": "` + strings.Repeat("AAAA", limit.BlobChunkBytes/3) + `"}`, true},
	} {
		answer := httptest.NewRecorder()
		request := httptest.NewRequest(http.MethodPut, web.Base+"/imports/"+x.ID+"/chunks/0", strings.NewReader(c.body))
		request.Header.Set("Content-Type", "application/json")
		handler.ServeHTTP(answer, request)
		if taken := answer.Code == http.StatusOK; taken != c.taken || !taken && answer.Code/100 != 4 {
			t.Errorf("%s: the answer is %d %s", name, answer.Code, answer.Body)
		}
	}
}

func TestAnUploadIsDeletedOnceItsImportHasEnded(t *testing.T) {
	p := apptest.New(t)
	requireUploads := func(want int) {
		t.Helper()
		if files, err := os.ReadDir(filepath.Join(p.Folder, "incoming")); err != nil || len(files) != want {
			t.Fatalf("%d uploads are stored, want %d: %v", len(files), want, err)
		}
	}
	const table = "Number,Short description,Caller\nINC0010001,Printer jams,Ana\n"
	imported, cancelled := p.PlanImport(t, table), p.PlanImport(t, table)
	requireUploads(2)
	p.RunImport(t, imported.ID)
	requireUploads(1)
	apptest.Post[imports.Import](t, p, "/imports/"+cancelled.ID+"/cancel", nil)
	requireUploads(0)
}
