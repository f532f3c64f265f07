package alert

import (
	"cmp"
	"encoding/json"
	"regexp"
	"strconv"
	"time"

	"holdfast/backend/core/i18n"
)

// Uptime Kuma's heartbeat states. Its other states, pending and maintenance, are ignored.
const (
	kumaDown = 0
	kumaUp   = 1
)

// kumaCertificateNotice matches a message about a certificate and captures the monitor's name, its address and the text.
var kumaCertificateNotice = regexp.MustCompile(`^\[(.+?)\]\[(.*?)\] (.+)`)

// parseKuma converts an Uptime Kuma webhook to at most one signal. Down raises a critical alert, up clears it, and other states yield
// none. A message without a heartbeat is a certificate warning or a test.
func parseKuma(body []byte) ([]Signal, error) {
	var payload struct {
		Msg       string
		Heartbeat *struct {
			Status    int
			Time, Msg string
		}
		Monitor struct {
			ID                  int
			Name, URL, Hostname string
		}
	}
	if err := json.Unmarshal(body, &payload); err != nil {
		return nil, invalidPayload(
			err,
			i18n.T(
				"monitoring.invalidKuma", "The request is not in Uptime Kuma's format. In Uptime Kuma, select the preset application/json.",
			),
		)
	}
	if payload.Heartbeat == nil {
		s := Signal{Series: payload.Msg, Title: payload.Msg, Classification: Classification{Severity: Info}} // Kuma's test message
		if found := kumaCertificateNotice.FindStringSubmatch(payload.Msg); found != nil {
			s.Title, s.Group, s.Host, s.Severity = found[1]+": "+found[3], "notice "+found[1], parseHost(found[2]), Warning
			s.Labels = map[string]string{"service": found[1]}
		}
		return []Signal{s}, nil
	}
	beat, monitor := payload.Heartbeat, payload.Monitor
	at, _ := time.Parse(time.DateTime, beat.Time) // Kuma sends UTC without a zone; an unreadable time means now
	s := Signal{
		Series: strconv.Itoa(monitor.ID), Title: monitor.Name + ": " + beat.Msg, Text: payload.Msg,
		Host: parseHost(cmp.Or(monitor.Hostname, monitor.URL)), Labels: map[string]string{"service": monitor.Name},
		Classification: Classification{Severity: Critical},
	}
	switch beat.Status {
	case kumaDown:
		s.Start = at
	case kumaUp:
		s.Clear, s.End = true, at
	default:
		return nil, nil
	}
	return []Signal{s}, nil
}
