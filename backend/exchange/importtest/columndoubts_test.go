package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
)

func TestTheNameOfAFileAnswersWhatItsColumnsBearOut(t *testing.T) {
	s := newTableFixture(t, nil)
	const contracts = "vendor_name,contract_end_date,annual_spend_usd\nNetline,2026-11-24,900"
	for _, c := range [][3]string{
		{"contracts.csv", contracts, "contract Netline"},
		{"users.csv", contracts, "asks kind ()"},
		{"utilisateurs.csv", "nom,prenom,groupe1\nHolt,Bo,Animation", "person Bo Holt"},
	} {
		s.around.FileName = c[0]
		if got := s.describe(t, c[1], exchange.TableMapping{}); !strings.Contains(got, c[2]) {
			t.Errorf("%s became\n%swant %s", c[0], got, c[2])
		}
	}
	var book strings.Builder
	sheetOf := func(name, title string) tabular.Sheet {
		return tabular.Sheet{Name: name, Headings: []string{"Subject", "Priority"}, Rows: [][]tabular.Cell{tabular.TextCells(title, "Low")}}
	}
	if err := tabular.WriteSheets(&book, []tabular.Sheet{sheetOf("Archive", "Hum"), sheetOf("Open tickets", "Jam")}); err != nil {
		t.Fatal(err)
	}
	s.around.FileName = "open_tickets.xlsx"
	got := s.describe(t, book.String(), exchange.TableMapping{})
	if !strings.Contains(got, "incident Jam") || !strings.Contains(got, "asks sheet (Open tickets)") {
		t.Errorf("the workbook became\n%s", got)
	}
}
