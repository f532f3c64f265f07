package program

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/itsm/finance"
	financeapi "holdfast/backend/itsm/finance/httpapi"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
	"holdfast/backend/service/metrics"
)

// figured gives a figure's total and rows as people read them.
func figured(t *testing.T, p *Program, question string) string {
	t.Helper()
	agreed(t, p)
	report := shownBy[reportingapi.Report](t, p, "/reports/"+question)
	said := "|" + report.Text + "|"
	for _, row := range report.Rows {
		said += row.Label + " " + row.Text + "|"
	}
	return said + strings.Join(report.Notes, " ")
}

func resolveWith(t *testing.T, p *Program, id, service string) {
	changeOn(t, p, id, facts{"op": "transition", "to": "resolved", "with": facts{"service": service, "resolution_code": "solved", "resolution_text": "Restarted"}})
}

// Cases 21 and 22, from records.
func TestABudgetAgainstWhatWasSpent(t *testing.T) {
	p, _ := dated(t)
	service := made(t, p, "service", facts{"title": "Billing"})
	on := func(day string) string { return "2025-" + day + "T00:00:00Z" }
	broughtIn(t, p, "Number,Title,Status,Start,Price,Price for\nCTR-LYO-00001,Hosting,Active,2025-01-01,600.00,A month\n")
	licence := made(t, p, "licence", facts{
		"title": "DB", "program": "DB", "seats": 1, "price": 300000, "currency": "usd", "valid_from": on("02-10"), "valid_until": "2026-02-09T00:00:00Z",
	})
	for _, id := range []string{p.site.tables.For("contract").Having(nil)[0].String(), licence} {
		asked[any](t, p, "POST", "/records/"+id+"/links", facts{"as": "relates_to", "to": service})
	}
	job := made(t, p, "incident", facts{"title": "Move", "caller_name": "Eva", "channel": "phone", "service": service})
	made(t, p, "visit", facts{"title": "Move", "visit_for": job, "arrived_at": on("05-04"), "left_at": "2025-05-05T16:00:00Z"})
	const year = "?from=2025-01-01&to=2026-01-01"
	saysAll(t, figured(t, p, "cost"+year), "|7,200.00 EUR|", "a payment in usd", "40 h of work")
	tooEarly := facts{"fields": facts{"currency": "USD", "unit_worth": "2", "valid_from": "1965-05-05"}}
	saysAll(t, ask(t, p, "POST", "/records/exchange_rate", tooEarly).Body.String(), "takes no date before 1970")
	unreadable := facts{"fields": facts{"currency": "USD", "unit_worth": "1,249.50", "valid_from": on("01-01")}}
	saysAll(t, ask(t, p, "POST", "/records/exchange_rate", unreadable).Body.String(), "without thousands separators")
	made(t, p, "exchange_rate", facts{"currency": "USD", "unit_worth": "0,8", "valid_from": on("01-01")})
	made(t, p, "exchange_rate", facts{"currency": "USD", "unit_worth": "2", "valid_from": on("03-01")})
	made(t, p, "budget", facts{"title": "Year", "service": service, "amount": 1200000, "valid_from": on("01-01"), "hourly_rate": 5500})
	got := shownBy[financeapi.BudgetList](t, p, "/budgets?on=2025-09-30").Budgets[0].Spending
	if got != (finance.Spending{Amount: 1200000, Due: 900000, Actual: 920000, Paid: 1000000, Forecast: 1233333}) {
		t.Errorf("%+v", got)
	}
	for _, name := range []string{"C", "B", "A"} {
		made(t, p, "customer", facts{"title": name, "services": []string{service}, "charged_from": on("01-01")})
	}
	made(t, p, "supply", facts{"title": "Cable", "price": 250})
	made(t, p, "visit", facts{"title": "Elsewhere", "visit_for": licence, "arrived_at": on("06-01"), "left_at": on("06-01"), "parts": []string{"3 × Cable"}})
	saysAll(t, figured(t, p, "cost"+year), "|11,607.50 EUR|")
	saysAll(t, figured(t, p, "charge"+year+"&by=customer"), "|11,607.50 EUR|A 3,866.70 EUR|B 3,866.70 EUR|C 3,866.60 EUR|Not charged 7.50 EUR|")
}

// On a Friday at 14:00 a mail comes, is answered at 14:30, and resolved on Monday at 09:00, after the clocks were put back.
func TestFiguresOfClocksTargetsAndImprovements(t *testing.T) {
	p, _, _, now := office(t)
	service := made(t, p, "service", facts{"title": "Billing"})
	ticket := facts{"title": "Slow", "caller_name": "Eva", "channel": "email", "impact": "2", "urgency": "2"}
	id := made(t, p, "incident", ticket)
	made(t, p, "incident", ticket)
	now.now.Add(30 * time.Minute.Milliseconds())
	sayOn(t, p, id, "replies", "We are at it")
	saysAll(t, figured(t, p, "due_today?by=clock"), "|1|First response 1|")
	now.now.Store(time.Date(2026, 10, 26, 8, 0, 0, 0, time.UTC).UnixMilli())
	resolveWith(t, p, id, service)
	made(t, p, "outage", facts{"title": "Down", "services": []string{service}, "extent": "down", "start": "2026-04-10T10:00:00Z", "end": "2026-04-10T11:00:00Z"})
	for question, want := range map[string]string{
		"first_response": "|30 min|", "resolution": "|68.0 h|", "resolution_open": "|5.0 h|", "sla?by=clock": "|66.7 %|First response 50.0 %|Resolution 100.0 %|",
		"sla?by=policy&where=service=billing": "|100.0 %|Standard 100.0 %|", "availability?from=2026-04-01&to=2026-05-01": "|99.861 %|",
		"backlog?from=2026-10-25&by=day": "|1|2026-10-25 2|2026-10-26 1|",
	} {
		saysAll(t, figured(t, p, question), want)
	}
	saysAll(t, ask(t, p, "GET", "/reports/created?where=team=Netwrok", nil).Body.String(), "No team is called")
	file, _ := p.Services().Config.File(t.Context(), "sla/standard.yaml", "")
	effects, err := p.Services().Config.Effects(t.Context(), file.Path, regexp.MustCompile(`resolution: .*`).ReplaceAllString(file.Text, "resolution: 4 hours"), false)
	if err != nil || *effects.Past.Kept != 100 || *effects.Past.Would != 50 {
		t.Errorf("%+v: %v", effects.Past, err)
	}

	made(t, p, "service_target", facts{"title": "In time", "figure": "sla", "target": "95 %"})
	proposed := shownBy[reportingapi.Proposals](t, p, "/improvements/proposals").Proposals[0]
	proposed.Fields["owner"] = p.site.actor().Person
	asked[any](t, p, "POST", "/records/improvement", facts{"id": proposed.ID, "fields": proposed.Fields})
	takeSteps(t, p, proposed.ID, "under_way")
	refusedWith(t, p, "/records/"+proposed.ID+"/changes", oneChange(facts{"op": "transition", "to": "done"}), "measured result")
	setOn(t, p, proposed.ID, "measured_result", "much better")
	refusedWith(t, p, "/records/"+proposed.ID+"/changes", oneChange(facts{"op": "transition", "to": "done"}), "a value of the figure")
	saysAll(t, ask(t, p, "POST", "/improvements/"+proposed.ID+"/measure", facts{"as": "measured_result"}).Body.String(), `"value":"66.7 % (`)
	takeSteps(t, p, proposed.ID, "done")
	if again := shownBy[reportingapi.Proposals](t, p, "/improvements/proposals"); len(again.Proposals) > 0 {
		t.Error(again)
	}
	workbook := ask(t, p, "GET", "/reports/service/file?format=xlsx&from=2026-04-01&to=2026-11-01", nil).Body.Bytes()
	saysAll(t, sheetOf(t, workbook), ">Targets<", ">In time · Service levels kept<", ">✗ missed<", ">Outages<", ">Down<", ">None in this period.<")
}

func sheetOf(t *testing.T, workbook []byte) string {
	t.Helper()
	parts, err := zip.NewReader(bytes.NewReader(workbook), int64(len(workbook)))
	if err != nil {
		t.Fatal(err)
	}
	sheet, err := fs.ReadFile(parts, "xl/worksheets/sheet1.xml")
	if err != nil {
		t.Fatal(err)
	}
	return string(sheet)
}

// On a Friday at 14:00, priority 3 is answered within an hour under the critical service level, and within four under the usual one.
func TestATicketGoesByTheServiceLevelOfItsCustomer(t *testing.T) {
	p, _, _, now := office(t)
	eva := made(t, p, "person", facts{"title": "Eva", "email": "eva@clinic.example"})
	tom := made(t, p, "person", facts{"title": "Tom", "email": "tom@bakery.example"})
	customer := made(t, p, "customer", facts{"title": "Clinic", "sla": "critical", "customer_groups": []string{"clinic.example"}})
	agreed(t, p)
	opened := time.UnixMilli(now.now.Load())
	answerWithin := func(id string) time.Duration {
		agreed(t, p)
		return dueAt(t, p, uuid.MustParse(id)).Time().Sub(opened).Round(time.Minute)
	}
	calledBy := func(caller string) string {
		return made(t, p, "incident", facts{"title": "Slow", "caller": caller, "channel": "email", "impact": "2", "urgency": "2"})
	}
	hers, his := calledBy(eva), calledBy(tom)
	usual := answerWithin(his)
	if got := answerWithin(hers); got != time.Hour || usual <= time.Hour {
		t.Fatalf("the clinic waits %v, others %v", got, usual)
	}
	setOn(t, p, his, "caller", eva)
	setOn(t, p, hers, "caller", tom)
	if hers, his := answerWithin(hers), answerWithin(his); hers != usual || his != time.Hour {
		t.Errorf("with their callers exchanged they wait %v and %v", hers, his)
	}
	setOn(t, p, customer, "sla", "standard")
	setOn(t, p, his, "location", "Ward 2")
	if got := answerWithin(his); got != time.Hour {
		t.Errorf("a new agreement made it %v for a ticket of the old one", got)
	}
}

func TestASurveyAndAReportByMail(t *testing.T) {
	o := newPostOffice(t)
	p := o.Program
	lead := made(t, p, "person", facts{"title": "Lea", "email": "lea@northlake.example"})
	id := o.receive(t, letterFrom("eva@k.example", "Subject: Scanner", "It jams"))[0].ID.String()
	setOn(t, p, id, "team", made(t, p, "team", facts{"title": "Desk", "team_lead": lead}))
	resolveWith(t, p, id, made(t, p, "service", facts{"title": "Scanning"}))
	takeSteps(t, p, id, "closed")
	answer := "In-Reply-To: <" + o.sent(t, 3)[0].ID + ">"
	all := o.receive(t, letterFrom("eva@k.example", answer, "1"), letterFrom("eva@k.example", answer, "2 - too slow"), letterFrom("eva@k.example", answer, "3 more jam"))
	if tasks, _ := p.site.desk.Tasks(all[0].ID); len(all) != 2 || len(tasks) != 1 || tasks[0].Ref("assignee").String() != lead {
		t.Fatalf("%d tickets, %d tasks", len(all), len(tasks))
	}
	saysAll(t, figured(t, p, "satisfaction?by=mark"), "|–|1 0|2 1|3 0|")
	o.sent(t, 5)
	made(t, p, "report", facts{"title": "Monthly", "report_schedule": "last_month", "watchers": []string{lead}})
	if out := o.sent(t, 6); len(out) != 1 || len(out[0].Files) != 1 || !bytes.HasPrefix(out[0].Files[0].Content, []byte("%PDF")) {
		t.Errorf("%d mails", len(out))
	}
}

// threeYears gives a table of tickets as another tool would write it.
func threeYears(count int) string {
	random, lines := rand.New(rand.NewPCG(3, 3)), []string{"Number,Title,Status,Created,Resolved at,Team,Priority,Caller"}
	for i := range count {
		opened := time.Now().Add(-time.Duration(24+random.IntN(3*365*24)) * time.Hour)
		status, resolved := "Closed", opened.Add(time.Duration(random.IntN(1400))*time.Minute).Format(time.RFC3339)
		if i%50 == 0 {
			status, resolved = "In progress", ""
		}
		lines = append(lines, fmt.Sprintf("T%d,Fault,%s,%s,%s,Team %d,%d,User %d", i, status, opened.Format(time.RFC3339), resolved, i%12, 1+i%4, i%120))
	}
	return strings.Join(lines, "\n")
}

func TestFiguresOfTheFileAreThoseMadeAnew(t *testing.T) {
	folder := t.TempDir()
	p := founded(t, folder)
	broughtIn(t, p, threeYears(2000))
	want := figured(t, p, "resolution?by=team")
	reportOnly(t, p)
	for _, damaged := range []bool{false, true} {
		shutAt(t, p)
		if _, err := os.Stat(p.path(figuresFile)); err != nil || damaged && os.Truncate(p.path(figuresFile), 999) != nil {
			t.Fatal(err)
		}
		p = openAt(t, folder)
		saysAll(t, figured(t, p, "resolution?by=team")+figured(t, p, "backlog"), want+"|41|")
	}
	shutAt(t, p)
}

// BenchmarkDashboards asks for all tiles of each at once, as a window does, beside 100,000 tickets of three years.
func BenchmarkDashboards(b *testing.B) {
	p := founded(b, b.TempDir())
	defer shutAt(b, p)
	broughtIn(b, p, threeYears(100_000))
	for _, name := range []string{"first", "after a start"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				p.site.services.Tally = p.site.newTally()
				asked[reportingapi.Report](b, p, "GET", "/reports/created", nil)
			}
		})
	}
	for _, board := range metrics.UsualDashboards() {
		for _, period := range []string{board.Period, "all", board.Period + "&where=team=Team+3"} {
			b.Run(board.Key+"/"+period, func(b *testing.B) {
				for b.Loop() {
					var tiles sync.WaitGroup
					for _, tile := range board.Tiles {
						tiles.Go(func() {
							question := url.Values{"by": {tile.By}, "where": tile.Where}
							if f, _ := metrics.Called(tile.Figure); !f.Ahead() {
								question.Set("period", period)
							}
							ask(b, p, "GET", "/reports/"+tile.Figure+"?"+question.Encode(), nil)
						})
					}
					tiles.Wait()
				}
			})
		}
	}
}

func TestASeriesGoesOnInTheNextFile(t *testing.T) {
	p, _ := dated(t)
	for _, rows := range []string{"Login,2025-01-01,10\nLogin,2025-01-02,20", "Login,2025-01-02,20\nLogin,2025-01-03,90"} {
		broughtIn(t, p, "title,measured_at,milliseconds\n"+rows)
	}
	saysAll(t, figured(t, p, "performance?statistic=mean"), "|40 ms|")
}

func TestAnExpenseThatIsHereDoesNotComeAgain(t *testing.T) {
	p, _ := dated(t)
	made(t, p, "service", facts{"title": "Scanning"})
	made(t, p, "expense", facts{"title": "Toner", "amount": 10000, "paid_on": "2025-03-03T12:00:00Z", "service": made(t, p, "service", facts{"title": "Printing"})})
	agreed(t, p)
	rows := "title,paid_on,amount,service\nToner,2025-03-03,100.00,Printing\n" +
		"Toner,2025-03-03,20.00,Printing\nToner,2025-04-03,100.00,Printing\nToner,2025-03-03,100.00,Scanning\n"
	brought(t, p, "expense", rows, api.ImportCorrections{})
	saysAll(t, figured(t, p, "cost?from=2025-01-01&to=2026-01-01&by=service"), "|320.00", "|Printing 220.00", "|Scanning 100.00")
}

func TestABudgetThatWasCorrectedDoesNotComeAgain(t *testing.T) {
	p, _ := dated(t)
	service := made(t, p, "service", facts{"title": "Printing"})
	id := made(t, p, "budget", facts{"title": "Toner", "amount": 10000, "valid_from": "2025-03-01T00:00:00Z", "service": service})
	agreed(t, p)
	table, _ := tableOf(t, p, "kind=budget")
	setOn(t, p, id, "amount", 20000)
	agreed(t, p)
	if plan := brought(t, p, "", table, api.ImportCorrections{}).Plan; plan.Skip != 1 || len(plan.Create) > 0 || plan.Change > 0 {
		t.Errorf("%+v", plan)
	}
}
