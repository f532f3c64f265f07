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
)

// Bounds of one call. Longer texts are cut.
const (
	BytesMax      = 16 << 20
	SignalsMax    = 20_000
	titleRunesMax = 200
	textRunesMax  = 4000
)

// Read understands a call of Alertmanager, Grafana, Uptime Kuma or Zabbix, or the plain form, by what it holds: JSON, or the fields of a web form. Faults:
// fault.Invalid.
func Read(body []byte) ([]Signal, error) {
	if len(body) > BytesMax {
		return nil, unreadable(nil, "A call has at most 16 MB. Send fewer alerts at a time.")
	}
	signals, err := byShape(bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\ufeff"))))
	if err != nil {
		return nil, err
	}
	if len(signals) > SignalsMax {
		return nil, unreadable(nil, "A call has at most 20,000 alerts. Send fewer at a time.")
	}
	for i := range signals {
		s := &signals[i]
		s.Title = cmp.Or(cut(strings.Join(strings.Fields(s.Title), " "), titleRunesMax), "Alert")
		s.Host, s.Text = cut(s.Host, titleRunesMax), cut(strings.TrimSpace(s.Text), textRunesMax)
	}
	return signals, nil
}

func byShape(body []byte) ([]Signal, error) {
	said := map[string]string{}
	if !bytes.HasPrefix(body, []byte("{")) {
		form, err := url.ParseQuery(string(body))
		if err != nil {
			return nil, unreadable(err, "This is neither a JSON object nor a form. Write % and ; in a form as %25 and %3B.")
		}
		for name := range form {
			said[strings.ToLower(name)] = form.Get(name)
		}
		return readPlain(said)
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(body, &members); err != nil {
		return nil, unreadable(err, "This is no valid JSON: "+err.Error()+".")
	}
	switch {
	case members["alerts"] != nil:
		return readAlertmanager(body)
	case members["heartbeat"] != nil:
		return readKuma(body)
	}
	for name, raw := range members {
		var text string
		if json.Unmarshal(raw, &text) != nil {
			text = string(raw)
		}
		said[strings.ToLower(name)] = text
	}
	return readPlain(said)
}

func unreadable(err error, sentence string) error {
	return &fault.Fault{Code: fault.Invalid, Op: "alert.Read", Sentence: sentence, Err: err}
}

func cut(text string, most int) string {
	runes := []rune(text) // which also replaces what is no UTF-8
	if len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return string(runes)
}

// listed gives labels as lines, in a steady order.
func listed(labels map[string]string) string {
	var lines strings.Builder
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		lines.WriteString(name + "=" + labels[name] + "\n")
	}
	return lines.String()
}

func paragraphs(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), "\n\n")
}
