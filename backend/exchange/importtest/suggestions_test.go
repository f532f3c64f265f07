package importtest

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange"
)

func TestSynonymsNameTheirFields(t *testing.T) {
	wantProposals(t, [][3]string{
		{"a.csv", "employee_id,name,email,manager_id\n7,Bo Holt,bo@example.org,\n9,Al Roy,al@example.org,7", "superior: Bo Holt|!asks"},
		{"a.csv", "SamAccountName,GivenName,Surname,City\nbholt,Bo,Holt,Lyon", `work_location: "Lyon"|!asks`},
		{"faq.csv", "Question,Answer\nWhy?,Because.\nWhen?,Now.", "article Why?|!asks"},
		{"standorte.csv", "Name,Straße,Hausnummer,Stadt\nNord,Ringweg,5,Ulm\nSüd,,7,Ulm", `"Ringweg 5, Ulm"|"7, Ulm"|!asks`},
		{"suppliers.csv", "Supplier,address,town\nNetline,4 Rue Neuve,Paris", "4 Rue Neuve, Paris"},
		{"computers.csv", "CN,LastLogonDate\nDLW412-PC,2018-10-22\nDWC001,2019-11-27", "asset DWC001"},
		{"contracts.csv", "vendor_name,contract_end_date,annual_spend_usd\nNetline,2026-11-24,900", `contract Netline|price: 90000|"USD"`},
		{"risks.csv", "Risk,Status\nFire,Not Started", `status: "identified"|!asks values`},
		{"glpi.csv", "Column1;Column2;Column3\nName;Type;Serial number\nweb1;Server;SN1001\nweb2;Server;SN1002", `name: "web1"`},
		{"staff.csv", "ID,Name,Department\nE001,Bo Holt,Sales", `employee_number: "E001"|doubts ID (ambiguous)`},
		{"vendor-contacts.csv", "Name,Email\nNoa Falk,noa@example.org", "person Noa Falk"},
	})
}

func TestAColumnIsTheKeyOnlyIfItTellsTheRowsApart(t *testing.T) {
	wantProposals(t, [][3]string{
		{"tickets.csv", "inc_number,inc_short_description\nI71,Jam\nI71,Jam\nI72,Hum", `source_number: "I72"|line 3:`},
		{"tickets.csv", "Ticket No.,Subject,Status\n7,Jam,New\n7,Hum,New", "incident Jam|incident Hum"},
	})
}

func TestColumnsAndValuesThatOnlyResembleAFieldDoNotFillIt(t *testing.T) {
	wantProposals(t, [][3]string{
		{"users.csv", "Name,Email,primaryGroup\nBo Holt,bo@example.org,Finance.Read\nAl Roy,al@example.org,IT.Helpdesk", "!login"},
		{"users.csv", "Name,Username,Gruppe1,Gruppe2\nBo Holt,bholt,Drucker,VPN", "!department"},
		{"users.csv", "Name,Email,Haslo,Senha,Пароль\nBo Holt,bo@example.org,zq1,zq2,zq3", "!zq|secret Haslo"},
		{"a.csv", "Hostname,Serial,key_risk_exposure,Office key\np1,X1,Theft,AB-12", "exposure: Theft|!AB-12"},
		{"a.csv", "Hostname,Serial,Remarks\np1,S71,None", `!"None"`},
		{"a.csv", "Device Serial Number,Group Tag\n5CG1457YL8,Pool1\n5CG1457YL9,Pool2", "!asset_tag:"},
		{"assets.csv", "Name,Serial number\nSIM,8.99185E+19", "warns rounded"},
		{"assets.csv", "Name,Asset tag,monthly_cost\nLine,A-1,40.50", "doubts monthly_cost (guessed)|monthly_cost: 40.50"},
		{"consumables.csv", "name,quantity,sku\nCable,4,Unknown", "!item_number"},
		{"t.csv", "Subject,Status,Requester,approver_email\nJam,Open,Bo Holt,al@example.org", "doubts approver_email (guessed)"},
	})
}

func TestWhatAColumnLeavesOpenIsAnnounced(t *testing.T) {
	wantProposals(t, [][3]string{
		{
			"tickets.csv", "Subject,Priority,Ticket type\nJam,Low,Incident\nMouse,Low,Request\nLogo,Low,",
			"(1). These rows become records of",
		},
		{"tickets.csv", "Title,Priority\nNo mail,High\nNo sound,None", "is empty in some rows (1)"},
		{"cmdb.csv", "Name,Serial number,Created,Updated\nweb1,SN1,2023-05-30,2024-01-12", "do not keep the time of an update"},
		{"t.csv", "Subject,Requester\nJam,Bo Holt; Al Roy", "watchers: Al Roy|warns several_people Requester"},
	})
}

func TestAGroupThatMayClassifyRecordsIsAskedAbout(t *testing.T) {
	wantProposals(t, [][3]string{
		{"suppliers.csv", "supplier_name,supplier_group\nNetline,Raw Material", "doubts supplier_group"},
		{"suppliers.csv", "Supplier,Group\nNetline,Hardware", "doubts Group (ambiguous)"},
		{"suppliers.csv", "Supplier,Support group\nNetline,Network", "team: Network"},
		{"tickets.csv", "Subject,Status,Customer group\nJam,Open,Retail", "doubts Customer group (guessed)"},
		{"tickets.csv", "Subject,Status,Agent group\nJam,Open,Printing", "team: Printing"},
		{"tickets.csv", "Subject,Status,Group\nJam,Open,Printing", "team: Printing"},
	})
}

func TestAColumnWithTheFieldsOwnNameOutranksAnother(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "asset_id,asset_tag,name,model\nA-1001,TAG-501,P1,T14"
	wantParts(t, s.describe(t, table, exchange.TableMapping{Kind: "asset"}), `asset_tag: "TAG-501"`, "asset_id: A-1001")
}

func TestAnAnnualCostOutranksAUnitPrice(t *testing.T) {
	const table = "Title,Supplier,annual_cost,unit_cost\nOffice suite,Litware,108000,360"
	got := newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "contract"})
	wantParts(t, got, "price: 10800000", `price_period: "year"`, "unit_cost: 360")
}

func TestTablesThatLackTheUsualColumnsAreRead(t *testing.T) {
	for _, c := range []struct{ file, table, want string }{
		{"tickets.csv", "Priority,Team,Status\nHigh,Network,Open\nLow,Desk,Closed", "incident High, Network"},
		{"pay.csv", "FirstName,LastName,Office,Title,StartDate\n" + strings.Repeat("Bo,Holt,Ulm,DevOps,1977/04/09\n", 4), "person Bo Holt"},
		{"incident.csv", "Number,Short description,Assignment group,Configuration item\nINC0071,Jam,Desk,PR-7", "not imported: Configuration item"},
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

func TestARenamedDeviceIsRecognisedByItsID(t *testing.T) {
	const table = "deviceId,deviceName,model,operatingSystem\n5bf21a4b-9b35-4c89-a51b-faa4350841c5,%s,T14,Windows"
	s := newTableFixture(t, nil)
	items, _ := s.read(t, strings.Replace(table, "%s", "PC1", 1), exchange.TableMapping{})
	renamed, _ := s.read(t, strings.Replace(table, "%s", "PC2", 1), exchange.TableMapping{})
	if items[0].Kind != "asset" || items[0].Record != renamed[0].Record {
		t.Errorf("the rows became %+v and %+v", items, renamed)
	}
}

func TestTheKindIsEvidentOrAskedFor(t *testing.T) {
	values := map[string]string{
		"Name": "Noa Falk", "Employee": "Noa Falk", "Email": "noa@example.org", "E-mail": "noa@example.org", "Login": "nfalk",
		"Phone": "555 0101", "Qty": "4", "Seats": "4", "Priority": "High", "urgency": "High", "Active": "yes", "Serial": "X71",
		"Serial Number": "X71", "Category": "Laptop", "Licensed To": "Bo Holt", "Number": "HELP-1",
	}
	for want, tables := range map[string][]string{
		"incident": {"Title", "Subject", "Number,Title", "Name,Subject,Email", "body,urgency", "Subject,Priority,Department"},
		"person": {
			"Name,E-mail,Login", "Name,Email,Department,Location,Notes", "First Name,Last Name,Email", "Name,Department", "Name,Abteilung",
			"Name,Department,City", "Name,Title,Department,Email,Phone", "Name,Job title,Room", "Full name,Title,Department,Email",
		},
		"asset":  {"Tag,Location", "Serial,Room", "Name,Manufacturer,Model,Category"},
		"supply": {"Item,Qty"},
		"": {
			"Name", "Name,Size", "Name,Address", "Title,Colour", "Name,Serial,Qty", "Subject,Description,Serial Number", "Title,Department",
			"Name,Phone", "Name,Department,Model", "Name,Title,Department,Priority",
		},
		"licence": {"Name,Seats,Serial,Licensed To"},
		"problem": {"Title,Root cause,Workaround,Colour"},
	} {
		for _, headings := range tables {
			var row []string
			for heading := range strings.SplitSeq(headings, ",") {
				row = append(row, cmp.Or(values[heading], "Some "+strings.ToLower(heading)))
			}
			_, layout := newTableFixture(t, nil).read(t, headings+"\n"+strings.Join(row, ","), exchange.TableMapping{})
			got := layout.Mapping.Kind
			if slices.Contains(openQuestions(layout), "kind ("+got+")") {
				got = ""
			}
			if got != want {
				t.Errorf("%s gives the kind %q and suggests %s, want %q", headings, got, layout.Mapping.Kind, want)
			}
		}
	}
}

func TestTheTitleInAStaffListIsAJobTitle(t *testing.T) {
	const table = "Name,Title,Department,Email,Phone\nNoa Falk,Accountant,Finance,noa@example.org,555 0101\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
	if got := formatItems(items); !strings.Contains(got, "person Noa Falk") || !strings.Contains(got, `job_title: "Accountant"`) {
		t.Errorf("it became\n%s", got)
	}
}

func TestTheSampleFilesOfSnipeITBecomeTheRightKind(t *testing.T) {
	for name, want := range map[string][2]string{
		"assets": {"asset", "Backhoe"}, "accessories": {"supply", "Dragline"}, "consumables": {"supply", "Dragline"},
		"locations": {"location", "Peace River"}, "users": {"person", "Reagen Tenant"},
	} {
		s := newTableFixture(t, nil)
		s.around.Initial = nil
		items, _ := s.read(t, testinput.ReadShared(t, "corpora/snipe-it/"+name+"-sample.csv"), exchange.TableMapping{})
		items = slices.DeleteFunc(items, func(item exchange.Item) bool { return item.Referenced })
		slices.SortStableFunc(items, func(a, b exchange.Item) int { return a.Line - b.Line })
		if len(items) == 0 || items[0].Title != want[1] {
			t.Fatalf("%s gives\n%s", name, formatItems(items))
		}
		for _, item := range items {
			if item.Kind != want[0] || !item.IsNew {
				t.Errorf("%s, line %d: kind %q. %s%s", name, item.Line, item.Kind, item.Problem, item.Skip)
			}
		}
	}
}

func TestTheColumnsOfASnipeITReportMayBeReordered(t *testing.T) {
	const table = "Type,Username,Default Location,Category,Checked Out,Location,Asset Name,Asset Tag\n" +
		"user,tbaker,Store,Laptops,Tom Baker,Lyon,nb-1,A-1\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
	for _, want := range []string{"user: Tom Baker", `location: "Lyon"`, `class: "laptop"`, `status: "in_use"`} {
		if got := formatItems(items); !strings.Contains(got, want) {
			t.Errorf("it became\n%s\nwithout %s", got, want)
		}
	}
}

func TestABodyIsTheDescriptionAndGivesAMissingTitle(t *testing.T) {
	long := strings.Repeat("Seven words make up this short sentence. ", 4)
	items, _ := newTableFixture(t, nil).read(t, testinput.Read(t, "body-column.csv")+","+long+",1\n", exchange.TableMapping{})
	for _, want := range []string{
		"incident Screen flickers\n  description: \"It began after the move\"",
		"incident The badge reader at the gate is dead\n  description: \"The badge reader at the gate is dead\"",
		"incident Seven words make up this short sentence. Seven words make up this short…\n",
	} {
		if got := formatItems(items); !strings.Contains(got, want) {
			t.Errorf("it became\n%s\nwithout\n%s", got, want)
		}
	}
}

func TestUnusedTextAndUnreadableCellsAreWarnings(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Title,Description,Details,Story,Colour,Urgency\n" +
		"A,Short,It also hums when it is warm,It began after the move,Light blue,whenever\n" +
		"B,,Only here is there a text,It stops after the third page,Red,#N/A\n"
	source, err := exchange.ReadTable(strings.NewReader(table), exchange.TableMapping{}, s.kinds, s.around)
	if err != nil {
		t.Fatal(err)
	}
	summary, err := exchange.Plan(t.Context(), source, func(int) {})
	want := []exchange.Warning{
		{Cause: exchange.WarnUnreadable, Column: "Urgency", Count: 2, Line: 2, Sample: "whenever"},
		{Cause: exchange.WarnUnusedText, Column: "Details", Count: 2, Line: 2, Sample: "It also hums when it is warm"},
		{Cause: exchange.WarnUnusedText, Column: "Story", Count: 2, Line: 2, Sample: "It began after the move"},
		{Cause: exchange.WarnUnusedColumn, Column: "Colour", Count: 2, Line: 2, Sample: "Light blue"},
	}
	if err != nil || summary.Create["incident"] != 2 || !reflect.DeepEqual(summary.Warnings, want) {
		t.Errorf("it creates %v with the warnings %+v: %v", summary.Create, summary.Warnings, err)
	}
}
