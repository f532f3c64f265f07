package recordtests_test

import (
	"net/http"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

func TestDocumentsUseAndNameTheSitesZone(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(site.SiteOptions{Name: "Auckland", Code: "AKL", Person: "Ana", Zone: "Pacific/Auckland"}))
	// The purchase date is midnight in Los Angeles, as an earlier release stored it there.
	laptop := p.Create(t, "asset", apptest.Fields{
		"name": "nb-1", "class": "laptop", "purchased_at": "2026-03-10T07:00:00Z", "reported_at": "2026-03-31T20:00:00Z",
	})
	for zone, want := range map[string]struct{ name, seen string }{
		"": {"Pacific/Auckland", "2026-04-01 09:00"}, "Europe/Berlin": {"Europe/Berlin", "2026-03-31 22:00"},
		"Pacific/Honolulu": {"Pacific/Honolulu", "2026-03-31 10:00"},
	} {
		chosen := "?kind=asset&filter=purchased_at:2026-03-10&zone=" + zone
		waittest.Equal(t, "the number of assets bought that day", 1, func() int {
			return apptest.Get[site.RecordList](t, p, "/records"+chosen).Total
		})
		calendar := apptest.Get[site.Calendar](t, p, "/calendar"+chosen+"&by=purchased_at&from=2026-03-09&days=3")
		if calendar.Zone != want.name || calendar.Days[1].Count != 1 {
			t.Errorf("the calendar in %s is %+v", want.name, calendar)
		}
		export := "/records/export" + chosen + "&columns=purchased_at&columns=reported_at&format="
		table := p.Request(t, http.MethodGet, export+"csv", nil)
		apptest.AssertContainsVerbatim(
			t, table.Header().Get("Holdfast-Time-Zone")+"\n"+table.Body.String(), want.name, "2026-03-10,"+want.seen,
		)
		apptest.AssertContainsVerbatim(t, apptest.SheetXML(t, p.Request(t, http.MethodGet, export+"xlsx", nil).Body.Bytes()), want.name)
		apptest.AssertContainsVerbatim(t, p.PDFText(t, "/records/"+laptop+"/paper?zone="+zone, "asset"), want.name, "10 Mar 2026")
		apptest.AssertContainsVerbatim(t, p.Body(t, "/continuity/status/page?zone="+zone), want.name)
		apptest.AssertContainsVerbatim(t, p.Body(t, "/reports/created/file?format=csv&zone="+zone), want.name)
	}
}
