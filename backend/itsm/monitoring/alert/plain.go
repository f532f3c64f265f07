package alert

import (
	"cmp"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// clears says of the words that tools have for a state whether it is the end.
var clears = map[string]bool{
	"": false, "open": false, "firing": false, "problem": false, "down": false,
	"clear": true, "cleared": true, "resolved": true, "recovery": true, "up": true, "ok": true,
}

// readPlain reads Holdfast's own form, which any script can write.
func readPlain(said map[string]string) ([]Signal, error) {
	if _, zabbix := said["event_value"]; zabbix {
		return readZabbix(said)
	}
	state := cmp.Or(said["state"], said["status"])
	ends, known := clears[strings.ToLower(strings.TrimSpace(state))]
	if !known {
		return nil, unreadable(nil, "The state of an alert is open or clear, not "+strconv.Quote(cut(state, titleRunesMax))+".")
	}
	if strings.TrimSpace(said["title"]+said["key"]) == "" {
		return nil, unreadable(nil, "An alert needs a title, as in {\"title\": \"Disk full\", \"asset\": \"db1\"}.")
	}
	host := hostIn(cmp.Or(said["asset"], said["host"]))
	s := Signal{
		Series: cmp.Or(said["key"], said["title"]+"\n"+host), Group: said["group"], Clear: ends,
		Title: cmp.Or(said["title"], said["key"]), Text: said["text"], Host: host, Labels: said, Meaning: Meaning{Severity: severityOf(said["severity"])},
	}
	at, err := timeIn(said["time"])
	if ends {
		s.End = at
	} else {
		s.Start = at
	}
	return []Signal{s}, err
}

func timeIn(text string) (time.Time, error) {
	if seconds, err := strconv.ParseUint(text, 10, 33); err == nil {
		return time.Unix(int64(seconds), 0), nil
	}
	at, err := time.Parse(time.RFC3339, text)
	if err != nil && text != "" {
		return at, unreadable(err, "The time of an alert is written as 2026-12-08T09:14:07Z, or as seconds since 1970.")
	}
	return at, nil
}

// unfilled is what Zabbix sends for a macro that has no value.
var unfilled = regexp.MustCompile(`^(\{[$A-Z][^{}]*\}|\*UNKNOWN\*)$`)

var zabbixSeverities = map[string]string{"0": Info, "1": Info, "4": High, "5": Critical}

// readZabbix reads the parameters that its own webhooks have.
func readZabbix(said map[string]string) ([]Signal, error) {
	maps.DeleteFunc(said, func(_, value string) bool { return unfilled.MatchString(value) })
	if said["event_update_status"] == "1" { // somebody commented there
		return nil, nil
	}
	id := said["event_id"]
	if id == "" {
		return nil, unreadable(nil, "An alert of Zabbix needs event_id, which is {EVENT.ID}. In a test, type any number.")
	}
	return []Signal{{
		Series: id, Occurrence: id, Group: said["trigger_id"], Clear: said["event_value"] == "0", Labels: said,
		Title: cmp.Or(said["event_name"], said["alert_subject"]), Text: said["alert_message"], Host: said["host_name"],
		Meaning: Meaning{Severity: cmp.Or(zabbixSeverities[said["event_nseverity"]], Warning)},
	}}, nil
}
