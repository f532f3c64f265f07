package program

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/service/automation"
)

// rehearsedShown is how many of the records that a rule would have met are shown.
const rehearsedShown = 50

// Rehearse says what a rule would have done to the records that are here, from their histories, the newest first.
func (c *configuration) Rehearse(ctx context.Context, name, text string, all bool) (api.Rehearsal, error) {
	const op = "program.Rehearse"
	tree, err := c.draftWith(ctx, name, text)
	if err != nil {
		return api.Rehearsal{}, err
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return api.Rehearsal{}, fault.Newf(fault.Invalid, op, "%s, line %d: %s", problems[0].File, problems[0].Line, problems[0].What)
	}
	key := strings.TrimSuffix(path.Base(name), path.Ext(name))
	at := slices.IndexFunc(loaded.Automation, func(rule automation.Rule) bool { return rule.Key == key })
	if at < 0 {
		return api.Rehearsal{}, fault.Newf(fault.Invalid, op, "%s holds no rule.", name)
	}
	return c.site.rehearse(ctx, &loaded.Automation[at], loaded.Kinds(), all)
}

func (s *site) rehearse(ctx context.Context, rule *automation.Rule, kinds record.Catalogue, all bool) (api.Rehearsal, error) {
	now := s.program.config.Wall()
	seen := api.Rehearsal{Examples: []api.Rehearsed{}}
	rows := s.rowsOf(rule.Kinds)
	for _, row := range lookedAt(rows, all) {
		if ctx.Err() != nil {
			break
		}
		kind, known := kinds.Kind(row.Kind)
		if !known {
			continue
		}
		changes, err := s.store.History(ctx, row.ID)
		if err != nil {
			return seen, err
		}
		seen.Records++
		seen.Since = row.Created.Time()
		times := automation.Rehearse(rule, kind, changes, trait.FieldCaller, s.desk.RefersByID(s.store, rule.Do.File), now)
		if len(times) == 0 {
			continue
		}
		seen.Met++
		seen.Times += len(times)
		if len(seen.Examples) < rehearsedShown {
			seen.Examples = append(seen.Examples, api.Rehearsed{
				ID: row.ID.String(), Kind: row.Kind, Number: cmp.Or(row.Number, row.Provisional), Title: row.Title, At: times[len(times)-1], Times: len(times),
			})
		}
	}
	seen.Left = len(rows) - seen.Records
	return seen, nil
}

// rowsOf gives the records of some kinds.
func (s *site) rowsOf(kinds []string) []query.Row {
	var rows []query.Row
	var tables []*query.Table
	for _, kind := range kinds {
		table := s.tables.For(kind)
		if table == nil || slices.Contains(tables, table) {
			continue
		}
		tables = append(tables, table)
		for _, id := range table.Having(nil) {
			if row, listed := table.Row(id); listed && slices.Contains(kinds, row.Kind) {
				rows = append(rows, row)
			}
		}
	}
	return rows
}
