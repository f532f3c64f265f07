package alert

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"
)

// readAlertmanager reads version 4 of its webhook, and Grafana's, which has the same shape.
func readAlertmanager(body []byte) (signals []Signal, err error) {
	var call struct {
		GroupLabels     map[string]string
		TruncatedAlerts int
		Alerts          []struct {
			Status, GeneratorURL, Fingerprint string
			Labels, Annotations               map[string]string
			StartsAt, EndsAt                  time.Time
		}
	}
	if err := json.Unmarshal(body, &call); err != nil {
		return nil, unreadable(err, "These alerts are not as Alertmanager writes them: labels are texts, and times as in 2026-12-08T09:14:07Z.")
	}
	group := listed(call.GroupLabels) // the tool's own key changes whenever somebody edits the route
	for _, one := range call.Alerts {
		labels, notes := one.Labels, one.Annotations
		s := Signal{
			Series: cmp.Or(one.Fingerprint, listed(labels)), Group: group, Clear: one.Status == "resolved", Start: one.StartsAt, Unlisted: call.TruncatedAlerts,
			Title: cmp.Or(notes["summary"], labels["alertname"]+" "+labels["instance"]), Labels: labels,
			Text: paragraphs(cmp.Or(notes["description"], notes["message"]), notes["runbook_url"], one.GeneratorURL, listed(labels)),
			Host: hostIn(cmp.Or(labels["host"], labels["hostname"], labels["instance"])), Meaning: Meaning{Severity: severityOf(labels["severity"])},
		}
		if !one.StartsAt.IsZero() {
			s.Occurrence = one.StartsAt.UTC().Format(time.RFC3339Nano)
		}
		if s.Clear {
			s.End = one.EndsAt
		}
		if name := labels["alertname"]; strings.HasPrefix(name, "Datasource") { // Grafana cannot see; that is no outage
			s.Title, s.Severity = name+" "+labels["rulename"], Warning
		}
		signals = append(signals, s)
	}
	return signals, nil
}
