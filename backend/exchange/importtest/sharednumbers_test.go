package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

// outcomesAfter imports one file and then another, and names for each row of the second the line of the first whose record it describes.
func outcomesAfter(t *testing.T, mapping exchange.TableMapping, headings, first, second string) string {
	f := newTableFixture(t, nil)
	table := func(rows string) string { return headings + "\n" + strings.ReplaceAll(rows, "|", "\n") }
	before, _ := f.read(t, table(first), mapping)
	f.startWith(t, before)
	after, _ := f.read(t, table(second), mapping)
	var outcomes []string
	for _, item := range after {
		outcome := "new"
		for _, earlier := range before {
			if earlier.Record == item.Record && earlier.IsNew {
				outcome = string(rune('A' + earlier.Line - 2))
			}
		}
		if !item.Problem.IsZero() {
			outcome = "rejected"
		} else if item.Skip.IsZero() && !item.IsNew {
			outcome += "*"
		}
		outcomes = append(outcomes, outcome)
	}
	return strings.Join(outcomes, " ")
}

func TestSharesAreRecognisedByTheirValuesInAnyOrder(t *testing.T) {
	const north, south, guard = "C-7,Cleaning,North,100", "C-7,Cleaning,South,250", "C-7,Guarding,North,900"
	const all = north + "|" + south + "|" + guard
	mapping := mappingOf("contract", "Name", "title", "Site", "other_details", "Price", "price")
	mapping.Key = "No"
	for _, c := range []struct{ name, first, second, want string }{
		{"unchanged", all, all, "A B C"},
		{"reordered", all, guard + "|" + south + "|" + north, "C B A"},
		{"the first is removed", all, "C-7,Cleaning,South,260|" + guard, "B* C"},
		{"only one is left", all, south, "B"},
		{"prices are swapped", all, "C-7,Cleaning,South,100|C-7,Cleaning,North,250", "B* A*"},
		{"one is added before them", all, "C-7,Cleaning,West,100|" + all, "new A B C"},
		{"a second one is added", north, south + "|" + north, "new A"},
		{"one is replaced", all, "C-7,Cleaning,West,100|" + south + "|" + guard, "rejected B C"},
		{"another subject takes the first place", all, "C-7,Catering,North,100|" + south, "new B"},
		{"one of two prices changes", north + "|C-7,Cleaning,North,80", "C-7,Cleaning,North,85|" + north, "B* A"},
		{"both prices change", north + "|C-7,Cleaning,North,80", "C-7,Cleaning,North,85|C-7,Cleaning,North,105", "rejected rejected"},
		{"a lone contract changes", north, "C-7,Catering,West,5", "A*"},
		{"plain numbers", "7,Cleaning,North,1|7,Cleaning,South,2", "7,Cleaning,South,3|7,Cleaning,North,1", "B* A"},
	} {
		if got := outcomesAfter(t, mapping, "No,Name,Site,Price", c.first, c.second); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestRisksAndTicketsWithOneNumberKeepTheirRecords(t *testing.T) {
	for _, c := range [][4]string{
		{"risk", "R-1,Fire,North|R-1,Fire,South", "R-1,Fire,South|R-1,Fire,North", "B A"},
		{"risk", "R-1,Fire,North|R-1,Fire,South", "R-1,Fire,South", "B"},
		{"incident", "T-1,Jam,North|T-1,VPN fails,South", "T-1,VPN fails,South|T-1,Jam,North", "B A"},
		{"incident", "T-1,Jam,North|T-1,VPN fails,South", "T-1,No sound,West|T-1,VPN fails,South", "new B"},
	} {
		mapping := mappingOf(c[0], "Name", "title", "Site", "other_details")
		mapping.Key = "No"
		if got := outcomesAfter(t, mapping, "No,Name,Site", c[1], c[2]); got != c[3] {
			t.Errorf("%v: got %s", c, got)
		}
	}
}

func TestARepeatedContractNumberIsStillTheKey(t *testing.T) {
	wantProposals(t, [][3]string{{
		"contracts.csv", "Contract Number,Title,Supplier\nC-1,Network,Acme\nC-1,Firewall,Acme\nC-2,Printers,Orbit",
		`source_number: "C-2"|contract Firewall|warns shared_key Contract Number`,
	}})
}
