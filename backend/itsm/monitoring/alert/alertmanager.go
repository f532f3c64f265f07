package alert

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
)

// parseAlertmanager parses version 4 of the Alertmanager webhook, and Grafana's, which has the same format. An alert whose name begins
// with "Datasource" is always a warning, because Grafana's failure to reach a data source is not an outage.
func parseAlertmanager(body []byte) (signals []Signal, err error) {
	var payload struct {
		GroupLabels     map[string]string
		TruncatedAlerts int
		Alerts          []struct {
			Status, GeneratorURL, Fingerprint string
			DashboardURL, PanelURL            string
			Labels, Annotations               map[string]string
			StartsAt, EndsAt                  time.Time
		}
	}
	if err := json.Unmarshal(body, &payload); err != nil {
		return nil, invalidPayload(
			err,
			i18n.T(
				"monitoring.invalidAlertmanager",
				"The alerts are not in Alertmanager's format. Labels must be strings, and times must look like 2026-12-08T09:14:07Z.",
			),
		)
	}
	group := formatLabels(payload.GroupLabels) // the tool's own group key changes whenever its route is edited
	groupName := describeGroup(payload.GroupLabels)
	for _, item := range payload.Alerts {
		labels, annotations := item.Labels, item.Annotations
		s := Signal{
			Series: cmp.Or(item.Fingerprint, formatLabels(labels)), Group: group, Clear: item.Status == "resolved", Start: item.StartsAt,
			Omitted: payload.TruncatedAlerts, Title: cmp.Or(annotations["summary"], labels["alertname"]+" "+labels["instance"]),
			Labels:    labels,
			GroupName: groupName, Text: cmp.Or(annotations["description"], annotations["message"]),
			Presentation: Presentation{Details: labels, Links: []Link{
				{i18n.T("monitoring.runbookLink", "Runbook"), annotations["runbook_url"]},
				{i18n.T("monitoring.dashboardLink", "Dashboard"), cmp.Or(item.PanelURL, item.DashboardURL)},
				{toolLinkLabel, item.GeneratorURL},
			}},
			Host:           parseHost(cmp.Or(labels["host"], labels["hostname"], labels["instance"])),
			Classification: Classification{Severity: severityOf(labels["severity"])},
		}
		if !item.StartsAt.IsZero() {
			s.Occurrence = item.StartsAt.UTC().Format(time.RFC3339Nano)
		}
		if s.Clear {
			s.End = item.EndsAt
		}
		// Grafana cannot reach its data source, which is not an outage
		if name := labels["alertname"]; strings.HasPrefix(name, "Datasource") {
			s.Title, s.Severity = name+" "+labels["rulename"], Warning
		}
		signals = append(signals, s)
	}
	return signals, nil
}

// describeGroup names a group by its labels, as in "DiskAlmostFull (site: BER)".
func describeGroup(labels map[string]string) string {
	var others []string
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		switch name {
		case "alertname":
		case "grafana_folder":
			others = append(others, labels[name])
		default:
			others = append(others, name+": "+labels[name])
		}
	}
	name, scope := labels["alertname"], strings.Join(others, ", ")
	if name == "" || scope == "" {
		return name + scope
	}
	return name + " (" + scope + ")"
}
