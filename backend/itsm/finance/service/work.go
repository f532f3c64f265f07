package service

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// loadWork reads all time entries and finished visits from the lists, with the rates and prices that apply to them. It adds the records
// that were worked on to jobs.
func (b *Books) loadWork(jobs map[record.ID]job) *finance.WorkCosts {
	source, table, tickets := b.loadWorkPrices(), b.r.Tables.For(visit.Visit), b.r.Tables.For(ticket.Incident)
	for _, id := range table.Matching(nil) {
		row, listed := table.Row(id)
		if !listed || table.Date(&row, visit.FieldLeft) == 0 {
			continue
		}
		jobID := cmp.Or(cmp.Or(refsOf(table, &row, visit.FieldFor)...), id)
		worked, known := jobs[jobID]
		if !known {
			worked = readJob(b.r, tickets, jobID)
			jobs[jobID] = worked
		}
		if worked.isHidden {
			continue
		}
		minutes := integerOf(table, &row, visit.FieldWork) + integerOf(table, &row, visit.FieldTravel)
		team := cmp.Or(cmp.Or(refsOf(table, &row, record.FieldRestrictedTo)...), worked.team)
		effort := finance.Effort{
			Job: jobID, Services: worked.services, Book: finance.Book{Site: row.Space.Site(), Team: team},
			Day: sla.DateOf(table.Date(&row, visit.FieldLeft).Time().In(b.zone)), Parts: table.Values(&row, visit.FieldParts),
			// A leader of an earlier release derived no work time from a time entry.
			Minutes: cmp.Or(minutes, integerOf(table, &row, visit.FieldLogged)),
		}
		month := finance.MonthOf(effort.Day)
		source.Efforts[month] = append(source.Efforts[month], effort)
	}
	return source
}

// loadWorkPrices returns a source without efforts that has the budgets, the standard hourly rates and the prices of consumables.
func (b *Books) loadWorkPrices() *finance.WorkCosts {
	source := &finance.WorkCosts{
		Efforts: map[finance.Month][]finance.Effort{}, Budgets: b.costModels(), Stock: map[string][]finance.StockPrice{},
	}
	for _, state := range b.r.Cache.Find(finance.KindLabourRate, nil) {
		source.Rates = append(source.Rates, finance.LabourRate{
			Record: state.ID, From: sla.FieldDate(state, finance.FieldFrom, b.zone), Amount: b.r.AmountOf(state, finance.FieldHourlyRate),
		})
	}
	for _, state := range b.r.AllWithArchived(supply.Supply) {
		name := strings.ToLower(state.Text(trait.FieldTitle))
		source.Stock[name] = append(source.Stock[name], finance.StockPrice{
			Record: state.ID, Book: finance.BookOf(state), Prices: Timeline(b.r.Cache, state, finance.SupplyPrice, b.r.AsOf),
		})
	}
	return source
}

// job is what the ledger needs to know about a record that was worked on.
type job struct {
	services []record.ID
	team     record.ID
	isHidden bool
}

// readJob returns the services of a ticket, problem or change, or of the record that a task or major incident belongs to. tickets is the
// list of tickets.
func readJob(r *site.ReadContext, tickets *query.Table, id record.ID) job {
	refs := referencesOf(r, tickets, id)
	if refs == nil {
		return job{isHidden: r.Cache.Get(id) != nil}
	}
	worked := job{team: cmp.Or(refs(record.FieldRestrictedTo)...)}
	if worked.services = refs(trait.FieldService); worked.services != nil {
		return worked
	}
	for _, field := range []string{task.FieldFor, major.FieldIncident} { // in this order, because a major incident can have tasks
		if parent := refs(field); parent != nil {
			if refs = referencesOf(r, tickets, parent[0]); refs == nil {
				return worked
			}
		}
	}
	worked.services = slices.Concat(refs(trait.FieldService), refs(trait.FieldServices))
	slices.SortFunc(worked.services, compareIDs)
	return worked
}

// areJobsCurrent reports whether all records that were worked on still have the same services and restriction.
func areJobsCurrent(r *site.ReadContext, jobs map[record.ID]job) bool {
	tickets := r.Tables.For(ticket.Incident)
	for id, known := range jobs {
		now := readJob(r, tickets, id)
		if now.team != known.team || now.isHidden != known.isHidden || !slices.Equal(now.services, known.services) {
			return false
		}
	}
	return true
}

// referencesOf returns a function that reads a record's reference fields, or nil if the record is missing or hidden. It reads the store
// only for an archived record, which has no row.
func referencesOf(r *site.ReadContext, tickets *query.Table, id record.ID) func(field string) []record.ID {
	if row, listed := tickets.Row(id); listed {
		return func(field string) []record.ID { return refsOf(tickets, &row, field) }
	}
	if row, listed := r.Tables.Row(id); listed {
		table := r.Tables.For(row.Kind)
		return func(field string) []record.ID { return refsOf(table, &row, field) }
	}
	state := r.Cache.Get(id)
	if state == nil || state.IsPlaceholder() {
		return nil
	}
	return func(field string) (ids []record.ID) {
		if single := state.Ref(field); single != (record.ID{}) {
			return []record.ID{single}
		}
		return append(ids, state.Refs(field)...)
	}
}

// refsOf returns the records that a row refers to in a filterable field.
func refsOf(table *query.Table, row *query.Row, field string) (ids []record.ID) {
	for _, key := range table.Values(row, field) {
		if id, err := uuid.Parse(key); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// integerOf returns a row's value in a numeric field, or 0.
func integerOf(table *query.Table, row *query.Row, field string) int64 {
	if stamp := table.Date(row, field); stamp != 0 {
		return int64(stamp) - int64(query.NumericStamp(0))
	}
	return 0
}
