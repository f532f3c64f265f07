package alert

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"holdfast/backend/core/fault"
)

// payloads maps request bodies, or the files that hold them, to the expected signals.
var payloads = map[string]string{
	"alertmanager-firing.json":     "open critical billing.northlake.example 09:14:07 Billing portal does not answer",
	"alertmanager-resolved.json":   "clear critical billing.northlake.example 09:41:37 Billing portal does not answer",
	"grafana.json":                 "open high  10:20:00 Pump room P2 is at 41.6 °C; clear high  10:15:00 Pump room P3",
	"uptime-kuma-down.json":        "open critical portal.northlake.example 09:14:31 Customer portal",
	"uptime-kuma-certificate.json": "open warning portal.northlake.example 00:00:00 Customer portal: server certificate portal.northlake.example will expire in 14",

	`{"event_id": "7", "event_value": "0", "event_nseverity": 5, "event_name": "No ping", "host_name": "{HOST.NAME}"}`: "clear critical  00:00:00 No ping",

	"\ufeff" + `{"Title": "Disk\nfull", "asset": "[::1]:22", "time": 1796721247}`: "open warning ::1 09:14:07 Disk full",

	`{"heartbeat": null, "monitor": null, "msg": "Domain name example.org will expire in 7 days"}`: "open warning example.org 00:00:00 Domain",

	`{"heartbeat": null, "monitor": null, "msg": "Holdfast Testing"}`: "open info  00:00:00 Holdfast Testing",

	"--x1\r\nContent-Disposition: form-data; name=\"data\"\r\n\r\n" + `{"heartbeat": {"status": 1, "msg": "OK"}, "monitor": {"name": "Wiki"}}` +
		"\r\n--x1--\r\n": "clear critical  00:00:00 Wiki: OK",

	"title=Disk+full&state=RECOVERY": "clear warning  00:00:00 Disk full",
	"title=Disk&state=gone":          "The state of an alert must be open or clear",
	`{"title": "Disk"`:               "The request is not valid JSON",
	"":                               "An alert needs a title",
}

func bodyOf(t testing.TB, payload string) []byte {
	t.Helper()
	if !strings.HasSuffix(payload, ".json") {
		return []byte(payload)
	}
	body, err := os.ReadFile(filepath.Join("testdata", payload))
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func TestParseToolPayloads(t *testing.T) {
	for payload, want := range payloads {
		signals, err := Parse(bodyOf(t, payload))
		var got []string
		if err != nil {
			got = append(got, fault.SentenceOf(err))
		}
		for _, s := range signals {
			state, at := "open", s.Start
			if s.Clear {
				state, at = "clear", s.End
			}
			got = append(got, fmt.Sprintf("%s %s %s %s %s", state, s.Severity, s.Host, at.UTC().Format(time.TimeOnly), s.Title))
		}
		if !strings.HasPrefix(strings.Join(got, "; "), want) {
			t.Errorf("%s: %q, want %q", payload, got, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for payload := range payloads {
		f.Add(bodyOf(f, payload))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		signals, err := Parse(body)
		if err != nil && !fault.Is(err, fault.Invalid) {
			t.Fatal(err)
		}
		for _, s := range signals {
			if s.Title == "" || !utf8.ValidString(s.Title+s.Text+s.Host) || len([]rune(s.Text)) > maxTextRunes {
				t.Errorf("%+v", s)
			}
		}
	})
}
