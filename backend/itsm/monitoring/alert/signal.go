package alert

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Signal is one message of a tool about one thing.
type Signal struct {
	Series     string // what the tool knows the thing by
	Occurrence string // which time that it went wrong; "": the tool does not tell them apart
	Group      string // "": it stands alone
	Clear      bool
	Start, End time.Time // zero: the tool does not say
	Unlisted   int

	Title, Text, Host string
	Labels            map[string]string
	Meaning
}

// Meaning is how grave a signal is, what it is about and whose it is.
type Meaning struct {
	Severity             string
	Service, Asset, Team record.ID
}

// MeaningOf reads a record that has some of MeaningFields.
func MeaningOf(state *record.State) Meaning {
	return Meaning{
		Severity: state.Shown(FieldSeverity).AsText(), Service: state.Shown(FieldService).AsRef(),
		Asset: state.Shown(FieldAsset).AsRef(), Team: state.Shown(trait.FieldTeam).AsRef(),
	}
}

// Or fills from another meaning what this one leaves open.
func (m Meaning) Or(other Meaning) Meaning {
	return Meaning{
		Severity: cmp.Or(m.Severity, other.Severity), Service: cmp.Or(m.Service, other.Service), Asset: cmp.Or(m.Asset, other.Asset), Team: cmp.Or(m.Team, other.Team),
	}
}

// SeriesAt gives the key of its series, which no other origin has.
func (s *Signal) SeriesAt(origin record.ID) record.ID { return uuid.NewSHA1(origin, []byte(s.Series)) }

// GroupAt gives that of its group.
func (s *Signal) GroupAt(origin record.ID) record.ID {
	return uuid.NewSHA1(origin, []byte(cmp.Or(s.Group, s.Series)))
}

// RecordAt gives the id of the alert that it would begin. Two nodes that are told the same come to the same, as far as the tool gives a time.
func (s *Signal) RecordAt(origin record.ID, now time.Time) record.ID {
	return uuid.NewSHA1(s.SeriesAt(origin), []byte(cmp.Or(s.Occurrence, cmp.Or(s.Start, s.End, now).UTC().Format(time.RFC3339Nano))))
}

// Times gives when it began and, if it is a clear, when it ended. A tool's clock that is ahead, or was never set, is not believed.
func (s *Signal) Times(now time.Time) (start, end time.Time) {
	believed := func(at, otherwise time.Time) time.Time {
		if at.After(otherwise) || at.Year() < 2000 {
			return otherwise
		}
		return at
	}
	end = believed(s.End, now)
	return believed(s.Start, end), end
}

var severityWords = map[string]string{
	"critical": Critical, "crit": Critical, "disaster": Critical, "fatal": Critical, "emergency": Critical, "page": Critical,
	"high": High, "error": High, "major": High,
	"info": Info, "information": Info, "informational": Info, "none": Info, "not classified": Info,
}

func severityOf(word string) string {
	return cmp.Or(severityWords[strings.ToLower(strings.TrimSpace(word))], Warning)
}

// hostIn gives the computer of "db1:9100" or of an address with a scheme.
func hostIn(address string) string {
	if !strings.Contains(address, "://") && strings.Count(address, ":") > 1 && !strings.HasPrefix(address, "[") {
		return address // IPv6 without a port
	}
	for _, candidate := range []string{address, "//" + address} {
		if parsed, err := url.Parse(candidate); err == nil && parsed.Hostname() != "" {
			return parsed.Hostname()
		}
	}
	return address
}
