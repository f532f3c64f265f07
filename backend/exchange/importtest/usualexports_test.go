package importtest

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
)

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

func TestValuesThatDisagreeAreAskedAbout(t *testing.T) {
	const contracts = "Contract name,Supplier,End date,Renewal\nLine,Netline,2060-01-01,"
	wantProposals(t, [][3]string{
		{"a.csv", contracts + "Yes", "renewal_months: 12|!no renewal term"},
		{"a.csv", contracts + "No", "!renewal_months"},
		{"assets.csv", "Name,Asset tag,monthly_cost\nLine,A-1,40.50", "!price:|40.50"},
	})
	const tickets = "Subject,Status,Priority\nJam,Open,2 - High\nHum,Open,%s\nHiss,Open,%s"
	for words, want := range map[[2]string]string{
		{"4 - Low", "5 - Normal"}: "5", {"4 - Low", "3 - Normal"}: "", {"4 - Low", "5 - Planning"}: "", {"1 - Low", "3 - Critical"}: "",
	} {
		last := words[1]
		f := newTableFixture(t, nil)
		_, table := f.read(t, fmt.Sprintf(tickets, words[0], last), exchange.TableMapping{})
		for _, word := range table.Words {
			if word.Word == last && word.Suggested != want || word.Word != last && word.Suggested != "" {
				t.Errorf("beside %s, %q is suggested for %s", last, word.Suggested, word.Word)
			}
		}
	}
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
		{"a.csv", "Summary,Issue key,Issue id,Status,Due date\nJam,IT-1,7,Open,2026-02-03", "Due date: 2026-02-03"},
		{"assets.csv", "Model,Serial number,User\nBook,X71,Anna Holt\n,X71,Peter Roy", "asset X71|!no value"},
		{"assets.csv", "Name,Asset tag,User\nAda,A-1,Anna Stock\nBo,A-2,In Lyon stock", "person Anna Stock|!person In|warns unresolved"},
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
