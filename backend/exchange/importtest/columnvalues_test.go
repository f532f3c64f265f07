package importtest

import (
	"fmt"
	"strings"
	"testing"
)

func TestAListIsSplitAtOneSeparator(t *testing.T) {
	const table = "Subject,Priority,Tags\nJam,Low,"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + `"web, null;script, duo"`, `tags: "null;script"|tags: "duo"`},
		{"tickets.csv", table + "a;b\nHum,Low,\"Paris, 2nd, left;vpn\"", `tags: "Paris, 2nd, left"|tags: "vpn"`},
		{"tickets.csv", table + "a|b\nHum,Low,vpn|wifi", `tags: "vpn"|tags: "wifi"`},
		{"tickets.csv", table + "a;b\nHum,Low,vpn|wifi", `tags: "a"|!tags: "vpn"`},
	})
}

func TestARepeatedTicketNumberIsReported(t *testing.T) {
	const table = "Ticket number,Subject,Created\n17,Jam,2026-01-05 10:00\n"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + "17,Jam,2026-01-05 10:01", "warns shared_key Ticket number"},
		{"tickets.csv", table + "18,Jam,2026-01-05 10:01", "!shared_key"},
	})
}

func TestTheColumnShowsWhatAValueMeans(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Serial\na,SN12345\nb,SN23456\nc,SN34567", `serial: "SN12345"`},
		{"assets.csv", "Name,Serial\na,SN12345\nb,5CD5401LWD\nc,5CD5401LWS", "warns placeholder"},
		{"assets.csv", "Name,Serial\na,123456\nb,123456\nc,730912\nd,730913\ne,730914", `!serial: "123456"`},
		{"assets.csv", "Name,Serial,Price\na,X71,33.9\nb,X72,24.273", "price: 2427\n|warns third_decimal"},
		{"assets.csv", "Name;Serial;Price\na;X71;33,90\nb;X72;24.273", "price: 2427300\n"},
		{"assets.csv", "Name,Serial,Price\na,X71,99.5\nb,X72,1.200", "price: 120000\n"},
		{"assets.csv", "Name,Price\na,24.273\n" + strings.Repeat("b,7\n", 60) + "c,33.9", "price: 2427\n"},
		{"assets.csv", "Name,Serial,RAM\na,X71,7.9\nb,X72,15.873", "own_memory: 16\n"},
		{"assets.csv", "Name,Serial,RAM\na,X71,15.8732681274414\nb,X72,7.8125 GB", "a own_memory: 16\n|b own_memory: 8\n"},
	})
}

func TestValuesOutweighAHeadingThatOnlySoundsRight(t *testing.T) {
	servers := "Media Asset,Subject\n"
	for n := range 40 {
		servers += fmt.Sprintf("MediaServer%02d,Disk %d is full\n", n, n)
	}
	wantProposals(t, [][3]string{
		{"incidents.csv", servers, "Disk 7 is full|!priority"},
		{
			"staff.csv", "Name,Email,Teams\nBo Holt,bo@example.org,https://chat.example.org/a\nAl Roy,al@example.org,https://chat.example.org/b",
			"person Bo Holt|!team https",
		},
		{"assets.csv", "Name,Asset tag\nPC1,S/ Nº\nPC2,S/ Nº", "asset PC2|warns placeholder|!shared_key"},
	})
}

func TestEachShareOfAContractBecomesARecord(t *testing.T) {
	const table = "No,Name,Site,Price\nC-7,Cleaning,North,100\nC-7,Cleaning,South,250\nC-7,Cleaning,South,250"
	mapping := mappingOf("contract", "Name", "title", "Site", "other_details", "Price", "price")
	mapping.Key = "No"
	got := newTableFixture(t, nil).describe(t, table, mapping)
	wantParts(t, got, "price: 10000", "price: 25000", "shared_key")
	if strings.Count(got, "price: 25000") != 1 {
		t.Errorf("the repeated row became a record too:\n%s", got)
	}
}

func TestNamesKeepTheirDegreesAndLoseTheirLogins(t *testing.T) {
	usual := "Subject,Caller\n"
	for _, name := range strings.Fields("Holt Roy Fenn Lima Moss Dorn Park Penn") {
		usual += "Jam,Bo " + name + " (b" + strings.ToLower(name) + ")\n"
	}
	wantProposals(t, [][3]string{
		{"tickets.csv", usual + "Hum,Mia Huang (mxh)", `person Mia Huang|login: "mxh"|!Huang (`},
		{"tickets.csv", usual + "Hum,Mia Huang (night)\nFan,Al Orr (night)", "Mia Huang (night)|Al Orr (night)"},
		{"tickets.csv", usual + `Hum,"Avril Kolb, D.V.M. (ak15)"`, "person Avril Kolb, D.V.M."},
		{"tickets.csv", usual + `Hum,"Nik Huda, Mpa, Msed, PA-C (nh6)"`, "person Nik Huda, Mpa, Msed, PA-C|!watchers"},
	})
}

func TestALinkInATitleIsReported(t *testing.T) {
	wantProposals(t, [][3]string{
		{"tickets.csv", "Subject,Caller\n<a href=http://example.org/7>Jam</a>,Bo Holt", "incident Jam|warns partial Subject"},
	})
}

func TestAnAddressThatSpellsAnotherNameGetsAWarning(t *testing.T) {
	wantProposals(t, [][3]string{
		{"tickets.csv", "Subject,Requester,Assignee\nJam,ana.torres@example.org,Ana Torres", "warns partial Requester"},
		{"tickets.csv", "Subject,Requester,Assignee\nJam,bo.holt@example.org,Ana Torres", "!warns partial"},
	})
}

func TestLongNumbersAndNoticePeriodsAreReadAsWritten(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Serial,Xq\nPC1,X71,3.49128901382E11\nPC2,X72,3.5E11", "Xq: 349128901382|Xq: 3.5E11"},
		{"contracts.csv", "Contract,Supplier,Notice Period\nCleaning,Acme,3 months", "notice: 3|!asks unreadable"},
	})
}
