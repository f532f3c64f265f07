package recordtests_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/configsync"
	"holdfast/backend/site/conflict"
)

func TestTwoResolutionsAndACorrectionAreToldApart(t *testing.T) {
	ana, ben, id, service := goApart(t, nil)
	for author, text := range map[*apptest.App]string{ana: "New cable", ben: "Restarted"} {
		with := apptest.Fields{"service": service, "resolution_code": "solved", "resolution_text": text}
		author.Edit(t, id, apptest.Fields{"op": "transition", "to": "resolved", "with": with})
	}
	reconnect(t, ana, ben)
	apptest.AssertContains(t, onlyCard(t, ben).Reason.Sentence.String(), "You resolved this", "Ana resolved this", "“New cable”")
	ana.Set(t, id, "resolution_text", "New switch")
	reconnect(t, ana, ben)
	want := regexp.MustCompile(`Ana resolved this [^“]+\. Ana changed Resolution .*at .+: “New switch”$`)
	if got := onlyCard(t, ben).Reason.Sentence.String(); !want.MatchString(got) {
		t.Errorf("the card says %q", got)
	}
}

func TestACardSaysWhichTextsAreNotesAlready(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	ben.Edit(t, id, holdBecause("Parts"))
	ben.Mutate(t, uuid.MustParse(id), ben.Record(t, id).SetMutation("hold_reason", record.Text("Toner")))
	ana.Edit(t, id, holdBecause("Do not touch"))
	reconnect(t, ana, ben)
	if card := onlyCard(t, ben); card.Kept || len(card.Texts) != 2 || !card.Texts[0].Kept || card.Texts[1].Kept {
		t.Errorf("the card is %+v", card)
	}
}

func TestErasingANoteErasesTheOtherNotesThatKeptItsText(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	ben.Edit(t, id, holdBecause(foldertest.Marker))
	ben.Transition(t, id, "in_progress")
	ben.Edit(t, id, holdBecause(foldertest.Marker))
	ana.Edit(t, id, holdBecause("Do not touch"))
	reconnect(t, ana, ben)
	eraseAndCommit(t, ana, id, "notes", ana.Record(t, id).Fields["notes"].Items[1].ID)
	awaitMarkerErased(t, ana, ben, id)
}

// overtakenCard returns the card for a publication by author that one of ana's has overtaken.
func overtakenCard(t *testing.T, ana *apptest.App, author record.ID) conflict.ParkedEdit {
	t.Helper()
	ana.PublishFile(t, "runbooks/a.md", "---\ntitle: A\n---\nRestart it.\n")
	service, isService := ana.Parts().Config.(*configsync.Service)
	if !isService {
		t.Fatalf("the configuration is a %T", ana.Services().Config)
	}
	overtaken, _ := publicationOf(t, service.Repository(), service.InForce().Commit, "runbooks/a.md", "---\ntitle: B\n---\nRestart it.\n")
	ana.PublishFile(t, "runbooks/a.md", "---\ntitle: C\n---\nRestart it.\n")
	// With another action than "publish", the device does not merge and dismiss it by itself.
	draft := record.Draft{Space: record.Organisation, Author: author, Action: "edit", Mutations: overtaken}
	if _, err := ana.Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	ana.WaitForText(t, "/conflicts", `"total":1`)
	return apptest.Get[conflict.ConflictReview](t, ana, "/conflicts").Parked[0]
}

func TestACardForOnesOwnTwoPublicationsDoesNotRepeatItself(t *testing.T) {
	ana := apptest.New(t, apptest.Frozen())
	card := overtakenCard(t, ana, ana.Actor().Person)
	apptest.AssertContains(t, card.Reason.Sentence.String(), "You published a configuration", "A version from another device came first.")
}

func TestACardForAPublicationShowsNoHashes(t *testing.T) {
	ana := apptest.New(t)
	mia := uuid.MustParse(ana.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
	card := overtakenCard(t, ana, mia)
	apptest.AssertContains(t, card.Reason.Sentence.String(), "Mia published a configuration", "You published a configuration")
	if len(card.Texts)+len(card.Proposed)+len(card.Options.Form) > 0 {
		t.Errorf("the card is %+v", card)
	}
}

func TestACardNamesARemovedChoiceByItsLabel(t *testing.T) {
	const file = "kinds: [incident]\nfields: [{key: floor, label: Floor, type: choice, choices: [%s{key: ground, label: Ground}]}]\n"
	ana, ben, _, _ := goApart(t, nil)
	ana.PublishFile(t, "fields/floor.yaml", fmt.Sprintf(file, "{key: cellar, label: Basement}, "))
	reconnect(t, ana, ben)
	ben.WaitForText(t, "/kinds", "Basement")
	parkJob(t, ana, ben, apptest.Fields{"own_floor": "cellar"})
	ana.PublishFile(t, "fields/floor.yaml", fmt.Sprintf(file, ""))
	card := onlyCard(t, ana)
	apptest.AssertContains(t, card.Options.Refusal.String(), "Basement")
	apptest.AssertContains(t, fmt.Sprint(card.Proposed), "Basement")
}
