package alert

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
)

// isClearState maps the state words of various tools to whether they clear the alert.
var isClearState = map[string]bool{
	"": false, "open": false, "firing": false, "problem": false, "down": false,
	"clear": true, "cleared": true, "resolved": true, "recovery": true, "up": true, "ok": true,
}

// parsePlain parses Holdfast's own simple format, which any script can send. It also recognises Zabbix.
func parsePlain(fields map[string]string) ([]Signal, error) {
	if _, zabbix := fields["event_value"]; zabbix {
		return parseZabbix(fields)
	}
	state := cmp.Or(fields["state"], fields["status"])
	ends, known := isClearState[strings.ToLower(strings.TrimSpace(state))]
	if !known {
		return nil, invalidPayload(
			nil,
			i18n.T(
				"monitoring.invalidState", "The state of an alert must be open or clear, not {{.state}}.", "state",
				strconv.Quote(truncate(state, maxTitleRunes)),
			),
		)
	}
	if strings.TrimSpace(fields["title"]+fields["key"]) == "" {
		return nil, invalidPayload(
			nil,
			i18n.T(
				"monitoring.titleMissing", "An alert needs a title, as in {{.example}}.", "example",
				`{"title": "Disk full", "asset": "db1"}`,
			),
		)
	}
	host := parseHost(cmp.Or(fields["asset"], fields["host"]))
	s := Signal{
		Series: cmp.Or(fields["key"], fields["title"]+"\n"+host), Group: fields["group"], GroupName: fields["group"], Clear: ends,
		Title: cmp.Or(fields["title"], fields["key"]), Text: fields["text"], Host: host, Labels: fields,
		Classification: Classification{Severity: severityOf(fields["severity"])},
	}
	at, err := parseTime(fields["time"])
	if ends {
		s.End = at
	} else {
		s.Start = at
	}
	return []Signal{s}, err
}

// parseTime parses RFC 3339 or Unix seconds. An empty text yields the zero time.
func parseTime(text string) (time.Time, error) {
	if seconds, err := strconv.ParseUint(text, 10, 33); err == nil {
		return time.Unix(int64(seconds), 0), nil
	}
	at, err := time.Parse(time.RFC3339, text)
	if err != nil && text != "" {
		return at, invalidPayload(
			err, i18n.T("monitoring.invalidTime", "The time of an alert must look like 2026-12-08T09:14:07Z, or be in seconds since 1970."),
		)
	}
	return at, nil
}
