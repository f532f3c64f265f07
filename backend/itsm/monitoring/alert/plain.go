package alert

import (
	"cmp"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"time"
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
		return nil, invalidPayload(nil, "The state of an alert is open or clear, not "+strconv.Quote(truncate(state, maxTitleRunes))+".")
	}
	if strings.TrimSpace(fields["title"]+fields["key"]) == "" {
		return nil, invalidPayload(nil, "An alert needs a title, as in {\"title\": \"Disk full\", \"asset\": \"db1\"}.")
	}
	host := parseHost(cmp.Or(fields["asset"], fields["host"]))
	s := Signal{
		Series: cmp.Or(fields["key"], fields["title"]+"\n"+host), Group: fields["group"], Clear: ends,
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
		return at, invalidPayload(err, "The time of an alert is written as 2026-12-08T09:14:07Z, or as seconds since 1970.")
	}
	return at, nil
}

// unexpandedMacro matches what Zabbix sends for a macro without a value.
var unexpandedMacro = regexp.MustCompile(`^(\{[$A-Z][^{}]*\}|\*UNKNOWN\*)$`)

var zabbixSeverities = map[string]string{"0": Info, "1": Info, "4": High, "5": Critical}

// parseZabbix parses the standard parameters of a Zabbix webhook.
func parseZabbix(fields map[string]string) ([]Signal, error) {
	maps.DeleteFunc(fields, func(_, value string) bool { return unexpandedMacro.MatchString(value) })
	if fields["event_update_status"] == "1" { // only a comment was added in Zabbix
		return nil, nil
	}
	id := fields["event_id"]
	if id == "" {
		return nil, invalidPayload(nil, "An alert of Zabbix needs event_id, which is {EVENT.ID}. In a test, type any number.")
	}
	return []Signal{{
		Series: id, Occurrence: id, Group: fields["trigger_id"], Clear: fields["event_value"] == "0", Labels: fields,
		Title: cmp.Or(fields["event_name"], fields["alert_subject"]), Text: fields["alert_message"], Host: fields["host_name"],
		Classification: Classification{Severity: cmp.Or(zabbixSeverities[fields["event_nseverity"]], Warning)},
	}}, nil
}
