package program

import (
	"net/http"
	"slices"
	"testing"

	"holdfast/backend/site/configedit"
)

func TestStarterPackUpdatesGoIntoTheDraft(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	if news := callAPIAndDecode[configedit.StarterUpdates](t, p, http.MethodGet, "/config/starter", nil); len(news.Files) != 0 {
		t.Errorf("a new site lacks %v", news.Files)
	}
	const macro = "macros/take-over.yaml"
	now := callAPIAndDecode[configedit.ConfigStatus](t, p, http.MethodGet, "/config", nil)
	if !slices.ContainsFunc(now.Files, func(file configedit.ConfigFileInfo) bool { return file.Path == macro }) {
		t.Fatal("the macro is not there to begin with")
	}
	callAPIAndDecode[configedit.ConfigEditResult](
		t, p, http.MethodPut, "/config/file?path="+macro, map[string]any{"text": "", "base": now.Commit},
	)
	if news := callAPIAndDecode[configedit.StarterUpdates](t, p, http.MethodGet, "/config/starter", nil); !slices.Equal(
		news.Files, []string{macro},
	) {
		t.Errorf("without the macro it lacks %v", news.Files)
	}
	if taken := callAPIAndDecode[configedit.ConfigEditResult](t, p, http.MethodPost, "/config/starter", nil); len(taken.Problems) > 0 {
		t.Errorf("the draft has %v", taken.Problems)
	}
	if now := callAPIAndDecode[configedit.ConfigStatus](t, p, http.MethodGet, "/config", nil); now.Draft.Changed != 0 {
		t.Errorf("%d files differ from what is published, as if it were another macro", now.Draft.Changed)
	}
}
