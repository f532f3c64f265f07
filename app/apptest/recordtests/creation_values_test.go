package recordtests_test

import (
	"net/http"
	"slices"
	"testing"

	"holdfast/app/apptest"
)

func TestOneValueIsOneMemberOfASetAndAListIsNoSingleValue(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	if tags := p.Record(t, p.CreateIncident(t, apptest.Fields{"tags": "printer"})).Texts("tags"); !slices.Equal(tags, []string{"printer"}) {
		t.Errorf("the tags are %q", tags)
	}
	for field, value := range map[string]any{"title": "Printer", "notes": apptest.Fields{"text": "Called back"}} {
		body := apptest.Fields{"fields": apptest.Fields{"title": "Printer", field: []any{value}}}
		if response := p.Request(t, http.MethodPost, "/records/problem", body); response.Code != http.StatusUnprocessableEntity {
			t.Errorf("a list for %s is answered with %d: %s", field, response.Code, response.Body)
		}
	}
}
