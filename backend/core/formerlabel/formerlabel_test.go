package formerlabel_test

import (
	"testing"

	"holdfast/backend/core/formerlabel"
)

func TestReleasedLabelsAreFoundInBothLanguages(t *testing.T) {
	for word, labels := range map[string][]string{
		"rotas":           formerlabel.OfKind("rota"),
		"Änderung":        formerlabel.OfKind("change"),
		"caller":          formerlabel.OfField("incident", "caller"),
		"Meldende Person": formerlabel.OfField("request", "caller"),
		"Under way":       formerlabel.OfChoice("status", "implement"),
		"In Arbeit":       formerlabel.OfChoice("status", "in_progress"),
		"holds up":        formerlabel.OfLink("blocks"),
	} {
		if !formerlabel.Contains(labels, word) {
			t.Errorf("%q is not among %q", word, labels)
		}
	}
	if labels := formerlabel.OfField("asset", "caller"); len(labels) > 0 {
		t.Errorf("a field that the kind never had has the labels %q", labels)
	}
}
