package recordtests_test

import (
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
)

func TestAModuleIsOnByItsSettingOrElseByItsRecords(t *testing.T) {
	p := apptest.New(t)
	expectHidden := func(key string, want bool) {
		t.Helper()
		p.Settle(t)
		if hidden := apptest.Get[site.Meta](t, p, "/meta").HiddenModules.Keys; slices.Contains(hidden, key) != want {
			t.Fatalf("%s is hidden: %v, among %v", key, !want, hidden)
		}
	}
	expectHidden("assets", false)
	expectHidden("problems", true)
	problem := p.Create(t, "problem", apptest.Fields{"title": "VPN drops"})
	expectHidden("problems", false)

	p.PublishFile(t, "interface/modules.yaml", "problems: false\nassets: false\nfinance: true\n")
	expectHidden("problems", true)
	expectHidden("assets", true)
	expectHidden("finance", false)
	p.Set(t, problem, "title", "VPN drops hourly")
	p.WaitForText(t, "/records?kind=problem", "VPN drops hourly")
}

func TestEveryModuleNamesKindsAndPagesThatExist(t *testing.T) {
	manual := os.DirFS("../../../build/docs")
	pages, err := fs.Glob(manual, "*/*.md")
	more, moreErr := fs.Glob(manual, "user/en/*.md")
	if err != nil || moreErr != nil {
		t.Fatal(err, moreErr)
	}
	for _, module := range itsm.ConfigSchema().Modules {
		for _, kind := range module.Kinds {
			if _, exists := itsm.Kinds().Kind(kind); !exists {
				t.Errorf("%s: there is no kind %s", module.Key, kind)
			}
		}
		for _, page := range module.Pages {
			if !slices.ContainsFunc(
				slices.Concat(pages, more), func(file string) bool { return strings.TrimSuffix(path.Base(file), ".md") == page },
			) {
				t.Errorf("%s: there is no page %s", module.Key, page)
			}
		}
	}
}
