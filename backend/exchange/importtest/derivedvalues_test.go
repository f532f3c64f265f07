package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestGeneratedTitlesAreStatedAndHoldNoPlaceholders(t *testing.T) {
	const titled = "Ref,Title,Category,Priority,Status\nI-001,Jam,Network,Low,Open\nI-002,,"
	for _, empty := range []string{"   null", "NaN ", "NA", "No category", "-Select-", "TBC"} {
		wantProposals(t, [][3]string{
			{"tickets.csv", "Ref,Category,Priority\nI-001,Network,Low\nI-002," + empty + ",Low", "incident I-002|such as “Network I-001”"},
			{"tickets.csv", titled + empty + ",Low,Open", "incident Incident I-002"},
		})
	}
	wantProposals(t, [][3]string{
		{"tickets.csv", "Ref,Description,Category\nI-001,Tray 2 jams,Network\nI-002,None,Network", "incident Network I-002"},
		{"t.csv", "Subject,Category\nJam,Access >> Badge >> null >>  null", `category: "Access >> Badge"|!null|!named after`},
	})
}

func TestAGroupIsNotAPerson(t *testing.T) {
	const headings = "Subject,Assignee,Team\nFan,Anna Holt,Netzwerk\n"
	wantProposals(t, [][3]string{
		{"t.csv", headings + "Jam,Werkplekbeheer,Werkplekbeheer", "team: Werkplekbeheer|!person Werk|warns unresolved Assignee"},
		{"t.csv", headings + "Jam,Werkplekbeheer,\nHum,,Werkplekbeheer", "Assignee: Werkplekbeheer|!person Werk"},
		{"t.csv", headings + "Jam,John Smith,John Smith", "assignee: John Smith"},
	})
}

func TestACellThatLosesToAnotherColumnIsKept(t *testing.T) {
	for field, cells := range map[string]string{
		"location":    `Lyon,"{'name': 'Second', 'zone': 'CET'}"`,
		"category":    "Network,Second",
		"description": "Tray 2 jams,Second tray jams on every page",
		"status":      "Open,Second",
	} {
		mapping := mappingOf("incident", "Subject", "title", "Branch", field, "Other branch", field)
		got := newTableFixture(t, nil).describe(t, "Subject,Branch,Other branch\nJam,"+cells, mapping)
		wantParts(t, got, "Other branch: Second", "warns partial Other branch Another column takes precedence")
	}
}

func TestASizeMayFollowWords(t *testing.T) {
	mapping := mappingOf("asset", "Name", "name", "Disk", "own_disk", "RAM", "own_memory")
	for cells, want := range map[string]string{
		"SSD 119GB,":             "own_disk: 119",
		"NVMe M.2 1.5 TB,":       "own_disk: 1500",
		"Samsung 860 EVO 500GB,": "own_disk: 500",
		"SSD512,":                "own_disk: 512",
		"SSD 238GB + HDD 466GB,": "own_disk: 238",
		",DDR4 2 x 8GB":          "own_memory: 16",
		",SSD 256GB":             "warns unreadable RAM",
		"i5 8GB 256GB,":          "warns unreadable Disk",
	} {
		mapping.Unreadable = "as-text"
		wantParts(t, newTableFixture(t, nil).describe(t, "Name,Disk,RAM\npc1,"+cells, mapping), want, strings.Trim(cells, ","))
	}
}

func TestTheStatusOfAServiceIsItsStage(t *testing.T) {
	const services = "Service name,Status\nMail,Active\nFax,Decommissioned\nChat,Pilot phase"
	mapping := exchange.TableMapping{Kind: "service", Answers: exchange.Answers{Values: "suggested"}}
	wantParts(t, newTableFixture(t, nil).describe(t, services, mapping), `stage: "live"`, `stage: "retired"`, `stage: "pipeline"`)
}
