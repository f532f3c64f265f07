package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm"
	"holdfast/backend/service/sla"
)

// Units of a target on the command line.
const (
	unitOpen        = "open"
	unitWorkingDays = "working-days"
)

// slaCommand builds "holdfast sla", which groups the SLA commands.
func (e *environment) slaCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "sla", Short: "Reckon service levels", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(e.explainCommand())
	return c
}

// explainFlags holds the flags of "sla explain".
type explainFlags struct {
	config, calendar, start, target, unit string
	pauses                                []string
}

// explainCommand builds "holdfast sla explain", which computes an SLA due date from a calendar and needs no data folder.
func (e *environment) explainCommand() *cobra.Command {
	var flags explainFlags
	c := &cobra.Command{
		Use:   "explain --config DIR --calendar NAME --start TIME --target 4h",
		Short: "Say when a target is due by a calendar, and why; needs no data folder",
		Long: "Says when a target is due by a calendar, and why.\n" +
			"The first line is the due instant in the calendar's zone; it is \"paused\" while a pause goes on.\n" +
			"Times are written 2026-03-10T10:00, in the calendar's zone, or with an offset: 2026-03-10T10:00+01:00.",
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			for _, name := range []string{"config", "calendar", "start", "target"} {
				if value, err := c.Flags().GetString(name); err != nil || value == "" {
					return usageError{fmt.Errorf("sla explain needs --%s", name)}
				}
			}
			return e.explain(c.Context(), flags)
		},
	}
	c.Flags().StringVar(&flags.config, "config", "", "the folder with the configuration's files, or a data folder of Holdfast")
	c.Flags().StringVar(&flags.calendar, "calendar", "", "the calendar: the name of its file without .yaml, or its label")
	c.Flags().StringVar(&flags.start, "start", "", "when the clock starts")
	c.Flags().
		StringVar(
			&flags.target, "target", "",
			"how long it may take: 4h, 30m, 1h30m, 2d; or as service levels say it: \"1 working day, end of day\"",
		)
	c.Flags().StringVar(
		&flags.unit, "target-unit", "", "what the target counts: open (hours of open time, a day being 24 of them) or working-days",
	)
	c.Flags().StringArrayVar(
		&flags.pauses, "pause", nil, "FROM/TO, a time in which the clock stands still; may be given several times; without TO it goes on",
	)
	return c
}

// explain computes the due date for the flags' calendar, start, target and pauses, and prints it with how it was reached.
func (e *environment) explain(ctx context.Context, flags explainFlags) error {
	target, err := parseTarget(flags.target, flags.unit)
	if err != nil {
		return usageError{err}
	}
	folder, err := itsm.ConfigSchema().ReadFolder(ctx, flags.config)
	if err != nil {
		return err
	}
	calendar, err := folder.Tree.CalendarNamed(flags.calendar)
	if err != nil {
		return err
	}
	times := timeParser{zone: calendar.Zone()}
	start := times.parse(flags.start)
	pauses := times.parsePauses(flags.pauses)
	if times.err != nil {
		return usageError{times.err}
	}
	deadline, err := sla.Due(calendar, start, target, pauses)
	if err != nil {
		return err
	}
	deadline.Explanation.Policy = folder.Version
	return e.print(newExplanationJSON(deadline, calendar, times.warnings), func(w io.Writer) {
		if deadline.Paused {
			fmt.Fprintln(w, "paused")
		} else {
			fmt.Fprintln(w, deadline.Due.Format(time.RFC3339))
		}
		for _, warning := range times.warnings {
			fmt.Fprintln(w, warning)
		}
		fmt.Fprintln(w, deadline.Explanation)
	})
}

// timeParser parses times in a zone. It keeps the first error, and collects warnings about ambiguous times.
type timeParser struct {
	zone     *time.Location
	warnings []string
	err      error
}

// parse returns the instant for a text, recording the first error and any new warning in the parser.
func (p *timeParser) parse(text string) time.Time {
	at, warning, err := sla.ParseInstant(text, p.zone)
	if err != nil && p.err == nil {
		p.err = errors.New(fault.SentenceOf(err))
	}
	if !warning.IsZero() && !slices.Contains(p.warnings, warning.String()) {
		p.warnings = append(p.warnings, warning.String())
	}
	return at
}

// parsePauses parses pauses of the form FROM/TO, where an empty TO means still paused. It records an error for one without a slash or
// that ends before it starts.
func (p *timeParser) parsePauses(texts []string) []sla.Span {
	var pauses []sla.Span
	for _, text := range texts {
		from, to, cut := strings.Cut(text, "/")
		pause := sla.Span{From: p.parse(from)}
		if to != "" {
			pause.To = p.parse(to)
		}
		if p.err == nil && (!cut || (to != "" && pause.To.Before(pause.From))) {
			p.err = fmt.Errorf("%q is not a pause: write FROM/TO, and end it after it begins", text)
		}
		pauses = append(pauses, pause)
	}
	return pauses
}

// parseTarget parses an SLA target: a duration in business hours, a number of days, or the syntax of the SLA configuration. It never
// guesses whether days are working days or 24 business hours.
func parseTarget(text, unit string) (sla.Target, error) {
	if unit != "" && unit != unitOpen && unit != unitWorkingDays {
		return sla.Target{}, fmt.Errorf("there is no --target-unit %q; it is %s or %s", unit, unitOpen, unitWorkingDays)
	}
	if target, err := sla.ParseTarget(text); err == nil {
		if days := target.Unit == sla.WorkingDays || target.Unit == sla.WorkingDayEnds; unit != "" && days != (unit == unitWorkingDays) {
			return sla.Target{}, fmt.Errorf("the target %q does not count in --target-unit %s", text, unit)
		}
		return target, nil
	}
	days, counted := parseDays(text)
	switch {
	case unit == unitWorkingDays && counted:
		return sla.Target{Amount: days, Unit: sla.WorkingDays}, nil
	case unit == unitWorkingDays:
		return sla.Target{}, fmt.Errorf("%q is not a number of working days like 2d", text)
	case unit == unitOpen && counted && hasDayUnit(text):
		return sla.Target{Amount: days * 24, Unit: sla.Hours}, nil
	case counted && hasDayUnit(text):
		return sla.Target{}, fmt.Errorf(
			"%q may mean working days or 24 open hours each: say --target-unit %s or --target-unit %s", text, unitWorkingDays, unitOpen,
		)
	case counted:
		return sla.Target{}, fmt.Errorf("the target %q has no unit; write %sh for hours or %sm for minutes", text, text, text)
	}
	length, err := time.ParseDuration(text)
	switch {
	case err != nil || length <= 0:
		return sla.Target{}, fmt.Errorf("%q is not a target like 4h, 30m or 2d", text)
	case length%time.Minute != 0:
		return sla.Target{}, fmt.Errorf("the target %q is not a whole number of minutes", text)
	case length%time.Hour == 0:
		return sla.Target{Amount: int(length / time.Hour), Unit: sla.Hours}, nil
	}
	return sla.Target{Amount: int(length / time.Minute), Unit: sla.Minutes}, nil
}

// parseDays parses "2d", "2 days" or "2".
func parseDays(text string) (days int, ok bool) {
	const daysMax = 4000
	number := text
	for _, unit := range []string{" days", " day", "d"} {
		number = strings.TrimSuffix(number, unit)
	}
	days, err := strconv.Atoi(number)
	return days, err == nil && days > 0 && days <= daysMax
}

// hasDayUnit reports whether an SLA target such as "2d" is given in days, judging only by the letter d.
func hasDayUnit(text string) bool { return strings.Contains(text, "d") }

// explanationJSON is the JSON output of "sla explain".
type explanationJSON struct {
	Due      *time.Time   `json:"due"` // null while the clock is paused
	Paused   bool         `json:"paused"`
	Start    time.Time    `json:"start"`
	Target   string       `json:"target"`
	Calendar calendarJSON `json:"calendar"`
	Version  string       `json:"version"`
	Windows  []spanJSON   `json:"windows"`
	Omitted  int          `json:"omittedWindows"`
	Skipped  []dayJSON    `json:"skipped"`
	Pauses   []spanJSON   `json:"pauses"`
	Notes    []string     `json:"notes"`
}

type calendarJSON struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Zone  string `json:"zone"`
}

type spanJSON struct {
	From        time.Time  `json:"from"`
	To          *time.Time `json:"to"` // null if it has not ended
	OpenSeconds int64      `json:"openSeconds"`
}

type dayJSON struct {
	Date string `json:"date"`
	Name string `json:"name"`
	Open bool   `json:"open"` // open, but with special hours
}

// newExplanationJSON converts a deadline and its explanation to the JSON output, with times in the calendar's zone and warnings as
// notes.
func newExplanationJSON(d sla.Deadline, calendar *sla.Calendar, warnings []string) explanationJSON {
	explanation, zone := d.Explanation, calendar.Zone()
	view := explanationJSON{
		Paused: d.Paused, Start: explanation.Start, Target: explanation.Target.String(), Version: explanation.Policy,
		Omitted:  explanation.Omitted,
		Calendar: calendarJSON{calendar.Key(), calendar.Label(), zone.String()},
		Windows:  []spanJSON{}, Skipped: []dayJSON{}, Pauses: []spanJSON{}, Notes: append([]string{}, warnings...),
	}
	if !d.Paused {
		view.Due = &d.Due
	}
	span := func(s sla.Span, open time.Duration) spanJSON {
		shown := spanJSON{From: s.From.In(zone), OpenSeconds: int64(open / time.Second)}
		if !s.To.IsZero() {
			to := s.To.In(zone)
			shown.To = &to
		}
		return shown
	}
	for _, used := range explanation.Used {
		view.Windows = append(view.Windows, span(used, calendar.OpenBetween(used.From, used.To)))
	}
	for _, day := range explanation.Skipped {
		view.Skipped = append(view.Skipped, dayJSON{day.Date.String(), day.Name, day.Open})
	}
	for _, pause := range explanation.Pauses {
		view.Pauses = append(view.Pauses, span(pause.Span, pause.Open))
	}
	return view
}
