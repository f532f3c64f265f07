package program

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// opensShown is how many times of opening a calendar's form shows.
const opensShown = 10

// Form reads a file for a form, or writes a form's value into it. Nothing is saved.
func (c *configuration) Form(ctx context.Context, name, text string, value map[string]any) (api.ConfigForm, error) {
	schema, known := itsm.ConfigSchema().Describe(name)
	if !known {
		return api.ConfigForm{}, fault.Newf(fault.Invalid, "program.Form", "A file at %s has no meaning, so it has no form.", name)
	}
	if value != nil {
		var err error
		if text, err = config.Rewrite(text, value, schema.Shape); err != nil {
			return api.ConfigForm{}, err
		}
	}
	tree, err := c.draftWith(ctx, name, text)
	if err != nil {
		return api.ConfigForm{}, err
	}
	form := api.ConfigForm{Text: text, Value: map[string]any{}, Problems: []api.ConfigProblem{}, Opens: []api.OpenSpan{}}
	if read, err := config.Value(text); err == nil {
		if said, isMap := read.(map[string]any); isMap {
			form.Value = said
		}
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	form.Problems = problemsOf(slices.DeleteFunc(problems, func(p config.Mistake) bool { return p.File != name }))
	if path.Dir(name) == "recurring" && len(problems) == 0 {
		form.Opens, form.Zone = comesNext(loaded, strings.TrimSuffix(path.Base(name), path.Ext(name)), c.site.program.config.Wall())
	}
	if path.Dir(name) == "changes/periods" && len(problems) == 0 {
		form.Opens = periodsAhead(loaded, strings.TrimSuffix(path.Base(name), path.Ext(name)), c.site.program.config.Wall())
	}
	if path.Dir(name) != "calendars" || len(form.Problems) > 0 {
		return form, nil
	}
	calendar, err := tree.CalendarNamed(strings.TrimSuffix(path.Base(name), path.Ext(name)))
	if err != nil {
		return form, err
	}
	for _, span := range calendar.Upcoming(c.site.program.config.Wall(), opensShown) {
		form.Opens = append(form.Opens, api.OpenSpan{From: span.From, To: span.To})
	}
	return form, nil
}

// periodsAhead gives the next times of a period for changes, within a year.
func periodsAhead(loaded *config.Configuration, key string, now time.Time) []api.OpenSpan {
	next := []api.OpenSpan{}
	for _, period := range changeconfig.Rules(loaded).Periods {
		if period.Key != key {
			continue
		}
		for _, span := range period.Times.SpansBetween(now, now.AddDate(1, 0, 0)) {
			next = append(next, api.OpenSpan{From: span.From, To: span.To})
		}
	}
	return next[:min(len(next), opensShown)]
}

// comesNext gives when a recurring record is made next, and in which time zone.
func comesNext(loaded *config.Configuration, key string, now time.Time) (next []api.OpenSpan, zone string) {
	next = []api.OpenSpan{}
	for i := range loaded.Recurring {
		if one := &loaded.Recurring[i]; one.Key == key {
			for _, at := range one.Plan.Next(now, opensShown) {
				next = append(next, api.OpenSpan{From: at, To: at})
				zone = at.Location().String()
			}
		}
	}
	return next, zone
}

// draftWith gives the files of the draft with one as it is typed; none for no name.
func (c *configuration) draftWith(ctx context.Context, name, text string) (config.Tree, error) {
	draft, err := c.repository.Head(branchDraft)
	if err != nil {
		return nil, err
	}
	tree, err := c.repository.ReadTree(ctx, draft)
	if err == nil && name != "" {
		tree[itsm.ConfigSchema().StoredPath(name)] = text
	}
	return tree, err
}

// Holidays reads the days of an iCalendar file.
func (c *configuration) Holidays(text string) (api.Holidays, error) {
	found, err := icalendar.ReadHolidays(text, sla.DateOf(c.site.program.config.Wall().In(c.site.zone())))
	view := api.Holidays{Days: make([]api.Holiday, 0, len(found.Days)), Left: found.Skipped, LastYear: found.LastYear}
	for _, d := range found.Days {
		view.Days = append(view.Days, api.Holiday{From: d.From.String(), To: d.To.String(), Yearly: d.Yearly, Name: d.Name, Group: d.Group})
	}
	return view, err
}

const (
	firstLook    = 5_000 // records, unless all are asked for: a number and no time, so that asking again gives the same answer
	effectsShown = 20
)

// Effects says what the draft would change for open tickets once it is published.
func (c *configuration) Effects(ctx context.Context, name, text string, all bool) (api.LevelEffects, error) {
	tree, err := c.draftWith(ctx, name, text)
	if err != nil {
		return api.LevelEffects{}, err
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return api.LevelEffects{}, fault.Newf(fault.Invalid, "program.Effects", "%s, line %d: %s", problems[0].File, problems[0].Line, problems[0].What)
	}
	rules := rulebookOf(loaded, branchDraft)
	rules.At = c.rulebookAt
	would, err := c.site.newDesk(c.site.store, func() *desk.Rulebook { return rules })
	if err != nil {
		return api.LevelEffects{}, err
	}
	effects, err := c.site.effects(ctx, would, all)
	if err != nil || loaded.Clockwork == c.Words().Clockwork() {
		return effects, err
	}
	rules.At = nil // as if it had always been so
	effects.Past, err = c.site.pastLevels(ctx, would, all)
	return effects, err
}

// effects holds when open tickets are due against when they would be by another desk.
func (s *site) effects(ctx context.Context, would *desk.Desk, all bool) (api.LevelEffects, error) {
	tickets, now := s.tables.For(ticket.Incident), s.program.config.Wall()
	open := tickets.Having(map[string][]string{query.FacetPhase: {string(workflow.Open)}})
	rows := make([]query.Row, 0, len(open))
	for _, id := range open {
		if row, listed := tickets.Row(id); listed {
			rows = append(rows, row)
		}
	}
	effects := api.LevelEffects{Examples: []api.LevelEffect{}}
	for _, row := range lookedAt(rows, all) {
		if ctx.Err() != nil {
			break
		}
		effects.Tickets++
		state, err := s.store.View(row.ID)
		if err != nil {
			return effects, err
		}
		if state == nil {
			continue
		}
		before, after := s.desk.Due(state), would.Due(state)
		if before == after {
			continue
		}
		if after != 0 && (before == 0 || after < before) {
			effects.Earlier++
			if !after.Time().After(now) && (before == 0 || before.Time().After(now)) {
				effects.Overdue++
			}
		} else {
			effects.Later++
		}
		effects.Examples = append(effects.Examples, api.LevelEffect{
			ID: row.ID.String(), Number: row.Number, Title: row.Title, Before: instantOf(before), After: instantOf(after),
		})
	}
	effects.Left = len(rows) - effects.Tickets
	slices.SortStableFunc(effects.Examples, func(a, b api.LevelEffect) int {
		return cmp.Or(byInstant(a.After, b.After), cmp.Compare(a.Number, b.Number))
	})
	effects.Examples = effects.Examples[:min(len(effects.Examples), effectsShown)]
	return effects, nil
}

// lookedAt gives the rows that a preview goes through, the newest first.
func lookedAt(rows []query.Row, all bool) []query.Row {
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(b.Created, a.Created), slices.Compare(a.ID[:], b.ID[:]))
	})
	if all {
		return rows
	}
	return rows[:min(len(rows), firstLook)]
}

func instantOf(stamp clock.Stamp) *time.Time {
	if stamp == 0 {
		return nil
	}
	at := stamp.Time()
	return &at
}

// byInstant puts those without an instant last.
func byInstant(a, b *time.Time) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return a.Compare(*b)
}
