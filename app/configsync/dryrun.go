package configsync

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
	"holdfast/backend/service/automation"
)

// maxDryRunExamples limits the matching records that a dry run lists.
const maxDryRunExamples = 50

// DryRunRule dry-runs an automation rule against the histories of the records on this device, newest first.
func (c *Service) DryRunRule(ctx context.Context, name, text string, all bool) (api.RuleDryRun, error) {
	const op = "program.Rehearse"
	tree, err := c.draftTreeWith(ctx, name, text)
	if err != nil {
		return api.RuleDryRun{}, err
	}
	loaded, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return api.RuleDryRun{}, fault.Newf(fault.Invalid, op, "%s, line %d: %s", problems[0].File, problems[0].Line, problems[0].What)
	}
	key := strings.TrimSuffix(path.Base(name), path.Ext(name))
	at := slices.IndexFunc(loaded.Automation, func(rule automation.Rule) bool { return rule.Key == key })
	if at < 0 {
		return api.RuleDryRun{}, fault.Newf(fault.Invalid, op, "%s holds no rule.", name)
	}
	return c.dryRun(ctx, &loaded.Automation[at], loaded.Kinds(), all)
}

func (c *Service) dryRun(ctx context.Context, rule *automation.Rule, kinds record.Catalogue, all bool) (api.RuleDryRun, error) {
	now := c.env.Wall()
	seen := api.RuleDryRun{Examples: []api.RuleDryRunMatch{}}
	rows := c.rowsOf(rule.Kinds)
	for _, row := range PreviewRows(rows, all) {
		if ctx.Err() != nil {
			break
		}
		kind, known := kinds.Kind(row.Kind)
		if !known {
			continue
		}
		changes, err := c.env.Store.History(ctx, row.ID)
		if err != nil {
			return seen, err
		}
		seen.Records++
		seen.Since = row.Created.Time()
		times := automation.DryRun(rule, kind, changes, trait.FieldCaller, c.env.Desk().RefersByID(c.env.Store, rule.Do.File), now)
		if len(times) == 0 {
			continue
		}
		seen.Matched++
		seen.Times += len(times)
		if len(seen.Examples) < maxDryRunExamples {
			seen.Examples = append(seen.Examples, api.RuleDryRunMatch{
				ID: row.ID.String(), Kind: row.Kind, Number: cmp.Or(row.Number, row.Provisional), Title: row.Title, At: times[len(times)-1],
				Times: len(times),
			})
		}
	}
	seen.Skipped = len(rows) - seen.Records
	return seen, nil
}

// rowsOf returns the list rows of all records of the given kinds.
func (c *Service) rowsOf(kinds []string) []query.Row {
	var rows []query.Row
	var tables []*query.Table
	for _, kind := range kinds {
		table := c.env.Tables().For(kind)
		if table == nil || slices.Contains(tables, table) {
			continue
		}
		tables = append(tables, table)
		for _, id := range table.Matching(nil) {
			if row, listed := table.Row(id); listed && slices.Contains(kinds, row.Kind) {
				rows = append(rows, row)
			}
		}
	}
	return rows
}
