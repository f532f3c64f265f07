package module_test

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

// siteWithTwoQuarters returns a site on 23 October 2026, with tickets of that quarter and the one before.
func siteWithTwoQuarters(t *testing.T) *apptest.App {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	p.Import(t, `Number,Title,Status,Created,Resolved at,Team,Priority,Caller
T1,Printer jams,Closed,2026-07-02 10:00,2026-07-02 12:00,Desk,2,Eva
T2,Printer smears,Closed,2026-07-03 10:00,2026-07-03 11:00,Field,2,Eva
T3,Slow login,Closed,2026-09-10 10:00,2026-09-10 16:00,Desk,3,Max
T4,No sound,In progress,2026-08-28 10:00,,Network,3,Max
T5,Printer offline,Closed,2026-10-05 10:00,2026-10-05 11:00,Desk,3,Eva
T6,Lost badge,In progress,2026-10-22 10:00,,Desk,1,Zoe`)
	p.Settle(t)
	return p
}

func TestRowsAreComparedWithThePreviousPeriod(t *testing.T) {
	p := siteWithTwoQuarters(t)
	for query, want := range map[string]string{
		"created?period=quarter&by=team":     "1 Jul 2026 – 23 Jul 2026|Desk 2 1 +1|Field 0 1 −1",
		"resolution?period=quarter&by=team":  "1 Jul 2026 – 30 Sep 2026|Desk 60 min 4.0 h −3.0 h|Field – 60 min –",
		"count?period=quarter&by=month,team": "1 Jul 2026 – 23 Jul 2026|2026-10 · Desk 2 1 +1|2026-10 · Field 0 1 −1",
		"count?period=week&by=team":          "12 Oct 2026 – 16 Oct 2026|Desk 1 0 +1",
		"count?period=last_quarter&by=month": "1 Apr 2026 – 30 Jun 2026|2026-07 2 0 +2|2026-08 1 0 +1|2026-09 1 0 +1",
	} {
		report := apptest.Get[reportingservice.Report](t, p, "/reports/"+query+"&compare=true")
		got := report.Before.Label
		for _, row := range report.Rows {
			got += fmt.Sprintf("|%s %s %s %s", row.Label, row.Text, row.Previous.Text, row.Previous.ChangeText)
		}
		if got != want {
			t.Errorf("%s gives %s, want %s", query, got, want)
		}
	}
	earlier := p.Body(t, "/reports/created?period=quarter&by=month&compare=true&explain=true&earlier=true&row=2026-10&limit=1&offset=1")
	apptest.AssertContains(t, earlier, `"recordCount":2`, "Printer jams")
	apptest.AssertOmits(t, earlier, "Printer smears", "Printer offline")
}

func TestATableWithoutHistoryIsLeftOutOfFirstContactResolution(t *testing.T) {
	p := siteWithTwoQuarters(t)
	p.Resolve(t, p.ReportIncident(t).String(), p.CreateLiveService(t, "Printing"))
	p.Settle(t)
	apptest.AssertContains(t, p.Body(t, "/reports/first_contact"), `"basis":"1 of 1"`)
}

func TestReportOptions(t *testing.T) {
	p := siteWithTwoQuarters(t)
	for query, want := range map[string]string{
		"created?by=requester&top=2":                  "|6|Eva 3|Max 2|Requester: 2 of 3 groups are shown.",
		"count?by=priority&top=1":                     "|6|Moderate 3|Priority: 1 of 3",
		"count?q=printer&by=team":                     "|3|Desk 2|Field 1|",
		"created?where=view=open&where=team!=Desk":    "|1|",
		"resolved?by=resolution":                      "|4|0 min – 15 min 0|15 min – 1 h 0|1 h – 4 h 3|4 h – 8 h 1|",
		"count?where=resolution=..120":                "|3|",
		"count?by=weekday&where=team=Desk":            "|4|Monday 1|Tuesday 0|Wednesday 0|Thursday 3|",
		"breached?where=team=Network":                 "|1|",
		"count?where=breached=yes&where=team=Network": "|1|",
		"count?compare=true":                          "|6|There is no previous period",
		// A ticket grows older from one month to the next.
		"backlog?by=month,age&from=2026-08-01": "|2|2026-08 · 0-7 1|2026-09 · 31-90 1|2026-10 · 0-7 1|2026-10 · 31-90 1|",
	} {
		apptest.AssertContains(t, p.ReportText(t, query), want)
	}
	flow := apptest.Get[reportingservice.Report](t, p, "/reports/resolved?by=team&with=created&where=priority=3")
	if len(flow.Rows) != 2 || flow.Rows[1].Label != "Network" || flow.Rows[1].Count != 0 || flow.With.Rows[1].Count != 1 {
		t.Errorf("resolved is %+v, and created is %+v", flow.Rows, flow.With.Rows)
	}
	for query, want := range map[string]string{
		"resolution?target=2h":            `"text":"≤ 2.0 h","met":true`,
		"resolved?target=%3E4":            `4","met":false`,
		"created?by=team&target=4":        `"text":"≤ 4 each","met":true`,
		"resolution":                      `"subject":"Time to resolution, median"`,
		"resolution?statistic=mean":       `"subject":"Time to resolution (MTTR), average"`,
		"first_contact":                   `"total":null`,
		"satisfaction":                    `"missing":"Too few survey responses (0 of the 5 required)."`,
		"count?by=team,status,day":        "at most two groupings",
		"count?by=day,month":              "at most one is by time",
		"count?by=team:month":             "Only a date field",
		"count?by=caller.shoe_size":       "Its fields are caller.login",
		"count?kind=gadget":               "There is no record type",
		"count?date=team":                 "is not a date field",
		"count?top=3&by=month":            "group the report by a field",
		"count?where=view=late":           "has no value",
		"count?where=reopen_count%3E=1":   "is not a valid filter",
		"sum?kind=asset&field=status":     "These records have: price",
		"created?kind=asset":              "use a filter such as kind=incident",
		"mttr?percentile=90":              "Leave out the percentile",
		"mttr?statistic=p90":              "Leave out the statistic",
		"sla?target=4h":                   "in the unit of its metric, such as 95 %.",
		"created?with=sla&by=team,status": "allows only one grouping",

		"count?kind=problem&with=resolved&where=status=open": "These filters do not apply to “Resolved”",
	} {
		apptest.AssertContains(t, p.Body(t, "/reports/"+query), want)
	}
}

func TestTheRecordsOfACellAreExported(t *testing.T) {
	p := siteWithTwoQuarters(t)
	const query = "?by=team,month&where=resolved_at=..2026-09-30"
	if months := apptest.Get[reportingservice.Report](t, p, "/reports/count"+query).Dimensions[1].Groups; len(months) != 3 {
		t.Errorf("the data runs from July to September, but the months are %+v", months)
	}
	file := p.Body(t, "/reports/count/file"+query+"&format=csv&explain=true&column=2026-09")
	apptest.AssertContains(
		t, file, "Number,Title,Status,Priority,Team,Requester,Date,Value", "Slow login,Closed,Moderate,Desk,Max,2026-09-10 10:00",
		"Resolved at: 10 Sep 2026",
	)
	apptest.AssertOmits(t, file, "Printer")
}

func TestEveryOwnFieldGroupsAndFilters(t *testing.T) {
	p := apptest.New(t, apptest.WithSample())
	p.Settle(t)
	assertGroupsMatchFilters(t, p, func(field reportingservice.ReportField) bool { return field.Via == "" })
	for kind, count := range p.Tables().Counts() {
		if got := apptest.Get[reportingservice.Report](t, p, "/reports/count?kind="+kind).Count; got != count {
			t.Errorf("%d records of the kind %s are listed, and %d are counted", count, kind, got)
		}
	}
}

func TestEveryLinkedFieldGroupsAndFilters(t *testing.T) {
	testtier.Slow(t)
	p := apptest.New(t, apptest.WithSample())
	p.Settle(t)
	assertGroupsMatchFilters(t, p, func(field reportingservice.ReportField) bool { return field.Via != "" })
}

// assertGroupsMatchFilters checks, for each offered field that is selected, that filtering by its first group gives that group's value.
func assertGroupsMatchFilters(t *testing.T, p *apptest.App, isSelected func(reportingservice.ReportField) bool) {
	t.Helper()
	list := apptest.Get[reportingservice.MetricList](t, p, "/reports")
	subjects := map[string]string{"backlog?": "backlog", "change_success?": "change_success", "mtbf?": "mtbf", "cost?": "cost"}
	for _, kind := range list.Kinds {
		subjects["count?kind="+kind.Key] = "count"
	}
	for subject, name := range subjects {
		for _, field := range apptest.Get[reportingservice.ReportFields](t, p, "/reports/"+name+"/fields"+subject[len(name):]).Fields {
			if !isSelected(field) {
				continue
			}
			if field.Name == "customer" && (name == "mtbf" || name == "change_success") {
				continue // it is only a filter there
			}
			report := apptest.Get[reportingservice.Report](t, p, "/reports/"+subject+"&by="+field.Name)
			if len(report.Rows) == 0 || report.Dimensions[0].Time || field.Name == "team" && subject == "count?kind=person" {
				continue
			}
			row := report.Rows[0]
			filtered := apptest.Get[reportingservice.Report](t, p, "/reports/"+subject+"&where="+url.QueryEscape(field.Name+"="+row.Key))
			if filtered.Text != row.Text {
				t.Errorf("%s by %s has %s for %q, but filtering gives %s", subject, field.Name, row.Text, row.Key, filtered.Text)
			}
		}
	}
}

// April has 720 agreed hours, and outages of 2, 0.5 and 3.5 hours. The last one spans midnight, and is still one failure.
func TestMeanTimesOfServices(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	service := p.CreateLiveService(t, "Billing")
	for start, end := range map[string]string{"03T10:00": "03T12:00", "10T10:00": "10T10:30", "20T20:00": "20T23:30"} {
		p.Create(t, "outage", apptest.Fields{
			"title": "Down", "services": []string{service}, "extent": "down", "start": "2026-04-" + start + ":00Z",
			"end": "2026-04-" + end + ":00Z",
		})
	}
	p.Settle(t)
	const april = "from=2026-04-01&to=2026-05-01&where=service=Billing"
	apptest.AssertContains(t, p.Body(t, "/reports/mttr?by=day&"+april), `"total":120,`, `"basis":"3 failures"`)
	downtime := p.Body(t, "/reports/downtime?by=day&"+april)
	apptest.AssertContains(t, downtime, `"total":360,`, `"additive":true`)
	apptest.AssertOmits(t, downtime, "tickets", `"median"`)
	apptest.AssertContains(t, p.ReportText(t, "mtbf?"+april), "|238.0 h|")
	apptest.AssertContains(t, p.ReportText(t, "availability?from=2026-05-01&to=2026-06-01&where=service=Billing"), "|100 %|")
	apptest.AssertContains(t, p.Body(t, "/reports/mtbf?period=month"), `"total":null`, "No service failure occurred")
}

func TestTimeToAcknowledge(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	ticket := apptest.Fields{"title": "Slow", "caller_name": "Eva", "channel": "email"}
	taken, answered, ignored := p.Create(t, "incident", ticket), p.Create(t, "incident", ticket), p.Create(t, "incident", ticket)
	p.Clock.Advance(10 * time.Minute)
	p.Set(t, taken, "assignee", p.Actor().Person.String())
	p.Set(t, ignored, "location", "Hall")
	p.Clock.Advance(20 * time.Minute)
	p.Comment(t, taken, "replies", "We are looking into it.")
	p.Comment(t, answered, "replies", "We are looking into it.")
	apptest.AssertContains(t, p.Body(t, "/reports/mtta"), `"text":"20 min","count":2`)
}

func TestReportsOmitRestrictedRecordsForOutsiders(t *testing.T) {
	p := apptest.New(t)
	hanna := p.Create(t, "person", apptest.Fields{"title": "Hanna", "active": true, "roles": []string{"administrator"}})
	team := p.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{hanna}})
	p.Settle(t)
	member := p.As(hanna)
	member.CreateIncident(t, apptest.Fields{
		"title": "Zebracorn", "location": "Zebracorn", "tags": []string{"Zebracorn"}, "restricted_to": team,
	})
	p.Settle(t)
	for _, query := range []string{
		"count?by=title", "count?by=tags,location", "count?explain=true", "count?where=tags=typo", "created?where=title=typo",
	} {
		apptest.AssertContains(t, member.Body(t, "/reports/"+query), "ebracorn")
		apptest.AssertOmits(t, p.Body(t, "/reports/"+query), "ebracorn")
	}
	apptest.AssertContains(t, p.ReportText(t, "count"), "|0|")
}

func FuzzReportParameters(f *testing.F) {
	f.Add("count", "caller.department,resolved_at:week", "createdAt=today-7..today", ">= 3", "-|-")
	f.Add("backlog", "age,time", "tags!=-", "4", "0-7")
	f.Add("mttr", "service.owner,fiscal year", "service:me", "4 h", "")
	f.Add("sla", "reopen_count,clock", "view=open", "95 %", "0")
	p := apptest.New(f, apptest.WithSample())
	f.Fuzz(func(t *testing.T, name, by, where, target, row string) {
		query := url.Values{"by": {by}, "where": {where}, "target": {target}, "row": {row}}.Encode()
		path := "/reports/" + url.PathEscape(name) + "?period=90d&compare=true&explain=true&" + query
		if status, body := p.Fetch(t, path); status >= http.StatusInternalServerError {
			t.Errorf("%d %s", status, body)
		}
	})
}
