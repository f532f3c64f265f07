package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
)

func TestTheScaleOfRatingsIsAskedForIfTheValuesLeaveItOpen(t *testing.T) {
	const risks = "Risk,Likelihood,Impact\nFire,1,3\nFlood,2,2\nTheft,3,1\nStorm,2,"
	wantProposals(t, [][3]string{
		{"risks.csv", risks + "3", `asks ratings (3-highest)|asks columns|likelihood: "5"|!likelihood: "2"`},
		{"risks.csv", risks + "4", `asks ratings (5-highest)|likelihood: "2"`},
		{"risks.csv", risks + "4" + strings.Repeat("\nFrost,1,1", 8), `asks ratings (4-highest)|likelihood: "4"|risk_impact: "5"`},
		{"risks.csv", risks + "9", `asks ratings (10-highest)|!likelihood: "3"|risk_impact: "5"`},
		{"risks.csv", risks + "5", `asks ratings (5-highest)|likelihood: "2"|!asks columns`},
		{"risks.csv", "Risk,Likelihood (1-5),Impact\nFire,1,3", "!asks ratings"},
		{"risks.csv", "Risk,Likelihood (1-3),Impact\nFire,1,2", `asks ratings (3-highest)|risk_impact: "3"`},
		{"risks.csv", "Risk,Likelihood,Impact\nFire,Low,High", "!asks ratings"},
		{"risks.csv", "Risk,Likelihood,Impact\nFire,3,3\nFlood,1,2\nTheft,2,1", "asks ratings (3-highest)"},
		{"risks.csv", risks + "13", `asks ratings (13-highest)|risk_impact: "5"`},
	})
	for answer, want := range map[string][]string{
		"":           {"asks ratings (5-highest)", "scale 1 (lowest) to 5 (highest)", `risk_impact: "4"`},
		"3-highest":  {"asks ratings (5-highest)", "scale 1 (lowest) to 5 (highest)"}, // It was saved for a file without a 4.
		"4-highest":  {`risk_impact: "5"`, "Impact: 4"},
		"10-highest": {`risk_impact: "2"`},
		"6-highest":  {"asks ratings (6-highest)"},
		"4-to-1":     {"asks ratings (4-to-1)", `likelihood: "5"`},
	} {
		mapping := exchange.TableMapping{Kind: "risk", Answers: exchange.Answers{Ratings: answer}}
		wantParts(t, newTableFixture(t, nil).describe(t, risks+"4", mapping), want...)
	}
}

func TestTheIDOfAStaffListIsProposedAsTheEmployeeNumber(t *testing.T) {
	const rows = ",Name,Department\n1,Bo Holt,Sales\n2,Al Roy,Legal\n3,Ed Wu,Legal\n4,Di Park,Sales"
	wantProposals(t, [][3]string{
		{"staff.csv", "ID" + rows, `employee_number: "2"|asks columns`},
		{"staff.csv", "#" + rows, "!employee_number"},
		{"staff.csv", "id,Name,Department\nE001,Bo Holt,Sales", `employee_number: "E001"`},
		{"staff.csv", "id,Name,Department\n9945bf02-b8a5-4709-b4f5-0b62d84a270e,Bo Holt,Sales", "!employee_number"},
		{"staff.csv", "ID,Name,PERS_NR\n1,Bo Holt,7001", `employee_number: "7001"`},
		{"staff.csv", "user_id,Name,Department\nUSR-001,Bo Holt,Sales", `employee_number: "USR-001"|!login`},
	})
}

func TestTheSheetWithTheRecordsIsPreselected(t *testing.T) {
	sheet := func(name, headings string, rows ...string) tabular.Sheet {
		made := tabular.Sheet{Name: name, Headings: strings.Split(headings, ",")}
		for _, row := range rows {
			made.Rows = append(made.Rows, tabular.TextCells(strings.Split(row, ",")...))
		}
		return made
	}
	records := sheet("Data", "Hostname,Serial,Model,Type", strings.Fields(strings.Repeat("p1,S71,T14,Laptop ", 20))...)
	const known = "Status,Type,Location,Manufacturer,Department,Owner"
	for _, other := range []tabular.Sheet{
		sheet("Sheet2", known, "New,Laptop,Ulm,HP,IT,Bo", "Lost,Phone,Rom,Dell,HR", "Used,Tablet,Bern", "Sold,Server", "Gone", "Old"),
		sheet("Assets", "Row Labels,Count of Serial,Status,Type", "Ulm,4,New,Laptop", "Rom,2,New,Laptop"),
		sheet("Asset summary", known, "New,Laptop,Ulm,HP,IT,Bo", "New,Phone,Ulm,HP,IT,Bo"),
		sheet("Repairs", "Serial,Model,Type,Status,Description,Created,Price", "S71,T14,Laptop,Open,Fan,2026-01-05,9"),
	} {
		var book strings.Builder
		if err := tabular.WriteSheets(&book, []tabular.Sheet{other, records}); err != nil {
			t.Fatal(err)
		}
		s := newTableFixture(t, nil)
		s.around.FileName = "assets.xlsx"
		if _, layout := s.read(t, book.String(), exchange.TableMapping{}); layout.Mapping.Sheet != "Data" {
			t.Errorf("%q is preselected", layout.Mapping.Sheet)
		}
	}
}

func TestAGroupThatClassifiesRecordsIsNoTeam(t *testing.T) {
	wantProposals(t, [][3]string{
		{"suppliers.csv", "supplier_name,supplier_group\nNetline,Raw Material", "!team|supplier_group: Raw Material"},
		{"suppliers.csv", "Supplier,Group\nNetline,Hardware", "!team"},
		{"suppliers.csv", "Supplier,Support group\nNetline,Network", "team: Network"},
		{"tickets.csv", "Subject,Status,Customer group\nJam,Open,Retail", "!team:"},
		{"tickets.csv", "Subject,Status,Agent group\nJam,Open,Printing", "team: Printing"},
		{"tickets.csv", "Subject,Status,Group\nJam,Open,Printing", "team: Printing"},
	})
}

func TestProposalsForLessUsualHeadingsAndValues(t *testing.T) {
	wantProposals(t, [][3]string{
		{"staff.csv", "name,email,rolle,Telefon_Int\nBo Holt,bo@example.org,arzt,3310", `job_title: "arzt"|phone: "3310"`},
		{"staff.csv", "Name,Email,Feld\nBo Holt,bo@example.org,Schichtarbeiter", `job_title: "Schichtarbeiter"`},
		{"users.csv", "nom,prenom,numero_utilisateur\nHolt,Bo,1001", `employee_number: "1001"`},
		{"a.csv", "Hostname,Serial,Last report time,Extra\np1,S71,2026-01-15,16 GB", "reported_at|own_memory: 16"},
		{"a.csv", "Hostname,Serial,Remarks\np1,S71,None", `!"None"`},
		{"chamados.csv", "Subject,setor\nJam,RH\nHum,Financeiro", "!location"},
		{"sucursales.csv", "sucursales_nombre,sucursales_calle,sucursales_localidad\nCentro,Av. Pena,Salta",
			`location Centro|"Av. Pena, Salta"`},
		{"suppliers.csv", "Supplier,address,town,fk_pays\nNetline,4 Rue Neuve,Paris,1", "4 Rue Neuve, Paris|!Paris, 1"},
		{"consumables.csv", "name,quantity,sku\nCable,4,Unknown", "!item_number"},
	})
	mapping := exchange.TableMapping{Kind: "asset", Answers: exchange.Answers{Values: "suggested"}}
	got := newTableFixture(t, nil).describe(t, "Name,Class\np1,WLANController\np2,Linux\np3,Laptop", mapping)
	wantParts(t, got, `class: "network_device"`, `class: "computer"`)
}

func TestRatingsGetTheStepsOfTheirScale(t *testing.T) {
	const plain, stated = "Risk,Likelihood,Impact\n", "Risk,Likelihood (0-4),Impact (1 = highest; 4 = lowest)\n"
	wantProposals(t, [][3]string{
		{"risks.csv", plain + "Fire,6,6", `asks ratings (6-highest)|likelihood: "5"|risk_impact: "5"|scale 1 (lowest) to 6 (highest)`},
		{"risks.csv", plain + "Fire,0,4", `asks ratings (0-to-4)|likelihood: "1"|risk_impact: "5"`},
		{"risks.csv", plain + "Fire,90%,A\nFlood,95%,E", `likelihood: "5"|!asks values|!risk_impact`},
		{"risks.csv", stated + "Fire,0,1\nFlood,2,2\nTheft,2,2", `!asks ratings|likelihood: "1"|likelihood: "3"|risk_impact: "5"`},
		{"risks.csv", stated + "Fire,4,4", `!asks ratings|likelihood: "5"|risk_impact: "1"`},
		{"risks.csv", stated + "Fire,5,0", `!asks values|!likelihood:|!risk_impact|warns unreadable`},
	})
}
