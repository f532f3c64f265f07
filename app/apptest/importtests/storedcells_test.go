package importtests_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/service/sla"
)

// cellsFor returns a generator of cells for a field, or nil if the test does not cover the field.
func cellsFor(p *apptest.App, kind string, field record.Definition) *rapid.Generator[string] {
	var cells []string
	switch machine, hasWorkflow := p.Desk().Workflow(kind); {
	case field.Hidden:
	case field.Rule == record.RuleState && hasWorkflow:
		for _, state := range machine.States() {
			cells = append(cells, state.Key)
		}
	case field.Rule != record.RuleRegister && field.Rule != record.RuleText:
	case field.Type == record.TypeChoice:
		for _, choice := range field.Choices {
			cells = append(cells, choice.Key)
		}
	case field.Type == record.TypeFlag:
		cells = []string{"true", "false"}
	case field.Type == record.TypeInteger, field.Type == record.TypeMoney:
		cells = []string{"1", "3"}
	case field.Type == record.TypeInstant && strings.Contains(field.Name, "start"):
		cells = []string{"2019-03-14"}
	case field.Type == record.TypeInstant:
		cells = []string{"2020-05-21", "2060-05-21"}
	case field.Type == record.TypeMarkdown:
		cells = []string{"Restart it"}
	}
	if len(cells) == 0 {
		return nil
	}
	return rapid.SampledFrom(append(cells, ""))
}

// storedCell returns a record's value in the form of cellsFor.
func storedCell(p *apptest.App, state *record.State, field record.Definition) string {
	switch value := state.Shown(field.Name); {
	case len(value) == 0:
		return ""
	case field.Type == record.TypeFlag:
		return strconv.FormatBool(value.AsFlag())
	case field.Type == record.TypeInteger:
		return fmt.Sprint(value.AsInteger())
	case field.Type == record.TypeMoney:
		return fmt.Sprint(float64(value.AsInteger()) / 100)
	case field.Day:
		zone := p.Desk().ZoneOf(state.Space)
		return sla.DateFromStored(value.AsInstant().Time(), zone).Midnight(zone).In(zone).Format(time.DateOnly)
	case field.Type == record.TypeInstant:
		return value.AsInstant().Time().In(p.Desk().ZoneOf(state.Space)).Format(time.DateOnly)
	default:
		return value.AsText()
	}
}

// Each of the usual kinds, and of those that jobs maintain, gets a generated table. Once the leader's jobs have run,
// no column may differ in more rows than were announced.
func TestEveryMappedCellIsStoredOrAnnounced(t *testing.T) {
	const rowCount = 25
	p := apptest.New(t)
	var checks []func()
	for name := range strings.FieldsSeq("incident request problem change asset person contract licence risk control access inspection") {
		kind, _ := p.Desk().Kinds().Kind(name)
		var fields []record.Definition
		var generators []*rapid.Generator[string]
		headings, columns := []string{kind.Title}, map[string]string{kind.Title: kind.Title}
		for _, name := range exchange.TableFields(kind) {
			field, _ := kind.Field(name)
			if cells := cellsFor(p, kind.Name, field); cells != nil && name != kind.Title {
				fields, generators, headings, columns[name] = append(fields, field), append(generators, cells), append(headings, name), name
			}
		}
		row := rapid.Custom(func(t *rapid.T) (cells []string) {
			for i, generator := range generators {
				cells = append(cells, generator.Draw(t, fields[i].Name))
			}
			return cells
		})
		table, rows := strings.Join(headings, ",")+"\n", map[string][]string{}
		for seed := range rowCount {
			title := fmt.Sprintf("Generated %s %d", kind.Name, seed)
			rows[title] = row.Example(seed)
			table += title + "," + strings.Join(rows[title], ",") + "\n"
		}
		done := p.ImportTable(t, kind.Name, table, imports.ImportCorrections{Columns: columns})
		checks = append(checks, func() { checkStoredCells(t, p, kind, fields, rows, done) })
	}
	p.RunJobs(t)
	for _, check := range checks {
		check()
	}
}

func checkStoredCells(
	t *testing.T, p *apptest.App, kind *record.Kind, fields []record.Definition, rows map[string][]string, done imports.Import,
) {
	isOther := func(s *record.State) bool { return rows[s.Text(kind.Title)] == nil }
	states := slices.DeleteFunc(p.Desk().Records().Find(kind.Name, nil), isOther)
	if len(states)+done.Plan.Failed+done.Plan.Skip != len(rows) {
		t.Errorf("%s: %d of %d rows are stored, and the plan is %+v", kind.Name, len(states), len(rows), done.Plan)
	}
	assumptions := fmt.Sprint(done.Table.Assumptions)
	announcesClosing := strings.Contains(assumptions, "automatic closure")
	for i, field := range fields {
		var differences []string
		for _, state := range states {
			cell, stored := rows[state.Text(kind.Title)][i], storedCell(p, state, field)
			closes := announcesClosing && field.Rule == record.RuleState && p.Desk().Phase(kind.Name, cell) == "resolved"
			if cell != "" && cell != stored && !closes {
				differences = append(differences, cell+" → "+stored)
			}
		}
		announced := 0
		for _, warning := range done.Plan.Warnings {
			if warning.Column == field.Name && warning.Cause != exchange.WarnUnlikelyDate {
				announced += warning.Count
			}
		}
		if len(differences) > announced && !strings.Contains(assumptions, "“"+field.Name+"” automatically") {
			t.Errorf("%s, %s: %d changes were announced, but these happened: %q", kind.Name, field.Name, announced, differences)
		}
	}
}

func TestThePreviewShowsTextsWithoutMarkdownEscapes(t *testing.T) {
	const text = "[Bo Holt]: Cancelling"
	table := "number,short_description,description,work_notes,sys_created_on\nINC0000001,Jam," + text + "," + text + ",2026-01-05\n"
	preview := apptest.New(t).ImportDetected(t, table).Plan.Preview
	if shown := slices.DeleteFunc(slices.Clone(preview), func(v imports.ImportDifference) bool {
		return v.There != text
	}); len(shown) != 2 {
		t.Errorf("the preview is %+v", preview)
	}
}

func TestValuesThatTheLeaderReplacesAreAnnounced(t *testing.T) {
	p := apptest.New(t)
	for _, c := range []struct{ kind, table, want string }{
		{"problem", "Title,Root cause,Workaround,Known error\nSlow,Disk,Wait,false\nLost,Cable,Replug,true\n", "Known error 1 false → true"},
		{"contract", "Title,Status,Start,End\nLine,Approved,2019-01-01,2019-12-31\n", "Status 1 Approved → Expired"},
		{"contract", "Title,Monthly cost,Annual cost\nHosting,50,1200\n", "Annual cost 1 1200.00 → 600.00"},
	} {
		done := p.ImportTable(t, c.kind, c.table, imports.ImportCorrections{})
		for _, warnings := range [][]imports.ImportWarning{done.Plan.Warnings, done.Result.Warnings} {
			if len(warnings) != 1 || warnings[0].Cause != exchange.WarnOverridden ||
				fmt.Sprint(warnings[0].Column, " ", warnings[0].Count, " ", warnings[0].Sample) != c.want {
				t.Errorf("%q gives %+v", c.table, warnings)
			}
		}
		_, stored, _ := strings.Cut(c.want, "→ ")
		if !slices.ContainsFunc(done.Plan.Preview, func(v imports.ImportDifference) bool { return v.There == stored }) {
			t.Errorf("the preview of %q is %+v", c.table, done.Plan.Preview)
		}
	}
}
