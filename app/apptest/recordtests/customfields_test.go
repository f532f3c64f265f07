package recordtests_test

import (
	"net/http"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

const customFieldsFile = `kinds: [incident]
fields:
  - {key: floor, label: Floor, type: choice, required: true, choices: [{key: cellar, label: Cellar}, {key: roof, label: Roof}], shown_when: {category: [hardware]}}
  - {key: rack_note, label: Note on the rack, type: text}
`

// A custom field is listed, filtered, searched and validated like a built-in one, without a restart. Its values survive the removal of
// its definition.
func TestCustomFieldBehavesLikeBuiltInField(t *testing.T) {
	p := apptest.New(t)
	me := p.Actor().Person.String()
	old := apptest.Post[site.RecordView](
		t, p, "/records/incident", apptest.CreateBody("title", "From before", "caller", me, "channel", "phone"),
	)
	define := func(text string) {
		t.Helper()
		edited, err := p.Parts().Config.Edit(t.Context(), "fields/incident.yaml", text, p.DraftCommit(t, "fields/incident.yaml"))
		if err != nil || len(edited.Problems)+len(edited.Notices) > 0 {
			t.Fatal(err, edited)
		}
		p.Publish(t)
	}
	define(customFieldsFile)
	list := func(filter string) site.RecordList {
		return apptest.Get[site.RecordList](t, p, "/records?kind=incident"+filter)
	}
	listed := func() bool { _, there := list("").Counts["own_floor"]; return there }
	waittest.True(t, "the custom field to be listed", listed)

	if status := p.Request(
		t, http.MethodPost, "/records/incident",
		apptest.CreateBody("title", "Hot", "caller", me, "channel", "phone", "category", "hardware"),
	).Code; status/100 == 2 {
		t.Error("made without the field that its category asks for")
	}
	created := apptest.Post[site.RecordView](t, p, "/records/incident",
		apptest.CreateBody(
			"title", "Hot", "caller", me, "channel", "phone", "category", "hardware", "floor", "cellar", "rack_note", "Behind the boiler",
		))
	waittest.True(t, "the number of incidents in the cellar", func() bool { return list("&filter=floor:Cellar").Total == 1 })
	if found := list("&filter=own_floor:cellar").Records; len(found) != 1 || found[0].ID != created.ID ||
		found[0].Display["own_floor"] != "Cellar" {
		t.Errorf("found %+v", found)
	}
	waittest.Equal(t, "the number of search hits", 1, func() int {
		return len(apptest.Get[site.SearchResult](t, p, "/search?q=boiler").Hits)
	})
	if found := list("&filter=rack_note:Behind+the+boiler").Total; found != 1 {
		t.Errorf("%d are found by the text of an own field", found)
	}
	if list("").Total != 2 || apptest.Get[site.RecordView](t, p, "/records/"+old.ID).Newer {
		t.Error("a ticket from before is gone, or said to be of a newer version")
	}

	define("kinds: [incident]\nfields: []\n")
	waittest.True(t, "the custom field to leave the list", func() bool { return !listed() })
	if apptest.Get[site.RecordView](t, p, "/records/"+created.ID).Newer {
		t.Error("what a removed field held is taken for a newer version's")
	}
	define(customFieldsFile)
	waittest.True(t, "the custom field to be listed again", listed)
	if list("&filter=floor:Cellar").Total != 1 {
		t.Error("what the field held is gone")
	}
}

// Templates can be configured for records of any kind.
func TestTemplatesOfAnyKind(t *testing.T) {
	p := apptest.New(t)
	const file = "templates/kinds/vpn.yaml"
	text := "label: VPN again\nkind: problem\nfields:\n  title: VPN drops\n  impact: \"2\"\n"
	if edited, err := p.Parts().Config.Edit(t.Context(), file, text, ""); err != nil || len(edited.Problems)+len(edited.Notices) > 0 {
		t.Fatal(err, edited)
	}
	p.Publish(t)
	waittest.For(t, "the problem template", func() (any, bool) {
		kinds := apptest.Get[site.KindList](t, p, "/kinds").Kinds
		templates := kinds[slices.IndexFunc(kinds, func(kind site.KindDetail) bool { return kind.Name == "problem" })].Templates
		return templates, len(templates) == 1 && templates[0].Label == "VPN again" && templates[0].Fields["title"] == "VPN drops"
	})
}
