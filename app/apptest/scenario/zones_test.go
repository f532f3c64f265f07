package scenario

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/api"
)

// computerIn returns a function that runs a command on a data folder, on a computer in that time zone, and returns all that it printed.
func computerIn(t *testing.T, zone, folder string) func(args ...string) string {
	return func(args ...string) string {
		t.Helper()
		end := runHoldfastWith(t, append([]string{"env", "TZ=" + zone}, programUnderTest(nil)...), append(args, "--data", folder)...)
		if end.code != 0 {
			t.Fatalf("holdfast %q in %s ended with %d: %s", args, zone, end.code, end.stderr)
		}
		return end.stdout + end.stderr
	}
}

func expectText(t *testing.T, what, got string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", what, want, got)
		}
	}
}

func TestANewSiteTakesTheComputersZoneAndNoHolidays(t *testing.T) {
	t.Parallel()
	for _, language := range []string{"en", "de"} {
		folder := filepath.Join(t.TempDir(), "data")
		auckland := computerIn(t, "Pacific/Auckland", folder)
		expectText(t, "init", auckland("init", "--site", "AKL", "--name", "Auckland", "--person", "Ana", "--language", language),
			"Its time zone is Pacific/Auckland.", "no public holidays")
		// 1 May is a holiday in Germany, and a Friday in 2026.
		due := auckland("sla", "explain", "--config", folder, "--calendar", "office", "--start", "2026-05-01T09:00", "--target", "2h")
		expectText(t, "the due time", due, "2026-05-01T11:00:00+12:00")
		expectText(t, "a site added later", auckland("new", "site", "title=Wellington", "code=WLG"), "Pacific/Auckland")
	}
}

func TestAnUnknownZoneIsRefused(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	begin := []string{"init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ana", "--zone"}
	expectText(t, "init", expectFailure(t, "invalid", append(begin, "Lyon")...), "no time zone “Lyon”")
	if setup := mustRunJSON[api.Setup](t, append(begin, "Europe/Paris")...); setup.Zone != "Europe/Paris" ||
		setup.Site.Zone != "Europe/Paris" {
		t.Errorf("the site is in %q", setup.Zone)
	}
	expectText(
		t, "new site", expectFailure(t, "invalid", "new", "site", "title=Gent", "code=GNT", "zone=Gent", "--data", folder), "no time zone",
	)
}

func TestListsAndReportsAgreeOnTheSitesMonth(t *testing.T) {
	t.Parallel()
	newYork := computerIn(t, "America/New_York", filepath.Join(t.TempDir(), "data"))
	newYork("init", "--site", "BER", "--name", "Berlin", "--person", "Ana", "--zone", "Europe/Berlin")
	edges, err := filepath.Abs("testdata/month-edges.csv")
	if err != nil {
		t.Fatal(err)
	}
	newYork("import", edges, "--answer", "zone=Europe/Berlin")
	for what, got := range map[string]string{
		"the list":   newYork("list", "incidents", "--filter", "created:2026-10-01..2026-10-31", "--columns", "title,created"),
		"the report": newYork("report", "created", "--from", "2026-10-01", "--to", "2026-11-01", "--explain"),
	} {
		expectText(t, what, got, "oct-first", "oct-last", "2026-10-01 00:30", "2026-10-31 23:30", "Europe/Berlin")
		if strings.Contains(got, "sep-last") || strings.Contains(got, "nov-first") {
			t.Errorf("%s has tickets of other months:\n%s", what, got)
		}
	}
}

func TestAPurchaseDateIsTheSameDayOnEveryComputer(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	losAngeles, auckland := computerIn(t, "America/Los_Angeles", folder), computerIn(t, "Pacific/Auckland", folder)
	losAngeles("init", "--site", "LAX", "--name", "Los Angeles", "--person", "Ana")
	auckland("new", "asset", "name=typed", "class=laptop", "purchased_at=2026-03-10")
	// as earlier releases stored it
	auckland("new", "asset", "name=midnight-in-auckland", "class=laptop", "purchased_at=2026-03-09T11:00:00Z")
	table := filepath.Join(t.TempDir(), "assets.csv")
	if err := os.WriteFile(table, []byte("Name,Class,Serial number,Bought on\nimported,Laptop,S1,2026-03-10 17:30\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	auckland("import", table, "--answer", "zone=Europe/Berlin")
	const midnight = "2026-03-10T00:00:00-07:00\n"
	for _, computer := range []func(...string) string{losAngeles, auckland} {
		expectText(t, "the list",
			computer("list", "assets", "--filter", "purchased_at:2026-03-10", "--columns", "name,purchased_at", "--csv"), "typed,"+midnight,
			"midnight-in-auckland,"+midnight, "imported,"+midnight)
		expectText(t, "the asset", computer("show", "midnight-in-auckland"), " 2026-03-10\n")
	}
}
