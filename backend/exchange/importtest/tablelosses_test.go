package importtest

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
)

func TestWhatTheUserMapsIsStoredOrReported(t *testing.T) {
	s := newTableFixture(t, nil)
	for _, c := range []struct {
		table   string
		mapping exchange.TableMapping
		want    []string
	}{
		{"ID,Name,Quantity\nA001,Toner,4", exchange.TableMapping{Kind: "supply"}, []string{"ID: A001"}},
		{"Name,Spend\nHosting,1200", mappingOf("contract", "Name", "title", "Spend", "yearly_cost"), []string{"price: 120000", "year"}},
		{
			"Subject,Data,Hora\nJam,46027,0.361111111111111",
			mappingOf("incident", "Subject", "title", "Data", "created_at", "Hora", "created_at"), []string{"2026-01-05", "08:40"},
		},
	} {
		wantParts(t, s.describe(t, c.table, c.mapping), c.want...)
	}
}

func TestAChangeThatEndsOnItsFirstDayEndsAfterItsStart(t *testing.T) {
	mapping := mappingOf("change", "Title", "title", "Start", "start", "End", "end")
	items, _ := newTableFixture(t, nil).read(t, "Title,Start,End\nSwap,2026-01-05 08:00,2026-01-05", mapping)
	draft := record.Draft{Mutations: items[0].Mutations}
	if valueIn(draft, "end").AsInstant() <= valueIn(draft, "start").AsInstant() {
		t.Error(formatItems(items))
	}
}

func TestNoCellMakesUpAPerson(t *testing.T) {
	s := newTableFixture(t, nil)
	const head = "Name,Login,Manager,Seat\nBo Holt,bo,Anna Holt,1\nAnna Holt,anna,,2\n"
	for _, c := range []struct {
		kind, table, name string
		people            int
		isWarned          bool
	}{
		{"person", head + "Anna Holt,anna,,3", "Anna Holt", 1, false},
		{"person", head + "Anna Holt,aholt,,3", "Anna Holt", 2, true},
		{"incident", "Subject,Assignee\nJam,Bo Holt\nHum,\"ID: 67, Nome: Anna Holt\"", "ID: 67", 0, true},
		{"incident", "Subject,Assignee,Watchers\nJam,bholt,bholt(bholt)", "bholt(bholt)", 0, false},
	} {
		items, _ := s.read(t, c.table, exchange.TableMapping{Kind: c.kind})
		people, isWarned := 0, false
		for _, item := range items {
			if item.IsNew && item.Skip.IsZero() && item.Title == c.name {
				people++
			}
			isUnresolved := func(w exchange.Warning) bool { return w.Cause == exchange.WarnUnresolved }
			isWarned = isWarned || slices.ContainsFunc(item.Warnings, isUnresolved)
		}
		if people != c.people || isWarned != c.isWarned {
			t.Errorf("%s\ncreates %d people called %s, and warns: %t", c.table, people, c.name, isWarned)
		}
	}
}

func TestAssetsThatNothingTellsApartAreReported(t *testing.T) {
	for table, want := range map[string]string{
		"Name,Program\nPC1,Editor\nPC1,Browser":            "warns duplicate_name Name",
		"Name,Program\nPC1,Editor\nPC2,Editor":             "!duplicate_name",
		"Name,Serial\nLaptop,X71\nLaptop,X72":              "!duplicate_name",
		"Name,Location\nProjector,Lyon\nProjector,Hamburg": "!duplicate_name",
	} {
		newTableFixture(t, nil).want(t, table, exchange.TableMapping{Kind: "asset"}, want)
	}
}

func TestHardwareDoesNotBecomeAVirtualMachine(t *testing.T) {
	s := newTableFixture(t, nil)
	for table, want := range map[string]string{
		"Name,Class\nh1,Hypervisor":     `class: "server"`,
		"Name,Class\nk1,KVM\ns1,Switch": `class: "other"|asks values|!virtual_machine`,
		"Name,Class\nk1,KVM\nv1,VMware": `class: "virtual_machine"|asks values`,
	} {
		s.want(t, table, exchange.TableMapping{Kind: "asset"}, want)
	}
}

func TestTheFurtherColumnsAndTeamsOfGLPIAreKeptOrCounted(t *testing.T) {
	const (
		tickets = "ID;Title;Requester - Requester;Entity;Assigned to - Technician group;Time to own + Progress\n" +
			"1;Jam;Bo Holt;Lyon;Desk<br>Network;2026-01-05 10:00\n2;Hum;Bo Holt;Root > West > Lyon > Old town;Desk;"
		assets = "Nom;Entité;Numéro de série;Numéro d'inventaire;Achat - Date de livraison;Durée de garantie\n" +
			"PC1;Lyon;X71;T1;24-11-2022;60 mois"
	)
	s := newTableFixture(t, nil)
	got := s.describe(t, tickets, exchange.TableMapping{})
	wantOnly(t, got, "team: Desk|Desk  \\n  Network|!team Network|!asks columns")
	if strings.Count(got, "warns unused_text Entity") != 2 {
		t.Errorf("both rows lose their entity, but it says\n%s", got)
	}
	s.want(t, assets, exchange.TableMapping{}, "warns unused_column Durée de garantie|!asks columns")
}

func TestWhatATableLosesOrBlursIsSaidBeforehand(t *testing.T) {
	for table, want := range map[string]string{
		"Subject,Status,Due date\nJam,Open,2026-01-05":                             "are not imported: Due date",
		"Number,Short description,Updated by\nINC001,Jam,bo":                       "are not imported: Updated by",
		"Subject,Status,Due date\nJam,Open,":                                       "!are not imported|!is empty",
		"Subject,Status\nJam,Open\nHum,":                                           "“Status” is empty in some rows (1)",
		"Subject,Status,Description\nJam,Open,\"a\nHum,Open,b\nFan,Open,c\"":       "further rows",
		"Subject,Status,Description\nJam,Open,\"Hello\nIt hums, jams, and stops\"": "!further rows",
		"Name,Serial,Model\nPC1,X71,T14\nName,Location,Status\nPR1,Lyon,In use":    "Line 3 seems to begin another table",
		"Subject,Status,Created\nJam,Closed,2026-01-05 08:00":                      "no resolution or closing time (1)",
		"Subject,Status,Created\nJam,Open,2026-01-05 08:00":                        "!closing time|!no creation time|!no exact equivalent",
		"Subject,Status,Created\nJam,Open,2026-01-05 08:00\nHum,Open,":             "no creation time (1)",
		"Subject,Status,Location\nJam,Open,NA\nHum,Open,Lyon":                      "count as empty: NA (Location)|!location: \"NA\"",
		"Subject,Status,Location\nJam,Open,NA\nHum,Open,EMEA":                      "!count as empty|location: \"NA\"",
		"Subject,Status,Category,Team\nJam,Open,NA,TBC":                            "!category NA|!team TBC",
		"Name,Serial,Type\nS1,X71,Scanner\nP1,X72,Printer":                         "asks values|Type: Scanner|!Type: Printer",
		"Subject,Status\nJam,Closed Skipped\nHum,Solved":                           `"cancelled"|Status: Closed Skipped|!Status: Solved`,
	} {
		newTableFixture(t, nil).want(t, table, exchange.TableMapping{}, want)
	}
}

func TestListsAndSheetsWithTheSameColumnsAreSuggestedTogether(t *testing.T) {
	sheetOf := func(name string, headings []string, cells ...string) tabular.Sheet {
		return tabular.Sheet{Name: name, Headings: headings, Rows: [][]tabular.Cell{tabular.TextCells(cells...)}}
	}
	var book strings.Builder
	if err := tabular.WriteSheets(&book, []tabular.Sheet{
		sheetOf("east", []string{"Subject", "Priority"}, "Jam", "Low"), sheetOf("legend", []string{"Colour", "Hint"}, "red", "late"),
		sheetOf("west", []string{"Priority", "Subject"}, "High", "Hum"),
	}); err != nil {
		t.Fatal(err)
	}
	const lists = `{"east":[{"Subject":"Jam","Priority":"Low"}],"legend":[{"Colour":"red"}],"west":[{"Priority":"High","Subject":"Hum"}]}`
	for _, file := range []string{book.String(), lists} {
		s := newTableFixture(t, nil)
		east := exchange.TableMapping{Answers: exchange.Answers{Sheet: "east"}}
		s.want(t, file, east, "incident Jam|!incident Hum|again: legend|, west")
		s.want(t, file, exchange.TableMapping{}, "asks sheet (east / west)|incident Jam|incident Hum|warns unused_column|again: legend")
	}
}

func TestNestedValuesAndAssumedStatusesAreKeptOrAnnounced(t *testing.T) {
	const asset = `{"name":"PC1","serial":"X71","model":"T14",`
	for table, want := range map[string]string{
		asset + `"history":[{"action":"lent","parts":["fan"]}]}`:                 "action: lent, parts:|fan|!nested",
		asset + `"history":[{"action":"reset","password":"hunter2"}]}`:           "action: reset|!hunter2|not imported: history.password.",
		asset + `"os":{"id":4,"name":"Linux","version":"6"}}`:                    "not imported: os.version.",
		`{"subject":"Jam","status":"Open","team":[{"ref":5}]}`:                   "warns unreadable team|!ref: 5",
		"Subject,Status,Resolution Information\nJam,Closed,Oiled":                `resolution_text: "Oiled"`,
		"Subject,Status,Status Category\nJam,Verified by QA,In Progress":         "!closing time",
		"Contract name,Supplier,End date,Renewal\nLine,Netline,2060-01-01,Yes":   "asks renewal (12)|renewal_months: 12",
		"Name,Serial,Model,approximateLastSignInDateTime\nPC1,X7,T14,1/9/2026":   `"in_use"`,
		"Subject,Status,Resolved,Closed\nJam,Closed,2026-01-06 14:00,2026-01-06": `"closed" @2026-01-06 14:00|!warns`,
		"Subject,Status,Resolved,Closed\nJam,Closed,2026-01-09 14:00,2026-01-06": "warns partial Resolved",
		"Subject,Status,Work notes\nJam,Open,Mon 9:00 Bo: oiled":                 "one comment of yours, dated to the ticket: Work notes",
		"Subject,Status\nJam,Awaiting Vendor\nHum,On hold":                       `hold_reason: "Awaiting Vendor"|!hold_reason: "On hold"`,
		"Subject,Status,Work notes\nJam,Open,[code]<b>Oiled</b>[/code]":          `notes: "**Oiled**"`,
	} {
		newTableFixture(t, nil).want(t, table, exchange.TableMapping{}, want)
	}
}

func TestCellsKeepTheirWholeMeaning(t *testing.T) {
	const id, contract = "221db0edc611228401760aec06c9d929", "Contract name,Supplier,End date,Value\nLine,Netline,2060-01-01,"
	for table, want := range map[string]string{
		"Name,Email,Department\nBo Holt,bo@example.org," + id + "\nAl Roy,," + id:             "doubts Department (values)|!department:",
		"Name,Serial,Model\nPC1,X71," + id + "\nPC2,X72," + id:                                "doubts Model (values)|!model:",
		"Name,Serial,RAM (MB)\nA,X71,-1\nB,X72,128\nC,X73,8192":                               "asset A|C own_memory: 8|!B own_memory|!A own_memory",
		"Name,Serial,Log\nPC1,X71,\"Hello,\nThanks.\nAgain:\nThanks.\"":                       `Hello,  \n  Thanks.  \n  Again:  \n  Thanks.|!×`,
		"Subject,Status,Additional comments,Comments and Work notes\nJam,Open,Oiled,Oiled":    `replies: "Oiled"|!notes: "Oiled"`,
		"Name,Serial,address_id,country\nPC1,X71,A001,UK":                                     `A001|country: UK|!A001, UK`,
		"Description,Category,Requester,Status\nIt jams,Bug,Bo Holt,New\n,Access,Bo Holt,New": "incident It jams|incident Access|!no value",
		contract + "48000/year":     `"year|!partial`,
		contract + "40 EUR monthly": `"month|!partial`,
		contract + "5/user/month":   `"month|partial`,
	} {
		newTableFixture(t, nil).want(t, table, exchange.TableMapping{}, want)
	}
	for _, table := range []string{"Subject,Who,Email\nJam,Bo Holt,bo@example.org", "Subject,Email,Who\nJam,bo@example.org,Bo Holt"} {
		mapping := mappingOf("incident", "Subject", "title", "Who", "caller", "Email", "caller")
		newTableFixture(t, nil).want(t, table, mapping, `person Bo Holt|"bo@example.org"|!warns`)
	}
}

func TestACellWithoutAnyEffectIsReported(t *testing.T) {
	mapping := mappingOf("incident", "Subject", "title", "Tags", "tags", "Team", "team")
	got := newTableFixture(t, nil).describe(t, "Subject,Tags,Team\nJam,;;,Unassigned", mapping)
	wantOnly(t, got, "warns unreadable Tags|!warns unreadable Team")
}

func TestAnExistingRecordOutranksAPlaceholderWord(t *testing.T) {
	var here existingRecords
	want := map[string]record.ID{
		"team": here.add("team", "Empty"), "caller": here.add("person", "Unknown"), "assignee": here.add("person", "Nil"),
	}
	here.add("location", "None")
	here.add("category", "TBD")
	_, drafts := here.importTable(t, "incident", "Subject,Team,Requester,Assignee,Location,Category\nJam,Empty,Unknown,Nil,None,TBD\n")
	for field, id := range want {
		if got := valueIn(drafts[0], field); !got.Equal(record.Ref(id)) {
			t.Errorf("the field %s has %v", field, got)
		}
	}
	if location, category := valueIn(drafts[0], "location").AsText(), valueIn(drafts[0], "category").AsText(); location != "None" ||
		category != "TBD" {
		t.Errorf("the location is %q and the category %q", location, category)
	}
}

func TestUntidyTablesLoseAndInventNothing(t *testing.T) {
	const jira = "Summary,Issue key,Issue id,Issue Type,Description\nJam,IT-1,1,Incident,"
	for table, want := range map[string]string{
		"Title,Status,\nJam,New,\nNo sound,New,A":              "incident No sound",
		"Title,Status,Closed at\nJam,Resolved,2024-01-20":      "closed_at",
		"Title,Description\nJam,Ask <bo@example.org><br>now":   "bo@example.org",
		jira + "[https://example.org/a|https://example.org/b]": "<https://example.org/a> (<https://example.org/b>)",
		jira + "Remove {{<b>}} there":                          "`<b>`",
	} {
		wantParts(t, newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "incident"}), want)
	}
	got := newTableFixture(t, nil).describe(t, "Title,Team,Tags\nJam,Desk,a\ntitle,Team ,", exchange.TableMapping{Kind: "incident"})
	if strings.Contains(got, "incident title") {
		t.Error(got)
	}
}

func TestNeitherNaNNorAColumnWithALikeHeadingSuppliesAValue(t *testing.T) {
	mapping := exchange.TableMapping{Kind: "incident", Fields: map[string]string{"Title": "title", "Agent": "assignee"}}
	got := newTableFixture(t, nil).describe(t, "Title,Agent,AGENT\nJam,nan,Firefox", mapping)
	if !strings.Contains(got, "incident Jam") || strings.Contains(got, "assignee") {
		t.Error(got)
	}
}
