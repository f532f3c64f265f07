package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/branch/service"
	catalogservice "holdfast/backend/itsm/catalog/service"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/service/automation"
)

func TestATicketGetsTheSiteAndTeamOfItsRequesterOrAsset(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.createAt(t, "NYC", "asset", apptest.Fields{"class": "laptop", "name": "Printer", "asset_tag": "A-1"})
	scanned := uuid.NewString()
	c.OnPhone(c.Actor().Person.String()).Do(t, "log-ticket", scanned, apptest.Fields{
		"kind": "incident", "code": "A-1", "fields": apptest.Fields{"title": "Jam", "caller": c.people["BER"], "channel": "phone"},
	})
	given := c.CreateIncident(t, apptest.Fields{"caller": c.people["BER"], "team": c.teams["LYO"]})
	for id, want := range map[string][2]string{
		c.report(t, "BER"): {"BER", "BER"}, c.report(t, "LYO"): {"LYO", "LYO"}, scanned: {"NYC", "NYC"}, given: {"BER", "LYO"},
	} {
		if state := c.Record(t, id); state.Space.Site() != want[0] || state.Ref("team").String() != c.teams[want[1]] {
			t.Errorf("a ticket is at %s with %s, want %v", state.Space, c.Desk().NameOf(state.Ref("team")), want)
		}
	}
}

func TestTicketsCountInLocalHoursAndOpenOnesKeepTheirDeadline(t *testing.T) {
	c := newCompany(t, "2027-03-05T14:00:00Z") // the Friday before Berlin's Women's Day
	before := c.report(t, "BER")
	c.Clock.Advance(time.Second)
	c.Set(t, c.sites["BER"], "holiday_region", "DE-BE")
	c.Set(t, c.sites["NYC"], "holiday_region", "US")
	berlin := c.report(t, "BER")
	c.Clock.Advance(time.Second)
	c.Set(t, c.sites["BER"], "holiday_region", "DE-BY")
	for id, want := range map[string]string{before: "2027-03-08T14", berlin: "2027-03-09T14", c.report(t, "BER"): "2027-03-08T14"} {
		if got := c.dueDay(t, id); got != want {
			t.Errorf("a ticket is due at %s, want %s", got, want)
		}
	}
	// The office calendar's Good Friday is the head office's, and New York opens at 12:00 UTC.
	c.Clock.AdvanceTo(instant(t, "2027-03-25T20:00:00Z"))
	if got := c.dueDay(t, c.report(t, "NYC")); got != "2027-03-26T20" {
		t.Errorf("New York's ticket is due at %s", got)
	}
	refused := apptest.EditBody(apptest.Fields{"op": "set", "field": "holiday_region", "value": "GB-SCT"})
	c.AssertRefused(t, "/records/"+c.sites["BER"]+"/changes", refused, ".ics")
}

func TestHolidaysAreStoredAndExtendThemselves(t *testing.T) {
	c := newCompany(t, "2027-03-05T14:00:00Z")
	c.Set(t, c.sites["BER"], "holiday_region", "DE-BE")
	for _, want := range []int{4, 5} {
		c.RunJobs(t, "sites")
		c.Settle(t)
		if years := len(c.CommittedRecord(t, c.sites["BER"]).Fields[identity.FieldHolidayYears].Items); years != want {
			t.Errorf("%d years are stored, want %d", years, want)
		}
		c.Clock.AdvanceDays(365)
	}
	if days := apptest.Get[service.SiteHome](t, c.App, "/sites/"+c.sites["BER"]+"/home").ClosedDays; days[0].Day != "2029-03-08" {
		t.Errorf("the next closed days are %v", days)
	}
}

func TestRulesAndSLAPoliciesCanNameSites(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.PublishFile(t, "automation/berlin.yaml", "label: Berlin\nwhen: [created]\nif: {site: [BER, new york]}\nthen: {tags: [branch]}\n")
	c.PublishFile(t, "automation/others.yaml", "label: Others\nwhen: [created]\nunless: {site: [BER]}\nthen: {fields: {subcategory: Far}}\n")
	c.PublishFile(t, "sla/berlin.yaml", "label: Berlin\nkind: incident\nsites: [Berlin]\npromises: [{priority: \"5\", resolution: 2 hours}]\n")
	for code, want := range map[string]struct {
		tags             int
		subcategory, due string
	}{"BER": {1, "", "2027-03-01T11"}, "NYC": {1, "Far", "2027-03-02T09"}, "LYO": {0, "Far", "2027-03-02T09"}} {
		id := c.report(t, code)
		waittest.For(t, "the rules", func() (string, bool) { return code, len(automation.PendingRuns(c.CommittedRecord(t, id))) == 0 })
		state := c.Record(t, id)
		if tags := len(state.Fields["tags"].Elements); tags != want.tags || state.Text("subcategory") != want.subcategory {
			t.Errorf("%s has %d tags and the subcategory %q", code, tags, state.Text("subcategory"))
		}
		if got := c.dueDay(t, id); got != want.due {
			t.Errorf("%s is due at %s, want %s", code, got, want.due)
		}
	}
}

func TestAFreezeAppliesOnlyAtItsSites(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.PublishFile(t, "changes/periods/fair.yaml",
		"label: Fair\nblackout: true\nsites: [BER]\nzone: UTC\ntimes: [{from: 2027-04-01 00:00, to: 2027-04-03 00:00}]\n")
	assets := map[string][]any{"": nil}
	for code := range c.sites {
		assets[code] = []any{c.createAt(t, code, "asset", apptest.Fields{"class": "laptop", "name": "Switch " + code})}
	}
	for _, one := range []struct {
		at, asset string
		isFrozen  bool
	}{{"BER", "", true}, {"LYO", "", false}, {"LYO", "BER", true}, {"BER", "LYO", false}} {
		fields := apptest.Fields{"title": "Patch", "type": "normal", "start": "2027-04-02T10:00:00Z", "end": "2027-04-02T11:00:00Z"}
		if one.asset != "" {
			fields["assets"] = assets[one.asset]
		}
		body := c.Body(t, "/changes/"+c.createAt(t, one.at, "change", fields)+"/clashes")
		if strings.Contains(body, "Fair") != one.isFrozen {
			t.Errorf("%+v has the conflicts %s", one, body)
		}
	}
}

func TestAServiceIsOfferedOnlyAtItsSites(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	id := c.CreateLiveService(t, "Parking")
	c.Edit(t, id, apptest.Fields{"op": "add", "field": "for_sites", "value": c.sites["BER"]})
	for code, isOffered := range map[string]bool{"BER": true, "LYO": false, "": true} {
		if forms := catalogservice.FormsAt(c.Services(), c.Record(t, id), code); len(forms) > 0 != isOffered {
			t.Errorf("%q is offered %d forms", code, len(forms))
		}
	}
	_, err := catalogservice.BuildRequest(c.Services(), c.Record(t, id), "something-else", uuid.MustParse(c.people["LYO"]), nil)
	apptest.AssertContains(t, fmt.Sprint(err), "not offered")
}

func TestAnOutageReachesOnlyItsSites(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	internet, outages := c.CreateLiveService(t, "Internet"), map[string]string{}
	for _, code := range []string{"BER", "NYC"} {
		outages[code] = c.Create(t, "outage", apptest.Fields{
			"title": "Line " + code, "services": []any{internet}, "for_sites": []any{c.sites[code]},
		})
	}
	for _, person := range c.people {
		c.Set(t, person, "status_mail", true)
	}
	c.Clock.Advance(2 * time.Hour)
	c.Settle(t)
	for code, want := range map[string][]string{"BER": {"Line BER"}, "LYO": nil, "": {"Line BER", "Line NYC"}} {
		board := apptest.Get[continuityservice.StatusBoard](t, c.App, "/continuity/status?site="+code)
		var titles []string
		for _, entry := range board.Current {
			titles = append(titles, entry.Outage.Title)
		}
		if !slices.Equal(slices.Sorted(slices.Values(titles)), want) || (board.Services[0].Down > 0) != (want != nil) {
			t.Errorf("%q sees %v and %+v", code, titles, board.Services)
		}
	}
	told := continuityservice.Subscribers(c.Desk().Records(), c.Record(t, outages["BER"]), nil)
	if len(told) != 1 || told[0].String() != c.people["BER"] {
		t.Errorf("the subscribers are %v", told)
	}
	for _, state := range apptest.Get[service.SiteOverview](t, c.App, "/sites/overview").Sites {
		if (len(state.Outages) == 1) != (state.Code != "LYO") {
			t.Errorf("the overview has %+v", state)
		}
	}
}

func TestAPersonWithoutALanguageGetsThatOfTheirSite(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.Set(t, c.sites["BER"], "language", "de")
	c.Set(t, c.sites["NYC"], "language", "de")
	c.Set(t, c.people["NYC"], "language", "en")
	for code, want := range map[string]string{"BER": "de", "NYC": "en", "LYO": "en"} {
		if got := c.Desk().LocaleFor(c.Record(t, c.people[code])).Tag(); got != want {
			t.Errorf("%s gets %s", code, got)
		}
	}
}

func TestAMistypedSiteIsRefused(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	c.AssertRefused(t, "/records/site", apptest.CreateBody("title", "Bern", "code", "BER"), "already has the code")
	c.AssertRefused(t, "/records/site", apptest.CreateBody("title", "London", "code", "lon"), "capital letters")
	const file = "automation/typo.yaml"
	if _, err := c.Parts().Config.Edit(
		t.Context(), file, "label: A\nwhen: [created]\nif: {site: [BRE]}\nthen: {tags: [a]}\n", "",
	); err != nil {
		t.Fatal(err)
	}
	if got := c.Publish(t); got.State != "refused" || len(got.Problems) != 1 {
		t.Errorf("the publication is %+v", got)
	}
}

func TestAMovedTicketPassesFromOneDefaultTeamToTheOther(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	for team, want := range map[string]string{"LYO": "BER", "NYC": "NYC"} {
		title := "For " + team
		id := c.CreateIncident(t, apptest.Fields{"title": title, "team": c.teams[team]})
		c.Settle(t)
		apptest.Post[any](t, c.App, "/moves", apptest.Fields{"records": []string{id}, "site": "BER"})
		waittest.For(t, "the team at the new site", func() (string, bool) {
			arrived := c.Desk().Records().Find("incident", map[string][]string{"site": {"BER"}, "team": {c.teams[want]}})
			return title, len(arrived) == 1 && arrived[0].Text("title") == title
		})
	}
}

func TestAMajorIncidentsSitesReachItsOutage(t *testing.T) {
	c := newCompany(t, "2027-03-01T09:00:00Z")
	major := c.Create(t, "major_incident", apptest.Fields{"title": "Line", "of_incident": c.report(t, "LYO"), "for_sites": []any{c.sites["BER"]}})
	c.Settle(t)
	apptest.Post[any](t, c.App, "/majors/"+major+"/updates", apptest.Fields{"text": "Down", "public": true, "heading": "Line"})
	c.Settle(t)
	c.Edit(t, major, apptest.Fields{"op": "add", "field": "for_sites", "value": c.sites["NYC"]})
	c.Settle(t)
	records := c.Desk().Records()
	if got := records.SitesNamedBy(records.Find("outage", nil)[0]); !slices.Equal(got, []string{"BER", "NYC"}) {
		t.Errorf("the outage affects %v", got)
	}
}
