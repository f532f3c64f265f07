package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

func TestOnlyAFormulaGuardLosesItsApostrophe(t *testing.T) {
	const table = "Subject,Priority\n'-- Reminder,Low\n"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + "'=SUM fails,Low", "incident -- Reminder|incident =SUM fails|In the column “Subject”, an apostrophe"},
		{"tickets.csv", table + "-- Invoice,Low", "incident '-- Reminder|incident -- Invoice|!an apostrophe"},
		{"tickets.csv", "Subject,Priority\n'-f' is ignored,Low\n'Tis broken,Low", "incident '-f' is|incident 'Tis|!an apostrophe"},
	})
}

func TestAnImportedTicketWithoutADateIsNotNative(t *testing.T) {
	for _, table := range []string{"Number,Subject\nINC001,Jam", "Subject,Priority\nJam,Low"} {
		f := newTableFixture(t, nil)
		items, _ := f.read(t, table, exchange.TableMapping{Kind: ticket.Incident})
		if here := f.startWith(t, items); len(here) != 1 || ticket.IsNative(here[0]) {
			t.Errorf("%q became %+v", table, here)
		}
	}
}

func TestTheLaterRowsOfAPersonAddTheirValues(t *testing.T) {
	const table = "Name,Email,Phone,Department,Team\nBo Holt,bo@example.org,5550101,,\n"
	wantProposals(t, [][3]string{
		{
			"staff.csv", table + "Bo Holt,bo@example.org,5550102,Sales,Network",
			`phone: "5550101"|department: "Sales"|Phone: 5550102|Team: Network|!team Network|have several rows (1)`,
		},
		{"staff.csv", table + "Al Roy,bo@example.org,5550102,Sales,", "person Al Roy|!Phone: 5550102|!have several rows"},
	})
}

func TestTheAssumedCurrencyIsNamedWhereverAnAmountHasNone(t *testing.T) {
	f := newTableFixture(t, nil)
	f.around.Currencies.Base = "EUR"
	for rows, want := range map[string]string{
		"PC,1215": "are read as EUR unless",
		strings.Repeat("PC,R$ 109\n", 60) + "PC,1215": "no currency (1) and are read as EUR in new records, although others are in BRL",
	} {
		wantParts(t, f.describe(t, "Name,Price\n"+rows, mappingOf("asset", "Name", "name", "Price", "price")), want)
	}
	got := f.describe(t, "Name,Price BRL\nPC,1215", mappingOf("asset", "Name", "name", "Price BRL", "price"))
	if strings.Contains(got, "EUR") {
		t.Errorf("a currency is assumed although the heading names one:\n%s", got)
	}
}

func TestAWordThatSaysMoreThanItsFieldIsKeptOrAnnounced(t *testing.T) {
	const staff = "Name,Email,Employment status\nBo Holt,bo@example.org,"
	wantProposals(t, [][3]string{
		{"staff.csv", staff + "On Leave", "asks values|active: true"},
		{"staff.csv", staff + "Active", "!asks|!warns"},
		{"licences.csv", "Software,Seats,Annual cost\nEditor,5,1200", "warns partial Annual cost|Annual cost: 1200"},
		{"tickets.csv", "Subject,Ticket type\nJam,Incident\nThanks,Feedback\nMouse,Request", "Ticket type: Feedback|!Ticket type: Request"},
	})
}

func TestDerivedNamesAreReadable(t *testing.T) {
	wantProposals(t, [][3]string{
		{"tickets.csv", "Subject,Requester\nJam,\"Prof. Dr. Holt Roy, Bo\"\nHum,\"Dr, Al\"", "Prof. Dr. Bo Holt Roy|Al Dr"},
		{"assets.csv", "Manufacturer,Model,Serial number\nDell,5440,X1\nDell,Latitude,X2", "asset Dell 5440 X1|asset Latitude X2"},
	})
}

func TestValuesThatCountAsEmptyAreAnnounced(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Asset tag,Colour\nAda,A-1,Red\nBo,A-2,N/A\nCy,A-3,-\n", "count as empty: N/A (Colour)."},
	})
}

func TestRowsAndSignsAreNotDroppedUnnoticed(t *testing.T) {
	const journal = "Number,Short description,Work notes\nINC1,Jam,\"2026-01-06 08:00:00 - Bo Holt (Work notes)\n\n" +
		"2026-01-05 08:00:00 - Bo Holt (Work notes)\nOiled\""
	wantProposals(t, [][3]string{
		{"assets.csv", "Model,Serial,Status,User\nT14,S100,In stock,\nT14,S100,In use,Bo Holt", "user: Bo Holt|warns shared_key"},
		{"staff.csv", "Name,Email\nBo*Holt,bo@example.org", "person Bo Holt|warns partial Name"},
		{"t.csv", journal, `notes: "Oiled"|!(Work notes)`},
		{"t.csv", "Subject,Requester,Employee ID\nJam,Bo Holt,E71", `employee_number: "E71"|!unused_column|!kept only`},
	})
}
