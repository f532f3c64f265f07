package scenario

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/site"
)

// A monitoring tool sends alerts one by one, retrying each until it is acknowledged, while the program is killed twenty times.
func TestKilledWhileAlertsComeIn(t *testing.T) {
	t.Parallel()
	d := newDesktop("A", initSite(t, "LYO", "Ada Lovelace"))
	d.args = append(d.args, "--gateway", "127.0.0.1:0")
	d.start(t)
	var source site.RecordView
	var secret monitoringservice.SourceToken
	d.call(t, http.MethodPost, "/records/alert_source", map[string]any{"fields": map[string]any{"title": "Script"}}, &source)
	d.call(t, http.MethodPost, "/alert-sources/"+source.ID+"/token", nil, &secret)
	const groups = 3
	taken, tool := 0, &http.Client{Timeout: syncTimeout}
	next := func() bool {
		body := fmt.Sprintf("title=Disk+%d&group=%d", taken, taken%groups)
		answer, err := tool.Post(d.ready.Gateway["alerts"]+source.ID+"?token="+secret.Token, "", strings.NewReader(body))
		if observe(t, "the gateway's error", err) != nil || answer.Body.Close() != nil ||
			observe(t, "the gateway's status", answer.StatusCode) != http.StatusOK {
			return false
		}
		taken++
		return true
	}
	await(t, "the token holds", syncTimeout, next)
	for round := range 20 {
		var sending sync.WaitGroup
		sending.Go(func() {
			for next() {
				time.Sleep(5 * time.Millisecond)
			}
		})
		time.Sleep(time.Duration(round) * 25 * time.Millisecond) // Kill before, during and after the creation of incidents.
		d.running.kill(t)
		sending.Wait()
		d.start(t)
	}
	await(t, "the last one is answered", syncTimeout, next)
	count := func(query string) int {
		return get[struct{ Total int }](t, d, "/records?view=all&limit=1&"+query).Total
	}
	await(t, "every alert has its incident", syncTimeout, func() bool { return count("kind=alert&filter=handling:reported") >= taken })
	awaitConverged(t, d)
	if alerts, incidents := count("kind=alert"), count("kind=incident"); alerts != taken || incidents != groups {
		t.Errorf("%d alerts of %d, and %d incidents of %d", alerts, taken, incidents, groups)
	}
}
