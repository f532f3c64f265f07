package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestAnnotationRowsAreSkipped(t *testing.T) {
	const head = "Number,Title,Priority,Votes\n1,Printer,High,2\n2,Screen,Low,3\n"
	items, _ := newTableFixture(t, nil).read(t, head, exchange.TableMapping{})
	want := formatItems(items)
	for name, more := range map[string]string{
		"a line of dashes": "-----,-----,-----,-----\n",
		"totals":           "Total,,,5\n",
		"totals in German": ",Summe:,,\"5,0\"\n",
		"a note":           "Time zone: Europe/Berlin,,,\n",
	} {
		items, _ := newTableFixture(t, nil).read(t, head+more, exchange.TableMapping{})
		got, note, _ := strings.Cut(formatItems(items), "line 4: ")
		if got != want || !strings.Contains(note, "not a data row") {
			t.Errorf("%s: it became\n%s%s", name, got, note)
		}
	}
	items, _ = newTableFixture(t, nil).read(t, head+"3,Total,,\n", exchange.TableMapping{})
	if got := formatItems(items); !strings.Contains(got, "incident Total") {
		t.Errorf("a ticket with a number is left out:\n%s", got)
	}
}

func TestFormulaErrorsAreTreatedAsEmpty(t *testing.T) {
	items, _ := newTableFixture(t, nil).read(t, "Title,Category,Location\nA,#N/A,#REF!\n", exchange.TableMapping{})
	if got := formatItems(items); got != "incident A\n  status: \"new\"\n" {
		t.Errorf("it became\n%s", got)
	}
}

func TestSpreadsheetNumberFormats(t *testing.T) {
	for written, want := range map[string]string{
		"3421": "3421", "3 421": "3421", "3421.0": "3421", `"3421,00"`: "3421", "3.421E+03": "3421", "３４２１": "3421", "4.10": "4.10",
		"1E5": "1E5", "HELP-1": "HELP-1",
	} {
		items, _ := newTableFixture(t, nil).read(t, "Number,Title\n"+written+",Printer\n", exchange.TableMapping{})
		if got := formatItems(items); !strings.Contains(got, `source_number: "`+want+`"`) {
			t.Errorf("%s became\n%s", written, got)
		}
	}
	items, _ := newTableFixture(t, nil).read(t, "Number,Title\n1.23457E+11,Printer\n1.23457E+11,Screen\n", exchange.TableMapping{})
	if len(items) != 2 || !strings.Contains(items[0].Problem.String(), "shortened by the spreadsheet") ||
		!strings.Contains(items[1].Problem.String(), "shortened by the spreadsheet") {
		t.Errorf("rounded numbers became\n%s", formatItems(items))
	}
}

func TestNamesAndTitlesOfWebPagesAreReadAsShown(t *testing.T) {
	items, _ := newTableFixture(
		t,
		nil,
	).read(t, "Number,Title,Caller\n1,AT&T &amp; scanner &gt; 2,Siobh&aacute;n O&#39;Connor\n2,Screen,Ana Lima\n", exchange.TableMapping{})
	if got := formatItems(items); !strings.Contains(got, "person Siobhán O'Connor\n") ||
		!strings.Contains(got, "incident AT&T & scanner > 2\n") {
		t.Errorf("it became\n%s", got)
	}
}

func TestAccountsAreKnownHoweverTheHeadingIsWritten(t *testing.T) {
	for _, head := range []string{
		"Summary,Issue key,Issue id,Assignee,Assignee Id,Comment", "SUMMARY,ISSUE KEY,ISSUE ID,ASSIGNEE,ASSIGNEE ID,COMMENT",
	} {
		table := head + "\nPrinter,HELP-1,1,Ana Lima,712020:aa,03/Feb/26 1:40 PM;712020:aa;Done\n"
		items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
		if got := formatItems(items); !strings.Contains(got, `notes: "Done" by Ana Lima`) || strings.Contains(got, "712020") {
			t.Errorf("with %s it became\n%s", head, got)
		}
	}
}
