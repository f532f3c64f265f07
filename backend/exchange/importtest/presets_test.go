package importtest

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
)

func TestTheUsualExportOfEachPresetAsksNothing(t *testing.T) {
	for name, want := range map[string]string{
		"active-directory-users": `person Bo Holt|login: "bholt"|email: "bo@example.org"|job_title: "Buyer"|` +
			`phone: "555 0101"|superior: Al Roy|Roy active: false`,
		"active-directory-computers": `asset WS01|class: "computer"|class: "server"|own_ip_address: "192.0.2.7"|status: "in_use"|!person`,
		"entra-users": `person Bo Holt|login: "bholt@example.org"|email: "bo@example.org"|` +
			`job_title: "Buyer"|mobile_phone: "555 0102"|Roy active: false`,
		"entra-new-users": `person Bo Holt|login: "bo@example.org"|email: "bo@example.org"|Holt active: true|!Winter123`,
		"entra-devices": `asset LT-100|user: Bo Holt|email: "bo@example.org"|model: "Book 14"|` +
			`class: "computer"|status: "in_use"`,
		"intune-devices": `asset LT-100|serial: "HF7K2M1"|own_disk: 256|user: Bo Holt|email: "bo@example.org"|` +
			`class: "computer"|"in_use"|!person Intune`,
		"servicenow-assets": `asset P100 - Book 14|asset_tag: "P100"|class: "computer"|user: Bo Holt|` +
			`price: 89900|team: Field|status: "in_use"`,
		"servicenow-changes": `change Swap the switch|type: "normal"|status: "scheduled"|implementer: Bo Holt|risk: "moderate"`,
		"glpi-computers": `asset lt-100|serial: "HF7K2M1"|class: "laptop"|own_operating_system: "Windows 11"|` +
			`own_processor: "Kite K7"|"in_use"`,
		"glpi-tickets": `incident Paper jam|source_number: "3421"|caller: Bo Holt|assignee: Al Roy|` +
			`priority: "1"|status: "assigned"`,
		"snipe-it-assets": `asset lt-100|asset_tag: "000217"|class: "laptop"|user: Bo Holt|` +
			`login: "bholt"|price: 124900|status: "in_use"`,
		"holdfast-incidents": `incident Paper jam|source_number: "INC-BER-00006"|caller: Bo Holt|` +
			`team: Service desk|priority: "2"|status: "in_progress"`,
	} {
		newParisFixture(t).want(t, testinput.Read(t, "presets/"+name+".csv"), exchange.TableMapping{}, want+"|!asks|!line ")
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

func TestTablesOfOtherToolsNeedNoMapping(t *testing.T) {
	files, err := filepath.Glob("testdata/tables/*.csv")
	if err != nil || len(files) < 6 {
		t.Fatalf("%d tables are there (%v)", len(files), err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			raw, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			items, layout := newTableFixture(t, nil).read(t, string(raw), exchange.TableMapping{})
			if len(openQuestions(layout)) > 0 {
				t.Fatalf("it asks %+v", layout.Questions)
			}
			wanted := strings.TrimSuffix(file, ".csv") + ".txt"
			got := formatItems(items)
			if *rewrite {
				if err := os.WriteFile(wanted, []byte(got), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(wanted)
			if err != nil {
				t.Fatal(err)
			}
			if got != string(want) {
				t.Errorf("it became\n%s\nwant\n%s", got, want)
			}
		})
	}
}

var rewrite = flag.Bool("rewrite", false, "write what tables become beside them, to be read before it is kept")

func TestExportsOfEntraAndIntuneNeedNoMapping(t *testing.T) {
	const template = "Name [displayName] Required,User name [userPrincipalName] Required,Job title [jobTitle]\nBo Holt,"
	wantProposals(t, [][3]string{
		{"export.csv", template + "bo@example.org,Clerk", `login: "bo@example.org"|email: "bo@example.org"`},
		{"export.csv", template + "bo@corp.local,Clerk", `login: "bo@corp.local"|!email:`},
		{"export.csv", template + "bo_example.org#EXT#@contoso.example,Clerk", `email: "bo@example.org"`},
		{"export.csv", "DisplayName,UserPrincipalName,Mail\nBo Holt,bo@example.org,\nAl Roy,al@example.org,roy@example.org", `!email: "bo@`},
		{
			"export.csv", "DisplayName,GivenName,Surname,OperatingSystem,PhysicalId,State,UserPrincipalName\nBo Holt,Bo,Holt,,,,bo@example.org",
			"person Bo Holt|!asset|!asks",
		},
		{"export.csv", "DisplayName,title,department,mail\nBo Holt,Clerk,Sales,bo@example.org", `job_title: "Clerk"|!asks`},
		{"export.csv", "Device Serial Number,Windows Product ID,Hardware Hash\n5CG1457YL8,,T0GHBAEA", `asset 5CG1457YL8`},
		{"export.csv", "Serial number,Manufacturer,Model,Profile status\n5CG1457YL8,HP,EliteBook,Assigned", "doubts Profile status (guessed)"},
		{
			"export.csv", "displayName,operatingSystem,registeredOwners,userNames,model\nLT-100,Windows,Bo Holt,bo@example.org,Latitude",
			`user: Bo Holt|email: "bo@example.org"|!person bo@`,
		},
	})
}

func TestAListOfPeopleKeepsOnlyPeopleAndRealAddresses(t *testing.T) {
	const table = "DisplayName,Department,EmailAddress,alias,objType\nBo Holt,IT,bo@example.org,bholt,user\n"
	wantProposals(t, [][3]string{
		{"users.csv", table + "Big Wigs,,wigs@example.org,wigs,group", `person Bo Holt|login: "bholt"|!person Big Wigs|not a person`},
		{"users.csv", table + "Al Roy,IT,NotSet,aroy,user", "person Al Roy|!NotSet|!warns unreadable"},
		{"users.csv", table + "Al Roy,IT,ask Bo,aroy,user", "person Al Roy|!ask Bo|warns unreadable EmailAddress"},
	})
}

func TestAnAssetKeepsTheNumberThatTheUserChoseAsItsKey(t *testing.T) {
	const table = "ID,Name,Serial\n182,pdu,X71\n190,pdu,X71\n211,ups,X73\n305,fan,X74"
	mapping := exchange.TableMapping{Kind: "asset", Key: "ID", Fields: map[string]string{"Name": "name", "Serial": "serial"}}
	wantParts(t, newTableFixture(t, nil).describe(t, table, mapping), `source_number: "182"`, `source_number: "190"`)
}

func TestServiceNowsOwnColumnsAboutTheExportAreIgnored(t *testing.T) {
	const table = "number,opened_at,short_description,state,__status,cmdb_ci\nINC0000002,2026-01-05,Jam,New,success,"
	wantProposals(t, [][3]string{{"incident.csv", table + "109562a3c611227500a7b7ff98cc0dc7", "incident Jam|!asks values|!109562"}})
}

func TestAccountsNamePeopleWithoutNames(t *testing.T) {
	wantProposals(t, [][3]string{
		{
			"users.csv", "Login,Last name,First name,Active\ntech,,,Yes\nbholt,Holt,Bo,Yes",
			"person tech|person Bo Holt|named after their other values (1, the first in line 2)",
		},
	})
}

func TestALoginInBracketsIsNoPartOfAName(t *testing.T) {
	const table = "Subject,Priority,Requester\nJam,Low,"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + "Bo Holt (bholt)", `caller: Bo Holt|login: "bholt"|!(bholt)`},
		{"tickets.csv", table + "Bo Holt (bholt)\nHum,Low,Bo Holt (bholt2)", `login: "bholt"|login: "bholt2"`},
		{"tickets.csv", table + "Bo Holt (external)", `caller: Bo Holt (external)|!login`},
	})
}

func TestOddValuesUnderUsualHeadingsAreRead(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Serial,Price\na,X71,320.09999999999997\nb,X72,12.3456", "a price: 32010|b price: 1235|!unreadable"},
		{"assets.csv", "Name,Serial,Purchase date,Warranty\npc-1,X71,2026-01-05,0 months\npc-2,X72,2026-01-05,3 years", "!unreadable"},
		{"assets.csv", "Name,Serial,Software,Cards\npc-1,X71,vim<br>git,A<br>B", `software: "vim"|software: "git"|Cards: A  \n  B`},
		{"assets.csv", "Name,Serial,Purchase date,Supplier,Invoice\npc-1,X71,2026-01-05,Cosmo,120961", `supplier: "Cosmo"|order_number: "120961"`},
		{"users.csv", "user_id,Vorname,Nachname,Abteilung\n1122,Bo,Holt,IT", `employee_number: "1122"|!login`},
		{"assets.csv", "service_tag,model,serial\n600004771,EliteDesk,BRJ92941VR", `serial: "BRJ92941VR"`},
		{"tickets.csv", "Subject,Priority,Closed\nJam,5 - Minimal,2026-01-05\nHum,Low,NA", `priority: "5"|!asks unreadable`},
		{"tickets.csv", "Subject,Priority,Requester\nJam,Low,Bo Holt (BHolt)\nHum,Low,Christopher Roy (Chris)", `login: "BHolt"|Roy (Chris)`},
	})
}

func TestExportsFindPeopleHoweverTheyWriteThem(t *testing.T) {
	var here existingRecords
	here.add(identity.Person, "Mara Lind", identity.FieldEmail, "mara@example.org", identity.FieldEmployeeNumber, "1625")
	here.add(identity.Person, "Jan de Vries")
	const intune = "Device name,Serial number,Primary user UPN,Primary user email address,Primary user display name\n"
	const glpi = "ID;Title;Status;Requester - Requester\n"
	for table, want := range map[string]string{
		intune + "L1,A1,mlind@corp.example.org,mara@example.org,Mara Lind":                  "!person |!warns partial",
		intune + "L1,A1,mara@example.org,,Mara Lind":                                        "!person ",
		intune + "L1,A1,bh@corp.example.org,bo@example.org,Bo Holt":                         `email: "bo@example.org"|login: "bh@corp.example.org"`,
		intune + "L1,A1,ml@corp.example.org,,Mara Lind":                                     "warns namesake",
		glpi + "1;VPN;New;Lind Mara\n2;Mail;New;de Vries Jan":                               "!person ",
		"Subject,Status,Requester\nVPN,Open,Lind Mara":                                      "person Lind Mara|warns namesake",
		"userPrincipalName,displayName,mail\nmara_example.org#EXT#@corp.example,Mara Lind,": `!email:`,
		"Name,Email,Employee number\nMara Berg,berg@example.org,1625":                       "warns namesake",
		"Name,Email,Employee number\nBo Holt,bo@example.org,1625":                           "!warns namesake",
	} {
		newTableFixture(t, here).want(t, table, exchange.TableMapping{}, want)
	}
}

func TestDirectoriesGiveDevicesAClass(t *testing.T) {
	const head = "Device name,Serial number,Model,OS,Primary user UPN\n"
	wantProposals(t, [][3]string{
		{"a.csv", head + "L1,A1,Latitude,Windows,", `class: "computer"|from their operating system`},
		{"a.csv", head + "L1,A1,iPad Air,iOS/iPadOS,", `class: "tablet"`},
		{"a.csv", head + "L1,A1,iPhone 15,iOS/iPadOS,", `class: "phone"`},
		{"a.csv", "Category," + head + ",L1,A1,Latitude,Windows,", `class: "computer"`},
		{"a.csv", head + "L1,A1,Box,Other,", `!class:`},
	})
}

func TestARowForEachProgramGivesOneDevice(t *testing.T) {
	const table = "Hostname,Software,Version\nPC1,\"Paint, Pro\",2.0\nPC2,Mail,7\nPC1,Mail,7\nPC3,Chess,1\n"
	f := newTableFixture(t, nil)
	items, _ := f.read(t, table, exchange.TableMapping{Kind: "asset"})
	var got []string
	for _, item := range items {
		for _, m := range item.Mutations {
			if m.Field == "software" || m.Field == "own_version" {
				program := asset.ParseProgram(m.Value.AsText())
				got = append(got, item.Title+": "+strings.TrimSpace(program.Name+" "+program.Version))
			}
		}
	}
	if want := "PC1: Paint, Pro 2.0|PC1: Mail 7|PC2: Mail 7|PC3: Chess 1"; strings.Join(got, "|") != want {
		t.Errorf("got %q, want %s", got, want)
	}
}

func TestValuesWithoutAFieldOfTheirOwnAreKept(t *testing.T) {
	wantProposals(t, [][3]string{
		{"contracts.csv", "Vendor,Renewal date,Notice deadline\nNetline,2060-11-15,2060-10-16", `notice: 30|notice_unit: "days"`},
		{"a.csv", "Summary,Issue key,Issue id,Status,Due date\nJam,IT-1,7,Open,2026-02-03", "not imported: Issue id, Due date"},
		{"assets.csv", "Model,Serial number,User\nBook,X71,Anna Holt\n,X71,Peter Roy", "asset X71|!no value"},
	})
}

func TestAContactInTwoColumnsIsOnePerson(t *testing.T) {
	mapping := mappingOf("supplier", "raison_sociale", "title", "contact_prenom", "contacts", "contact_nom", "contacts")
	got := newTableFixture(t, nil).describe(t, "raison_sociale,contact_prenom,contact_nom\nNetline,Jules,Robert", mapping)
	if strings.Count(got, "person ") != 1 || !strings.Contains(got, "person Jules Robert") || strings.Contains(got, "warns") {
		t.Error(got)
	}
}

func TestServiceNowsAssetsKeepTheirStatusAndTeam(t *testing.T) {
	const head = "display_name,asset_tag,install_status,support_group\n"
	wantProposals(t, [][3]string{
		{"alm_asset.csv", head + "Mouse,P1,10,Desk\nCable,P2,10,Desk", `status: "in_use"|team: Desk`},
		{"alm_asset.csv", head + "Mouse,P1,9,Desk", `status: "ordered"`},
	})
}
