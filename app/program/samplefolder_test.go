package program

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

func TestTheSampleIsABusyDayAndLeavesNothingBehind(t *testing.T) {
	testtier.Slow(t)
	p := openAt(t, t.TempDir())
	defer closeProgram(t, p)
	if err := p.OpenSample(t.Context(), "en"); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"/setup": `"sample":true`, "/conflicts": "replacement cradle", "/inbox": "boardroom", "/ratings": `"mark":5`,
		"/records?kind=major_incident&view=open": "Turin is cut off", "/records?kind=alert&view=open": "tor-router-01",
		"/records?kind=rota": `"total":1`, "/reports/downtime?by=service&period=30d": "VPN",
	} {
		waittest.For(t, path+" to show "+want, func() (any, bool) {
			status, body := getRaw(t, p, path)
			return string(body), status == http.StatusOK && strings.Contains(string(body), want)
		})
	}
	if err := p.DiscardSample(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(p.folder.Path(datafolder.SampleFolder)); !os.IsNotExist(err) {
		t.Errorf("the sample's folder remains: %v", err)
	}
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Gent", Code: "GNT", Person: "Ana", Modules: []string{}}); err != nil {
		t.Fatal(err)
	}
	if _, body := getRaw(t, p, "/meta"); !strings.Contains(string(body), `"keys":["assets",`) || strings.Contains(string(body), "Turin") {
		t.Errorf("the new organisation has modules or sites that nobody chose: %s", body[len(body)-2000:])
	}
	if err := p.OpenSample(t.Context(), "en"); err == nil {
		t.Error("the sample has replaced a real organisation")
	}
}
