package module_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// assertReports checks that the text of each report begins as expected.
func assertReports(t *testing.T, p *apptest.App, wanted map[string]string) {
	t.Helper()
	for query, want := range wanted {
		if got := p.ReportText(t, query); !strings.HasPrefix(got, want) {
			t.Errorf("%s gives %s, want %s", query, got, want)
		}
	}
}

func with(denominator string) string { return "&with=" + url.QueryEscape(denominator) }

func TestRatiosDivideTwoMeasuresWithTheirOwnConditions(t *testing.T) {
	p := siteWithTwoQuarters(t)
	share := "created?where=priority=2&by=team" + with("percent_of:created")
	assertReports(t, p, map[string]string{
		share: "|33.3 %|Field 100.0 %|Desk 25.0 %|Network 0.0 %|",
		"count?by=team" + with("percent_of:count?by=-"):           "|100.0 %|Desk 66.7 %|Field 16.7 %|Network 16.7 %|",
		"created?by=team" + with("per:resolved?where=priority=3"): "|3|Desk 2|Field –|Network –|",
		"resolved?by=quarter,team" + with("percent_of:created"): "|66.7 %|2026-Q3 · Field 100.0 %|2026-Q3 · Desk 100.0 %|" +
			"2026-Q3 · Network 0.0 %|",
		"sum?field=resolution" + with("per:distinct?field=caller"): "|3.3 h|",
		"distinct?field=caller&by=team":                            "|3|Desk 3|Field 1|Network 1|",
		"maximum?field=createdAt~resolved_at":                      "|6.0 h|",
		"minimum?field=resolved_at~createdAt":                      "|-6.0 h|",
		"count?where=resolved_at~createdAt=..-120":                 "|2|",
		"count?where=entered_closed~resolved_at=0":                 "|4|",
	})
	rate := "/reports/resolved?period=quarter&compare=true&target=>=60%25" + with("percent_of:created")
	compared := apptest.Get[reportingservice.Report](t, p, rate)
	if compared.Basis != "1 ÷ 2" || compared.Previous.ChangeText != "−50.0 pp" || *compared.Target.Met || compared.Additive {
		t.Errorf("the comparison gives %+v after %+v", compared, compared.Previous)
	}
	desk := "&explain=true&row=" + apptest.Get[reportingservice.Report](t, p, "/reports/"+share).Rows[1].Key
	apptest.AssertContains(t, p.Body(t, "/reports/"+share+desk), `"recordCount":1`, "Printer jams")
	apptest.AssertContains(t, p.Body(t, "/reports/"+share+desk+"&denominator=true"), `"recordCount":4`, "Lost badge")
	file := "/reports/" + strings.Replace(share, "?", "/file?", 1)
	apptest.AssertContains(t, p.Body(t, file+"&format=csv"), "1 ÷ 4", "percent", "Numerator: Priority: High")
	apptest.AssertContains(t, p.Body(t, file+"&format=pdf")[:4]+p.Body(t, file+"&format=xlsx")[:2], "%PDFPK")
	for _, wrong := range []string{
		"over:created", "per:created?top=1", "per:created?period=7d", "per:created?by=priority", "per:created?by=,,",
		"percent_of:resolution", "per:resolution?percentile=101", "per:distinct?field=createdAt", "per:sum?field=team~now",
	} {
		if status, body := p.Fetch(t, "/reports/created?by=team"+with(wrong)); status != http.StatusUnprocessableEntity {
			t.Errorf("%s gives %d: %s", wrong, status, body)
		}
	}
}

func TestAScheduledRatioIsMailed(t *testing.T) {
	o := mailtest.NewMailSite(t)
	for _, model := range []string{"Slim", "Wide"} {
		o.Create(t, "asset", apptest.Fields{"name": model, "class": "laptop", "model": model})
	}
	o.Create(t, "report", apptest.Fields{
		"title": "Slim ones", "figure": "distinct", "report_kind": "asset", "report_field": "model", "figure_where": []string{"model=Slim"},
		"report_with": "percent_of:count?kind=asset", "figure_period": "all", "report_schedule": "monthly", "report_format": "csv",
		"watchers": []string{o.Create(t, "person", apptest.Fields{"title": "Lea", "email": "lea@northlake.example"})},
	})
	apptest.AssertContains(t, string(o.Sent(t, 1)[0].Files[0].Content), "1 ÷ 2")
}

func TestTimeIsMeasuredInEachStatusAndTeam(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	desk, field := p.Create(t, "team", apptest.Fields{"title": "Desk"}), p.Create(t, "team", apptest.Fields{"title": "Field"})
	id := p.CreateIncident(t, apptest.Fields{"title": "Printer jams", "team": desk})
	after := func(minutes time.Duration, to string, fields apptest.Fields) {
		p.Clock.Advance(minutes * time.Minute)
		p.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": to, "with": fields})
	}
	after(5, "in_progress", apptest.Fields{})
	after(10, "on_hold", apptest.Fields{"hold_reason": "Parts"})
	p.Set(t, id, "team", field)
	after(20, "in_progress", apptest.Fields{})
	after(1, "on_hold", apptest.Fields{"hold_reason": "More parts"})
	assertReports(t, p, map[string]string{"sum?field=time_in_on_hold": "|20 min|"})
	p.Clock.Advance(7 * time.Minute) // the current stay grows without an edit
	assertReports(t, p, map[string]string{
		"sum?field=time_in_on_hold":                       "|27 min|",
		"average?field=time_in_resolved":                  "|–|",
		"sum?field=time_in_current_status":                "|7 min|",
		"count?where=stays_in_on_hold=2&by=first_team":    "|1|Desk 1|",
		"sum?field=createdAt~entered_on_hold":             "|15 min|",
		"sum?field=time_per_status&by=past_status":        "|43 min|On hold 27 min|In progress 11 min|New 5 min|",
		"sum?field=time_per_status&where=past_status=new": "|5 min|",
	})
	after(3, "cancelled", apptest.Fields{"cancel_reason": "Replaced"})
	p.Clock.Advance(time.Hour)
	assertReports(t, p, map[string]string{
		"sum?field=time_per_status":            "|46 min|",
		"sum?field=time_per_team&by=past_team": "|46 min|Field 31 min|Desk 15 min|",
	})
}

func TestLinkedRecordsAreReachedFromBothSidesUnlessRestricted(t *testing.T) {
	p := apptest.New(t)
	hanna := p.Create(t, "person", apptest.Fields{"title": "Hanna", "active": true, "roles": []string{"administrator"}, "department": "HR"})
	team := p.Create(t, "team", apptest.Fields{"title": "HR", "members": []string{hanna}})
	p.Settle(t)
	member := p.As(hanna)
	link := func(from, as, to string) {
		apptest.Post[any](t, member, "/records/"+from+"/links", apptest.Fields{"to": to, "as": as})
	}
	asset := func(name, class, model string) string {
		return p.Create(t, "asset", apptest.Fields{"name": name, "class": class, "model": model, "life_months": 10, "user": hanna})
	}
	laptop, printer := asset("A", "laptop", "Slim"), asset("B", "printer", "Laser")
	asset("C", "laptop", "Slim")
	open := p.CreateIncident(t, apptest.Fields{"title": "No printing", "caller": hanna})
	link(open, "affects", laptop)
	link(laptop, "relates_to", open)
	link(printer, "relates_to", open)
	link(member.CreateIncident(t, apptest.Fields{"title": "Payroll", "restricted_to": team}), "affects", laptop)
	link(open, "caused_by", member.Create(t, "problem", apptest.Fields{"title": "Secret", "restricted_to": team}))
	p.Create(t, "visit", apptest.Fields{"title": "Work", "visit_for": open, "logged_minutes": 25})
	p.Settle(t)
	assertReports(t, p, map[string]string{
		"created?by=linked_asset.model":                                                     "|1|Laser 1|Slim 1|",
		"sum?field=linked_asset.life_months":                                                "|20|",
		"sum?field=linked_asset_count&where=linked_asset.class=laptop":                      "|1|",
		"count?where=linked_asset.class=laptop&where=linked_asset.model=Laser":              "|0|",
		"sum?kind=asset&field=linked_ticket_count&by=name":                                  "|2|A 1|B 1|C 0|",
		"count?kind=person&where=asset_by_user_count=3&by=title":                            "|1|Hanna 1|",
		"sum?field=visit_by_visit_for.work_minutes":                                         "|25|",
		"sum?kind=visit&field=work_minutes&by=visit_for.caller.department":                  "|25|HR 25|",
		"created?period=7d&by=linked_asset.model" + with("per:count?kind=asset&period=all"): "|0.33|Laser 1|Slim 0.50|",
		"count?by=linked_problem":                                                           "|1|Not set 1|",
		"count?by=caused_by_problem.title":                                                  "|1|Not set 1|",
		"sum?field=linked_problem_count":                                                    "|0|",
	})
	assertReports(t, member, map[string]string{
		"sum?kind=asset&field=linked_ticket_count&by=name": "|3|A 2|B 1|C 0|",
		"count?by=caused_by_problem.title":                 "|2|Not set 1|Secret 1|",
	})
}

func TestAnswersAndPricesStayAsOrdered(t *testing.T) {
	p := apptest.New(t)
	const desk = `label: Desk
services: ["*"]
title: A desk
currency: EUR
price_words: {once: once, monthly: monthly}
questions:
  - {key: size, label: Size, type: choice, choices: [{key: s, label: Small}, {key: l, label: Large, price: "900"}]}
  - {key: lamps, label: Lamps, type: number, price: "10.50"}
  - {key: care, label: Care, type: flag, monthly: "5"}
  - {key: from, label: From, type: date}
`
	p.PublishFile(t, "finance/books.yaml", "currency: EUR\n")
	p.PublishFile(t, "forms/desk.yaml", desk)
	service := p.CreateLiveService(t, "Furniture")
	order := func(answers apptest.Fields) string {
		return apptest.Post[site.RecordView](t, p, "/forms/desk/request", apptest.Fields{"service": service, "answers": answers}).ID
	}
	edited := order(apptest.Fields{"size": "l", "lamps": "2", "care": "yes", "from": "2027-03-01"})
	order(apptest.Fields{"size": "s", "care": "yes"})
	order(apptest.Fields{"size": "s"})
	p.CommitEdit(t, edited, apptest.Fields{"op": "text", "field": "description", "value": "**once 1.00 EUR**"})
	p.PublishFile(t, "forms/desk.yaml", strings.NewReplacer("900", "2000", "monthly: monthly", "monthly: rent").Replace(desk))
	assertReports(t, p, map[string]string{
		"sum?field=price_once&by=answer_desk_size": "|921.00 EUR|Large 921.00 EUR|Small 0.00 EUR|",
		"average?field=price_once&where=form=Desk": "|307.00 EUR|",
		"sum?field=price_monthly":                  "|10.00 EUR|",
		"sum?field=answer_desk_lamps":              "|2|",
		"created?by=answer_desk_care":              "|3|Yes 2|No 1|",
		"count?date=answer_desk_from&by=month":     "|1|2027-03 1|",
	})
	p.PublishFile(t, "forms/key.yaml", `{label: Key, services: ["*"], title: A key, questions: [{key: door, label: Door, type: number}]}`)
	apptest.Post[any](t, p, "/forms/key/request", apptest.Fields{"service": service, "answers": apptest.Fields{"door": "4"}})
	assertReports(t, p, map[string]string{
		"average?field=price_once": "|307.00 EUR|",
		"count?where=price_once=-": "|1|",
		"sum?kind=request&field=price_once&where=status!=rejected&where=status!=cancelled": "|921.00 EUR|",
	})
}

func TestCommonSourcesComeFirstAndInternalOnesAreOnlyAccepted(t *testing.T) {
	p := siteWithTwoQuarters(t)
	var sources []string
	for _, source := range apptest.Get[reportingservice.MetricList](t, p, "/reports").Sources {
		sources = append(sources, source.Key)
	}
	if !slices.Equal(sources[:3], []string{"ticket", "incident", "request"}) || slices.Contains(sources, "invite") {
		t.Errorf("the sources are %v", sources)
	}
	assertReports(t, p, map[string]string{"count?kind=invite": "|0|"})
}

func TestPeopleAreActiveUnlessMarkedInactive(t *testing.T) {
	p := apptest.New(t)
	p.Create(t, "person", apptest.Fields{"title": "Unmarked", "department": "HR"})
	p.Create(t, "person", apptest.Fields{"title": "Confirmed", "department": "HR", "active": true})
	p.Create(t, "person", apptest.Fields{"title": "Departed", "department": "HR", "active": false})
	const people = "count?kind=person&where=department=HR"
	assertReports(t, p, map[string]string{
		people + "&by=active":          "|3|Yes 2|No 1|",
		people + "&where=active=Yes":   "|2|",
		people + "&where=active=true":  "|2|",
		people + "&where=active=false": "|1|",
	})
	for _, word := range []string{"yes", "true"} {
		list := p.Body(t, "/records?kind=person&filter=active:"+word)
		apptest.AssertContains(t, list, "Unmarked", "Confirmed")
		apptest.AssertOmits(t, list, "Departed")
	}
}

func TestARatePerLinkedRecordLeavesOutRecordsWithoutOne(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	for _, asset := range []apptest.Fields{{"name": "A", "class": "laptop", "model": "Slim"}, {"name": "B", "class": "laptop"}} {
		link := apptest.Fields{"to": p.Create(t, "asset", asset), "as": "affects"}
		apptest.Post[any](t, p, "/records/"+p.CreateIncident(t, apptest.Fields{"title": "Broken"})+"/links", link)
	}
	p.Create(t, "asset", apptest.Fields{"name": "C", "class": "laptop"})
	p.CreateIncident(t, apptest.Fields{"title": "Forgotten password"})
	const byModel = "count?kind=incident&by=linked_asset.model"
	rate := byModel + with("per:count?kind=asset&period=all")
	assertReports(t, p, map[string]string{
		rate: "|0.67|Slim 1|Not set 0.50|",
		byModel + with("percent_of:count?kind=incident&by=-"): "|100.0 %|Not set 66.7 %|Slim 33.3 %|",
	})
	apptest.AssertContains(t, p.Body(t, "/reports/"+rate+"&explain=true&row=-"), `"recordCount":1`, "leaves out records without")
	p.Clock.Advance(8 * 24 * time.Hour)
	if before := apptest.Get[reportingservice.Report](t, p, "/reports/"+rate+"&period=7d").Before; before.Basis != "2 ÷ 3" {
		t.Errorf("the previous period gives %+v", before)
	}
}

func TestRangeFiltersNameTheirUnit(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, "finance/books.yaml", "currency: EUR\n")
	for filter, want := range map[string]string{
		"createdAt~now=1..": "from 1 min", "resolution=60..239": "1 h – 3 h 59 min", "resolution=..10080": "up to 7.0 d",
		"price_once=12.5..": "from 12.50 EUR", "reply_count=2..": "from 2",
	} {
		got := apptest.Get[reportingservice.Report](t, p, "/reports/count?where="+filter).Where[0]
		if !strings.HasSuffix(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("%s is described as %q, want %q", filter, got, want)
		}
	}
}
