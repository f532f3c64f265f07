package program

import (
	"slices"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/query"
	"holdfast/backend/site"
)

func TestASiteBeginsInTheLanguageOfWhoStartsIt(t *testing.T) {
	for language, want := range map[string]struct{ service, state string }{
		"": {"Remote access (VPN)", "On hold"}, "de": {"Fernzugriff (VPN)", "Zurückgestellt"},
	} {
		p, err := tryOpen(t, t.TempDir(), datafolder.Keys{})
		if err != nil {
			t.Fatal(err)
		}
		defer closeProgram(t, p)
		if _, err := p.CreateSite(t.Context(), site.SiteOptions{
			Name: "Köln", Code: "CGN", Person: "Ana", Sample: true, Language: language, BerlinCalendar: true,
		}); err != nil {
			t.Fatal(err)
		}
		waittest.For(t, "the service "+want.service, func() (any, bool) {
			services, err := p.Services().Tables.For("service").List(query.Request{Order: query.OrderTitle, Limit: 50})
			called := func(row query.Row) bool { return row.Title == want.service }
			return services.Rows, p.site.store.PendingCount() == 0 && err == nil && slices.ContainsFunc(services.Rows, called)
		})
		if machine, _ := p.Services().Desk.Workflow("incident"); machine.Label("on_hold") != want.state {
			t.Errorf("%q: a ticket on hold is %q, want %q", language, machine.Label("on_hold"), want.state)
		}
		status, err := p.Parts().Config.Status(t.Context())
		if err != nil || status.Draft.Changed > 0 || status.Draft.Waiting {
			t.Errorf("%q: the draft is not what is published: %+v, %v", language, status, err)
		}
	}
}
