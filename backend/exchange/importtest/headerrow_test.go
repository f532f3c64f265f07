package importtest

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestTheHeaderRowIsFoundBelowATitleWithRemarks(t *testing.T) {
	rows := []string{
		"Risikoanalyse,von 1 bis 10,von 1 bis 3,,,", "Risiko,Auftrittswahrscheinlichkeit,Gefährdungsgrad,Summe,Auswirkung,Lösung",
		"Stromausfall,1,3,3,Verzug,Akkus laden", "Krankheit,6,2,12,Verzug,Vertretung", "Defekt,2,2,4,Verlust,Ersatz kaufen",
		",,,,,", "Risiko A,21 bis 30,,,,", "Risiko B,11 bis 20,,,,",
	}
	const want = "risk Stromausfall|risk Defekt|!risk Risiko|Summe: 12|seem to be a legend"
	wantProposals(t, [][3]string{
		{"risks.xlsx", workbookOf(t, rows...), want},
		{"risks.csv", strings.Join(rows, "\n"), want},
		{"a.csv", "Stock list,Lyon,second draft\nName,Model,Serial\nPC1,T14,X1\nPC2,T15,X2", "asset PC1|!asset Name|asks headings"},
		{"a.csv", "Stock list\nName,Model,Serial\nPC1,T14,X1\nPC2,T15,X2", "asset PC1|!asks headings"},
		{"assets.xlsx", workbookOf(t, "Name,Price", "Spare,unknown,Latitude", "PC2,800,T15", "PC3,700,T16"), "asset Spare|asset PC3"},
	})
}

func TestAnyOfTheFirstRowsCanBeChosenAsTheHeader(t *testing.T) {
	mapping := mappingOf("asset", "Zq", "name", "Zr", "model")
	mapping.Answers = exchange.Answers{Headings: "2"}
	got := newTableFixture(t, nil).describe(t, "Stock,Lyon\nZq,Zr\nAlpha,Latitude\nBeta,Vostro", mapping)
	if wantParts(t, got, "asset Alpha"); strings.Contains(got, "asset Zq") {
		t.Errorf("the header row became a record:\n%s", got)
	}
}

func TestOnlyALegendIsSkippedBelowATable(t *testing.T) {
	const table = "Name,Price,Model,Serial\nPC1,900,T14,X1\nPC2,800,T15,X2\nPC3,700,T16,X3\n,,,\n"
	wantProposals(t, [][3]string{
		{"assets.csv", table + "Legend,,,\nRed,,Broken,", "asset PC3|!asset Red|!asset Legend|seem to be a legend"},
		{"assets.csv", table + "PC4,,T17,\nPC5,500,,", "asset PC4|asset PC5|!a legend"},
		{"assets.csv", table + "Key,,,\nPC5,500,T18,X5", "asset PC5|!a legend"},
	})
}

func TestFootnotesBelowAWorkbooksTableAreSkipped(t *testing.T) {
	below := func(rows ...string) string {
		return workbookOf(t, append([]string{
			"No.,Name,Price,Model,Serial,Location", "1,PC1,900,T14,X1,Lyon", "2,PC2,800,T15,X2,Oslo", "3,PC3,700,T16,X3,Lyon", ",,,,,",
		}, rows...)...)
	}
	wantProposals(t, [][3]string{
		{"assets.xlsx", below("(*),Estimated", "1,Price list"), "asset PC3|!asset Estimated|!asset Price list|seem to be a legend"},
		{"assets.xlsx", below("4,PC4", "5,PC5,500"), "asset PC4|asset PC5|!a legend"},
	})
}

func TestRatingsUnderAnAbbreviatedHeadingWithAScaleAreProposed(t *testing.T) {
	const table = "Risk,\"Probab.\n1--3\",Impact\nFire,1,5\nFlood,1,4\nTheft,2,2\nStrike,1,2\nStorm,2,4\nOutage,3,1"
	wantProposals(t, [][3]string{{"risks.csv", table, `risk Fire|likelihood: "5"`}})
}

func TestTheHeaderQuestionMasksPasswordsButNoWrappedHeadings(t *testing.T) {
	const table = "Register\nTitle,\"Probab.\n1--5\",Zr\nFire,1,\"admin\nWinter123\"\nFlood,2,none"
	_, layout := newTableFixture(t, nil).read(t, table, exchange.TableMapping{Kind: "risk"})
	got := fmt.Sprint(layout.Questions)
	if !strings.Contains(got, "Title, Probab.") || !strings.Contains(got, "Fire, 1, ••••••") {
		t.Errorf("the questions are %s", got)
	}
}

func TestARowWithARemarkArrivesUnlessItsCellsHaveShifted(t *testing.T) {
	const table = "Name,Price,Location,Interface\nPC1,900,Lyon,Ethernet4\nPC2,800,Oslo,Ethernet4\nPC3,700,Lyon,Ethernet2\n"
	wantProposals(t, [][3]string{
		{"assets.csv", table + "PC4,600,Lyon,Ethernet4,spare for Ann", "asset PC4|Column 5: spare for Ann|warns partial #5"},
		{"assets.csv", table + "PC4,600,Lyon,Ethernet4,s3cret!", "asset PC4|!Column 5|warns partial #5"},
		{"assets.csv", table + "PC4,600,Lyon,Annex,Ethernet4", "asset PC3|!asset PC4"},
		{"assets.csv", table + "PC4,Old,600,Lyon,Ethernet4", "asset PC3|!asset PC4"},
		{"assets.csv", table + "PC4,600,Lyon,Ethernet4,PC5,500,Oslo,Ethernet2", "asset PC3|!asset PC4"},
		{"assets.csv", "Name,Price\nPC1,900\nPC2,900\nPC4,900,50", "asset PC2|!asset PC4"},
	})
}

func TestATicketWithoutTitleOrNumberIsNamedAfterItsValues(t *testing.T) {
	mapping := mappingOf("incident", "Subject", "title", "Branch", "other_details", "Status", "status", "Opened", "created_at")
	got := newTableFixture(t, nil).describe(t, "Subject,Branch,Status,Opened\nJam,Oslo,New,2026-01-05\n,Lyon,New,2026-01-06", mapping)
	wantParts(t, got, "incident Lyon")
}
