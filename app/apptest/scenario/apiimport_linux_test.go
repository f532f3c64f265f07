package scenario

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/app/api"
	migrationservice "holdfast/backend/itsm/migration/service"
	"holdfast/backend/remote/ticketapi/ticketapitest"
	"holdfast/backend/site"
)

var apiTickets = flag.Int("api-tickets", 400, "the number of tickets that the import by API brings, a multiple of 100")

// apiImportMiBMax bounds the memory of the whole program for up to 20,000 tickets.
const apiImportMiBMax = 600

// The program is killed once while it downloads a file, and once as soon as most tickets show, usually before their checkpoint.
func TestAnAPIImportSurvivesTwoKills(t *testing.T) {
	t.Parallel()
	total := *apiTickets
	tool := ticketapitest.Start(ticketapitest.ServiceNow, total)
	defer tool.Close()
	var downloads, firstPages, kills atomic.Int64
	var isHolding atomic.Bool
	tool.Change(func() {
		tool.Intercept = func(_ http.ResponseWriter, r *http.Request) bool {
			isIncidents, query := strings.HasSuffix(r.URL.Path, "/incident"), r.URL.Query()
			if isIncidents && query.Get("sysparm_fields") != "sys_id" && query.Get("sysparm_query") == "ORDERBYsys_id" {
				firstPages.Add(1)
			}
			// The requested items come last. Holding them back keeps the import from outrunning the second kill.
			isLastTable := strings.HasSuffix(r.URL.Path, "/sc_req_item") && query.Get("sysparm_fields") != "sys_id"
			if strings.HasSuffix(r.URL.Path, "/file") && downloads.Add(1) == int64(total/10) || isLastTable && kills.Load() < 2 {
				isHolding.Store(true)
				select {
				case <-r.Context().Done():
				case <-time.After(syncTimeout):
				}
			}
			return false
		}
	})
	d := newDesktop("Ana", initSite(t, "LYO", "Ana"))
	d.start(t)
	id := mustRunJSON[api.RecordDetail](
		t, "new", "api_import", "title=Old desk", "source_tool=servicenow", "url="+tool.URL, "client_id=holdfast", "import_mode=all",
		"--data", d.folder,
	).ID
	d.call(t, http.MethodPost, "/connections/"+id+"/secret", map[string]any{"secret": ticketapitest.Secret}, nil)
	began, deadline, peakMiB := time.Now(), syncTimeout+time.Duration(total)*30*time.Millisecond, 0
	d.call(t, http.MethodPost, "/api-imports/"+id+"/requests", map[string]any{"action": "run", "readers": "agents"}, nil)
	status := func() migrationservice.APIImportStatus {
		return get[migrationservice.APIImportStatus](t, d, "/api-imports/"+id)
	}
	isMostlySaved := func() bool {
		return get[site.RecordList](t, d, "/records?view=all&kind=incident&limit=1").Total > total*7/10
	}
	for _, isTime := range []func() bool{isHolding.Load, isMostlySaved} {
		await(t, "the import is under way", deadline, isTime)
		peakMiB = max(peakMiB, peakMemoryMiB(t, d))
		d.running.kill(t)
		kills.Add(1)
		d.start(t)
	}
	await(t, "the import has ended", deadline, func() bool { return status().State == "done" })
	peakMiB = max(peakMiB, peakMemoryMiB(t, d))
	t.Logf("%d tickets took %v and at most %d MiB", total, time.Since(began).Round(time.Second), peakMiB)

	got := mustRunJSON[migrationservice.APIImportStatus](t, "api-import", "status", "Old desk", "--data", d.folder)
	if r := got.Reconciliation; r.Source != r.Stored || r.Stored.Tickets != total || got.Progress.Created != total {
		t.Errorf("got %+v and %+v", r, got.Progress)
	}
	if firstPages.Load() != 2 || total <= 20_000 && peakMiB > apiImportMiBMax {
		t.Errorf("the first page was read %d times, want once for each pass, and the peak was %d MiB", firstPages.Load(), peakMiB)
	}
	requireEachTicketOnce(t, d, total, deadline)
}

// requireEachTicketOnce counts the tickets and their comments in an export, independently of the reconciliation.
func requireEachTicketOnce(t *testing.T, d *device, total int, deadline time.Duration) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "export.jsonl")
	await(t, "the export has ended", deadline, launch(t, "export", file, "--data", d.folder).hasEnded)
	kinds, texts := map[string]int{}, map[string]int{}
	text := regexp.MustCompile(`(\(|into |caused )case \d+`)
	for line := range strings.Lines(string(readFile(t, file))) {
		var exported struct{ Kind string }
		if err := json.Unmarshal([]byte(line), &exported); err != nil {
			t.Fatal(err)
		}
		kinds[exported.Kind]++
		for _, found := range text.FindAllString(line, -1) {
			if texts[found]++; texts[found] > 1 {
				t.Fatalf("%q was imported twice: %s", found, line)
			}
		}
	}
	if kinds["incident"]+kinds["request"] != total || len(texts) != 3*total || kinds["file"] != total/5 || kinds["person"] != 44 {
		t.Errorf("the export has %v and %d titles and comments", kinds, len(texts))
	}
}

func peakMemoryMiB(t *testing.T, d *device) int {
	t.Helper()
	var kilobytes int
	_, peak, _ := strings.Cut(string(readFile(t, fmt.Sprintf("/proc/%d/status", d.ready.PID))), "VmHWM:")
	if _, err := fmt.Sscan(peak, &kilobytes); err != nil {
		t.Fatal(err)
	}
	return kilobytes >> 10
}
