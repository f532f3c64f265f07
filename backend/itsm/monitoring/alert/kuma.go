package alert

import (
	"cmp"
	"encoding/json"
	"regexp"
	"strconv"
	"time"
)

// Uptime Kuma's states; it also has pending and maintenance, which are no news.
const (
	kumaDown = 0
	kumaUp   = 1
)

// kumaNotice is a message about a monitor's certificate: its name, its address, and the news.
var kumaNotice = regexp.MustCompile(`^\[(.+?)\]\[(.*?)\] (.+)`)

func readKuma(body []byte) ([]Signal, error) {
	var call struct {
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
	if err := json.Unmarshal(body, &call); err != nil {
		return nil, unreadable(err, "This is not as Uptime Kuma writes it. Choose its preset application/json.")
	}
	if call.Heartbeat == nil {
		s := Signal{Series: call.Msg, Title: call.Msg, Meaning: Meaning{Severity: Info}} // its test
		if found := kumaNotice.FindStringSubmatch(call.Msg); found != nil {
			s.Title, s.Group, s.Host, s.Severity = found[1]+": "+found[3], "notice "+found[1], hostIn(found[2]), Warning
			s.Labels = map[string]string{"service": found[1]}
		}
		return []Signal{s}, nil
	}
	beat, monitor := call.Heartbeat, call.Monitor
	at, _ := time.Parse(time.DateTime, beat.Time) // in UTC, which it does not say; any other is now
	s := Signal{
		Series: strconv.Itoa(monitor.ID), Title: monitor.Name + ": " + beat.Msg, Text: call.Msg, Host: hostIn(cmp.Or(monitor.Hostname, monitor.URL)),
		Labels: map[string]string{"service": monitor.Name}, Meaning: Meaning{Severity: Critical},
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
