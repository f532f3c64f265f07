package configsync

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// maxOccurrences limits the upcoming times that a form shows.
const maxOccurrences = 10

// Occurrences returns the next occurrences, at most limit, of the schedule that the file with the given key defines.
type Occurrences func(loaded *config.Configuration, key string, now time.Time, limit int) []site.TimeSpan

// Form parses a file for a form or, if value is set, first writes that value into the text. It also returns the file's errors and the next
// times of a calendar without errors, or of a schedule if the whole draft has none. Nothing is saved.
func (se *Service) Form(ctx context.Context, name, text string, value map[string]any) (configedit.ConfigForm, error) {
	name = se.env.Schema.StoredPath(name)
	schema, known := se.env.Schema.Describe(name)
	if !known {
		return configedit.ConfigForm{}, fault.New(
			fault.Invalid, "program.Form",
			i18n.T("configsync.noForm", "{{.file}} is not a recognised configuration file, so it has no form.", "file", name),
		)
	}
	if value != nil {
		var err error
		if text, err = config.Rewrite(text, value, schema.Shape); err != nil {
			return configedit.ConfigForm{}, err
		}
	}
	tree, err := se.draftTreeWith(ctx, name, text)
	if err != nil {
		return configedit.ConfigForm{}, err
	}
	form := configedit.ConfigForm{Text: text, Value: map[string]any{}, Problems: []configedit.ConfigProblem{}, Opens: []site.TimeSpan{}}
	if read, err := config.ParseYAML(text); err == nil {
		if values, isMap := read.(map[string]any); isMap {
			form.Value = values
		}
	}
	loaded, problems := se.env.Schema.Load(tree)
	form.Problems = problemViews(slices.DeleteFunc(problems, func(p config.Problem) bool { return p.File != name }))
	if path.Dir(name) == "recurring" && len(problems) == 0 {
		form.Opens, form.Zone = nextRecurrences(loaded, strings.TrimSuffix(path.Base(name), path.Ext(name)), se.env.Wall())
	}
	if preview := se.env.Occurrences[path.Dir(name)]; preview != nil && len(problems) == 0 {
		form.Opens = preview(loaded, strings.TrimSuffix(path.Base(name), path.Ext(name)), se.env.Wall(), maxOccurrences)
	}
	if path.Dir(name) != "calendars" || len(form.Problems) > 0 {
		return form, nil
	}
	calendar, err := tree.CalendarNamed(strings.TrimSuffix(path.Base(name), path.Ext(name)))
	if err != nil {
		return form, err
	}
	for _, span := range calendar.Upcoming(se.env.Wall(), maxOccurrences) {
		form.Opens = append(form.Opens, site.TimeSpan{From: span.From, To: span.To})
	}
	return form, nil
}

// nextRecurrences returns the next times, up to maxOccurrences, at which the schedule with the given key creates a record, and the name of
// their time zone. Each span is a single instant. Both results are empty for an unknown key.
func nextRecurrences(loaded *config.Configuration, key string, now time.Time) (next []site.TimeSpan, zone string) {
	next = []site.TimeSpan{}
	for i := range loaded.Recurring {
		if recurring := &loaded.Recurring[i]; recurring.Key == key {
			for _, at := range recurring.Schedule.Next(now, maxOccurrences) {
				next = append(next, site.TimeSpan{From: at, To: at})
				zone = at.Location().String()
			}
		}
	}
	return next, zone
}

// draftTreeWith returns the draft's files with the file name replaced by text. An empty name replaces nothing.
func (se *Service) draftTreeWith(ctx context.Context, name, text string) (config.Tree, error) {
	_, tree, err := se.readDraft(ctx)
	if err == nil && name != "" {
		tree[se.env.Schema.StoredPath(name)] = text
	}
	return tree, err
}

// Holidays reads the holidays in an iCalendar file.
func (se *Service) Holidays(text string) (configedit.Holidays, error) {
	found, err := icalendar.ReadHolidays(text, sla.DateOf(se.env.Wall().In(se.env.Zone())))
	view := configedit.Holidays{
		Days: make([]configedit.Holiday, 0, len(found.Days)), Left: found.Skipped, LastYear: found.LastYear, Reversed: found.Reversed,
	}
	for _, d := range found.Days {
		view.Days = append(view.Days, configedit.Holiday{
			From: d.From.String(), To: d.To.String(), Yearly: d.Yearly, Name: d.Name, Group: d.Group, Observance: d.Observance,
		})
	}
	return view, err
}

const (
	maxPreviewRecords = 5_000 // a count rather than a time limit, so that a repeated preview gives the same answer
)

// PreviewRows selects the records on which a configuration change is tried out. It sorts rows in place, newest first, and returns the
// first 5,000, or every row if all is true.
func PreviewRows(rows []query.Row, all bool) []query.Row {
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(b.Created, a.Created), slices.Compare(a.ID[:], b.ID[:]))
	})
	if all {
		return rows
	}
	return rows[:min(len(rows), maxPreviewRecords)]
}

// DraftDesks returns preview desks that use the configuration draft, with text as the content of the file called name. draft applies it
// from now on; retroactive applies it to the past too, and is nil if no workflow or SLA changes. It fails with fault.Invalid if the draft
// has errors.
func (se *Service) DraftDesks(ctx context.Context, name, text string) (draft, retroactive *desk.Desk, err error) {
	loaded, err := se.loadDraftWith(ctx, "program.Effects", name, text)
	if err != nil {
		return nil, nil, err
	}
	rules := se.rulebookOf(loaded, branchDraft)
	rules.At, rules.Published = se.rulebookAt, se.publishedRulebooks
	rememberRemoved(rules, se.Rulebook().Lineage)
	if draft, err = se.env.NewDesk(rules); err != nil || loaded.SLAFingerprint == se.InForce().Value.SLAFingerprint {
		return draft, nil, err
	}
	timeless := *rules
	timeless.At, timeless.Published = nil, nil
	retroactive, err = se.env.NewDesk(&timeless)
	return draft, retroactive, err
}

// loadDraftWith loads the files that draftTreeWith returns. It fails with their first problem.
func (se *Service) loadDraftWith(ctx context.Context, op, name, text string) (*config.Configuration, error) {
	tree, err := se.draftTreeWith(ctx, name, text)
	if err != nil {
		return nil, err
	}
	loaded, problems := se.env.Schema.Load(tree)
	if len(problems) > 0 {
		return nil, problemFault(op, problems[0])
	}
	return loaded, nil
}

func problemFault(op string, p config.Problem) error {
	return fault.New(fault.Invalid, op, i18n.T(
		"configsync.problemAt", "{{.file}}, line {{.line}}: {{.problem}}", "file", p.File, "line", p.Line, "problem", p.What,
	))
}
