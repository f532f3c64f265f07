package importtest

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// createdTitles returns the titles of the new records of a kind.
func createdTitles(drafts []record.Draft, kind string) []string {
	var titles []string
	for _, draft := range drafts {
		if draft.Mutations[0].Op == record.OpCreate && draft.Mutations[0].Kind == kind {
			titles = append(titles, valueIn(draft, identity.FieldTitle).AsText())
		}
	}
	return titles
}

// macOS writes file names with decomposed accents, and text copied from them keeps that form.
const decomposedO, decomposedE = "o\u0308", "e\u0301"

func TestOtherSpellingMatchesExistingRecord(t *testing.T) {
	var here existingRecords
	desk := here.add(identity.Team, "Büro West")
	here.add(identity.Team, "Field")
	field := here.add(identity.Team, "Field.")
	mail := here.add(catalog.Service, "E-mail")
	ana := here.add(identity.Person, "Björn Strößner")
	here.add(ticket.Category, "Door locks")
	_, drafts := here.importTable(t, ticket.Incident, strings.Join([]string{
		"title,caller,team,service,category",
		"One,Bj" + decomposedO + "rn STR" + decomposedO + "ßner,bu\u0308ro  west.,E-MAIL.,door  LOCKS.",
		"Two,,Field.,,",
	}, "\n"))
	if len(drafts) != 2 {
		t.Fatalf("%d records were made, want the two tickets alone", len(drafts))
	}
	for field, want := range map[string]record.Value{
		"caller": record.Ref(ana), "team": record.Ref(desk), "service": record.Ref(mail), "category": record.Text("Door locks"),
	} {
		if got := valueIn(drafts[0], field); !got.Equal(want) {
			t.Errorf("%s became %v, want %v", field, got, want)
		}
	}
	if got := valueIn(drafts[1], "team"); !got.Equal(record.Ref(field)) {
		t.Errorf("of two spellings that are here the team became %v, want the very same one", got)
	}
}

func TestSpellingsWithinOneTableAreOneName(t *testing.T) {
	_, drafts := existingRecords{}.importTable(t, ticket.Incident, strings.Join([]string{
		"title,caller,team,service,category",
		"One,Zoé Durand,Network,VPN,Doors",
		"Two,ZOE DURAND,network.,Vpn,doors.",
		"Three,Zo" + decomposedE + " Durand.,NET WORK,vpn ,DOORS",
	}, "\n"))
	for kind, want := range map[string][]string{
		identity.Person: {"Zoé Durand"}, identity.Team: {"Network", "NET WORK"}, catalog.Service: {"VPN"}, ticket.Category: {"Doors"},
	} {
		if got := createdTitles(drafts, kind); !slices.Equal(got, want) {
			t.Errorf("of kind %s there are %q, want %q", kind, got, want)
		}
	}
	for _, draft := range drafts {
		if got := valueIn(draft, "category"); draft.Mutations[0].Kind == ticket.Incident && got.AsText() != "Doors" {
			t.Errorf("%s has the category %q", valueIn(draft, "title").AsText(), got.AsText())
		}
	}
	_, drafts = existingRecords{}.importTable(t, identity.Team, "Title,Site\nNetwork,BER\nnetwork.,ber\n")
	if got := createdTitles(drafts, identity.Team); !slices.Equal(got, []string{"Network"}) {
		t.Errorf("a list of teams makes %q", got)
	}
}
