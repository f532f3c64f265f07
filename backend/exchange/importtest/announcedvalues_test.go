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

func TestPasswordsWithoutAHeadingAreMasked(t *testing.T) {
	f := newTableFixture(t, nil)
	const table = "1,Bo Holt,bo@example.org,Winter123\n2,Al Roy,al@example.org,Winter123\n3,Uma Fenn,uma@example.org,Winter123"
	items, layout := f.read(t, table, exchange.TableMapping{Kind: "person"})
	if len(items) != 3 || layout.Samples[3][0] != "••••••" {
		t.Fatalf("%d rows have the samples %v", len(items), layout.Samples)
	}
	if w := items[0].Warnings; len(w) != 1 || w[0].Cause != exchange.WarnSecret || w[0].Sample != "••••••" {
		t.Errorf("the warnings are %+v", w)
	}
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

func TestValuesAndNeighboursCorrectAMisleadingHeading(t *testing.T) {
	wantProposals(t, [][3]string{
		{
			"contracts.csv", "Região,Estado,Title,Supplier,Vigência\nSul,PR,Cleaning,Acme,2027-12-01\nNorte,PA,Lease,Orbit,2028-01-31",
			"Estado: PR|end: |!warns unreadable",
		},
		{
			"assets.csv", "Nome,N/S,Série\nPC1,RV2M041,1\nPC2,RV2M042,1\nPC3,RV2M043,3\nPC4,RV2M044,1\nPC5,RV2M045,2\nPC6,RV2M046,1",
			`serial: "RV2M041"|!serial: "3"`,
		},
		{"users.csv", "Name,Email,primaryGroup\nBo Holt,bo@example.org,Finance.Read\nAl Roy,al@example.org,IT.Helpdesk", "!login"},
		{"tickets.csv", "Subject,assigned_to,opened_by_email\nJam,Al Roy,bo@example.org", "caller: "},
	})
}

func TestAWordThatSaysMoreThanItsFieldIsKeptOrAnnounced(t *testing.T) {
	const staff, changes = "Name,Email,Employment status\nBo Holt,bo@example.org,",
		"Number,Title,Stage,Substate,Closed at\nCHG0000001,Patch,"
	wantProposals(t, [][3]string{
		{"staff.csv", staff + "On Leave", "warns partial Employment status"},
		{"staff.csv", staff + "Active", "!warns partial"},
		{"licences.csv", "Software,Seats,Annual cost\nEditor,5,1200", "warns partial Annual cost|Annual cost: 1200"},
		{"changes.csv", changes + "Planning,Cancelled,2020-11-13", `status: "cancelled"|Stage: Planning`},
		{"changes.csv", changes + "Closed,Cancelled,2020-11-13", `status: "cancelled"|!warns partial`},
		{"tickets.csv", "Subject,Ticket type\nJam,Incident\nThanks,Feedback\nMouse,Request", "Ticket type: Feedback|!Ticket type: Request"},
	})
}

func TestDerivedNamesAreReadable(t *testing.T) {
	wantProposals(t, [][3]string{
		{"tickets.csv", "Subject,Requester\nJam,\"Prof. Dr. Holt Roy, Bo\"\nHum,\"Dr, Al\"", "Prof. Dr. Bo Holt Roy|Al Dr"},
		{"assets.csv", "Manufacturer,Model,Serial number\nDell,5440,X1\nDell,Latitude,X2", "asset Dell 5440 X1|asset Latitude X2"},
	})
}
