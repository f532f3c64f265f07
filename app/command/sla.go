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

func (e *environment) slaCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "sla", Short: "Reckon service levels", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(e.explainCommand())
	return c
}

// explainFlags is what a due time is asked for with.
type explainFlags struct {
	config, calendar, start, target, unit string
	pauses                                []string
}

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
					return misuse{fmt.Errorf("sla explain needs --%s", name)}
				}
			}
			return e.explain(c.Context(), flags)
		},
	}
	c.Flags().StringVar(&flags.config, "config", "", "the folder with the configuration's files, or a data folder of Holdfast")
	c.Flags().StringVar(&flags.calendar, "calendar", "", "the calendar: the name of its file without .yaml, or its label")
	c.Flags().StringVar(&flags.start, "start", "", "when the clock starts")
	c.Flags().
		StringVar(&flags.target, "target", "", "how long it may take: 4h, 30m, 1h30m, 2d; or as service levels say it: \"1 working day, end of day\"")
	c.Flags().StringVar(&flags.unit, "target-unit", "", "what the target counts: open (hours of open time, a day being 24 of them) or working-days")
	c.Flags().StringArrayVar(&flags.pauses, "pause", nil, "FROM/TO, a time in which the clock stands still; may be given several times; without TO it goes on")
	return c
}

func (e *environment) explain(ctx context.Context, flags explainFlags) error {
	target, err := targetOf(flags.target, flags.unit)
	if err != nil {
		return misuse{err}
	}
	folder, err := itsm.ConfigSchema().ReadFolder(ctx, flags.config)
	if err != nil {
		return err
	}
	calendar, err := folder.Tree.CalendarNamed(flags.calendar)
	if err != nil {
		return err
	}
	times := timeReader{zone: calendar.Zone()}
	start := times.read(flags.start)
	pauses := times.pauses(flags.pauses)
	if times.err != nil {
		return misuse{times.err}
	}
	deadline, err := sla.Due(calendar, start, target, pauses)
	if err != nil {
		return err
	}
	deadline.Explanation.Policy = folder.Version
	return e.print(explainedOf(deadline, calendar, times.doubts), func(w io.Writer) {
		if deadline.Paused {
			fmt.Fprintln(w, "paused")
		} else {
			fmt.Fprintln(w, deadline.Due.Format(time.RFC3339))
		}
		for _, doubt := range times.doubts {
			fmt.Fprintln(w, doubt)
		}
		fmt.Fprintln(w, deadline.Explanation)
	})
}

// timeReader reads times of the command line in a zone, until one is wrong.
type timeReader struct {
	zone   *time.Location
	doubts []string
	err    error
}

func (r *timeReader) read(text string) time.Time {
	at, doubt, err := sla.ReadInstant(text, r.zone)
	if err != nil && r.err == nil {
		r.err = errors.New(fault.SentenceOf(err))
	}
	if doubt != "" && !slices.Contains(r.doubts, doubt) {
		r.doubts = append(r.doubts, doubt)
	}
	return at
}

func (r *timeReader) pauses(texts []string) []sla.Span {
	var pauses []sla.Span
	for _, text := range texts {
		from, to, cut := strings.Cut(text, "/")
		pause := sla.Span{From: r.read(from)}
		if to != "" {
			pause.To = r.read(to)
		}
		if r.err == nil && (!cut || (to != "" && pause.To.Before(pause.From))) {
			r.err = fmt.Errorf("%q is not a pause: write FROM/TO, and end it after it begins", text)
		}
		pauses = append(pauses, pause)
	}
	return pauses
}

// targetOf reads a target: a length of open time, a number of days, or what a service level says. Days are never taken for one or the other by themselves.
func targetOf(text, unit string) (sla.Target, error) {
	if unit != "" && unit != unitOpen && unit != unitWorkingDays {
		return sla.Target{}, fmt.Errorf("there is no --target-unit %q; it is %s or %s", unit, unitOpen, unitWorkingDays)
	}
	if target, err := sla.ParseTarget(text); err == nil {
		if days := target.Unit == sla.WorkingDays || target.Unit == sla.WorkingDayEnds; unit != "" && days != (unit == unitWorkingDays) {
			return sla.Target{}, fmt.Errorf("the target %q does not count in --target-unit %s", text, unit)
		}
		return target, nil
	}
	days, counted := daysOf(text)
	switch {
	case unit == unitWorkingDays && counted:
		return sla.Target{Amount: days, Unit: sla.WorkingDays}, nil
	case unit == unitWorkingDays:
		return sla.Target{}, fmt.Errorf("%q is not a number of working days like 2d", text)
	case unit == unitOpen && counted && namesDays(text):
		return sla.Target{Amount: days * 24, Unit: sla.Hours}, nil
	case counted && namesDays(text):
		return sla.Target{}, fmt.Errorf("%q may mean working days or 24 open hours each: say --target-unit %s or --target-unit %s", text, unitWorkingDays, unitOpen)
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

// daysOf reads "2d", "2 days" or "2".
func daysOf(text string) (days int, ok bool) {
	const daysMax = 4000
	number := text
	for _, unit := range []string{" days", " day", "d"} {
		number = strings.TrimSuffix(number, unit)
	}
	days, err := strconv.Atoi(number)
	return days, err == nil && days > 0 && days <= daysMax
}

func namesDays(text string) bool { return strings.Contains(text, "d") }

// explained is a due time as programs read it.
type explained struct {
	Due      *time.Time        `json:"due"` // null while a pause goes on
	Paused   bool              `json:"paused"`
	Start    time.Time         `json:"start"`
	Target   string            `json:"target"`
	Calendar explainedCalendar `json:"calendar"`
	Version  string            `json:"version"`
	Windows  []explainedSpan   `json:"windows"`
	Omitted  int               `json:"omittedWindows"`
	Skipped  []explainedDay    `json:"skipped"`
	Pauses   []explainedSpan   `json:"pauses"`
	Notes    []string          `json:"notes"`
}

type explainedCalendar struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Zone  string `json:"zone"`
}

type explainedSpan struct {
	From        time.Time  `json:"from"`
	To          *time.Time `json:"to"` // null: it goes on
	OpenSeconds int64      `json:"openSeconds"`
}

type explainedDay struct {
	Date string `json:"date"`
	Name string `json:"name"`
	Open bool   `json:"open"` // at other hours than usual
}

func explainedOf(d sla.Deadline, calendar *sla.Calendar, doubts []string) explained {
	why, zone := d.Explanation, calendar.Zone()
	view := explained{
		Paused: d.Paused, Start: why.Start, Target: why.Target.String(), Version: why.Policy, Omitted: why.Omitted,
		Calendar: explainedCalendar{calendar.Key(), calendar.Label(), zone.String()},
		Windows:  []explainedSpan{}, Skipped: []explainedDay{}, Pauses: []explainedSpan{}, Notes: append([]string{}, doubts...),
	}
	if !d.Paused {
		view.Due = &d.Due
	}
	span := func(s sla.Span, open time.Duration) explainedSpan {
		shown := explainedSpan{From: s.From.In(zone), OpenSeconds: int64(open / time.Second)}
		if !s.To.IsZero() {
			to := s.To.In(zone)
			shown.To = &to
		}
		return shown
	}
	for _, used := range why.Used {
		view.Windows = append(view.Windows, span(used, calendar.OpenBetween(used.From, used.To)))
	}
	for _, day := range why.Skipped {
		view.Skipped = append(view.Skipped, explainedDay{day.Date.String(), day.Name, day.Open})
	}
	for _, pause := range why.Pauses {
		view.Pauses = append(view.Pauses, span(pause.Span, pause.Open))
	}
	return view
}
