package web

import (
	"encoding/json"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

func TestResponsesAreTranslatedWithoutChangingTheOriginal(t *testing.T) {
	type embedded struct{ Inner i18n.Text }
	type tree struct {
		embedded
		Typed    string
		Hint     i18n.Text `json:",omitzero"`
		ByName   map[string]i18n.Text
		Children []*tree
	}
	text := i18n.Term("In progress")
	body := tree{embedded: embedded{text}, Typed: "In progress", Children: []*tree{{ByName: map[string]i18n.Text{"a": text}}}}
	for _, c := range []struct{ language, label string }{{"de", "In Bearbeitung"}, {"", "In progress"}} {
		got, err := json.Marshal(translated(body, i18n.For(c.language)))
		want := `{"Inner":"` + c.label + `","Typed":"In progress","ByName":null,` +
			`"Children":[{"Inner":"","Typed":"","ByName":{"a":"` + c.label + `"},"Children":null}]}`
		if err != nil || string(got) != want {
			t.Errorf("got %s (%v), want %s", got, err, want)
		}
	}
	failure := translated(FailureFrom(fault.New(fault.Invalid, "test", text)), i18n.For("de"))
	if detail := failure.(*site.Failure).Detail; detail != "In Bearbeitung" {
		t.Errorf("the failure says %q", detail)
	}
}
