package importtest

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestQuotedHTMLIsKept(t *testing.T) {
	const plain, jira = "Subject,Description\nJam,", "Summary,Issue key,Issue id,Issue Type,Description\nJam,IT-1,10001,Bug,"
	wantProposals(t, [][3]string{
		{"t.csv", jira + "\"The class is :\n<li class=active>\n\nin the menu\"", "<li class=active>"},
		{"t.csv", jira + "Write <b>x</b> for bold", "<b>x</b>"},
		{"t.csv", jira + "<p>Tray <b>2</b></p>", `"Tray **2**"`},
		{"t.csv", plain + "The page has <div id=a>x</div> twice", "<div id=a>x</div>"},
		{"t.csv", plain + "\"<div id=a>x</div>\nThis overlaps.\"", "<div id=a>x</div>"},
		{"t.csv", plain + "<li class=a> is missing", "<li class=a> is"},
		{"t.csv", plain + "Use <br> in the footer", "<br> in"},
		{"t.csv", plain + "Type `<b>x</b>` here", "`<b>x</b>`"},
		{"t.csv", plain + "Hi<br>set <title> to <b>Home</b> if a<b x=1", "title|to **Home**|x=1"},
		{"t.csv", plain + "Fix <li id=a> [code]<b>now</b>[/code]", "li id=a|**now**"},
		{"t.csv", plain + "Hello<div>Tray <b>2</b></div>", "Tray **2**|!div"},
	})
}

// mergedWorkbook is like workbookOf, with one range of merged cells.
func mergedWorkbook(t *testing.T, from, to string, rows ...string) string {
	book := workbookOf(t, rows...)
	parts, err := zip.NewReader(strings.NewReader(book), int64(len(book)))
	if err != nil {
		t.Fatal(err)
	}
	var file strings.Builder
	archive := zip.NewWriter(&file)
	merged := `</sheetData><mergeCells><mergeCell ref="` + from + ":" + to + `"/></mergeCells>`
	for _, part := range parts.File {
		content, readErr := fs.ReadFile(parts, part.Name)
		entry, err := archive.Create(part.Name)
		if err == nil {
			_, err = io.WriteString(entry, strings.Replace(string(content), "</sheetData>", merged, 1))
		}
		if err = errors.Join(readErr, err); err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestRowsWithAMergedTitleOrKeyAreOneRecord(t *testing.T) {
	const headings = "Subject,Description,Priority,Part,Bin"
	for _, c := range []struct {
		book, kind string
		records    int
		want       []string
	}{
		{
			mergedWorkbook(t, "A2", "A4", headings, "Jam,Tray,,Roller,B1", ",Door,High,Belt,B2", ",,Low,,", "Hum,Fan,Low,Fan,B3"),
			"incident", 2,
			[]string{`"Tray\n\nDoor"`, `priority: "2"`, "warns unused_column Bin", "Priority: Low", "one record (1, the first in line 2)"},
		},
		{mergedWorkbook(t, "A2", "A3", "Number,Subject,Status", "INC7,Jam,Open", ",Hum,Open"), "incident", 1, []string{"Subject: Hum"}},
		{mergedWorkbook(t, "B2", "B3", "Number,Subject,Status", "INC7,Jam,Open", "INC8,,Open"), "incident", 2, nil},
		{mergedWorkbook(t, "A2", "A3", "Name,Serial,Model", "Laptop,X71,T14", ",X72,T14"), "asset", 2, nil},
		{mergedWorkbook(t, "C2", "C3", "Subject,Status,Priority", "Jam,Open,Low", "Hum,Open,"), "incident", 2, nil},
	} {
		s := newTableFixture(t, nil)
		items, _ := s.read(t, c.book, exchange.TableMapping{Kind: c.kind})
		records := 0
		for _, item := range items {
			if item.Kind == c.kind && item.IsNew {
				records++
			}
		}
		got := s.describe(t, c.book, exchange.TableMapping{Kind: c.kind})
		if wantParts(t, got, c.want...); records != c.records {
			t.Errorf("got %d records, want %d:\n%s", records, c.records, got)
		}
	}
}

func TestCommentsThatAnotherColumnSuppliesGetNoWarning(t *testing.T) {
	const entry = "\"2026-01-05 08:00:00 - Bo Holt (Additional comments)\nDone\""
	const table = "number,short_description,comments,comments_and_work_notes\nINC1,Jam," + entry + "," + entry
	mapping := mappingOf("incident", "short_description", "title", "comments", "replies", "comments_and_work_notes", "notes")
	if got := newTableFixture(t, nil).describe(t, table, mapping); !strings.Contains(got, `replies: "Done"`) ||
		strings.Contains(got, "warns unreadable") {
		t.Errorf("the table gives\n%s", got)
	}
}

func TestInlineStylesAreNoSwallowedRows(t *testing.T) {
	wantProposals(t, [][3]string{
		{"t.csv", "Subject;Status;Description\nJam;New;\"Hello\n<p style=\"\"color:red;margin:0;\"\">It jams</p>\"",
			"incident Jam|!further rows"},
	})
}
