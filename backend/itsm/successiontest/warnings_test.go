package successiontest

import (
	"net/url"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/site"
)

func TestFiltersAreListedAndFollowAMerge(t *testing.T) {
	o := office{apptest.New(t), t}
	old, kept := o.Create(t, "team", fields{"title": "Old team"}), o.Create(t, "team", fields{"title": "Kept team"})
	leo, vpn := o.agent("Leo"), o.Create(t, "service", fields{"title": "VPN"})
	moving, other := o.CreateIncident(t, fields{"team": old}), o.CreateIncident(t, fields{"team": kept})
	o.Settle(t)
	filters := []string{"team:" + old, "assignee:Leo", "service:vpn"}
	o.Create(t, "view", fields{"title": "Shared", "kinds": "incident", "for": "site", "filters": filters})
	o.As(leo).Create(t, "view", fields{"title": "Private", "kinds": "incident", "for": "person", "filters": filters})
	o.Create(t, "report", fields{
		"title": "Share", "figure": "created", "figure_where": []string{"team=Old team", "assignee!=Leo"},
		"report_with": "percent_of:created?where=service%3DVPN",
	})
	const file = "dashboards/network.yaml"
	o.PublishFile(t, file, "label: N\nperiod: 30d\ntiles: [{figure: created, where: [team=Old team, assignee=Leo, service=VPN]}]\n")
	assertListed := func(ids ...string) {
		t.Helper()
		for _, id := range ids {
			uses := o.uses(id)
			saved := slices.DeleteFunc(uses.Groups, func(g site.UseGroup) bool { return g.Kind == "incident" || g.Open != 1 || g.Passes })
			if len(saved) != 2 || len(uses.Files) != 1 || uses.Files[0].Path != file {
				t.Errorf("the uses are %+v", o.uses(id))
			}
		}
	}
	assertListed(old, leo, vpn)
	apptest.Post[any](t, o.App, "/records/"+old+"/merge", fields{"into": kept})
	o.finish()
	o.await(moving, "team", kept)
	assertListed(kept)
	for _, word := range []string{old, url.QueryEscape("Old team")} {
		apptest.AssertContains(t, o.Body(t, "/records?kind=incident&filter=team:"+word), moving, other)
		for _, report := range []string{"created?", "count?kind=incident&"} {
			apptest.AssertContains(t, o.ReportText(t, report+"period=all&by=team&where=team%3D"+word), "Kept team 2")
		}
	}
	apptest.Post[any](t, o.App, "/records/"+old+"/unmerge", nil)
	o.Settle(t)
	apptest.AssertOmits(t, o.Body(t, "/records?kind=incident&filter=team:"+old), other)
}

func TestRetiringByStatusOrInBulkShowsWhatIsInUse(t *testing.T) {
	o := office{apptest.New(t), t}
	people := []string{o.agent("Leo"), o.agent("Mia")}
	services := []string{o.Create(t, "service", fields{"title": "VPN"}), o.Create(t, "service", fields{"title": "Fax"})}
	o.CreateIncident(t, fields{"assignee": people[0], "service": services[0]})
	o.Settle(t)
	for _, id := range []string{services[0], o.Create(t, "asset", fields{"name": "pc", "class": "laptop"}, "in_use")} {
		next := apptest.Get[api.RecordDetail](t, o.App, "/records/"+id).Next
		if next = slices.DeleteFunc(next, func(step site.Transition) bool { return !step.Retires }); len(next) == 0 ||
			slices.ContainsFunc(next, func(step site.Transition) bool { return step.To != "retired" && step.To != "disposed" }) {
			t.Errorf("the retiring transitions are %+v", next)
		}
	}
	for _, c := range []struct {
		records []string
		change  fields
		inUse   int
	}{
		{people, fields{"op": "set", "field": "active", "value": false}, 1},
		{people, fields{"op": "set", "field": "phone", "value": "1"}, 0},
		{services, fields{"op": "archive"}, 1},
		{services, fields{"op": "transition", "to": "retired"}, 1},
	} {
		request := fields{"records": c.records, "changes": []fields{c.change}, "dry": true}
		plan := apptest.Post[site.BulkEditResult](t, o.App, "/records/changes", request)
		if plan.Changed != 2 || len(plan.InUse) != c.inUse || c.inUse > 0 && plan.InUse[0].ID != c.records[0] {
			t.Errorf("%v gives %+v", c.change, plan)
		}
	}
}

func TestHealthReportsARemovedChoiceToThoseWhoCanReadIt(t *testing.T) {
	o := office{apptest.New(t), t}
	categories := apptest.Get[site.ConfigFile](t, o.App, "/config/file?path=categories.yaml").Text
	o.PublishFile(t, "categories.yaml", categories+"  - {key: extra, label: Extra}\n")
	o.CreateIncident(t, fields{"category": "extra"})
	o.CreateIncident(t, fields{"category": "extra", "restricted_to": o.CreateTeam(t, "HR", o.App)})
	outsider := o.As(o.Create(t, "person", fields{"title": "Ben", "roles": []string{"administrator"}}))
	o.PublishFile(t, "categories.yaml", categories)
	for _, p := range []*apptest.App{outsider, o.App} {
		p.WaitForText(t, "/sync/care", "removed status or choice: 1.")
		apptest.Post[any](t, p, "/config/replace", fields{"kind": "incident", "field": "category", "key": "extra", "successor": "web"})
		o.Settle(t)
		apptest.AssertOmits(t, p.Body(t, "/sync/care"), "removed_values")
	}
}

func TestHealthNamesTheFiltersThatLackASuccessor(t *testing.T) {
	o := office{apptest.New(t), t}
	old, next := o.Create(t, "team", fields{"title": "Old team"}), o.Create(t, "team", fields{"title": "New team"})
	leo := o.As(o.agent("Leo"))
	view := o.Create(t, "view", fields{"title": "Queue", "kinds": "incident", "for": "site", "filters": []string{"team:" + old}})
	leo.Create(t, "view", fields{"title": "Private", "kinds": "incident", "for": "person", "filters": []string{"team:" + old}})
	report := o.Create(t, "report", fields{"title": "Intake", "figure": "created", "figure_where": []string{"team=Old team"}})
	o.Create(t, "report", fields{"title": "Both", "figure": "created", "figure_where": []string{"team=Old team", "team=New team"}})
	o.retire(old, next, "archive")
	o.Settle(t)
	apptest.AssertContains(t, o.Body(t, "/sync/care"), "2, including Intake, Queue.")
	apptest.AssertContains(t, leo.Body(t, "/sync/care"), "1, including Private.")
	o.Clock.AdvanceDays(1)
	o.Edit(t, view, fields{"op": "add", "field": "filters", "value": "team:" + next})
	o.Set(t, report, "title", "Intake of the old team")
	o.Settle(t)
	apptest.AssertOmits(t, o.Body(t, "/sync/care"), "outdated_filters")
}

func TestAReportKeepsItsTeamAndHealthNamesIt(t *testing.T) {
	o := office{apptest.New(t), t}
	old, next := o.Create(t, "team", fields{"title": "Old team"}), o.Create(t, "team", fields{"title": "New team"})
	report := o.Create(t, "report", fields{"title": "Intake", "figure": "created", "team": old})
	o.retire(old, next, "archive")
	o.finish()
	o.await(report, "team", old)
	apptest.AssertContains(t, o.Body(t, "/sync/care"), "1, including Intake.")
	o.Set(t, report, "team", next)
	apptest.AssertOmits(t, o.Body(t, "/sync/care"), "outdated_filters")
}
