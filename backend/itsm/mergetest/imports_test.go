package mergetest

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func importTable(t *testing.T, p *apptest.App, kind, table string) {
	t.Helper()
	p.ImportTable(t, kind, table, imports.ImportCorrections{})
	p.Settle(t)
}

// only returns the one listed record of a kind, with a serial number if one is given.
func only(t *testing.T, p *apptest.App, kind string, serial ...string) string {
	t.Helper()
	filters := map[string][]string{"kind": {kind}}
	if len(serial) > 0 {
		filters["serial"] = serial
	}
	ids := p.Desk().Having(kind, filters)
	if len(ids) != 1 {
		t.Fatalf("there are %d records", len(ids))
	}
	return ids[0].String()
}

func TestImportOfADuplicateUpdatesTheKeptRecord(t *testing.T) {
	p := apptest.New(t)
	const head = "Name,Serial number,Model\n"
	importTable(t, p, "asset", head+"nb-old,S-1,\nnb-new,S-2,\n")
	kept := only(t, p, "asset", "S-2")
	merge(t, p, only(t, p, "asset", "S-1"), kept)
	importTable(t, p, "asset", head+"nb-old,S-1,Book 13\n")
	for field, want := range map[string]string{"model": "Book 13", "name": "nb-new", "serial": "S-2"} {
		expect(t, p, kept, field, want)
	}
	importTable(t, p, "asset", head+"nb-old,S-1,Book 14\nnb-new,S-2,Book 15\n")
	expect(t, p, only(t, p, "asset"), "model", "Book 15")

	for kind, heading := range map[string]string{"supplier": "Website", "person": "Phone", "location": "Address", "team": "Description"} {
		into := create(t, p, kind, "Survivor")
		merge(t, p, create(t, p, kind, "Duplicate"), into)
		importTable(t, p, kind, "Name,"+heading+"\nDuplicate,4711\n")
		expect(t, p, into, freeTextField[kind], "4711")
		expect(t, p, into, "title", "Survivor")
	}
}

func TestInventoryOfADuplicateUpdatesTheKeptRecord(t *testing.T) {
	p := apptest.New(t)
	report := func(serial, model string) {
		p.Import(t, `<?xml version="1.0"?><REQUEST><DEVICEID>`+serial+`</DEVICEID><QUERY>INVENTORY</QUERY><CONTENT><HARDWARE><NAME>nb-`+
			serial+`</NAME></HARDWARE><BIOS><SSN>`+serial+`</SSN><SMODEL>`+model+`</SMODEL></BIOS></CONTENT></REQUEST>`)
		p.Settle(t)
	}
	report("PF3A71", "Book 13")
	report("PF3B82", "Book 13")
	merge(t, p, only(t, p, "asset", "PF3A71"), only(t, p, "asset", "PF3B82"))
	report("PF3B82", "Book 14")
	report("PF3A71", "Book 15")
	expect(t, p, only(t, p, "asset"), "model", "Book 15")
}

func TestImportThatMissedAMergeReachesTheSurvivor(t *testing.T) {
	inBothOrders(t, func(t *testing.T, p, merger, editor *apptest.App, part, sync func()) {
		from, into := create(t, p, "asset", "a", "serial", "S-1"), create(t, p, "asset", "b")
		part()
		merge(t, merger, from, into)
		planned := editor.PlanImport(t, "Name,Serial number,Model,Asset tag,Manufacturer\na,S-1,Book 13,,Acme\n")
		if err := editor.Imports().Run(t.Context(), planned.ID); err != nil {
			t.Fatal(err)
		}
		expect(t, editor, from, "model", "Book 13")
		sync()
		expect(t, p, into, "model", "Book 13")
	})
}

func TestImportingTheListedStatusOfAMergedTicketKeepsItsOwn(t *testing.T) {
	p := apptest.New(t)
	const row = "Number,Title,Status\nINC0042,VPN drops,"
	importTable(t, p, "incident", row+"New\n")
	id := only(t, p, "incident")
	p.Set(t, id, "merged_into", p.ReportIncident(t).String())
	importTable(t, p, "incident", row+"Merged\n")
	expect(t, p, id, "status", "new")
}
