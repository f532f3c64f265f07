package importtest

import (
	"slices"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// A cell has a trace if the records, warnings or assumptions differ from those for an empty one.
func TestEveryMappedCellLeavesATrace(t *testing.T) {
	for _, name := range []string{"incident", "change", "asset", "person", "licence", "contract", "supplier", "risk", "location"} {
		s := newTableFixture(t, nil)
		kind, _ := s.kinds.Kind(name)
		for _, target := range exchange.TableFields(kind) {
			field, _ := kind.Field(target)
			// The description omits sites and the counts of references that match no record.
			if target == kind.Title || target == identity.FieldSite || field.Type == record.TypeRef && field.Target == "" {
				continue
			}
			describe := func(cells string) string {
				mapping := mappingOf(name, "Name", kind.Title, "Zq", target, "Zr", target)
				return s.describe(t, "Name,Zq,Zr\nFirst,"+cells+"\nSecond,,\n", mapping)
			}
			empty, blank := describe(","), describe("N/A,")
			isLost := func(cell string) bool { return describe(cell+",") == empty || describe("N/A,"+cell) == blank }
			cells := []string{"Zork", "X", "12", "Default", "bo@example.org", "2026-03-04"}
			if at := slices.IndexFunc(cells, isLost); at >= 0 {
				t.Errorf("%q under %s.%s leaves no trace", cells[at], name, target)
			}
		}
	}
}

func TestARequestersAddressIsNeverDroppedSilently(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Title,Who,Zq\nJam,Bo Holt,bo@example.org\nHum,Al Roy,aroy\n"
	mapping := mappingOf("incident", "Title", "title", "Zq", "caller_address")
	wantParts(t, s.describe(t, table, mapping), `email: "bo@example.org"`)
	mapping.Fields["Who"] = "caller"
	wantParts(t, s.describe(t, table, mapping), `email: "bo@example.org"`, "warns unreadable Zq")
}

func TestDoubtfulWordsAreKeptAndPromptsAreNot(t *testing.T) {
	wantProposals(t, [][3]string{
		{"a.csv", "Hostname,Serial\npc-1,SN12345\npc-2,Default string", "warns placeholder|Serial: SN12345|!Serial: Default"},
		{"t.csv", "Subject,Assignee,Category\nJam,Not assigned,-Select-", "!person|!category Sel|count as empty"},
		{"t.csv", "Subject,Requester\nJam,\"KUO, S.A. DE C.V.\"", "caller: KUO, S.A. DE C.V."},
		{"vendors.csv", "Name,Land,Ort,Straße\nAcme GmbH,DE,Berlin,Hauptstraße 4", "Hauptstraße 4, Berlin, DE"},
	})
}

func TestDescriptionsLoseNothingSilently(t *testing.T) {
	const headings = "Subject,Description\nJam,"
	wantProposals(t, [][3]string{
		{"t.csv", headings + `Clear C:\Temp\*.log`, `Temp\\\\\\*.log`},
		{"t.csv", headings + `**Clear** C:\Temp`, `"**Clear** C:`},
		{"t.csv", headings + `<p>Clear C:\Temp\*.log</p>`, `Temp\\\\\\*.log`},
		{"t.csv", headings + "[ERROR]: timeout", `[ERROR]\\: timeout`},
		{"t.csv", headings + "Tray 2_x000D_", `"Tray 2"`},
		{"t.csv", headings + "<p>See <img src=cid:1></p>", "warns partial Description"},
	})
}

func TestAPersonGetsWhatAnyRowSaysAboutThem(t *testing.T) {
	const tickets = "Subject,Requester,Assignee,Assignee email\nJam,Gil Ho,,\nHum,Bo Holt,Gil Ho,gil@example.org"
	wantProposals(t, [][3]string{
		{"t.csv", tickets, `email: "gil@example.org"`},
		{"t.csv", "Subject,Requester,Requester email\nJam,Bo Holt,bo@example.org\nHum,,al@example.org", "caller: al@example.org"},
		{"t.csv", "Subject,Assignee\nJam,Gil Ho\nHum,Gil Ho <gil@example.org>", `email: "gil@example.org"`},
		{"a.csv", "Hostname,Serial,Owner,User,Username\npc1,X1,Gil Ho,,\npc2,X2,,Gil Ho,gho", `login: "gho"`},
		{"u.csv", "Name,Username\nDevin Hernandez,dxh\nDarryl He,dxh\nDarryl He,dxh", "line 4: The record appears earlier"},
		{"u.csv", "Name,Username,Site\nBo Holt,bholt,Downtown", `work_location: "Downtown"`},
	})
}

func TestValuesThatNoFieldTakesAreKept(t *testing.T) {
	const person = "Subject,Status,Caller\nJam,Open,\"{'id': 'x7', 'name': 'Bo Holt', "
	wantProposals(t, [][3]string{
		{"locations.csv", "Name,Address\n\"Escola Abne\nde Abreu\",Rua 4", "location Escola Abne de Abreu|!Abne, de"},
		{"a.csv", "Hostname,Serial,IP\np1,X1,10.0.0.4\np2,X2,USB", `IP: USB|warns unreadable IP|!own_ip_address: "USB"`},
		{"a.csv", "Hostname,Serial,Purchased\np1,X1,1900-01-01", "Purchased: 1900-01-01|warns unreadable Purchased|!purchased_at"},
		{"t.csv", "Subject,Status,Created\nJam,Open,0001-01-01", "incident Jam|warns unreadable Created"},
		{"a.csv", "Hostname,Serial,Price\np1,X1,>500", "warns partial Price"},
		{"t.csv", "Subject,Status,Tags\nJam,Open,\"[vpn, printer]\"", `tags: "vpn"|tags: "printer"`},
		{"t.csv", person + `'email': 'bo@example.org'}"`, `email: "bo@example.org"|caller: Bo Holt|!warns`},
		{"t.csv", person + `'phone': '555 0100'}"`, "caller: Bo Holt|warns partial Caller"},
		{"t.csv", "Number,Short description,Caller,Priority,Severity\nINC1,Jam,Bo Holt,1,3", "Severity: 3|warns partial Severity"},
		{"tickets.csv", "Ref,Category,Priority\nI-001,Network,Low\nI-002,,Low", "incident I-002"},
		{"t.csv", "Subject,Status,Resolved,Closed\nJam,Closed,2026-01-07,2026-01-05", "Resolved: 2026-01-07"},
	})
}

func TestStrayNumbersAndSharedPrefixesDoNotDecideAColumn(t *testing.T) {
	const risks = "Risk,Likelihood (1-5),Impact (1-5)\nFire,4,5\nFlood,3,4\nTheft,2,5\n"
	wantProposals(t, [][3]string{
		{"risks.csv", risks + "Storm,17,20", `likelihood: "4"|risk_impact: "5"`},
		{"a.csv", "Hostname,Serial,Password - Service account\np1,X1,hunter2", "warns secret Password - Service account|!hunter2"},
		{"licences.csv", "Name,Licence key - Key,Licence key - Count\nEditor,AB-12,5",
			"secret Licence key - Key|!secret Licence key - Count"},
	})
}
