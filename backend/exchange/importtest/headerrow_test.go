package importtest

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestTheHeaderRowIsFoundBelowATitleWithRemarks(t *testing.T) {
	wantProposals(t, [][3]string{
		{"a.csv", "Stock list,Lyon,second draft\nName,Model,Serial\nPC1,T14,X1\nPC2,T15,X2", "asset PC1|!asset Name|offers headings (2)"},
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

func TestPasswordsWithoutAHeadingAreMasked(t *testing.T) {
	f := newTableFixture(t, nil)
	const table = "1,Bo Holt,bo@example.org,Winter123\n2,Al Roy,al@example.org,Winter123\n3,Uma Fenn,uma@example.org,Winter123"
	items, layout := f.read(t, table, exchange.TableMapping{Kind: "person"})
	if len(items) != 3 || layout.Samples[3][0] != "••••••" {
		t.Fatalf("%d rows have the samples %v", len(items), layout.Samples)
	}
	if w := items[0].Warnings; w[len(w)-1].Cause != exchange.WarnSecret || w[len(w)-1].Sample != "••••••" {
		t.Errorf("the warnings are %+v", w)
	}
}

func TestARepeatedColumnOfAddressesHoldsNoPasswords(t *testing.T) {
	wantProposals(t, [][3]string{
		{"users.csv", "1,bo@example.org,bo@example.org\n2,al@example.org,al@example.org\n3,ev@example.org,ev@example.org", "!secret"},
		{"users.csv", "Bo,bo@example.org,Sun@2024.1\nAl,al@example.org,Sky@2024.2\nEv,ev@example.org,Sea@2024.3", "secret #3|!secret #2|!Sky"},
	})
}

func TestAFirstRowWithoutKnownHeadingsIsDataOrAQuestion(t *testing.T) {
	wantProposals(t, [][3]string{
		{"supplier.csv", "Acme\nGlobex\nInitech", "supplier Initech|asks headings"},
		{"teams.csv", "Night shift\nField crew\nBack office", "Night shift|asks headings"},
		{"supplier.csv", "Acme,Lyon\nGlobex,Paris\nInitech,Rome", "asks headings"},
		{"supplier.csv", "Suppliers\nGlobex\nInitech", "supplier Globex|!supplier Suppliers"},
		{"supplier.csv", "Name\nGlobex\nInitech", "supplier Globex|!asks headings"},
		{"sites.csv", "site_name,zq\nLyon,a\nParis,b", "!asks headings"},
	})
}

func TestHeadingsAreFoundAndNumbered(t *testing.T) {
	s := newTableFixture(t, nil)
	for table, want := range map[string]string{
		"Report:,Open work,,\nTitle,Status,Due,Team\nJam,New,,Desk\nHum,New,,Desk": "Title|Status|Due|Team",
		"Title,,,Team\nJam,New,Low,Desk\nHum,New,Low,Desk":                         "Title|#2|#3|Team",
	} {
		_, layout := s.read(t, table, exchange.TableMapping{Answers: exchange.Answers{Separator: ",", Headings: "present"}})
		if got := strings.Join(layout.Headings, "|"); got != want {
			t.Errorf("%s\nhas the headings %s", table, got)
		}
	}
}
