package alert

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Limits of one request. Longer titles and texts are truncated.
const (
	MaxBodyBytes  = 16 << 20
	MaxSignals    = 20_000
	maxTitleRunes = 200
	maxTextRunes  = 4000
)

// Parse parses a JSON or form-encoded request from Alertmanager, Grafana, Uptime Kuma or Zabbix, or in the plain format. It detects the
// format from the content. Errors have the code fault.Invalid.
func Parse(body []byte) ([]Signal, error) {
	if len(body) > MaxBodyBytes {
		return nil, invalidPayload(
			nil, i18n.T("monitoring.requestTooLarge", "A request can be at most 16 MB. Send fewer alerts at a time."),
		)
	}
	signals, err := detectAndParse(bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\ufeff"))))
	if err != nil {
		return nil, err
	}
	if len(signals) > MaxSignals {
		return nil, invalidPayload(
			nil, i18n.T("monitoring.tooManyAlerts", "A request can contain at most 20,000 alerts. Send fewer at a time."),
		)
	}
	for i := range signals {
		s := &signals[i]
		s.Title = cmp.Or(truncate(strings.Join(strings.Fields(s.Title), " "), maxTitleRunes), "Alert")
		s.GroupName = truncate(strings.Join(strings.Fields(s.GroupName), " "), maxTitleRunes)
		s.Host, s.Text = truncate(s.Host, maxTitleRunes), truncate(strings.TrimSpace(s.Text), maxTextRunes)
	}
	return signals, nil
}

// detectAndParse chooses the parser by the body's content: Alertmanager for JSON with "alerts", Uptime Kuma for JSON with "heartbeat",
// and the plain format for any other JSON object or form.
func detectAndParse(body []byte) ([]Signal, error) {
	if bytes.HasPrefix(body, []byte("--")) {
		data, err := kumaFormData(body)
		if err != nil {
			return nil, invalidPayload(
				err, i18n.T("monitoring.multipartAlert", "Send the alert as application/json, not as multipart/form-data."),
			)
		}
		return parseKuma(data)
	}
	fields := map[string]string{}
	if !bytes.HasPrefix(body, []byte("{")) {
		form, err := url.ParseQuery(string(body))
		if err != nil {
			return nil, invalidPayload(
				err,
				i18n.T(
					"monitoring.unknownFormat", "The request is neither a JSON object nor a form. In a form, encode % as %25 and ; as %3B.",
				),
			)
		}
		for name := range form {
			fields[strings.ToLower(name)] = form.Get(name)
		}
		return parsePlain(fields)
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(body, &members); err != nil {
		return nil, invalidPayload(
			err, i18n.T("monitoring.invalidJSON", "The request is not valid JSON: {{.error}}.", "error", err.Error()),
		)
	}
	switch {
	case members["alerts"] != nil:
		return parseAlertmanager(body)
	case members["heartbeat"] != nil:
		return parseKuma(body)
	}
	for name, raw := range members {
		var text string
		if json.Unmarshal(raw, &text) != nil {
			text = string(raw)
		}
		fields[strings.ToLower(name)] = text
	}
	return parsePlain(fields)
}

// invalidPayload returns the fault.Invalid error for an incoming alert that cannot be parsed.
func invalidPayload(err error, message i18n.Text) error {
	return &fault.Fault{Code: fault.Invalid, Op: "alert.Read", Message: message, Err: err}
}

// truncate shortens a text to at most limit runes, ending it with an ellipsis.
func truncate(text string, limit int) string {
	runes := []rune(text) // also replaces invalid UTF-8
	if len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return string(runes)
}

// formatLabels returns one name=value line per label, sorted by name.
func formatLabels(labels map[string]string) string {
	var lines strings.Builder
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		lines.WriteString(name + "=" + labels[name] + "\n")
	}
	return lines.String()
}
