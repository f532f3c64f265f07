package importtest

import (
	"strings"
	"testing"
)

func TestTheMostRecentRowOfATicketIsImported(t *testing.T) {
	const table = "Issue key,Issue id,Summary,Status,Updated\n" +
		"IT-1,7,Jam,Open,2026-01-05\nIT-1,7,Jam,Done,2026-01-07\nIT-1,7,Jam,Open,2026-01-06"
	wantProposals(t, [][3]string{{"Jira.csv", table, `status: "resolved"|more recent version|!status: "new"`}})
}

func TestRowsInOneLineOfJSONAreToldApart(t *testing.T) {
	ticket := func(id, subject, day string) string {
		return `{"id":"` + id + `","subject":"` + subject + `","priority":"Low","updated":"2026-01-` + day + `"}`
	}
	wantProposals(t, [][3]string{
		{
			"tickets.json", "[" + ticket("1", "Jam", "05") + "," + ticket("1", "Jam", "07") + "," + ticket("2", "Hum", "05") + "]",
			"incident Jam|incident Hum|more recent version",
		},
		{"licences.json", `[{"software":"Rider","user":"Bo Holt"},{"software":"Rider","user":"Al Roy"}]`, "seats: 2|another seat"},
	})
}

func TestNumbersShowTheKindsInAMixedList(t *testing.T) {
	const table = "Number,Short description,Priority\nINC0000001,Jam,Low\nINC0000002,Hum,Low\nINC0000003,Fan,Low\n"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + "CHG0000004,Patch,Low\nRITM0000005,Mouse,Low", "incident Jam|change Patch|request Mouse"},
		{"tickets.csv", table + "KB0000004,Guide,Low", "incident Guide"},
	})
}

func TestListsWithSectionsAndSummaries(t *testing.T) {
	wantProposals(t, [][3]string{
		{
			"computers.csv", "ID,Type,Model,User\n1,PC,T14,Bo Holt\n2,PC,T14,Al Roy\n3,PC,T14,No user\n1,PC,T14,Uma Fenn\n2,PC,T14,",
			"user: Uma Fenn|!repeated_key|!person No",
		},
		{"contracts.csv", "Title,Supplier,Start,End,ACV (USD)\nOffice,Contoso,2025-01-01,2028-12-31,1850", `price_period: "year`},
		{"contracts.csv", "Title,Supplier,Start,End,Price\nOffice,Contoso,2025-01-01,2028-12-31,1850", "for the whole term"},
		{"tickets.csv", "Ticket No,Description,Priority\nWorkshop,It jams,Low\nWorkshop,It hums,Low", "incident It jams|incident It hums"},
		{"Jira.csv", "Issue key,Issue id,Summary,Parent,Parent key\nIT-1,7,Jam,,\nIT-2,8,Hum,7,IT-1", "incident Hum|!unresolved"},
		{
			"tickets.csv", "Subject,Priority,Requester\n" + strings.Repeat("Jam,Low,Bo Holt (bholt)\n", 4) + "Hum,Low,Al Roy (ar14)",
			`login: "ar14"`,
		},
	})
}

func TestCommasAndHeadersThatMislead(t *testing.T) {
	const tickets = "Subject,Priority,Requester\nJam,Low,"
	const accounts = "Vorname;Nachname;Benutzername;dn\nBo;Holt;s1;\"uid=s1,ou=A,ou=B,dc=c,dc=d\"\nAl;Roy;s2;\"uid=s2,ou=A,ou=B,dc=c,dc=d\""
	wantProposals(t, [][3]string{
		{"tickets.csv", tickets + `"Braga, Simao E Cia Ltda"`, "caller: Braga, Simao E Cia Ltda"},
		{"tickets.csv", tickets + `"Radumol Fotografia, Quadros E Molduras Ltda"`, "caller: Radumol Fotografia, Quadros E Molduras Ltda"},
		{"tickets.csv", tickets + `"Contoso, Inc."` + "\nHum,Low,Bo Holt", "caller: Contoso, Inc."},
		{"users.csv", accounts, "person Bo Holt|person Al Roy"},
		{"users.csv", "Name,SamAccountName,GivenName,Surname\nbo.holt,bo.holt,Bo,Holt", "person Bo Holt"},
		{"licences.csv", "Software,Seats,Chave_Licenca\nRider,5,ABCD-1234", "warns secret Chave_Licenca"},
		{"assets.csv", "Name,Serial,Asset Criticality Value\npc-1,X71,12", "!price:"},
		{"assets.csv", "Name,Serial,Location,u_floor\npc-1,X71,Lyon,1", "!u floor"},
		{"consumables.csv", "Item,Quantity\nMouse,50\nMouse,10", "warns duplicate_name"},
	})
}
