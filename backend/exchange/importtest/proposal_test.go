package importtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
)

func TestAChosenColumnReplacesTheDetectedOne(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Name,Gefahr X,Likelihood\nLaptops,Theft from a car,3"
	_, asked := s.read(t, table, exchange.TableMapping{Kind: "risk"})
	mapping := asked.Mapping
	mapping.Columns, mapping.Fields["Gefahr X"] = "confirmed", "title"
	s.around.Chosen = map[string]string{"Gefahr X": "title"}
	wantParts(t, s.describe(t, table, mapping), "risk Theft from a car", "Laptops")
}

func TestAProposalKeepsRowsWithUnreadableValuesUnlessThatIsDeclined(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Title,Status,Created\nJam,New,2026-03-14\nNo sound,New,31/02/2026"
	wantParts(t, s.describe(t, table, exchange.TableMapping{}), "incident No sound", "Created: 31/02/2026", "unreadable")
	declined := exchange.TableMapping{Answers: exchange.Answers{Unreadable: "reject"}}
	wantParts(t, s.describe(t, table, declined), "is not a date")
}

func TestAProposalReadsTablesThatLackTheUsualColumns(t *testing.T) {
	for _, c := range []struct{ file, table, want string }{
		{"tickets.csv", "Priority,Team,Status\nHigh,Network,Open\nLow,Desk,Closed", "incident High, Network"},
		{"pay.csv", "FirstName,LastName,Office,Title,StartDate\n" + strings.Repeat("Bo,Holt,Ulm,DevOps,1977/04/09\n", 4), "person Bo Holt"},
		{"incident.csv", "Number,Short description,Assignment group,Configuration item\nINC0071,Jam,Desk,PR-7", "item: PR-7"},
		{"problem.csv", "Number,Title,Status\nPRB0071,Jams,Patch available", "Status: Patch available"},
		{"problems.csv", "problem_id,problem_number,title\n9945bf02-b8a5-4709-b4f5-0b62d84a270e,PRB0000001,Jams", `number: "PRB0000001"`},
		{"kb_articles.csv", "Question,Answer\nHow do I print?,Select the printer and press Start.", "article How do I print?"},
		{"users.csv", "id,user name\n1,Bo Holt\n2,Eva Kern\n3,Ana Costa\n4,Cem Aydin", "person Eva Kern"},
	} {
		s := newTableFixture(t, nil)
		s.around.FileName = c.file
		wantParts(t, s.describe(t, c.table, exchange.TableMapping{}), c.want)
	}
}

func TestAProposalRecognisesARenamedDeviceByItsID(t *testing.T) {
	const table = "deviceId,deviceName,model,operatingSystem\n5bf21a4b-9b35-4c89-a51b-faa4350841c5,%s,T14,Windows"
	s := newTableFixture(t, nil)
	items, _ := s.read(t, strings.Replace(table, "%s", "PC1", 1), exchange.TableMapping{})
	renamed, _ := s.read(t, strings.Replace(table, "%s", "PC2", 1), exchange.TableMapping{})
	if items[0].Kind != "asset" || items[0].Record != renamed[0].Record {
		t.Errorf("the rows became %+v and %+v", items, renamed)
	}
}

func TestNeitherNaNNorAColumnWithALikeHeadingSuppliesAValue(t *testing.T) {
	mapping := exchange.TableMapping{Kind: "incident", Fields: map[string]string{"Title": "title", "Agent": "assignee"}}
	got := newTableFixture(t, nil).describe(t, "Title,Agent,AGENT\nJam,nan,Firefox", mapping)
	if !strings.Contains(got, "incident Jam") || strings.Contains(got, "assignee") {
		t.Error(got)
	}
}

func TestAJiraExportMayHaveOverAThousandColumns(t *testing.T) {
	var table strings.Builder
	table.WriteString("Summary,Issue key,Issue id,Issue Type,Status")
	for i := range 1200 {
		fmt.Fprintf(&table, ",Custom field (Thing %d)", i)
	}
	table.WriteString(strings.Repeat(",Comment", 100))
	for i := range 20 {
		fmt.Fprintf(&table, "\nJam,IT-%d,%d,Incident,Open%s%s", i, i, strings.Repeat(",", 1200), strings.Repeat(",Hello", 100))
	}
	wantParts(t, newTableFixture(t, nil).describe(t, table.String(), exchange.TableMapping{}), "incident Jam")
}

func TestUntidyTablesLoseAndInventNothing(t *testing.T) {
	const jira = "Summary,Issue key,Issue id,Issue Type,Description\nJam,IT-1,1,Incident,"
	for table, want := range map[string]string{
		"Title,Status,\nJam,New,\nNo sound,New,A":              "incident No sound",
		"Title,Status,Closed at\nJam,Resolved,2024-01-20":      "closed_at",
		"Title,Description\nJam,Ask <bo@example.org><br>now":   "bo@example.org",
		jira + "[https://example.org/a|https://example.org/b]": "<https://example.org/a> (<https://example.org/b>)",
		jira + "Remove {{<b>}} there":                          "`<b>`",
	} {
		wantParts(t, newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "incident"}), want)
	}
	got := newTableFixture(t, nil).describe(t, "Title,Team,Tags\nJam,Desk,a\ntitle,Team ,", exchange.TableMapping{Kind: "incident"})
	if strings.Contains(got, "incident title") {
		t.Error(got)
	}
}

func TestAColumnWithTheFieldsOwnNameIsProposedBeforeAnother(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "asset_id,asset_tag,name,model\nA-1001,TAG-501,P1,T14"
	wantParts(t, s.describe(t, table, exchange.TableMapping{Kind: "asset"}), `asset_tag: "TAG-501"`, "asset_id: A-1001", "asks columns")
}

func TestAnArticleKeepsEachColumnOfProseUnderItsHeading(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "title,description,resolution_notes,internal_notes,Workflow,Author\n" +
		"VPN,The connection drops after signing in.,Clear the saved credentials and try again.,Ask the vendor for a new key.,Published,Bo Holt"
	got := s.describe(t, table, exchange.TableMapping{Kind: "article"})
	wantParts(t, got, `## Description\n\nThe connection drops after signing in.\n\n## Resolution notes\n\nClear the saved`,
		`status: "published"`, "owner: Bo Holt")
	if strings.Contains(got, "## Internal") {
		t.Errorf("internal notes are proposed as part of the text:\n%s", got)
	}
}

func TestAnAnnualCostOutranksAUnitPrice(t *testing.T) {
	const table = "Title,Supplier,annual_cost,unit_cost\nOffice suite,Litware,108000,360"
	got := newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "contract"})
	wantParts(t, got, "price: 10800000", `price_period: "year"`, "unit_cost: 360")
}

func TestTheExampleRowOfAFormIsNoPerson(t *testing.T) {
	const table = "Id,GivenName,Surname,Manager\n1,[FirstName],[Surname],\n2,Dan,Jump,[FirstName Surname]"
	got := newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "person"})
	if wantParts(t, got, "person Dan Jump", "only identifies the rows"); strings.Contains(got, "FirstName") {
		t.Errorf("a placeholder became a person:\n%s", got)
	}
}

func TestProposalsOfKindsAndNames(t *testing.T) {
	wantProposals(t, [][3]string{
		{"employes.csv", "employeeID,employeesLastName,employeesFirstName,employeesTitle\n6,Holt,Bo,Sales Manager", "person Bo Holt"},
		{"fournisseurs.csv", "supplierID,supplierCompanyName,supplierContactName\n14,Formanta Ltd,Bo Holt", "supplier Formanta Ltd"},
		{"software.csv", "id_sw,nombre_sw,version,proveedor,estado\nSW-1,Virtual Box,v7,Oracle,Activa", "licence Virtual Box"},
		{"tickets.csv", "id,type,priority,short_description\n1,incident,P2,No mail\n2,change,P1,Patch window", "priority: P1"},
		{"hardware.csv", "Tên máy,Loại máy,Hãng,Hệ điều hành\nHUE-1,Máy tính để bàn,HP,Windows 10", `class: "desktop"`},
	})
}

func TestProposalsForIrregularHeadings(t *testing.T) {
	wantProposals(t, [][3]string{
		{"glpi.csv", "Column1;Column2;Column3\nName;Type;Serial number\nweb1;Server;SN1001\nweb2;Server;SN1002", `name: "web1"`},
		{"kb_articles.csv", "title,body,deprecated\nVPN,Clear the saved credentials and try again.,true", `status: "retired"`},
		{"kb_articles.csv", "title,body,deprecated\nVPN,Clear the saved credentials and try again.,false", `status: "draft"`},
		{"proveedores.csv", "1,Av. Siria 1633,VIDRIAL S.R.L.,30710313098\n2,Av. Pena 788,DEHEZA S.A.,30516186670", "supplier DEHEZA S.A."},
		{"users.csv", "Name [displayName] Required,User name [userPrincipalName] Required\nBo Holt,bo@example.org", "person Bo Holt"},
		{"tickets.csv", "Title,Priority\nNo mail,High\nNo sound,None", "is empty in some rows (1)"},
	})
}

func TestEqualRowsWithoutAnIdentifierAreProposedAsSeparateRecords(t *testing.T) {
	const table = "Category,Model,Serial number\nCable,Y,NO SERIAL\nCable,Y,NO SERIAL\nCable,Y,NO SERIAL\nLaptop,T14,S123\nLaptop,T14,S123"
	for answer, want := range map[string]int{"": 4, "each": 4, "one": 2} {
		s := newTableFixture(t, nil)
		items, _ := s.read(t, table, exchange.TableMapping{Kind: "asset", Answers: exchange.Answers{Equal: answer}})
		created := map[record.ID]bool{}
		for _, item := range items {
			if item.Kind == "asset" && item.IsNew {
				created[item.Record] = true
			}
		}
		if len(created) != want {
			t.Errorf("the answer %q gives %d assets, want %d:\n%s", answer, len(created), want, formatItems(items))
		}
	}
}

func TestACommaBetweenLongNamesIsReadByTheRestOfTheTable(t *testing.T) {
	for table, want := range map[string][]string{
		`Jam,"Sousa, Thalita","Rocha de Souza, Júnio Célio"`: {"assignee: Júnio Célio Rocha de Souza"},
		`Jam,Thalita Sousa,"Rocha de Souza, Júnio Célio"`:    {"assignee: Rocha de Souza", "is read as two people"},
		`Jam,"Garcia Lopez, Xoan Lois",Bo Holt`:              {"caller: Xoan Lois Garcia Lopez", "is read as one person"},
		`Jam,"Sousa, Thalita","Anna Holt, John Roy"`:         {"is read as one person"},
		`Jam,"Anna Holt, John Roy",Bo Holt`:                  {"caller: Anna Holt", "watchers: John Roy"},
	} {
		got := newTableFixture(t, nil).describe(t, "Subject,Requester,Assignee\n"+table, exchange.TableMapping{Kind: "incident"})
		wantParts(t, got, want...)
	}
}

func TestProposalsForShortLists(t *testing.T) {
	wantProposals(t, [][3]string{
		{"licenses.csv", "License ID,License Description\n1,Office 365\n2,Creative Cloud", "licence Office 365"},
		{"AutopilotHWID.csv", "Device Serial Number,Windows Product ID,Hardware Hash\n5CG1457YL8,,T0GHBAEAHAA", `serial: "5CG1457YL8"`},
		{"assets.csv", "Name,Serial number\nSIM,8.99185E+19", "warns rounded"},
	})
}

func TestLoneValuesBelowASheetAreSkippedAndOthersAreNamed(t *testing.T) {
	var rows [][]tabular.Cell
	for _, name := range []string{"Lanco", "Netline", "Unilibre", "Patitos"} {
		rows = append(rows, tabular.TextCells("Marta Gomez", name, "info@"+name+".example"))
	}
	lone := tabular.TextCells("", "marta.gomez", "")
	for want, last := range map[string][][]tabular.Cell{"is a note about the table": {{}, lone}, "have only one value (1": {lone}} {
		var book strings.Builder
		sheet := tabular.Sheet{Name: "Hoja1", Headings: []string{"Nombre", "Empresa", "Email"}, Rows: slices.Concat(rows, last)}
		if err := tabular.WriteSheets(&book, []tabular.Sheet{sheet}); err != nil {
			t.Fatal(err)
		}
		s := newTableFixture(t, nil)
		wantParts(t, s.describe(t, book.String(), exchange.TableMapping{Kind: "supplier"}), "supplier Netline", want)
	}
}

func TestProposalsForListsOfComputers(t *testing.T) {
	wantProposals(t, [][3]string{
		{"cmdb.csv", "Name,Serial number,Created,Updated\nweb1,SN1,2023-05-30,2024-01-12", "do not keep the time of an update"},
		{"computers.csv", "CN,LastLogonDate\nDLW412-PC,2018-10-22\nDWC001,2019-11-27", "asset DWC001"},
	})
}

func TestScalesAreReadFromTheWholeColumn(t *testing.T) {
	for _, c := range [][3]string{
		{"incident", "Subject,Priority\nJam,Major\nFire,Blocker", "incident Jam\n  priority: \"2\""},
		{"incident", "number,opened_at,short_description,severity_priority\nINC0009009,2018-08-30 01:06,Jam,High", `priority: "2"`},
	} {
		s := newTableFixture(t, nil)
		wantParts(t, s.describe(t, c[1], exchange.TableMapping{Kind: c[0]}), c[2])
	}
	risks := exchange.TableMapping{Kind: "change", Answers: exchange.Answers{Values: "suggested"}}
	wantParts(t, newTableFixture(t, nil).describe(t, "Title,Risk\nPatch,1\nMove,2\nSwap,3", risks), `risk: "high"`, `risk: "moderate"`)
}

func TestProposalsForTheExportsOfOtherInstallations(t *testing.T) {
	wantProposals(t, [][3]string{
		{"Jira.csv", "Podsumowanie,Klucz zgłoszenia,Status,Osoba zgłaszająca\nNo mail,TSL-22,Do zrobienia,Bo Holt", "caller: Bo Holt"},
		{"incident.csv", "number,opened_at,short_description,state,hold_reason\nINC0000002,2026-01-05,Jam,On Hold,4", "Awaiting Vendor"},
	})
}

func TestAGroupTagAndALetterAreNotProposedForFields(t *testing.T) {
	for _, c := range [][3]string{
		{"asset", "Device Serial Number,Group Tag\n5CG1457YL8,Pool1\n5CG1457YL9,Pool2", "asset_tag:"},
		{"change", "Title,tested\nPatch,Y\nMove,N", "test_plan:"},
	} {
		s := newTableFixture(t, nil)
		if got := s.describe(t, c[1], exchange.TableMapping{Kind: c[0]}); strings.Contains(got, c[2]) {
			t.Errorf("%s is proposed in\n%s", c[2], got)
		}
	}
}
