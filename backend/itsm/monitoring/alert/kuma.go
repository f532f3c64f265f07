package alert

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"mime/multipart"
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

// kumaDomainNotice matches a message about a domain's registration and captures the domain.
var kumaDomainNotice = regexp.MustCompile(`^Domain name (\S+) will expire in -?\d+ days?`)

// parseKuma converts an Uptime Kuma webhook to at most one signal. Down raises a critical alert, up clears it, and other states yield
// none. A message without a heartbeat is a notice.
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
			// Interval is in seconds, and ResendInterval in failed checks.
			Interval, ResendInterval float64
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
		return []Signal{kumaNotice(payload.Msg)}, nil
	}
	beat, monitor := payload.Heartbeat, payload.Monitor
	at, _ := time.Parse(time.DateTime, beat.Time) // Kuma sends UTC without a zone; an unreadable time means now
	link := Link{i18n.T("monitoring.monitoredLink", "Open {{.host}}", "host", parseHost(monitor.URL)), monitor.URL}
	s := Signal{
		Series: strconv.Itoa(monitor.ID), Title: monitor.Name + ": " + beat.Msg, Text: beat.Msg,
		Timeout:      kumaTimeout(monitor.Interval * monitor.ResendInterval),
		Presentation: Presentation{IsPlainText: true, Links: []Link{link}},
		Host:         parseHost(cmp.Or(monitor.Hostname, monitor.URL)), Labels: map[string]string{"service": monitor.Name},
		Classification: Classification{Severity: Critical},
	}
	switch beat.Status {
	case kumaDown:
		s.Start = at
		if s.Timeout == 0 {
			s.Advice = i18n.T(
				"monitoring.kumaWithoutResend",
				"Uptime Kuma does not report a recovery that happens during maintenance. To let Holdfast notice it, set “Resend Notification if Down X times consecutively” for this monitor.",
			)
		}
	case kumaUp:
		s.Clear, s.End = true, at
	default:
		return nil, nil
	}
	return []Signal{s}, nil
}

// kumaNotice converts a message without a heartbeat: a warning that a certificate or a domain expires, or else Kuma's test message.
func kumaNotice(message string) Signal {
	s := Signal{Series: message, Title: message, Classification: Classification{Severity: Warning}}
	if found := kumaCertificateNotice.FindStringSubmatch(message); found != nil {
		s.Title, s.Group, s.Host = found[1]+": "+found[3], "notice "+found[1], parseHost(found[2])
		s.Labels = map[string]string{"service": found[1]}
	} else if found := kumaDomainNotice.FindStringSubmatch(message); found != nil {
		s.Group, s.Host = "domain "+found[1], found[1]
	} else {
		s.Severity = Info
	}
	return s
}

// kumaTimeout returns the timeout of an alert that Kuma repeats at the given interval, or zero if it does not. Kuma never retries a
// webhook and sends no Up after maintenance, so only the missing repeats show that such a fault is over. Two in a row may be lost.
func kumaTimeout(repeatSeconds float64) time.Duration {
	const repeats, minTimeout, maxRepeatSeconds = 3.5, 5 * time.Minute, 30 * 24 * 3600
	if repeatSeconds <= 0 || repeatSeconds > maxRepeatSeconds {
		return 0
	}
	return max(time.Duration(repeats*repeatSeconds)*time.Second, minTimeout).Round(time.Minute)
}

// kumaFormData returns the JSON of a webhook that uses Kuma's preset multipart/form-data. The body's first line gives the boundary.
func kumaFormData(body []byte) ([]byte, error) {
	boundary, _, _ := bytes.Cut(bytes.TrimPrefix(body, []byte("--")), []byte("\r\n"))
	parts := multipart.NewReader(bytes.NewReader(body), string(boundary))
	for {
		part, err := parts.NextPart()
		if err != nil {
			return nil, err
		}
		if part.FormName() == "data" {
			return io.ReadAll(part)
		}
	}
}
