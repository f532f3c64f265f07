package importtest

import (
	"slices"
	"testing"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/exchange"
)

// An exported table imports into the same fields, whichever release and language wrote its headings.
func TestReleasedAndCurrentHeadingsMapToTheirFields(t *testing.T) {
	released := 0
	for _, kind := range newTableFixture(t, existingRecords{}).kinds {
		if !exchange.IsImportable(&kind) {
			continue
		}
		for _, name := range exchange.TableFields(&kind) {
			field, isField := kind.Field(name)
			if !isField {
				continue
			}
			former := formerlabel.OfField(kind.Name, name)
			released += len(former)
			for _, heading := range slices.Concat(former, i18n.Translations(field.Label)) {
				if got := exchange.SuggestTable([]string{heading}, &kind).Fields[heading]; got != name {
					t.Errorf("%s: the heading %q maps to %q, want %q", kind.Name, heading, got, name)
				}
			}
		}
	}
	if released < 1000 {
		t.Errorf("only %d released headings were checked", released)
	}
}

func TestReleasedAndTranslatedCellsMapToTheirChoices(t *testing.T) {
	choices := []config.Choice{{Key: "implement", Label: "Implementation"}, {Key: "review", Label: "Review"}}
	for _, cell := range []string{"implement", "Implementation", "Umsetzung", "Under way", "Wird ausgeführt"} {
		if got := exchange.MatchChoice(choices, "status", cell); got != "implement" {
			t.Errorf("the cell %q maps to %q", cell, got)
		}
	}
	choices[1].Label = "Under way"
	if got := exchange.MatchChoice(choices, "status", "Under way"); got != "review" {
		t.Errorf("a released label outranks the site's own and maps to %q", got)
	}
}
