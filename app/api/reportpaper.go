package api

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/change"
	"holdfast/backend/figure"
	"holdfast/backend/paper"
	"holdfast/backend/record"
	"holdfast/backend/relation"
	"holdfast/backend/ticket"
	"holdfast/backend/trait"
)

// barsMax bounds a chart among others, which has the largest or worst first.
const barsMax = 10

func (r *reading) printReports(ctx context.Context, to io.Writer, title string, reports []Report, reader speech) error {
	letter, err := r.letter(title, "", reader)
	if err != nil {
		return err
	}
	p := paper.New(letter)
	p.Title(joinFilled(" · ", append([]string{reports[0].Period}, reports[0].Where...)...), title)
	var tiles []paper.Tile
	for _, report := range reports {
		tiles = append(tiles, report.tile(reader))
	}
	p.Tiles(tiles)
	if len(reports) > 1 {
		r.printHappenings(ctx, p, &reports[0], reader)
	}
	for _, report := range reports {
		report.print(p, reader, len(reports) == 1)
	}
	p.Note(reader.say(lateWork))
	return p.Write(to)
}

func (r *Report) tile(reader speech) paper.Tile {
	tile := paper.Tile{Label: r.Label, Value: r.Text}
	if r.Before != nil && r.Before.Value != nil {
		tile.Below = reader.fact("Before", r.Before.Text)
	}
	if r.asked.Of == figure.Rated || r.asked.Of == figure.Recommended {
		tile.Below = joinFilled(" · ", reader.fact("Answers", strconv.Itoa(r.Count)), tile.Below)
	}
	return tile
}

func (r *Report) print(p *paper.Paper, reader speech, alone bool) {
	if r.Count+len(r.Notes) == 0 && !alone {
		return
	}
	p.Heading(joinFilled(" · ", r.Label, r.By))
	var bars []paper.ChartRow
	for _, row := range r.Rows {
		if alone || r.Ordered || len(bars) < barsMax {
			bars = append(bars, paper.ChartRow{Label: row.Label, Text: row.Text, Value: *cmp.Or(row.Value, new(0.0))})
		}
	}
	p.Chart(bars, map[string]float64{figure.Percent: 100}[r.RowUnit])
	if more := len(r.Rows) - len(bars); more > 0 {
		p.Note(reader.fact("Further rows", strconv.Itoa(more)))
	}
	p.Note(joinFilled(" ", append([]string{reader.fact("Total", joinFilled(" · ", r.Text, r.Detail)) + ".", reader.say(r.asked.Definition)}, r.Notes...)...))
}

// concerning gives what tells whether something about some services, for a customer or for nobody, belongs into a report. No customer reads of another.
func (r *reading) concerning(q *figure.Question) func(customer record.ID, services ...record.ID) bool {
	return func(customer record.ID, services ...record.ID) bool {
		return !slices.ContainsFunc(q.Where, func(f figure.Filter) bool {
			switch {
			case f.Dimension == figure.Customer && customer != (record.ID{}):
				return !slices.Contains(f.Keys, customer.String())
			case f.Dimension == figure.Customer:
				f.Keys = r.servicesOf(f.Keys)
			case f.Dimension != figure.Service:
				return false
			}
			return !slices.ContainsFunc(services, func(id record.ID) bool { return slices.Contains(f.Keys, id.String()) })
		})
	}
}

// printHappenings writes the targets, outages, changes and improvements of a report's period.
func (r *reading) printHappenings(ctx context.Context, p *paper.Paper, of *Report, reader speech) {
	concerns, period := r.concerning(of.asked), of.asked.Period
	section := func(heading string, table paper.Table) {
		p.Heading(reader.say(heading))
		if len(table.Rows) == 0 {
			p.Text(reader.say("None in this period."))
			return
		}
		p.Table(table)
	}
	targets := reader.table("Agreed", "Target", "Value", "Result")
	for _, state := range r.shelf.All(figure.KindTarget, nil) {
		if concerns(state.Ref(relation.FieldCustomer), state.Ref(ticket.FieldService)) {
			targets.Rows = append(targets.Rows, r.targetLine(ctx, state, period, reader))
		}
	}
	section("Targets", targets)
	outages, board := reader.table("Outage", "Services", "Start", "End"), &StatusBoard{At: r.now}
	r.fillOutages(board, period.From)
	for _, one := range slices.Concat(board.Current, board.Past) {
		hit := slices.DeleteFunc(one.Services, func(service Ref) bool { return !concerns(record.ID{}, uuid.MustParse(service.ID)) })
		if len(hit) > 0 && one.Start.Before(period.To) && r.inSites(r.shelf.One(uuid.MustParse(one.Outage.ID))) {
			outages.Rows = append(outages.Rows, []string{one.Outage.Title, titlesOf(hit), reader.moment(one.Start), reader.clock(&one.End, one.Start)})
		}
	}
	section("Outages", outages)
	changes := reader.table("Number", "Title", "Result")
	for _, state := range r.within(change.Change, trait.FieldClosedAt, period) {
		if code := state.Text(change.FieldCloseCode); code != "" && concerns(record.ID{}, state.Refs(change.FieldServices)...) {
			result := reader.say(r.label(state.Kind, change.FieldCloseCode, code))
			changes.Rows = append(changes.Rows, []string{state.Text(trait.FieldNumber), state.Text(trait.FieldTitle), result})
		}
	}
	section("Changes", changes)
	improved := reader.table("Title", "Before", "Target", "Result")
	for _, state := range r.within(figure.KindImprovement, trait.FieldClosedAt, period) {
		if state.Text(trait.FieldStatus) == figure.Done && concerns(state.Ref(relation.FieldCustomer), state.Ref(ticket.FieldService)) {
			improved.Rows = append(improved.Rows, []string{
				state.Text(trait.FieldTitle), state.Text(figure.FieldBaseline), state.Text(figure.FieldTarget), state.Text(figure.FieldResult),
			})
		}
	}
	section("Improvements", improved)
}

func (r *reading) targetLine(ctx context.Context, target *record.State, period figure.Period, reader speech) []string {
	asking := askedBy(target)
	asking.From, asking.To = period.From.Format(time.RFC3339), period.To.Format(time.RFC3339)
	g, verdict := r.gauge(ctx, target, asking, reader), "–"
	if g.missed() {
		verdict = "✗ " + reader.say("missed")
	} else if g.Reached != nil {
		verdict = "✓ " + reader.say("reached")
	}
	report := cmp.Or(g.Report, &Report{})
	return []string{joinFilled(" · ", append([]string{g.Record.Title, report.Label}, report.Where...)...), g.Target, report.Text, verdict}
}
