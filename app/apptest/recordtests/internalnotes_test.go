package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/site"
)

// siteWithNote returns a site whose technician Tom may use every export but not read notes, and his incident with a note and its file.
func siteWithNote(t *testing.T) (s readersSite, tom, incident, file string) {
	t.Helper()
	s = newReadersSite(t)
	s.PublishFile(t, "rights/roles.yaml", "rights: [{role: auditor, may: [note.read]}, {role: technician, may: [record.export]}]\n")
	tom = s.addPerson(t, "Tom", "technician")
	incident = s.CreateIncident(t, apptest.Fields{"title": "Printer jams", "assignee": tom})
	s.AttachItem(t, incident, "public.txt", "text/plain", []byte("For everybody"))
	file = s.AttachItem(t, incident, plantedText+".txt", "text/plain", []byte("The file on "+plantedText))
	s.Edit(t, incident, apptest.Fields{"op": "append", "field": "notes", "value": apptest.Fields{"text": plantedText, "files": file}},
		apptest.Fields{"op": "add", "field": "mentioned", "value": tom})
	s.Settle(t)
	s.WaitForText(t, "/search?q="+marker, incident)
	return s, tom, incident, file
}

func TestNoRouteRevealsANoteWithoutThePermission(t *testing.T) {
	testtier.Slow(t)
	s, tom, incident, file := siteWithNote(t)
	audited := s.Create(t, "audit", apptest.Fields{
		"title": "Year", "audited_from": s.Clock.Day(-9), "audited_until": s.Clock.Day(1), "sample_lists": []string{"Incidents"},
		"sample_seed": "7", "sample_size": 9, "owner": s.olga,
	})
	s.Settle(t)
	walk := routeWalk{
		describedRoutes: apptest.Get[describedRoutes](t, s.App, "/openapi.json"), item: file, kinds: []string{"incident"},
		ids: []string{incident, audited, tom}, guesses: []string{incident, marker, "Printer"},
		names: []string{waitForNumber(t, s.App, incident)},
	}
	seen := revealing(t, s.As(tom), walk.probes(false), marker, otherMarker)
	for _, operation := range []string{"search", "record-history", "attachment-content", "export", "export-history", "list-mentions"} {
		if seen[operation] == "" {
			t.Errorf("on a desktop, %s does not show the note", operation)
		}
	}
	for name, reader := range map[string]*apptest.App{
		"a browser": s.InBrowser(tom), "a phone": s.OnPhone(tom).App, "a token": s.WithToken(tom, site.Scope{Write: true}),
	} {
		for _, request := range revealing(t, reader, walk.probes(false), marker, otherMarker) {
			t.Errorf("%s finds the note: %s", name, request)
		}
	}
}

func TestAReaderWithoutNotesWorksWithTheRest(t *testing.T) {
	s, tom, incident, _ := siteWithNote(t)
	browser := s.InBrowser(tom)
	apptest.AssertOmits(t, browser.Body(t, "/search?q="+marker), incident)
	apptest.AssertOmits(t, browser.Body(t, "/records?kind=incident&q=printer+"+marker), incident)
	apptest.AssertContains(t, browser.Body(t, "/search?q=print"), incident)
	apptest.AssertContains(t, browser.Body(t, "/records/"+incident+"/attachments"), "public.txt")
	apptest.AssertContains(t, s.InBrowser(s.olga).Body(t, "/tickets/"+incident), marker)
	apptest.Post[any](t, browser, "/tickets/"+incident+"/note", apptest.Fields{"text": "Mine"})
	browser.CommitEdit(t, incident, apptest.Fields{"op": "archive"})
	if !s.CommittedRecord(t, incident).Archived {
		t.Error("the hidden notes keep the record from being archived")
	}
}

func TestEverybodyReadsNotesUntilARoleNamesThePermission(t *testing.T) {
	s, _, incident, _ := siteWithNote(t)
	token := s.WithToken(s.Create(t, "person", apptest.Fields{"title": "Robot"}), site.Scope{})
	s.Settle(t)
	apptest.AssertOmits(t, token.Body(t, "/tickets/"+incident), marker)
	s.PublishFile(t, "rights/roles.yaml", "")
	token.WaitForText(t, "/tickets/"+incident, marker)
}
