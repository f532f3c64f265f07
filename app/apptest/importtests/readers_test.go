package importtests_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/knowledge"
)

func TestCommentsThatWereImportedAsRepliesAreRecognisedAndNewOnesAreNotes(t *testing.T) {
	p := apptest.New(t)
	const table = "Number,Title,Comments\nINC7,Jam,Oiled\n"
	p.ImportTable(t, "", table, imports.ImportCorrections{Columns: map[string]string{"Comments": "replies"}})
	for _, kind := range []string{"", "incident"} {
		if again := p.ImportTable(t, kind, table, imports.ImportCorrections{}); again.Result != nil {
			t.Errorf("the same file changes something: %+v", again.Result)
		}
	}
	p.ImportTable(t, "incident", table+"INC8,Hum,User error\n", imports.ImportCorrections{})
	for title, want := range map[string]string{"Jam": "1 0", "Hum": "0 1"} {
		fields := activeTitled(t, p, title).Fields
		if got := fmt.Sprint(len(fields["replies"].Items), len(fields["notes"].Items)); got != want {
			t.Errorf("%s has %s replies and notes, want %s", title, got, want)
		}
	}
}

func TestAConfluenceImportAsksWhoMayReadItsPages(t *testing.T) {
	p := apptest.New(t)
	for _, readers := range []string{"agents", "portal"} {
		title := "Guide for " + readers
		files := map[string]string{readers + "_4711.html": `<html><body><div id="main-header"><h1><span id="title-text">` + title +
			`</span></h1></div><div id="main-content"><p>Collect your token at the desk.</p></div></body></html>`}
		id := p.PlanDocuments(t, "", files).ID
		p.AssertRefused(t, "/imports/"+id+"/run", nil, "who may read")
		expectPages(t, p, p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"readers": readers}}), title+" create")
		article := activeTitled(t, p, title).ID.String()
		if knowledge.IsInPortal(p.Record(t, article)) {
			t.Errorf("%s: a draft is in the portal", readers)
		}
		if p.Transition(t, article, "published"); knowledge.IsInPortal(p.Record(t, article)) != (readers == "portal") {
			t.Errorf("the answer %s has no effect", readers)
		}
		expectPages(t, p, p.PlanDocuments(t, "", files), title+" skip")
	}
}

func TestSnipeITUsersArriveWithoutTheirHomeAddresses(t *testing.T) {
	p := apptest.New(t)
	p.ImportDetected(t, "Name,Email,Username,Login Enabled,Address,City,State,Zip,Country\n"+
		"Tom Baker,tom@example.org,tbaker,False,1 Mill Lane,Leeds,Yorkshire,LS1 4AP,England\n")
	apptest.AssertOmits(t, p.Body(t, "/records/"+activeTitled(t, p, "Tom Baker").ID.String()), "Mill Lane", "Leeds", "Yorkshire", "LS1")
}
