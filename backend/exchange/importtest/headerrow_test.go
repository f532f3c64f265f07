package importtest

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestTheHeaderRowIsFoundBelowATitleWithRemarks(t *testing.T) {
	wantProposals(t, [][3]string{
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

func TestATicketWithoutTitleOrNumberIsNamedAfterItsValues(t *testing.T) {
	mapping := mappingOf("incident", "Subject", "title", "Branch", "other_details", "Status", "status", "Opened", "created_at")
	got := newTableFixture(t, nil).describe(t, "Subject,Branch,Status,Opened\nJam,Oslo,New,2026-01-05\n,Lyon,New,2026-01-06", mapping)
	wantParts(t, got, "incident Lyon")
}
