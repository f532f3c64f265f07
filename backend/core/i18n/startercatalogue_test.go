package i18n_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/i18n"
)

func readYAML[T any](t *testing.T, path string) (content T) {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err == nil {
		err = yaml.Unmarshal(raw, &content)
	}
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// The portal translates these texts as terms, so the terms must follow the starter files.
func TestTheTextsOfTheStarterCatalogueAreTerms(t *testing.T) {
	type texts struct {
		Key, Title, Category, Description string
		Questions                         []struct{ Hint string }
	}
	check := func(english, german string) {
		if got := i18n.For("de").Term(strings.TrimSpace(english)); got != strings.TrimSpace(german) {
			t.Errorf("the term for %q is %q, want %q", english, got, german)
		}
	}
	german := readYAML[map[string]texts](t, "../../itsm/sample/starter/de/services.yaml")
	for _, service := range readYAML[[]texts](t, "../../itsm/sample/starter/services.yaml") {
		check(service.Title, german[service.Key].Title)
		check(service.Category, german[service.Key].Category)
		check(service.Description, german[service.Key].Description)
	}
	paths, err := filepath.Glob("../../engine/config/starter/forms/*.yaml")
	if len(paths) == 0 {
		t.Fatalf("there are no starter forms: %v", err)
	}
	for _, path := range paths {
		form, translated := readYAML[texts](t, path), readYAML[texts](t, strings.Replace(path, "starter", "starter-de", 1))
		check(form.Description, translated.Description)
		for i, question := range form.Questions {
			check(question.Hint, translated.Questions[i].Hint)
		}
	}
}
