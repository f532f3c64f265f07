package configtest_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm"
)

// A site that started with an older starter configuration gets the later additions in its language, and keeps its own changes.
func TestOlderSiteGetsStarterAdditions(t *testing.T) {
	for language, begin := range map[string]func() (config.Tree, error){"English": config.Starter, "German": config.GermanStarter} {
		whole, err := begin()
		if err != nil {
			t.Fatal(err)
		}
		if news, err := itsm.ConfigSchema().StarterAdditions(whole); err != nil || len(news) > 0 {
			t.Errorf("%s: a new site lacks %v: %v", language, slices.Collect(maps.Keys(news)), err)
		}
		old := maps.Clone(whole)
		delete(old, "forms/phone.yaml")
		delete(old, "macros/take-over.yaml")
		delete(old, "sla/critical.yaml") // SLAs are the site's own decision, so they are not offered again
		old["forms/laptop.yaml"] += "# ours\n"
		at := strings.LastIndex(old["roles.yaml"], "\n  - key:")
		old["roles.yaml"] = "# our roles\n" + old["roles.yaml"][:at+1]
		news, err := itsm.ConfigSchema().StarterAdditions(old)
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.Sorted(maps.Keys(news)); !slices.Equal(got, []string{"forms/phone.yaml", "macros/take-over.yaml", "roles.yaml"}) {
			t.Errorf("%s: it is offered %v", language, got)
		}
		if news["forms/phone.yaml"] != whole["forms/phone.yaml"] {
			t.Errorf("%s: the form is not in its language", language)
		}
		if roles := news["roles.yaml"]; !strings.HasPrefix(roles, old["roles.yaml"][:200]) ||
			strings.Count(roles, "- key:") != strings.Count(whole["roles.yaml"], "- key:") {
			t.Errorf("%s: the roles are\n%s", language, roles)
		}
	}
}

func TestInvalidAdditionsAreNotOffered(t *testing.T) {
	tree := starter(t)
	delete(tree, "macros/waits-for-parts.yaml")
	tree["workflows/incident.yaml"] = strings.ReplaceAll(tree["workflows/incident.yaml"], "on_hold", "parked")
	news, err := itsm.ConfigSchema().StarterAdditions(tree)
	if err != nil || len(news) > 0 {
		t.Errorf("offered are %v: %v", slices.Collect(maps.Keys(news)), err)
	}
}
