package desktop

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"holdfast/backend/core/fault"
)

// serveParts responds with a part, a truncated response or an error, depending on the path.
func serveParts(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/api/v1/part/1":
		_, _ = w.Write(bytes.Repeat([]byte("a"), 300_000))
	case "/api/v1/part/2":
		_, _ = w.Write([]byte("b"))
	case "/api/v1/cut":
		_, _ = w.Write([]byte("half"))
		panic(http.ErrAbortHandler)
	default:
		w.WriteHeader(http.StatusNotFound)
		_, _ = w.Write([]byte(`{"code":"not_found","detail":"There is no such part."}`))
	}
}

func TestResponsesAreSavedToTheChosenPath(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "work")
	w := &Window{shell: &fakeShell{path: path}, handler: http.HandlerFunc(serveParts)}
	if got, err := w.SaveAnswers(FileDialogOptions{}, []string{"/api/v1/part/2"}); err != nil || got.Path != path {
		t.Fatal(got, err)
	}
	if got, err := w.SaveAnswers(FileDialogOptions{}, []string{"/api/v1/part/1", "/api/v1/part/2"}); err != nil || got.Path != path {
		t.Fatal(got, err)
	}
	for name, want := range map[string]int{"work": 1, "work.001": 300_000, "work.002": 1} {
		raw, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil || len(raw) != want {
			t.Errorf("%s has %d bytes: %v", name, len(raw), err)
		}
	}
	if got, err := (&Window{shell: &fakeShell{}}).SaveAnswers(
		FileDialogOptions{}, []string{"/api/v1/part/1"},
	); err != nil || !got.Cancelled {
		t.Fatal(got, err)
	}
}

func TestFailedDownloadLeavesNoFile(t *testing.T) {
	for code, addresses := range map[fault.Code][]string{
		fault.NotFound: {"/api/v1/nothing"}, fault.Unavailable: {"/api/v1/cut"}, fault.Invalid: {"https://example.org/api/v1/part/1"},
		fault.Conflict: {"/api/v1/part/1", "/api/v1/part/2"},
	} {
		folder := t.TempDir()
		taken := filepath.Join(folder, "work.002")
		if err := os.WriteFile(taken, []byte("other"), 0o600); err != nil {
			t.Fatal(err)
		}
		w := &Window{shell: &fakeShell{path: filepath.Join(folder, "work")}, handler: http.HandlerFunc(serveParts)}
		if got, err := w.SaveAnswers(FileDialogOptions{}, addresses); !fault.Is(err, code) || got != (DialogResult{}) {
			t.Errorf("%v: %v %v", addresses, got, err)
		}
		left, err := os.ReadDir(folder)
		if err != nil || len(left) != 1 {
			t.Errorf("%v left %v behind", addresses, left)
		}
	}
}

func TestASavedFileIsMarkedAsADownload(t *testing.T) {
	path := filepath.Join(t.TempDir(), "invoice.docm")
	w := &Window{shell: &fakeShell{path: path}, handler: http.HandlerFunc(serveParts)}
	if _, err := w.SaveAnswers(FileDialogOptions{}, []string{"/api/v1/part/2"}); err != nil {
		t.Fatal(err)
	}
	checkDownloadMark(t, path)
}
