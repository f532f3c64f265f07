package alert

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Signal is one message from a monitoring tool that raises or clears an alert.
type Signal struct {
	Series     string // the tool's identifier for the monitored condition
	Occurrence string // identifies one occurrence of the fault; empty if the tool does not distinguish them
	Group      string // empty if the signal is not part of a group
	GroupName  string // the group in words; empty if the tool has only an identifier
	Clear      bool
	Start, End time.Time // zero if the tool does not provide them
	Omitted    int
	// Timeout is the time without a repeat after which the alert counts as cleared. It is zero unless the tool promises repeats.
	Timeout time.Duration

	Title, Text, Host string
	Labels            map[string]string
	Tags              map[string][]string // labels that can have several values, by lower-case name
	Classification
	Presentation
}

// Presentation holds what an alert's description shows besides the signal's text.
type Presentation struct {
	IsPlainText bool // the text is not Markdown
	Links       []Link
	Details     map[string]string // the labels that are worth reading
	Advice      i18n.Text
}

// Link is a page about an alert. Address may be empty or invalid, and the link is then left out.
type Link struct {
	Label   i18n.Text
	Address string
}

// Classification is a signal's severity, the affected service and asset, and the responsible team.
type Classification struct {
	Severity             string
	Service, Asset, Team record.ID
}

// ClassificationOf reads a record that has some of ClassificationFields.
func ClassificationOf(state *record.State) Classification {
	return Classification{
		Severity: state.Shown(FieldSeverity).AsText(), Service: state.Shown(FieldService).AsRef(),
		Asset: state.Shown(FieldAsset).AsRef(), Team: state.Shown(trait.FieldTeam).AsRef(),
	}
}

// Or returns the classification with its empty attributes filled from other.
func (c Classification) Or(other Classification) Classification {
	return Classification{
		Severity: cmp.Or(c.Severity, other.Severity), Service: cmp.Or(c.Service, other.Service), Asset: cmp.Or(c.Asset, other.Asset),
		Team: cmp.Or(c.Team, other.Team),
	}
}

// SeriesID returns an id that is the same for all signals about one monitored condition from one origin, which is an alert source or a
// check.
func (s *Signal) SeriesID(origin record.ID) record.ID { return uuid.NewSHA1(origin, []byte(s.Series)) }

// GroupID returns an id shared by the signals whose alerts belong in one incident: those from the same origin (an alert source or a
// check) with the same Group or, without one, about the same monitored condition.
func (s *Signal) GroupID(origin record.ID) record.ID {
	return uuid.NewSHA1(origin, []byte(cmp.Or(s.Group, s.Series)))
}

// AlertID returns the id of the alert that the signal would create. origin is the alert source or check that sent it. Two nodes compute
// the same id if the signal has a time or the monitoring tool's own event id (Occurrence); otherwise the id depends on now.
func (s *Signal) AlertID(origin record.ID, now time.Time) record.ID {
	return uuid.NewSHA1(s.SeriesID(origin), []byte(cmp.Or(s.Occurrence, cmp.Or(s.Start, s.End, now).UTC().Format(time.RFC3339Nano))))
}

// Times returns when the fault began and ended. A missing end means now, and a missing start means the end. The same goes for times from
// a wrong clock: those before the year 2000, an end in the future, and a start after the end.
func (s *Signal) Times(now time.Time) (start, end time.Time) {
	plausible := func(at, otherwise time.Time) time.Time {
		if at.After(otherwise) || at.Year() < 2000 {
			return otherwise
		}
		return at
	}
	end = plausible(s.End, now)
	return plausible(s.Start, end), end
}

var severityWords = map[string]string{
	"critical": Critical, "crit": Critical, "disaster": Critical, "fatal": Critical, "emergency": Critical, "page": Critical,
	"high": High, "error": High, "major": High,
	"info": Info, "information": Info, "informational": Info, "none": Info, "not classified": Info,
}

// severityOf maps a monitoring tool's severity word to one of Severities. An unknown word means Warning.
func severityOf(word string) string {
	return cmp.Or(severityWords[strings.ToLower(strings.TrimSpace(word))], Warning)
}

// parseHost returns the host name of an address such as "db1:9100" or a URL.
func parseHost(address string) string {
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

var toolLinkLabel = i18n.T("monitoring.toolLink", "Open in the monitoring tool")
