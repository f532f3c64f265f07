package configtest_test

import (
	"encoding/json"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm"
	"holdfast/build/locales"
)

// termsOf returns the labels of a language by id.
func termsOf(t *testing.T, tag string) map[string]string {
	t.Helper()
	files, err := fs.Glob(locales.Files, tag+"/terms/*.json")
	if err != nil {
		t.Fatal(err)
	}
	terms := map[string]string{}
	for _, file := range files {
		content, err := fs.ReadFile(locales.Files, file)
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(content, &terms); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
	}
	return terms
}

// builtInLabels returns the labels of all kinds, fields, choices, workflows, link types and permissions.
func builtInLabels(t *testing.T) (labels []string) {
	t.Helper()
	for _, kind := range load(t, starter(t)).Kinds() {
		labels = append(labels, kind.Label, kind.PluralLabel())
		for _, field := range kind.Fields {
			labels = append(labels, field.Label)
			for _, choice := range field.Choices {
				labels = append(labels, choice.Label)
			}
		}
		for _, counted := range kind.Counted {
			labels = append(labels, counted.Label)
		}
	}
	for _, definition := range itsm.Workflows() {
		for _, state := range definition.States {
			labels = append(labels, state.Label)
		}
		for _, transition := range definition.Transitions {
			labels = append(labels, transition.Label)
		}
	}
	for _, linkType := range link.Types() {
		labels = append(labels, linkType.Label)
	}
	for _, action := range slices.Concat(policy.Actions(), desk.Actions(itsm.Kinds())) {
		labels = append(labels, action.Label)
	}
	return labels
}

// starterLabels returns the labels of a starter configuration in a fixed order. It leaves out import mappings, which are not
// translated, and labels with placeholders, which are templates for titles.
func starterLabels(t *testing.T, tree config.Tree) (labels []string) {
	t.Helper()
	var collect func(key string, value any)
	collect = func(key string, value any) {
		switch value := value.(type) {
		case map[string]any:
			for _, inner := range slices.Sorted(maps.Keys(value)) {
				collect(inner, value[inner])
			}
		case []any:
			for _, item := range value {
				collect(key, item)
			}
		case string:
			if slices.Contains([]string{"label", "means", "subcategories"}, key) && !strings.Contains(value, "{") {
				labels = append(labels, value)
			}
		}
	}
	for _, file := range slices.Sorted(maps.Keys(tree)) {
		if !strings.HasSuffix(file, ".yaml") || strings.HasPrefix(file, "mappings/") {
			continue
		}
		var content any
		if err := yaml.Unmarshal([]byte(tree[file]), &content); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		collect("", content)
	}
	return labels
}

func TestEveryLabelIsATermInEveryLanguage(t *testing.T) {
	ids := map[string]string{}
	for id, label := range termsOf(t, "en") {
		if other, taken := ids[label]; taken {
			t.Errorf("the terms %s and %s are both %q", id, other, label)
		}
		ids[label] = id
	}
	labels := slices.Concat(builtInLabels(t), starterLabels(t, starter(t)))
	slices.Sort(labels)
	labels = slices.Compact(labels)
	for _, language := range i18n.Languages() {
		terms := termsOf(t, language.Tag)
		for _, label := range labels {
			if label != "" && terms[ids[label]] == "" {
				t.Errorf("build/locales/%s/terms lacks %q", language.Tag, label)
			}
		}
	}
}

func TestStartersUseTheSameTermForEachKey(t *testing.T) {
	english := starterLabels(t, starter(t))
	for _, language := range i18n.Languages() {
		locale := i18n.For(language.Tag)
		tree, err := config.StarterIn(locale)
		if err != nil {
			t.Fatal(err)
		}
		if maps.Equal(tree, starter(t)) {
			continue // the language has no starter configuration of its own
		}
		translated := starterLabels(t, tree)
		if len(translated) != len(english) {
			t.Fatalf("%s has %d labels, English has %d", language.Tag, len(translated), len(english))
		}
		for i, label := range english {
			if want := locale.Term(label); translated[i] != want {
				t.Errorf("starter-%s has %q for %q, but the term is %q", language.Tag, translated[i], label, want)
			}
		}
	}
}

// A site keeps the labels that it started with, and readers of other languages still need their translation.
func TestReleasedStarterLabelsAreStillTranslated(t *testing.T) {
	released, err := config.FirstCommit()
	if err != nil {
		t.Fatal(err)
	}
	content, err := fs.ReadFile(locales.Files, "en/former-terms.json")
	if err != nil {
		t.Fatal(err)
	}
	var formerIDs map[string]string
	if err := json.Unmarshal(content, &formerIDs); err != nil {
		t.Fatal(err)
	}
	terms := termsOf(t, "en")
	current := slices.Collect(maps.Values(terms))
	for _, label := range starterLabels(t, released) {
		if !slices.Contains(current, label) && terms[formerIDs[label]] == "" {
			t.Errorf("build/locales/en/former-terms.json lacks %q", label)
		}
	}
}
