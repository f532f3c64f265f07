package command

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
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
		Use: "sla", Short: e.text(i18n.T("command.slaShort", "Calculate SLA due dates")), Args: noArgs,
		RunE: showHelp,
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
		Short: e.text(i18n.T("command.explainShort", "Calculate and explain the due date of an SLA target (needs no data folder)")),
		Long: e.text(i18n.T(
			"command.explainLong",
			"Calculate the due date of an SLA target from a calendar, and explain the result.\nThe first line is the due date in the calendar's time zone, or \"paused\" during a pause.\nEnter times as 2026-03-10T10:00 in the calendar's time zone, or with an offset: 2026-03-10T10:00+01:00.",
		)),
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			for _, name := range []string{"config", "calendar", "start", "target"} {
				if value, err := c.Flags().GetString(name); err != nil || value == "" {
					return usageError{i18n.T("command.flagRequired", "--{{.flag}} is required.", "flag", name)}
				}
			}
			return e.explain(c.Context(), flags)
		},
	}
	e.stringFlag(c, &flags.config, "config", i18n.T(
		"command.explainConfigFlag", "folder with the configuration files, or a Holdfast data folder",
	))
	e.stringFlag(c, &flags.calendar, "calendar", i18n.T(
		"command.explainCalendarFlag", "calendar: its file name without .yaml, or its label",
	))
	e.stringFlag(c, &flags.start, "start", i18n.T("command.explainStartFlag", "time at which the SLA starts"))
	e.stringFlag(c, &flags.target, "target", i18n.T(
		"command.explainTargetFlag", "SLA target, such as 4h, 30m, 1h30m or 2d, or as in an SLA policy: \"1 working day, end of day\"",
	))
	e.stringFlag(c, &flags.unit, "target-unit", i18n.T(
		"command.explainUnitFlag", "unit of the target: open (business hours, where a day is 24 of them) or working-days",
	))
	c.Flags().StringArrayVar(
		&flags.pauses, "pause", nil,
		e.text(i18n.T(
			"command.explainPauseFlag", "period in which the SLA is paused, as FROM/TO; omit TO for an ongoing pause; can be repeated",
		)),
	)
	return c
}

// explain computes the due date for the flags' calendar, start, target and pauses, and prints it with how it was reached.
func (e *environment) explain(ctx context.Context, flags explainFlags) error {
	target, err := parseTarget(flags.target, flags.unit)
	if err != nil {
		return err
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
		return times.err
	}
	deadline, err := sla.Due(calendar, start, target, pauses)
	if err != nil {
		return err
	}
	deadline.Explanation.Policy = folder.Version
	return e.print(newExplanationJSON(deadline, calendar, times.warnings), func(w printer) {
		if deadline.Paused {
			fmt.Fprintln(w, "paused")
		} else {
			fmt.Fprintln(w, deadline.Due.Format(time.RFC3339))
		}
		for _, warning := range times.warnings {
			w.println(warning)
		}
		explanation := deadline.Explanation
		explanation.Policy = "" // the target comes from a flag, so there is no policy to name
		w.println(explanation.Text())
		if folder.Version != "" {
			w.println(i18n.T("command.configurationVersion", "Configuration version: {{.version}}.", "version", folder.Version))
		}
	})
}

// timeParser parses times in a zone. It keeps the first error, and collects warnings about ambiguous times.
type timeParser struct {
	zone     *time.Location
	warnings []i18n.Text
	err      error
}

// parse returns the instant for a text, recording the first error and any new warning in the parser.
func (p *timeParser) parse(text string) time.Time {
	at, warning, err := sla.ParseInstant(text, p.zone)
	if err != nil && p.err == nil {
		p.err = usageError{fault.MessageOf(err)}
	}
	isSame := func(other i18n.Text) bool { return other.String() == warning.String() }
	if !warning.IsZero() && !slices.ContainsFunc(p.warnings, isSame) {
		p.warnings = append(p.warnings, warning)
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
			p.err = usageError{
				i18n.T(
					"command.invalidPause", "“{{.value}}” is not a valid pause. Enter FROM/TO, with the end after the start.", "value",
					text,
				),
			}
		}
		pauses = append(pauses, pause)
	}
	return pauses
}

// parseTarget parses an SLA target: a duration in business hours, a number of days, or the syntax of the SLA configuration. unit is the
// value of --target-unit, which says whether "2d" means working days or 24 business hours a day; without it, such a target is refused.
func parseTarget(text, unit string) (sla.Target, error) {
	if unit != "" && unit != unitOpen && unit != unitWorkingDays {
		return sla.Target{}, usageError{
			i18n.T(
				"command.invalidTargetUnit", "--target-unit must be {{.first}} or {{.second}}, not “{{.value}}”.", "value", unit, "first",
				unitOpen, "second", unitWorkingDays,
			),
		}
	}
	if target, err := sla.ParseTarget(text); err == nil {
		if days := target.Unit == sla.WorkingDays || target.Unit == sla.WorkingDayEnds; unit != "" && days != (unit == unitWorkingDays) {
			return sla.Target{}, usageError{
				i18n.T(
					"command.targetUnitMismatch", "The target “{{.target}}” does not match --target-unit {{.unit}}.", "target", text,
					"unit", unit,
				),
			}
		}
		return target, nil
	}
	days, counted := parseDays(text)
	switch {
	case unit == unitWorkingDays && counted:
		return sla.Target{Amount: days, Unit: sla.WorkingDays}, nil
	case unit == unitWorkingDays:
		return sla.Target{}, usageError{
			i18n.T("command.notBusinessDays", "“{{.target}}” is not a number of business days, such as 2d.", "target", text),
		}
	case unit == unitOpen && counted && hasDayUnit(text):
		return sla.Target{Amount: days * 24, Unit: sla.Hours}, nil
	case counted && hasDayUnit(text):
		return sla.Target{}, usageError{
			i18n.T(
				"command.ambiguousDays",
				"“{{.target}}” could mean business days or 24 business hours per day. Add --target-unit {{.days}} or --target-unit {{.hours}}.",
				"target", text, "days", unitWorkingDays, "hours", unitOpen,
			),
		}
	case counted:
		return sla.Target{}, usageError{
			i18n.T(
				"command.targetWithoutUnit",
				"The target “{{.target}}” has no unit. Enter {{.target}}h for hours or {{.target}}m for minutes.", "target", text,
			),
		}
	}
	length, err := time.ParseDuration(text)
	switch {
	case err != nil || length <= 0:
		return sla.Target{}, usageError{
			i18n.T("command.invalidTarget", "“{{.target}}” is not a valid target. Enter one such as 4h, 30m or 2d.", "target", text),
		}
	case length%time.Minute != 0:
		return sla.Target{}, usageError{
			i18n.T("command.targetNotMinutes", "The target “{{.target}}” is not a whole number of minutes.", "target", text),
		}
	case length%time.Hour == 0:
		return sla.Target{Amount: int(length / time.Hour), Unit: sla.Hours}, nil
	}
	return sla.Target{Amount: int(length / time.Minute), Unit: sla.Minutes}, nil
}

// parseDays parses a number of days from 1 to 4,000, written as "2d", "2 days" or "2".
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
	Notes    []i18n.Text  `json:"notes"`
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
func newExplanationJSON(d sla.Deadline, calendar *sla.Calendar, warnings []i18n.Text) explanationJSON {
	explanation, zone := d.Explanation, calendar.Zone()
	view := explanationJSON{
		Paused: d.Paused, Start: explanation.Start, Target: explanation.Target.String(), Version: explanation.Policy,
		Omitted:  explanation.Omitted,
		Calendar: calendarJSON{calendar.Key(), calendar.Label(), zone.String()},
		Windows:  []spanJSON{}, Skipped: []dayJSON{}, Pauses: []spanJSON{}, Notes: append([]i18n.Text{}, warnings...),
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
