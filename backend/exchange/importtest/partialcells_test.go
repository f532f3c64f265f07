package importtest

import "testing"

func TestAPartlyUsedCellSaysWhichPart(t *testing.T) {
	const times = "Subject,Status,Created,Resolved,Closed\nJam,"
	wantProposals(t, [][3]string{
		{"a.csv", "Hostname,Serial,RAM\npc-1,X71,0.5 GB", "warns partial RAM The field holds whole numbers"},
		{"a.csv", "Hostname,Serial,RAM\npc-1,X71,8 GB DDR4", "warns partial RAM Only the number"},
		{"t.csv", times + "Closed,2026-01-02,2026-01-09,2026-01-05", "warns partial Resolved The resolution is later"},
		{"t.csv", times + "New,2026-01-02,2026-01-05,", "warns partial Resolved The status says"},
		{"t.csv", times + "New,2026-01-02,,2026-01-05", "warns partial Closed The status says"},
	})
}

func TestGLPIsIDsAreNoPartOfAName(t *testing.T) {
	const tickets = "ID;Title;Entity;Status;Requester - Requester;Opening date\n"
	wantProposals(t, [][3]string{
		{"t.csv", tickets + "1 204;Jam (1204);Root;New;Bo Holt (12);2026-01-05\n7;Hum (2) (7);Root;New;Al Roy (9);2026-01-05",
			"incident Jam|!(1204)|Hum (2)|!(7)|caller: Bo Holt|!(12)|!login|IDs in brackets"},
		{"t.csv", tickets + "6;Jam (6);Root;New;Bo Holt (12);2026-01-05\n7;Hum (7);Root;New;al@example.org;2026-01-05", "!(12)"},
		{"t.csv", tickets + "5;A (5);R;New;Bo Holt (1);\n6;B (6);R;New;Bo Holt (2);\n7;C (7);R;New;Al Roy (3);", "(1)|(2)|!Roy (3)"},
		{"t.csv", tickets + "7;Jam (2);Root;New;Bo Holt;2026-01-05", "Jam (2)|!IDs in brackets"},
	})
}

func TestNumbersAndLevelsAreNoNamesOrStatuses(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Zq,Zr,Location\nMono,10452,Lyon\nMono,877,Lyon\nColour,23190,Paris", "!asset 10452"},
		{
			"risks.csv", "Risk,Status,Likelihood,Impact\nFire,High,2,5\nFlood,Low,1,4",
			"asks values|“High” in the column Status is not a known status",
		},
		{"a.csv", "Hostname,Seriennummer,Einzelpreis\npc-1,X71,\"899,50\"", "price: 89950"},
		{"a.csv", "Hostname,Site,Room\npc-1,Lyon,Lyon Lab\npc-2,Lyon,Lyon > Hall", `"Lyon > Lyon Lab"|"Lyon > Hall"`},
	})
}

func TestARowCountsOnceInTheValueMapping(t *testing.T) {
	s := newTableFixture(t, nil)
	mapping := mappingOf("incident", "Subject", "title", "Zq", "status", "Zr", "status", "Zs", "priority", "Zt", "priority")
	_, layout := s.read(t, "Subject,Zq,Zr,Zs,Zt\nJam,New,New,High,High\nHum,New,Closed,Low,Low\n", mapping)
	for _, word := range layout.Words {
		if want := map[string]int{"New": 2, "High": 1, "Low": 1}[word.Word]; word.Count != want {
			t.Errorf("%s counts %d times, want %d", word.Word, word.Count, want)
		}
	}
}

func TestADateThatIsTooEarlyToStoreIsReported(t *testing.T) {
	wantProposals(t, [][3]string{
		{"t.csv", "Subject,Created\nJam,1968-05-04\nHum,2026-01-05", "incident Jam|warns unreadable Created|!@19"},
		{"t.csv", "Subject,Created\nJam,1900-01-01\nHum,1969-12-31", "incident Jam|!Created: 19|warns unreadable"},
	})
}

func TestOneOddCellDoesNotDistortItsRecord(t *testing.T) {
	const memory = "Asset Tag,Name,RAM\nA1,a,8 GB\nA2,b,16 GB\nA3,c,"
	const contracts = "Contract,Vendor,End Date,Notice Period\nFax,BT,2036-01-01,"
	wantProposals(t, [][3]string{
		{"a.csv", memory + "32768", "c own_memory: 32\n|a own_memory: 8\n|asks unit:RAM (mb)"},
		{"a.csv", memory + "17179869184", "c own_memory: 16\n|asks unit:RAM (b)"},
		{"a.csv", memory + "256MB", "warns unreadable RAM|!rounded"},
		{"a.csv", "Asset Tag,Name,RAM (GB)\nA1,a,8\nA2,b,4096", "b own_memory: 4096|!warns"},
		{"a.csv", "Asset Tag,Name,Price\nA1,a,899\nA2,b,\"1,5 T€\"\nA3,c,2400 net", `!currency: "T"|as an amount in`},
		{
			"a.csv", "Asset Tag,Name,Price\nA1,a,899\nA2,b,2400 DM\nA3,c,öS 9.990",
			"!b price|!c price|“2400 DM” in the column Price is not valid",
		},
		{"c.csv", "Contract,Vendor,End Date,Renewal Term\nFax,BT,2036-01-01,Annual", "renewal_months: 12|!warns"},
		{"c.csv", contracts + "60", `notice_unit: "days"|asks unit:Notice Period (days)`},
		{"c.csv", contracts + "60\nTV,BT,2037-01-01,14", "TV notice: 14|!months\""},
		{"c.csv", "Contract,Vendor,End Date,Renewal Term\nFax,BT,2036-01-01,365", "!renewal_months|warns unreadable Renewal Term"},
		{"a.csv", memory + "8388608", "c own_memory: 8\n"},
		{"a.csv", "Asset Tag,Name,Price\nA1,a,899\nA2,b,4 TCHF", "!b price|“4 TCHF” in the column Price is not valid"},
		{"c.csv", contracts + "3", "asks unit:Notice Period (months)"},
		{"t.csv", "Subject,Priority,Created\nJam,High,2026-01-05\nHum,NA,NA", "!asks values|!warns"},
		{"t.csv", "Subject,Status,Created,Resolved,Closed\nJam,Closed,2026-01-03 09:00,2026-01-09 16:30,2026-01-09", "!warns"},
	})
}

func TestAManagersLoginMakesNoLoopAndNoPerson(t *testing.T) {
	wantProposals(t, [][3]string{{
		"u.csv",
		"Name,Login,Manager,Mail\nBo Holt,bholt,bholt,bo@example.org\nAl Roy,aroy,bholt,al@example.org\nEd Wu,ewu,jviot,ed@example.org",
		"warns circular Manager|superior: Bo Holt|warns unresolved Manager|!person jviot",
	}, {
		"u.csv", "Name,Login,Manager\nBo Holt,bholt,CORP\\aroy\nAl Roy,aroy,bholt",
		"superior: Al Roy|!superior: Bo Holt|!CORP|warns circular Manager",
	}})
}

func TestPlainColumnsAreNotLeftToTheDetails(t *testing.T) {
	wantProposals(t, [][3]string{
		{"c.csv", "Contract,Vendor,End Date,Auto Renew,Renewal Term\nFax,BT,2036-01-01,Yes,1 year", "renewal_months: 12"},
		{"a.csv", "Tag No,Model,Serial\nNo tag,X1,S71\nNo tag,X1,S72\nNo tag,X1,S73\nE-14,X1,S74", `asset_tag: "E-14"`},
		{"a.csv", "Hostname,Serial,Monitor/Make\np1,S71,Dell\np2,S72,HP", "asset p1|doubts Monitor/Make (guessed)"},
		{"t.csv", "Subject,Status,Resolution\nJam,Resolved,Cleared the tray\nHum,New,NA", `Cleared|!"NA"`},
		{"a.csv", "Hostname,Serial,Storage\np1,S71,512 SSD\np2,S72,500  GB", "own_disk: 512|own_disk: 500"},
		{"a.csv", "Hostname,Serial,Type\np1,S71,Laptop\np2,S72,Apple Watch", `!"application"`},
		{"u.csv", "Name,Mail,user_id\nBo Holt,b@example.org,1\nAl Roy,a@example.org,2\nEd Wu,e@example.org,3", "person Ed Wu|!login"},
		{"u.csv", "PERS_NR;VORNAME;NACHNAME\n1;Bo;Holt\n4;Al;Roy\n9;Ed;Wu", `employee_number: "4"`},
		{"a.csv", "Hostname,Location Name,Campus\np1,A231,Stanton\np2,E210,Dover", `"Stanton > A231"`},
	})
}

func TestWhatTwoCellsContradictIsReported(t *testing.T) {
	const assets = "Hostname,Serial,Emp ID,User\np1,S71,E1,Bo Holt\np2,S72,"
	const tickets = "Subject,Status,Created,Updated,Closed\nJam,Closed,2026-01-02 09:00,"
	wantProposals(t, [][3]string{
		{"a.csv", assets + "E2,Bo Holt\np3,S73,E1,Al Roy\np4,S74,E2,Al Roy", "warns partial User Rows with this name"},
		{"a.csv", assets + "E1,Bo Holt", "!warns partial"},
		{"t.csv", tickets + "2026-01-03 09:00,2026-01-09 16:30", "warns partial Updated The work ended later"},
		{"t.csv", tickets + "2026-01-09,2026-01-09 16:30", "!warns"},
		{"t.csv", "Subject,Requester,client_email.value\nJam,Bo Holt,b@example.org\nHum,Al Roy,a@example.org", "!assignee"},
	})
}

func TestLoginsAndHoursAreReadLikeTheRestOfTheirColumn(t *testing.T) {
	const usual = "Subject,Requester\na,Bo Holt (bholt)\nb,Al Roy (aroy)\nc,Ed Wood (ewood)\nd,Di Park (dpark)\ne,Cy Lund (clund)\n" +
		"f,Jo Moss (jmoss)\n"
	wantProposals(t, [][3]string{
		{"t.csv", "Descrição;Cliente;Resumo da ação\nA impressora parou;Bo Holt;Toner trocado\nSem rede na sala;Al Roy;Cabo trocado",
			"!incident Toner"},
		{"t.csv", usual + "g,Ian Kray (I_Kray10)\nh,Kim Tom (KArbon)\ni,Lu Orr (external)", "!Kray (|!Tom (|Orr (external)"},
		{"t.csv", "Subject,Status,Created,Closed\nJam,Closed,2026-01-02 09:00,2026-01-03 00:00:00\nHum,Closed,2026-01-02 09:00,2026-01-03 04:00:00",
			"!without a time of day"},
	})
}
