package importtest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
)

// answerCase is a table with parts of its description before an answer, and after it. An empty answer means that it asks nothing.
type answerCase struct{ table, before, answer, after string }

// checkAnswers reads each table on a site in Paris that pays in euros.
func checkAnswers(t *testing.T, cases []answerCase) {
	t.Helper()
	for _, c := range cases {
		s := newParisFixture(t)
		if c.answer == "" {
			s.want(t, c.table, exchange.TableMapping{}, c.before+"|!asks")
			continue
		}
		s.want(t, c.table, exchange.TableMapping{}, c.before)
		s.want(t, c.table, answered(t, strings.Split(c.answer, "|")...), c.after+"|!asks")
	}
}

func newParisFixture(t *testing.T) *tableFixture {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Paris")
	if err != nil {
		t.Fatal(err)
	}
	s := newTableFixture(t, nil)
	s.around.Zone, s.around.Currencies.Base = zone, "EUR"
	return s
}

func TestTablesThatWereImportedWronglyAreRightOrAskedAbout(t *testing.T) {
	file := func(name string) string { return testinput.Read(t, "faults/"+name+".csv") }
	checkAnswers(t, []answerCase{
		{table: file("zone-in-heading"), before: "@2026-07-14 09:15|closed_at: 2026-07-14 23:30"},
		{table: file("zone-in-heading-joined"), before: "@2026-07-14 09:15|resolved_at: 2026-07-14 23:30"},
		{table: file("price-in-thousands"), before: "price: 1250000\n|currency: \"EUR\""},
		{table: file("price-in-cents"), before: "price: 129900\n"},
		{table: file("grouped-numbers-1"), before: `source_number: "1001"|source_number: "1002"`},
		{table: file("comments"), before: `notes: "Dropped twice|!replies:`},
		{table: file("comments-marked-internal"), before: `notes: "Do not offer|replies: "It is on its way"|!replies: "Do not`},
		{file("contract-in-thousands"), "asks status (active)", "status=active", "price: 1250000\n|\"year\"|\"EUR\""},
		{file("priority-zero"), "asks values", "values=unmapped", `Priority: P0|warns unreadable Priority|priority: "1"|priority: "3"`},
		{file("equal-rows"), "asks equal (each)", "equal=each", "asset Spare screen|asset Dock|!line "},
		{file("licence-seats"), "asks seats (together)", "seats=together", "Sketcher Pro seats: 3|users: Ines Varga"},
		{file("renewing-contracts"), "asks renewal (12)|asks status (active)", "renewal=12|status=active", `renewal_months: 12|"active"`},
		{file("user-id"), "doubts User ID", "columns=suggested", `employee_number: "10231"|!login`},
		{file("dinar-comma"), "asks amounts (thousands)|one price: 123400", "amounts=decimals", "two price: 250\n"},
		{file("priority-scale"), "asks scale", "scale=4-highest", "are down\n  priority: \"1\"|mouse mat\n  priority: \"4\""},
	})
	s := newParisFixture(t)
	s.want(t, file("preboarding"), exchange.TableMapping{}, "asks values")
	for key, want := range map[string]string{"yes": "Reyl active: true", "no": "Reyl active: false"} {
		var mapping exchange.TableMapping
		mapping.SetWord("active", "Preboarding", key)
		s.want(t, file("preboarding"), mapping, want+"|Lind active: true|Varga active: false|!asks|!line ")
	}
	s.want(t, file("quoted-rows"), exchange.TableMapping{}, `person Mara Lind|job_title: "Director, Finance"|phone: "+33 1 99 00 12 35"|!asks`)
	grouped, _ := s.read(t, file("grouped-numbers-1"), exchange.TableMapping{})
	s.startWith(t, grouped)
	s.want(t, file("grouped-numbers-2"), exchange.TableMapping{}, "line 2: |line 3: |!incident ")
}

func TestHeadingsStateUnitsAndCurrencies(t *testing.T) {
	asset := func(heading, cell string) string { return "Hostname,Serial," + heading + "\npc-1,X71,\"" + cell + `"` }
	contract := func(heading, cell string) string {
		return "Contract,Vendor,Status,End date," + heading + "\nFax,Netline,Active,2036-01-01," + cell
	}
	checkAnswers(t, []answerCase{
		{table: asset("Price (cents)", "1,299"), before: "price: 1299\n"},
		{table: asset("price_cents", "-250"), before: "price: -250\n"},
		{table: asset("Price (k€)", "12,5"), before: "price: 1250000\n"},
		{table: asset("Price (k€)", "-0.5"), before: "price: -50000\n"},
		{table: asset("Price (k€)", "1,234.567"), before: "price: 123456700\n"},
		{table: asset("Price (kUSD)", "2"), before: "price: 200000\n|currency: \"USD\""},
		{table: asset("Preis in TEUR", "3"), before: "price: 300000\n"},
		{table: asset("Preis (Mio. €)", "1,25"), before: "price: 125000000\n"},
		{asset("Price (k€)", "1.234"), "asks amounts (thousands)", "amounts=decimals", "price: 123400\n"},
		{asset("Price", "12.5"), "price: 1250\n|read as EUR", "unit:Price=thousands|currency:Price=CHF", "price: 1250000\n|\"CHF\""},
		{asset("Price (lakh)", "2"), "doubts Price (lakh) (guessed)", "columns=suggested", "price: 200\n"},
		{table: asset("RAM (MB)", "8192"), before: "own_memory: 8\n"},
		{table: asset("Disk (TB)", "2"), before: "own_disk: 2000\n"},
		{asset("RAM", "8192"), "asks unit:RAM (mb)|own_memory: 8\n", "unit:RAM=gb", "own_memory: 8192\n"},
		{asset("RAM", "8") + "\npc-2,X72,16\npc-3,X73,32768", "asks unit:RAM (gb)", "unit:RAM=gb", "pc-2 own_memory: 16\n"},
		{table: contract("Notice period (weeks)", "6"), before: `notice: 6|notice_unit: "weeks"`},
		{table: contract("Kündigungsfrist (Monate)", "3"), before: `notice: 3|notice_unit: "months"`},
		{contract("Notice period", "14"), "asks unit:Notice period (months)", "unit:Notice period=days", `notice: 14|notice_unit: "days"`},
	})
}

func TestHeadingsStateZonesAndDateOrders(t *testing.T) {
	ticket := func(heading, cell string) string { return "Subject,Priority," + heading + "\nJam,Low," + cell }
	const summer = "2026-07-14 09:15"
	checkAnswers(t, []answerCase{
		{table: ticket("Created", summer), before: "@2026-07-14 07:15"},
		{table: ticket("Created (GMT)", summer), before: "@2026-07-14 09:15"},
		{table: ticket("Created (America/New_York)", summer), before: "@2026-07-14 13:15"},
		{table: ticket("Created (UTC)", "2026-07-14T09:15:00+02:00"), before: "@2026-07-14 07:15"},
		{
			table:  ticket("Created (UTC),Updated", summer+",2026-07-15 09:15"),
			before: "offers zone:Updated (Europe/Paris)|@2026-07-14 09:15",
		},
		{table: ticket("Created (MM/DD/YYYY)", "03/04/2026 12:00"), before: "@2026-03-04"},
		{ticket("Created (IST)", summer), "asks zone:Created (IST)", "zone:Created (IST)=Asia/Kolkata", "@2026-07-14 03:45"},
		{ticket("Created (UTC+2)", summer), "asks zone:Created (UTC+2)", "zone=Europe/Berlin", "@2026-07-14 07:15"},
		{ticket("Created", "03/04/2026 12:00"), "asks dates ()", "dates:Created=day-first", "@2026-04-03"},
	})
}

func TestWhatIsOnlyPartlyUnderstoodIsAnOpenQuestion(t *testing.T) {
	const tickets, assets = "Subject,Priority,", "Hostname,Serial,"
	checkAnswers(t, []answerCase{
		{assets + "Main Processor\na,X71,Xeon", "doubts Main Processor (guessed)", "columns=suggested", `own_processor: "Xeon"`},
		{assets + "Vendor\na,X71,Fenwick", "doubts Vendor (ambiguous)", "columns=suggested", `manufacturer: "Fenwick"`},
		{assets + "Type\na,X71,Gaming laptop", "asks values", "values=suggested", `class: "laptop"|Type: Gaming laptop`},
		{assets + "Status\na,X71,Inactive", "asks values", "values=suggested", `status: "retired"|Status: Inactive`},
		{tickets + "Status\nJam,Low,Closed by customer", "asks values", "values=suggested", `"closed"|Status: Closed by customer`},
		{tickets + "Status\nJam,Low,Not resolved", "asks values", "values=unmapped", "line 2: |!incident Jam"},
		{tickets + "Requester\nJam,Low,17\nHum,Low,18", "doubts Requester (values)", "columns=suggested", "Requester: 17|!person"},
		{"Name,Email,Role\nBo Holt,bo@example.org,Buyer", "doubts Role", "columns=suggested", `job_title: "Buyer"`},
		{table: tickets + "Mood\nJam,Low,calm", before: "warns unused_column Mood"},
		{table: assets + "Colour\na,X71,Red", before: "Colour: Red"},
	})
}

func TestAChosenFieldAnswersTheDoubtAboutItsColumn(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Hostname,Serial,Vendor\npc-1,X71,Fenwick"
	for field, want := range map[string]string{"supplier": `supplier: "Fenwick"|!manufacturer`, "": `!"Fenwick"|!Vendor: `} {
		s.around.Chosen = map[string]string{"Vendor": field}
		s.want(t, table, exchange.TableMapping{}, want+"|!asks")
	}
}

func TestATableInAnotherLanguageIsMappedByItsUser(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Oggetto,Stato\nRete lenta,Risolto"
	s.want(t, table, exchange.TableMapping{}, "asks headings (present)|asks kind|asks title (Oggetto)")
	s.around.Chosen = map[string]string{"Oggetto": "title", "Stato": "status"}
	mapping := answered(t, "kind=incident")
	s.want(t, table, mapping, "asks values|!asks headings|!asks title")
	mapping.SetWord("status", "Risolto", "Resolved")
	s.want(t, table, mapping, `incident Rete lenta|status: "resolved"|!asks`)
}

func TestTheSheetIsAskedForUnlessTheFileIsNamedAfterIt(t *testing.T) {
	sheetOf := func(name, heading, title string) tabular.Sheet {
		return tabular.Sheet{Name: name, Headings: []string{heading, "Priority"}, Rows: [][]tabular.Cell{tabular.TextCells(title, "Low")}}
	}
	var book strings.Builder
	if err := tabular.WriteSheets(&book, []tabular.Sheet{sheetOf("Legend", "Hue", "Red"), sheetOf("Open", "Subject", "Jam")}); err != nil {
		t.Fatal(err)
	}
	wantProposals(t, [][3]string{
		{"book.xlsx", book.String(), "asks sheet (Open)|incident Jam"}, {"open.xlsx", book.String(), "incident Jam|!asks"},
	})
}

func TestAnInvalidAnswerIsRefused(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Contract,Vendor,End date,Price,Renewal,Notice period\nFax,Netline,2036-01-01,12,Yes,3"
	var mappings []exchange.TableMapping
	for _, name := range []string{
		"dates", "zone", "commas", "inactive", "edited", "cost", "amounts", "values", "columns", "scale", "ratings", "unreadable", "equal",
		"seats", "renewal", "headings", "dollar", "kind", "dates:End date", "zone:End date", "unit:Price",
		"unit:Notice period", "currency:Price",
	} {
		mappings = append(mappings, answered(t, name+"=banana"))
	}
	mappings = append(mappings, exchange.TableMapping{Words: map[string]exchange.Words{"renewal": {"Yes": "banana"}}})
	for _, mapping := range append(mappings, mappingOf("contract", "Contract", "banana")) {
		_, err := exchange.ReadTable(strings.NewReader(table), mapping, s.kinds, s.around)
		if fault.CodeOf(err) != fault.Invalid || !strings.Contains(err.Error(), "banana") {
			t.Errorf("%+v gives %v", mapping, err)
		}
	}
}

func TestTheAnswerKeepsRowsWithUnreadableValues(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Title,Status,Created\nJam,New,2026-03-14\nNo sound,New,31/02/2026"
	s.want(t, table, exchange.TableMapping{}, "line 3: The value “31/02/2026” in the column Created is not a date")
	s.want(t, table, answered(t, "unreadable=as-text"), "incident No sound|Created: 31/02/2026|warns unreadable")
}

func TestEqualRowsWithoutAnIdentifierAreSuggestedAsSeparateRecords(t *testing.T) {
	const table = "Category,Model,Serial number\nCable,Y,NO SERIAL\nCable,Y,NO SERIAL\nCable,Y,NO SERIAL\nLaptop,T14,S123\nLaptop,T14,S123"
	for answer, want := range map[string]int{"": 4, "each": 4, "one": 2} {
		s := newTableFixture(t, nil)
		items, _ := s.read(t, table, exchange.TableMapping{Kind: "asset", Answers: exchange.Answers{Equal: answer}})
		created := map[record.ID]bool{}
		for _, item := range items {
			if item.Kind == "asset" && item.IsNew {
				created[item.Record] = true
			}
		}
		if len(created) != want {
			t.Errorf("the answer %q gives %d assets, want %d:\n%s", answer, len(created), want, formatItems(items))
		}
	}
}

func TestPeopleWhoMayBeDuplicatesAreAnnounced(t *testing.T) {
	for table, want := range map[string]string{
		"Name,Department\nBo Holt,Sales\nBo Holt,Legal\n":                          "repeat the name of an earlier one",
		"Title,Requester,Email\nJam,Bo Holt,a@b.example\nHum,Al Roy,a@b.example\n": "several email addresses, or share one",
	} {
		s := newParisFixture(t)
		read, err := exchange.ReadTable(strings.NewReader(table), exchange.TableMapping{}, s.kinds, s.around)
		says := func(text i18n.Text) bool { return strings.Contains(text.String(), want) }
		if err != nil || !slices.ContainsFunc(read.Assumptions, says) {
			t.Errorf("%q gives %v and %v", table, read.Assumptions, err)
		}
	}
}

func TestASuggestedTitleStaysWhenTheDescriptionIsMapped(t *testing.T) {
	s := newParisFixture(t)
	s.around.Chosen = map[string]string{"Descripción": "description"}
	const table = "Resumen,Descripción\nVPN caída,No puedo conectar\nSin tinta,La impresora no imprime\n"
	s.want(t, table, exchange.TableMapping{Kind: "incident"}, "asks title|incident VPN caída|incident Sin tinta")
}

func TestAColumnOfRatingsIsNotGuessedToBeTheTitle(t *testing.T) {
	const table = "Residual Risk,Description\nMedium,Fire in the server room\nMedium,Flood in the cellar\nLow,Theft of a laptop\n"
	newParisFixture(t).want(t, table, exchange.TableMapping{Kind: "risk"}, "risk Fire in the server room|!risk Medium")
}

func TestAJiraAccountGetsItsNameUnderHeadingsInAnyLanguage(t *testing.T) {
	const table = "Resumen,Informador,ID del informador,Comentario\nVPN,Bo Holt,712020:b488-0098,2026-03-04 10:00;712020:b488-0098;Sigue\n" +
		"Mail,Eva Roth,qm:a388-4009:834a-c5c5,2026-03-05 10:00;qm:a388-4009:834a-c5c5;Gracias\n"
	fields := map[string]string{"Resumen": "title", "Informador": "caller", "Comentario": "notes"}
	mapping := exchange.TableMapping{Kind: "incident", Fields: fields}
	newParisFixture(t).want(t, table, mapping, "person Bo Holt|!person 712020|!person qm")
}

func TestARenamedLicenceIsAskedAboutInsteadOfDuplicated(t *testing.T) {
	const headings = "license_id,software_name,seats\n1,Office,10\n"
	s := newParisFixture(t)
	first, _ := s.read(t, headings+"2,Adobe,5\n", exchange.TableMapping{})
	s.startWith(t, first)
	s.want(t, headings+"2,Adobe,5\n", exchange.TableMapping{}, "!asks")
	s.want(t, headings+"2,Adobe CC,5\n", exchange.TableMapping{}, "asks changed")
}
