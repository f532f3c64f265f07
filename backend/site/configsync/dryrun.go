package configsync

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/visibility"
	"holdfast/backend/service/automation"
	"holdfast/backend/site/configedit"
)

// maxDryRunExamples limits the matching records that a dry run lists.
const maxDryRunExamples = 50

// DryRunRule reports on which records the automation rule in the file name would have fired, using the draft with text as that file's
// content. It changes nothing, and examines only the newest 5,000 records unless all is set. An invalid draft, or a file without a
// rule, is fault.Invalid.
func (se *Service) DryRunRule(ctx context.Context, name, text string, all bool) (configedit.RuleDryRun, error) {
	const op = "program.Rehearse"
	name = se.env.Schema.StoredPath(name)
	loaded, err := se.loadDraftWith(ctx, op, name, text)
	if err != nil {
		return configedit.RuleDryRun{}, err
	}
	at := slices.IndexFunc(loaded.Automation, func(rule automation.Rule) bool { return rule.Do.File == name })
	if at < 0 {
		return configedit.RuleDryRun{}, fault.New(
			fault.Invalid, op, i18n.T("configsync.noRule", "{{.file}} does not contain an automation rule.", "file", name),
		)
	}
	return se.dryRun(ctx, &loaded.Automation[at], loaded.Kinds(), all)
}

// dryRun replays the histories of the rule's records that the actor may read, newest first, and counts where the rule would have fired.
// Unless all is set, it checks only the newest. Those that it leaves out, or does not reach before ctx ends, count as skipped.
func (se *Service) dryRun(ctx context.Context, rule *automation.Rule, kinds record.Catalogue, all bool) (configedit.RuleDryRun, error) {
	now := se.env.Wall()
	result := configedit.RuleDryRun{Examples: []configedit.RuleDryRunMatch{}}
	rows := rowsOf(se.env.Tables().ForReader(visibility.For(se.env.Store, se.actor(ctx).Person)), rule.Kinds)
	for _, row := range PreviewRows(rows, all) {
		if ctx.Err() != nil {
			break
		}
		kind, known := kinds.Kind(row.Kind)
		if !known {
			continue
		}
		changes, err := se.env.Store.History(ctx, row.ID)
		if err != nil {
			return result, err
		}
		result.Records++
		result.Since = row.Created.Time()
		current := desk.WithCurrentNames(se.env.Desk(), rule, kind, &record.State{Kind: row.Kind, Space: row.Space})
		times := automation.DryRun(current, kind, changes, trait.FieldCaller, se.env.Desk().RefersByID(se.env.Store, rule.Do.File), now)
		if len(times) == 0 {
			continue
		}
		result.Matched++
		result.Times += len(times)
		if len(result.Examples) < maxDryRunExamples {
			result.Examples = append(result.Examples, configedit.RuleDryRunMatch{
				ID: row.ID.String(), Kind: row.Kind, Number: cmp.Or(row.Number, row.Provisional), Title: row.Title, At: times[len(times)-1],
				Times: len(times),
			})
		}
	}
	result.Skipped = len(rows) - result.Records
	return result, nil
}

// rowsOf returns the list rows of all records of the given kinds in lists.
func rowsOf(lists *query.Tables, kinds []string) []query.Row {
	var rows []query.Row
	var tables []*query.Table
	for _, kind := range kinds {
		table := lists.For(kind)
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
