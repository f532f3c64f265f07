package module_test

import (
	"archive/zip"
	"io/fs"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/itsm/mail/mailconfig"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

const septemberReport = "/reports/service/file?period=last_month"

// boardSite is a site on 20 October 2026, with two services and their customers, and tickets, targets and outages in September.
type boardSite struct {
	*apptest.App
	mail string
}

func newBoardSite(t *testing.T) boardSite {
	p := apptest.New(t, apptest.FrozenAt(time.Date(2026, 9, 15, 10, 0, 0, 0, time.UTC)))
	mail, vpn := p.CreateLiveService(t, "MAIL"), p.CreateLiveService(t, "VPN")
	eva := p.Create(t, "person", apptest.Fields{"title": "EVA"})
	p.Create(t, "customer", apptest.Fields{"title": "SALES", "services": []string{mail}, "members": []string{eva}})
	p.Create(t, "customer", apptest.Fields{"title": "DEPOT", "services": []string{vpn}})
	for _, service := range []string{mail, mail, vpn} {
		id := p.CreateIncident(t, apptest.Fields{"title": "Slow", "service": service, "caller": eva})
		p.Clock.Advance(10 * time.Minute)
		p.Resolve(t, id, service)
	}
	p.Create(t, "service_target", apptest.Fields{"title": "UPTIME", "figure": "availability", "target": "99.9", "service": mail})
	p.Create(t, "service_target", apptest.Fields{"title": "PUNCTUAL", "figure": "sla", "target": "95 %"})
	p.Create(t, "service_target", apptest.Fields{"title": "HAPPY", "figure": "satisfaction", "target": "80 %"})
	p.Clock.AdvanceDays(35)
	p.Create(t, "outage", apptest.Fields{
		"title": "DISK", "services": []string{mail}, "extent": "down", "start": "2026-09-10T10:00:00Z", "end": "2026-09-10T11:30:00Z",
	})
	p.Create(
		t, "outage", apptest.Fields{"title": "TUNNEL", "services": []string{vpn}, "extent": "impaired", "start": "2026-09-29T12:00:00Z"},
	)
	p.Settle(t)
	return boardSite{p, mail}
}

// pages returns the text of each page of a PDF on one line.
func (p boardSite) pages(t *testing.T, path string) (texts []string) {
	t.Helper()
	status, body := p.Fetch(t, path)
	if status != http.StatusOK {
		t.Fatalf("%s: %d %s", path, status, body)
	}
	for _, page := range pdftest.Pages(body) {
		texts = append(texts, strings.Join(strings.Fields(page.Text()), " "))
	}
	return texts
}

func (p boardSite) text(t *testing.T, path string) string {
	t.Helper()
	return strings.Join(p.pages(t, path), " ")
}

// section returns the first page that has a title below a period.
func (p boardSite) section(t *testing.T, path, title string) string {
	t.Helper()
	for _, page := range p.pages(t, path) {
		if regexp.MustCompile(`^(Service|Customer) · .{0,60} ` + title + ` `).MatchString(page) {
			return page
		}
	}
	return ""
}

func (p boardSite) comment(t *testing.T, query, text string) reportingservice.ReportComment {
	t.Helper()
	return apptest.Call[reportingservice.ReportComment](
		t, p.App, http.MethodPut, "/service-report/comment?"+query, apptest.Fields{"text": text},
	)
}

func TestTheServiceReport(t *testing.T) {
	p := newBoardSite(t)
	t.Run("summary, trends and outages", func(t *testing.T) {
		pages := p.pages(t, septemberReport+"&title=Board&comment=All+is+well.")
		apptest.AssertContains(
			t, pages[0], "Board 1 of 2 targets met Missed: UPTIME. 1 target could not be assessed.", "Owner’s comment All is well.",
			"Satisfaction (CSAT) – Fewer than 5 survey responses.", "Tickets created 3", "99.792 % (", "✗ missed",
		)
		apptest.AssertContains(
			t, pages[1], "1 Oct 2025 – 30 Sep 2026 Twelve-month trends", "SLA compliance Target: ≥ 95.0 %",
			"No value for 10/2025 – 08/2026. No SLA target was met or breached.",
		)
		all := strings.Join(pages, " ")
		apptest.AssertContains(t, all, "Unavailable 1 h 30 min", "Ongoing Degraded 20 days 22 h (1 day", "(MTTR) 90 min", "(MTBF)")
		apptest.AssertOmits(t, all, "Improvements", "Changes Number")
		apptest.AssertContains(t, all, "added up over all services")
	})
	t.Run("sections", func(t *testing.T) {
		apptest.AssertContains(t, p.section(t, septemberReport, "MAIL"), "0 of 1 target met", "Tickets created 2 0", "DISK")
		sales := p.section(t, septemberReport+"&sections=customer", "SALES")
		apptest.AssertContains(t, sales, "Availability 99.792 % (", "Tickets created 3 0", "Charges", "DISK")
		apptest.AssertOmits(t, sales, "TUNNEL", "Cost")
		apptest.AssertOmits(t, p.text(t, septemberReport+"&sections=none"), "Service · ")
		apptest.AssertOmits(t, p.text(t, septemberReport+"&sections=customer&where=customer=DEPOT"), "SALES", "DISK", "UPTIME")
		apptest.AssertOmits(t, p.text(t, septemberReport+"&where=service!=MAIL"), "DISK", "UPTIME")
	})
	t.Run("a service that is not the customer's", func(t *testing.T) {
		const sales, reason = septemberReport + "&where=customer=SALES", "Not one of this customer’s services."
		for _, text := range []string{p.section(t, sales, "VPN"), p.text(t, sales+"&where=service=VPN")} {
			apptest.AssertContains(t, text, reason)
			apptest.AssertOmits(t, text, "No failure was recorded", "No service hours")
		}
		apptest.AssertOmits(t, p.section(t, sales, "MAIL"), reason)
	})
	// The records of this test have names in capitals, so any other word that both versions have is either untranslated or listed here.
	t.Run("one language", func(t *testing.T) {
		words := regexp.MustCompile(`\p{Lu}?\p{Ll}{2,}|\b[hd]\b`)
		shared := strings.Fields("Service Services Tickets Backlog Change Median Definition Incidents in an Ana Lyon office")
		for _, sections := range []string{"service", "customer"} {
			english := words.FindAllString(p.text(t, septemberReport+"&language=en&sections="+sections), -1)
			german := p.text(t, septemberReport+"&language=de&sections="+sections)
			for _, word := range slices.Compact(slices.Sorted(slices.Values(words.FindAllString(german, -1)))) {
				if slices.Contains(english, word) && !slices.Contains(shared, word) {
					t.Errorf("%q is in the English and in the German report by %s", word, sections)
				}
			}
			apptest.AssertContains(t, german, "01.09.2026 – 30.09.2026", "≥ 99,9 %", "1 Std. 30 Min.")
			if found := regexp.MustCompile(`\d\.\d+ %|\d{4}-\d\d`).FindString(german); found != "" {
				t.Errorf("%q is not in the German format", found)
			}
		}
	})
	t.Run("workbook", func(t *testing.T) {
		book := p.workbook(t, septemberReport+"&format=xlsx&comment=%3D1%2B1")
		apptest.AssertContains(t, book["Summary"], "1 of 2 targets met", "=1+1", "Satisfaction (CSAT)|Fewer than 5 survey responses.")
		apptest.AssertContains(t, book["Services"], "MAIL|Availability|99.792|")
		apptest.AssertContains(t, book["Outages"], "DISK|MAIL|46275.", "|Unavailable|90|90")
		apptest.AssertContainsVerbatim(t, book["Twelve-month trends"], "\n10/2025|", "\n09/2026|99.896|")
	})
	t.Run("logo", func(t *testing.T) {
		const picture = "/Subtype /Image"
		apptest.AssertOmits(t, p.Body(t, septemberReport), picture)
		p.PublishFile(t, mailconfig.BrandingFile, "logo: "+strconv.Quote(mailconfig.EncodeLogo(apptest.PNG(t)))+"\n")
		for _, path := range []string{septemberReport, "/records/" + p.mail + "/paper"} {
			if !strings.Contains(p.Body(t, path), picture) {
				t.Errorf("%s has no logo", path)
			}
		}
	})
}

func TestTheServiceReportSaysWhatWasNotRecorded(t *testing.T) {
	p := boardSite{App: apptest.New(t, apptest.Frozen())}
	p.CreateIncident(t, apptest.Fields{"title": "Slow"})
	p.Settle(t)
	const report = "/reports/service/file?period=month&sections=customer"
	apptest.AssertContains(t, p.text(t, report), "no sections by customer", "Cost – No costs were recorded.")
	apptest.AssertOmits(t, p.text(t, report), "0.00")
	p.Create(t, "customer", apptest.Fields{"title": "SALES"})
	p.Settle(t)
	apptest.AssertContains(t, p.text(t, report), "No customer – [", "This customer has no service")
	apptest.AssertContains(t, p.workbook(t, report+"&format=xlsx")["Customers"], "No customer|Tickets created|1")
}

func TestATargetMustMatchItsMetric(t *testing.T) {
	p := newBoardSite(t)
	p.AssertRefused(t, "/records/service_target", apptest.CreateBody("title", "FAST", "figure", "sla", "target", "4 h"), "target “4 h”")
	id := p.Create(t, "service_target", apptest.Fields{"title": "FAST", "figure": "resolution", "statistic": "median", "target": "4 h"})
	p.Settle(t)
	summary := p.pages(t, septemberReport)[0]
	apptest.AssertContains(t, summary, "FAST · Time to resolution, median")
	apptest.AssertOmits(t, summary, "MTTR", "Statistic")

	// An earlier release saves a target without validating it.
	if _, err := p.Store().Append(t.Context(), record.Draft{
		Space: record.Organisation, Author: p.Actor().Person, Action: "edit",
		Mutations: []record.Mutation{p.Record(t, id).SetMutation("target", record.Text("soon"))},
	}); err != nil {
		t.Fatal(err)
	}
	p.Set(t, id, "title", "QUICK")
	p.Settle(t)
	apptest.AssertContains(t, p.text(t, septemberReport), "Not assessed, because the target is not set up correctly.")
}

func TestACommentAppearsOnlyUnderItsPeriodAndScope(t *testing.T) {
	p := newBoardSite(t)
	first := p.comment(t, "period=last_month", "A first draft")
	p.Edit(t, first.ID, apptest.Fields{"op": "archive"})
	apptest.AssertOmits(t, p.text(t, septemberReport), "A first draft")
	p.comment(t, "from=2026-09-01&to=2026-10-01", "About September")
	p.comment(t, "period=last_month&where=service=mail", "About mail")
	p.comment(t, "period=month", "About October")
	p.Settle(t)
	for query, want := range map[string]string{
		"period=last_month": "About September", "period=last_month&where=service=" + p.mail: "About mail", "period=month": "About October",
		"period=last_month&where=priority=1": "", "period=last_month&where=customer=SALES": "", "from=2026-09-01&to=2026-09-30": "",
		"period=all": "",
	} {
		found := regexp.MustCompile(`About \w+`).FindAllString(p.text(t, "/reports/service/file?sections=none&"+query), -1)
		if strings.Join(found, ", ") != want {
			t.Errorf("%s has the comments %q, want %q", query, found, want)
		}
	}
	apptest.AssertContains(t, p.section(t, septemberReport, "MAIL"), "About mail")
	listed := apptest.Get[reportingservice.ReportComments](t, p.App, "/service-report/comment?period=month")
	if len(listed.Others) != 1 || listed.Others[0].Text != "About September" || listed.Comment.To != "2026-11-01" {
		t.Errorf("%+v", listed)
	}

	saved := p.Create(t, "report", apptest.Fields{"title": "Monthly", "figure_period": "last_month", "figure_by": "customer"})
	scheduled := func() string {
		file, err := reportingservice.RenderScheduledReport(t.Context(), p.Services(), p.Record(t, saved))
		if err != nil {
			t.Fatal(err)
		}
		return pdftest.Text(file.Content)
	}
	p.Clock.AdvanceDays(12)
	apptest.AssertContains(t, scheduled(), "About October", "Customer · ")
	p.comment(t, "period=last_month", "")
	apptest.AssertOmits(t, scheduled(), "About ", "Owner’s comment")
}

// workbook returns the stored values of each sheet of an XLSX file by its name, with "|" between the cells that are not empty.
func (p boardSite) workbook(t *testing.T, path string) map[string]string {
	t.Helper()
	body := p.Body(t, path)
	archive, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil {
		t.Fatal(err)
	}
	read := func(name string) string {
		content, err := fs.ReadFile(archive, name)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	sheets, tags := map[string]string{}, regexp.MustCompile(`(<[^>]*>)+`)
	for i, name := range regexp.MustCompile(`<sheet name="([^"]*)"`).FindAllStringSubmatch(read("xl/workbook.xml"), -1) {
		for row := range strings.SplitSeq(read("xl/worksheets/sheet"+strconv.Itoa(i+1)+".xml"), "</row>") {
			sheets[name[1]] += strings.Trim(tags.ReplaceAllString(row, "|"), "|") + "\n"
		}
	}
	return sheets
}

func TestTheFilesOfABuilderReport(t *testing.T) {
	p := newBoardSite(t)
	const created, twoMonths = "/reports/created/file?", "&from=2026-08-01&to=2026-10-01"
	for path, wanted := range map[string][]string{
		septemberReport:                          {"Metric,Period,Group,Value,Unit,Count,Filters,Notes,Time zone\n"},
		created + "by=service":                   {"Time zone\n", ",MAIL,2,count,2,"},
		created + "by=service,month" + twoMonths: {"Time zone,Second group,Based on\n", ",MAIL,2,count,2,", ",2026-09,\n"},
		created + "by=service&period=month&compare=true&with=resolved": {
			"Previous period,Previous period based on,Change,Second metric,Second value,", ",2,,-2,Resolved,0,count,\n",
		},
	} {
		apptest.AssertContainsVerbatim(t, p.Body(t, path+"&format=csv"), wanted...)
	}
	pivot := p.workbook(t, created+"format=xlsx&by=service,month"+twoMonths)["Pivot table"]
	apptest.AssertContainsVerbatim(t, pivot, "|08/2026|09/2026|Total\nMAIL|0|2|2\nVPN|0|1|1\nTotal|0|3|3\n")
	for _, chart := range []string{"auto", "bar", "column", "stacked", "line", "heatmap", "pivot"} {
		apptest.AssertContains(t, p.text(t, created+"by=service,month&chart="+chart+twoMonths), "MAIL 0 2 2 VPN 0 1 1 Total 0 3 3")
	}
	apptest.AssertContains(
		t, p.text(t, "/reports/sla/file?by=service&where=clock=resolution&target=95"), "Target: ≥ 95.0 %", "MAIL 100.0 % (2 of 2) ✓ met",
	)
	apptest.AssertContains(t, p.text(t, created+"by=service,month&chart=heatmap"+twoMonths), "Lowest value: 1 Highest value: 2")
	apptest.AssertContains(t, p.Body(t, created+"sections=service"), "Only the service report has sections")
}
