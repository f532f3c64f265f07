package program

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/problem"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// The sample organisation tells one story: similar incidents lead to a problem whose cause and workaround are known, and everything
// happened before now.
func TestTheSampleOrganisationTellsOneStory(t *testing.T) {
	for _, language := range []string{"", "de"} {
		p := openAt(t, t.TempDir())
		defer closeProgram(t, p)
		begun := time.Now()
		if _, err := p.CreateSite(t.Context(), site.SiteOptions{
			Name: "Lyon", Code: "LYO", Person: "Ana", Sample: true, Language: language, BerlinCalendar: true,
		}); err != nil {
			t.Fatal(err)
		}
		t.Logf("%q begins in %v", language, time.Since(begun))
		waittest.For(t, "a known error to be listed", func() (any, bool) {
			status, _ := getRaw(t, p, "/records?kind=problem&filter=known_error:yes") // refused as long as the list has none
			return status, status == http.StatusOK && p.site.store.PendingCount() == 0
		})
		list := func(query string) (found site.RecordList) {
			t.Helper()
			status, body := getRaw(t, p, "/records?"+query)
			if err := json.Unmarshal(body, &found); err != nil || status != http.StatusOK {
				t.Fatalf("%s: %d %.300s %v", query, status, body, err)
			}
			return found
		}
		known := list("kind=problem&filter=status:fixing&filter=known_error:yes")
		if known.Total != 1 || known.Records[0].Display[problem.FieldWorkaround] == "" || known.Records[0].Priority == nil {
			t.Fatalf("%q: no known error is being fixed: %+v", language, known)
		}
		_, body := getRaw(t, p, "/records/"+known.Records[0].ID+"/links")
		var links struct {
			Links []struct {
				As     string
				Record struct{ Kind string }
			}
		}
		if err := json.Unmarshal(body, &links); err != nil || len(links.Links) != 5 {
			t.Errorf("%q: the problem is linked with %s", language, body)
		}
		for query, want := range map[string]int{
			"kind=incident&view=all": 6, "kind=incident&filter=status:resolved": 2, "kind=incident&filter=status:closed": 1,
			"kind=incident&filter=assignee:me":             1,
			"kind=request&filter=status:awaiting_approval": 0, "kind=service&filter=stage:live": 8,
			"kind=request&filter=status:in_fulfilment": 1,
			"kind=article&filter=status:published":     1, "kind=person": 8, "kind=asset": 20,
			"kind=asset&filter=status:in_use&filter=user:-": 14,
		} {
			if got := list(query).Total; got != want {
				t.Errorf("%q: %s finds %d, want %d", language, query, got, want)
			}
		}
		checkImpact(t, p, list)
		for _, row := range list("kind=incident&kind=request&view=all").Records {
			if row.Priority == nil || row.CreatedAt.After(begun) || row.ChangedAt.Before(row.CreatedAt) {
				t.Errorf(
					"%q: %s has priority %v, was made at %v and changed at %v", language, row.Title, row.Priority, row.CreatedAt,
					row.ChangedAt,
				)
			}
		}
		if status, body := getRaw(t, p, "/conflicts"); status != http.StatusOK || !strings.Contains(string(body), `"conflicts":[]`) ||
			!strings.Contains(string(body), `"parked":[]`) {
			t.Errorf("%q: something waits for a decision: %s", language, body)
		}
	}
}

// checkImpact checks what depends on the sample's gateway, and what its incidents depend on.
func checkImpact(t *testing.T, p *Program, list func(query string) site.RecordList) {
	t.Helper()
	impactOf := func(id, query string) (found assetservice.ImpactView) {
		t.Helper()
		status, body := getRaw(t, p, "/records/"+id+"/impact?"+query)
		if err := json.Unmarshal(body, &found); err != nil || status != http.StatusOK {
			t.Fatalf("%s: %d %.300s %v", query, status, body, err)
		}
		return found
	}
	gateway := list("kind=asset&q=lyo-vpn-01").Records[0]
	hit := impactOf(gateway.ID, "direction=breaks")
	if hit.Total != 1 || len(hit.Nodes) != 2 || hit.Nodes[0].Class != "server" || len(hit.Edges) != 1 || hit.Edges[0].As != "hosts" ||
		hit.Nodes[1].WorkCount != 5 {
		t.Errorf("with the gateway break: %+v", hit)
	}
	incident := slices.IndexFunc(hit.Nodes[1].Work, func(work site.RecordSummary) bool { return work.Kind == ticket.Incident })
	needed := impactOf(hit.Nodes[1].Work[incident].ID, "direction=needs&depth=1&kind=asset")
	if len(needed.Nodes) != 2 || len(needed.Edges) != 0 || !needed.Further || needed.Total <= 2 {
		t.Errorf("what the incident is about needs %+v", needed)
	}
}

func TestTheSamplesPastIsTheSameByItsSeed(t *testing.T) {
	testtier.Slow(t)
	const tickets = 300
	withPast := func(seed uint32, language string) (*Program, string) {
		p := openAt(t, t.TempDir())
		t.Cleanup(func() { closeProgram(t, p) })
		if _, err := p.CreateSite(t.Context(), site.SiteOptions{
			Name: "Berlin", Code: "BER", Person: "Ana", Tickets: tickets, Seed: seed, Language: language, BerlinCalendar: true,
		}); err != nil {
			t.Fatal(err)
		}
		return p, reportText(t, p, "created?period=all&by=caller")
	}
	p, callers := withPast(1, "en")
	if _, again := withPast(1, "de"); again != callers {
		t.Errorf("one seed gave %s and %s", callers, again)
	}
	if _, other := withPast(2, "en"); other == callers {
		t.Error("two seeds gave the same callers")
	}
	count := func(query string) int { return getWhenListed[site.RecordList](t, p, "/records?view=all&"+query).Total }
	if people, sites, all := count("kind=person"), count("kind=site"),
		count("kind=incident&kind=request"); people != 120 || sites != 3 || all < tickets {
		t.Errorf("%d people at %d sites have %d tickets", people, sites, all)
	}
	for _, kind := range strings.Fields(`asset change contract outage major_incident risk budget problem plan alert visit improvement service_review expense
		evidence access access_review audit finding policy obligation processing data_breach retention_rule`) {
		if count("kind="+kind) == 0 {
			t.Errorf("there is no %s", kind)
		}
	}
	if answers := getWhenListed[reportingservice.Report](t, p, "/reports/satisfaction?period=all"); answers.Total == nil {
		t.Errorf("only %d callers have answered the survey", answers.Count)
	}
	checkContainsAll(t, callAPI(t, p, "GET", "/conflicts", nil).Body.String(), `"conflicts":[]`, `"parked":[]`)
}
