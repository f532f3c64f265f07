package importtests_test

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/app/apptest"
)

func TestAJournalBecomesCommentsWithTheirAuthorsAndTimes(t *testing.T) {
	const (
		head = "Number,Short description,State,Created,Additional comments\nINC0071,Jam,New,2024-03-01 08:00:00,\""
		old  = "2024-03-03 12:00:00 - Eva Kern (ekern) (Work notes)\nUser error.\n\n" +
			"2024-03-02 12:00:00 - Bo Holt (Additional comments (Customer visible))\r\nIt jams.\r\nOften.\n\n\""
		added = "2024-03-04 12:00:00 - Bo Holt (Additional comments)\nThanks.\n\n"
	)
	ana, _, _ := apptest.NewOffice(t)
	for _, table := range []string{head + old, head + old, head + added + old} {
		importSettled(t, ana, "incident", table)
	}
	var got []string
	for _, field := range []string{"replies", "notes"} {
		for _, item := range activeTitled(t, ana, "Jam").Fields[field].Items {
			author, text := ana.Record(t, item.Author.String()).Text("title"), item.Value.AsNamed()["text"].AsText()
			got = append(got, fmt.Sprint(field, " ", item.When().Time().Day(), " ", author[:6], " ", strings.Fields(text)[0]))
		}
	}
	if want := "[replies 2 Bo Hol It replies 4 Bo Hol Thanks. notes 3 Eva Ke User]"; fmt.Sprint(got) != want {
		t.Errorf("the comments are %v, want %s", got, want)
	}
}

func TestAnImportedChangeKeepsItsRisk(t *testing.T) {
	const table = "Number,Title,Type,Risk,Status,Planned start\n" +
		"CHG0001,Swap,Normal,High,Closed,2024-03-01 08:00\nCHG0002,Patch,Normal,Low,Closed,2024-03-02 08:00\n"
	ana, _, _ := apptest.NewOffice(t)
	importSettled(t, ana, "change", table)
	swap, patch := activeTitled(t, ana, "Swap"), activeTitled(t, ana, "Patch")
	if swap.Text("risk") != "high" || patch.Text("risk") != "low" {
		t.Errorf("the risks are %s and %s", swap.Text("risk"), patch.Text("risk"))
	}
	if plan := importSettled(t, ana, "change", table).Plan; plan.Change > 0 {
		t.Errorf("a repetition plans %+v", plan)
	}
}

func TestAnOpenTicketGetsNoResolutionTimeFromARepeatedImport(t *testing.T) {
	const table = "Number,Title,Status,Created,Resolved\nINC0071,Jam,New,2024-03-01 08:00,2024-03-02 08:00\n"
	ana, _, _ := apptest.NewOffice(t)
	importSettled(t, ana, "incident", table)
	if plan := importSettled(t, ana, "incident", table).Plan; plan.Change > 0 {
		t.Errorf("a repetition plans %+v", plan)
	}
}

func TestAnEditThatAFileContradictsIsReportedForALicenceToo(t *testing.T) {
	ana, _, _ := apptest.NewOffice(t)
	importSettled(t, ana, "licence", "Name,Seats\nChat,500\n")
	ana.CommitEdit(t, activeTitled(t, ana, "Chat").ID.String(), apptest.Fields{"op": "set", "field": "seats", "value": 777})
	plan := ana.PlanImport(t, "Name,Seats\nChat,550\n")
	apptest.AssertContains(t, ana.Body(t, "/imports/"+plan.ID), "edited in Holdfast and are kept", "777", "550")
}

func TestNotesOfAnUndoneImportDoNotKeepARecord(t *testing.T) {
	ana, _, _ := apptest.NewOffice(t)
	first := importSettled(t, ana, "asset", "Name,Asset Tag,Cost centre\nnb-1,A-1,K-1\n").ID
	second := importSettled(t, ana, "asset", "Name,Asset Tag,Cost centre\nnb-1,A-1,K-2\n").ID
	apptest.Post[map[string]any](t, ana, "/imports/"+second+"/undo", nil)
	ana.Settle(t)
	expectUndo(t, ana, first, "map[asset:1] 0 []")
}

func TestARevertedPriceDoesNotKeepAContract(t *testing.T) {
	const table = "title,effective_date,expiry_date,status,value_usd\nLine,2025-04-01,2060-03-31,Active,"
	ana, _, _ := apptest.NewOffice(t)
	first := importSettled(t, ana, "contract", table+"85000").ID
	second := importSettled(t, ana, "contract", table+"90000").ID
	apptest.Post[map[string]any](t, ana, "/imports/"+second+"/undo", nil)
	ana.Settle(t)
	expectUndo(t, ana, first, "map[contract:1] 0 []")
}
