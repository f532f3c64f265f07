//holdfast:serial

package fileformat_test

import (
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site/configsync/fileformat"
)

func TestEveryKeyAndAllowedValueIsExplained(t *testing.T) {
	schema := itsm.ConfigSchema()
	for _, file := range schema.Files() {
		keys := fileformat.Keys(schema, file)
		if len(keys) < len(file.Shape.Fields) {
			t.Errorf("%s has %d keys at its top level, but only %d are listed", file.Pattern, len(file.Shape.Fields), len(keys))
		}
		for _, key := range keys {
			if key.Meaning.IsZero() {
				t.Errorf("%s: the key %s has no explanation", file.Pattern, key.Path)
			}
			for _, value := range key.Values {
				if value.Meaning.IsZero() {
					t.Errorf("%s: the value %q of %s has no explanation", file.Pattern, value.Name, key.Path)
				}
			}
		}
	}
}

func TestIndicatorsAreExplainedByTheirLabels(t *testing.T) {
	file, _ := itsm.ConfigSchema().Describe("frameworks/own.yaml")
	explained := map[string]string{}
	for _, key := range fileformat.Keys(itsm.ConfigSchema(), file) {
		for _, value := range key.Values {
			explained[value.Name] = i18n.Locale{}.Text(value.Meaning)
		}
	}
	for _, indicator := range governance.Indicators() {
		if explained[indicator.Key] != indicator.Label {
			t.Errorf("%s is explained as %q, want %q", indicator.Key, explained[indicator.Key], indicator.Label)
		}
	}
}
