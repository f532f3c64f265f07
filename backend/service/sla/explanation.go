package sla

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
)

// maxUsedSpans limits the spans that an explanation lists.
const maxUsedSpans = 40

// Explanation records how a due time was computed.
type Explanation struct {
	Policy   string // the policy and its version, set by the caller that chose it
	Target   Target
	Calendar string
	// CalendarLabel is shown instead of the key in Calendar, unless it is empty.
	CalendarLabel string
	Zone          string
	Start         time.Time
	Used          []Span    // the open time that counted, in order; at most maxUsedSpans
	Omitted       int       // the number of further spans
	Skipped       []Skipped // dates that differed from the weekly hours
	Pauses        []PausedTime
	// FixedDue is a manually set due time that replaces the computed one, and FixedReason its reason. It is zero if there is none.
	FixedDue    time.Time
	FixedReason string

	hours *Calendar
}

// PausedTime is one pause and the open time that it excluded.
type PausedTime struct {
	Span Span
	Open time.Duration // for an ongoing pause, the time so far, or zero if the current time is unknown
}

// addUsed lists a non-empty span of open time that counted. Beyond maxUsedSpans it only counts them.
func (e *Explanation) addUsed(s Span) {
	if !s.From.Before(s.To) {
		return
	}
	if len(e.Used) >= maxUsedSpans {
		e.Omitted++
		return
	}
	e.Used = append(e.Used, s)
}

// addSkipped lists a holiday or other date with exceptional hours, unless it repeats the last one.
func (e *Explanation) addSkipped(s Skipped) {
	if n := len(e.Skipped); n == 0 || e.Skipped[n-1] != s {
		e.Skipped = append(e.Skipped, s)
	}
}

// close completes the explanation for a due time: it drops the exceptional dates after end, and lists the pauses that began before it
// with the open time that they cover.
func (e *Explanation) close(c *Calendar, end time.Time, pauses []Span) {
	lastDay := DateOf(end.In(c.Zone()))
	for len(e.Skipped) > 0 && lastDay.Before(e.Skipped[len(e.Skipped)-1].Date) {
		e.Skipped = e.Skipped[:len(e.Skipped)-1]
	}
	for _, p := range pauses {
		if !p.From.Before(end) {
			break
		}
		e.Pauses = append(e.Pauses, PausedTime{p, c.OpenBetween(p.From, p.To)})
	}
}

// measurePauses sets, for each pause of an SLA clock that is still ongoing at end, how much business time it has covered by then. If the
// clock has stopped, it also ends those pauses at end.
func (e *Explanation) measurePauses(c *Calendar, end time.Time, stopped bool) {
	for i := range e.Pauses {
		if p := &e.Pauses[i]; p.Span.To.IsZero() || p.Span.To.After(end) {
			p.Open = c.OpenBetween(p.Span.From, end)
			if stopped {
				p.Span.To = end
			}
		}
	}
}

// String returns Text in English.
func (e Explanation) String() string { return e.Text().String() }

// Text formats the explanation in a few lines, with times in the calendar's zone.
func (e Explanation) Text() i18n.Text {
	when := func(at time.Time) i18n.Text { return withWeekday(at.In(e.Start.Location())) }
	var lines []i18n.Text
	add := func(line i18n.Text) { lines = append(lines, line) }
	if !e.FixedDue.IsZero() {
		reason := strings.Join(strings.Fields(e.FixedReason), " ")
		add(i18n.T("sla.explainManual", "Due time set manually: {{.due}}. {{.reason}}", "due", when(e.FixedDue), "reason", reason))
	}
	add(i18n.T(
		"sla.explainTarget", "{{.target}} from {{.start}}, calendar {{.calendar}} ({{.zone}}).",
		"target", e.Target.Text(), "start", when(e.Start), "calendar", i18n.Term(cmp.Or(e.CalendarLabel, e.Calendar)), "zone", e.Zone,
	))
	for _, s := range e.Used {
		add(i18n.T("sla.explainCounted", "Counted: {{.from}} to {{.to}}.", "from", when(s.From), "to", when(s.To)))
	}
	if e.Omitted > 0 {
		add(i18n.N("sla.explainOmitted", e.Omitted, "Counted: {{.count}} more period.", "Counted: {{.count}} more periods."))
	}
	for _, s := range e.Skipped {
		date := i18n.Date(s.Date.at(12*60*60, time.UTC))
		add(i18n.T("sla.explainSpecialDay", "Special day: {{.date}}, {{.name}}.", "date", date, "name", s.Text()))
	}
	for _, p := range e.Pauses {
		from := when(p.Span.From)
		switch {
		case !p.Span.To.IsZero():
			add(i18n.T(
				"sla.explainPaused", "Paused: {{.from}} to {{.to}}, {{.duration}} of business time.",
				"from", from, "to", when(p.Span.To), "duration", p.Open,
			))
		case p.Open == 0:
			add(i18n.T("sla.explainPausedSince", "Paused since {{.from}}.", "from", from))
		default:
			add(i18n.T(
				"sla.explainPausedOngoing", "Paused since {{.from}}, {{.duration}} of business time so far.", "from", from, "duration",
				p.Open,
			))
		}
	}
	if at := strings.LastIndex(e.Policy, " ("); at > 0 {
		add(i18n.T(
			"sla.explainPolicyVersion", "Policy: {{.policy}} (version {{.version}}).",
			"policy", i18n.Term(e.Policy[:at]), "version", strings.Trim(e.Policy[at:], " ()"),
		))
	} else if e.Policy != "" {
		add(i18n.T("sla.explainPolicy", "Policy: {{.policy}}.", "policy", e.Policy))
	}
	return i18n.Join("\n", lines...)
}

// Text returns the day's name, translated if the calendar gives it none.
func (s Skipped) Text() i18n.Text {
	switch s.Name {
	case unnamedClosedDay:
		return i18n.T("sla.dayClosed", "closed")
	case unnamedOpenDay:
		return i18n.T("sla.dayOtherHours", "other hours")
	}
	return i18n.Verbatim(s.Name)
}

// withWeekday returns a time with its weekday, which explains most gaps in business hours.
func withWeekday(at time.Time) i18n.Text {
	switch at.Weekday() {
	case time.Monday:
		return i18n.T("sla.monday", "Mon {{.time}}", "time", at)
	case time.Tuesday:
		return i18n.T("sla.tuesday", "Tue {{.time}}", "time", at)
	case time.Wednesday:
		return i18n.T("sla.wednesday", "Wed {{.time}}", "time", at)
	case time.Thursday:
		return i18n.T("sla.thursday", "Thu {{.time}}", "time", at)
	case time.Friday:
		return i18n.T("sla.friday", "Fri {{.time}}", "time", at)
	case time.Saturday:
		return i18n.T("sla.saturday", "Sat {{.time}}", "time", at)
	default:
		return i18n.T("sla.sunday", "Sun {{.time}}", "time", at)
	}
}
