package exchange

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/sla"
)

// datedBy gives the date of the kinds whose records come again and again under one name; "" for all others.
func datedBy(kind string) string {
	switch kind {
	case reporting.KindMeasurement:
		return reporting.FieldMeasuredAt
	case finance.KindExpense:
		return finance.FieldPaidOn
	case finance.KindRate, finance.KindBudget:
		return finance.FieldFrom
	case governance.KindEvidence:
		return governance.FieldTestedOn
	}
	return ""
}

// byDate are the records of one name by the Unix second of their date.
type byDate map[int64][]record.ID

// sameDated gives the record that has the name and the date of a row, and that the row contradicts in nothing; nil: the row is a further one.
func (t *Table) sameDated(cells []string) (*record.State, error) {
	date, _ := t.kind.Field(datedBy(t.kind.Name))
	at, readable := t.instantIn(slices.Index(t.targets, date.Name), t.cellOf(cells, date.Name))
	if !readable {
		return nil, nil // filling the row says so
	}
	if date.Day {
		at = t.storedDate(at)
	}
	namesakes, err := t.namesakesByDate(cells, date)
	if err != nil {
		return nil, err
	}
	for _, id := range namesakes[t.secondOf(date, at)] {
		here, err := t.views.View(id)
		if err != nil || here != nil && !t.contradicts(cells, here) {
			return here, err
		}
	}
	return nil, nil
}

// namesakesByDate reads the records of a row's name once for the whole table: a series may have thousands.
func (t *Table) namesakesByDate(cells []string, date record.Definition) (byDate, error) {
	name := alias{t.kind.Name, plainName(t.cellOf(cells, t.kind.Title))}
	if known, read := t.dated[name]; read {
		return known, nil
	}
	dated := byDate{}
	for _, one := range t.around.Here.named[name] {
		here, err := t.views.View(one.ID)
		if err != nil {
			return nil, err
		}
		if here == nil {
			continue
		}
		at := here.Shown(date.Name).AsInstant().Time()
		for _, second := range slices.Compact([]int64{t.secondOf(date, at), t.secondOf(date, at.Truncate(time.Minute))}) { // lists are written to the minute
			dated[second] = append(dated[second], one.ID)
		}
	}
	t.dated[name] = dated
	return dated, nil
}

func (t *Table) secondOf(date record.Definition, at time.Time) int64 {
	if date.Day {
		at = sla.DateMeant(at, t.zone).Midnight(time.UTC)
	}
	return at.Unix()
}

// storedDate returns the value of a date-only field for a cell. A time of day in the cell is dropped. A cell in UTC that holds midnight
// in the table's zone is an exported value, and means that zone's date.
func (t *Table) storedDate(cell time.Time) time.Time {
	if local := cell.In(t.zone); local.Equal(sla.DateOf(local).Midnight(t.zone)) {
		cell = local
	}
	return sla.DateOf(cell).Stored(t.zone)
}

// contradicts reports whether a row is of something else than a record that is here. Only expenses of one day differ by their amount; of others it may have
// been corrected.
func (t *Table) contradicts(cells []string, here *record.State) bool {
	return slices.ContainsFunc(t.kind.Fields, func(field record.Definition) bool {
		cell, held := t.cellOf(cells, field.Name), here.Shown(field.Name)
		if cell == "" || len(held) == 0 {
			return false
		}
		switch field.Type {
		case record.TypeRef:
			return !slices.ContainsFunc(t.around.Here.Match(field.Target, cell), func(one Known) bool { return one.ID == held.AsRef() })
		case record.TypeMoney:
			said, _, _ := t.measure(field, slices.Index(t.targets, field.Name), cell) // what cannot be read is nothing, and so not the same
			return t.kind.Name == finance.KindExpense && !said.Equal(held)
		}
		return false
	})
}
