package moneytest

import (
	"encoding/csv"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/finance"
)

// world is a site with the amounts that were entered there.
type world struct {
	*apptest.App
	base    currency
	entries []*entry
	targets map[string]string // a record of each kind to which others must refer
	rates   int
}

// waysIn store entries of one field. None of them names the base currency, except by its sign.
var waysIn = map[string]func(*testing.T, *world, []*entry){
	"form": func(t *testing.T, w *world, entries []*entry) {
		for _, e := range entries {
			fields := w.required(t, e.kind, e.title)
			maps.Copy(fields, w.amountFields(e))
			w.Create(t, e.kind.Name, fields)
		}
	},
	"edit": func(t *testing.T, w *world, entries []*entry) {
		for _, e := range entries {
			var operations []apptest.Fields
			for field, value := range w.amountFields(e) {
				operations = append(operations, apptest.Fields{"op": "set", "field": field, "value": value})
			}
			w.Edit(t, w.Create(t, e.kind.Name, w.required(t, e.kind, e.title)), operations...)
		}
	},
	"sign": func(t *testing.T, w *world, entries []*entry) {
		w.importTable(t, entries, func(e *entry) apptest.Fields { return apptest.Fields{e.field: e.sign + e.written()} })
	},
	"column": func(t *testing.T, w *world, entries []*entry) {
		w.importTable(t, entries, func(e *entry) apptest.Fields {
			return apptest.Fields{e.field: e.written(), "currency": strings.TrimPrefix(e.code, w.base.code)}
		})
	},
}

func (w *world) amountFields(e *entry) apptest.Fields {
	if e.currency == w.base {
		return apptest.Fields{e.field: e.hundredths}
	}
	return apptest.Fields{e.field: e.hundredths, "currency": e.code}
}

func (w *world) required(t *testing.T, kind *record.Kind, title string) apptest.Fields {
	t.Helper()
	fields := w.RequiredFields(t, kind, title, w.targets)
	if kind.Name == finance.KindLabourRate { // only one can begin on a day
		w.rates++
		fields[finance.FieldFrom] = time.Date(2026, 2, 2-w.rates, 0, 0, 0, 0, time.UTC).Format(time.RFC3339)
	}
	return fields
}

func (w *world) importTable(t *testing.T, entries []*entry, cells func(*entry) apptest.Fields) {
	t.Helper()
	rows := [][]string{nil}
	for _, e := range entries {
		fields := w.required(t, e.kind, e.title)
		maps.Copy(fields, cells(e))
		rows[0] = slices.Sorted(maps.Keys(fields))
		var row []string
		for _, name := range rows[0] {
			if field, _ := e.kind.Field(name); field.Type == record.TypeRef {
				fields[name] = "Target"
			}
			row = append(row, fmt.Sprint(fields[name]))
		}
		rows = append(rows, row)
	}
	var file strings.Builder
	if err := csv.NewWriter(&file).WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	answers := imports.ImportCorrections{Answers: map[string]string{"dollar": "USD", "yen": "JPY"}}
	if plan := w.ImportTable(t, entries[0].kind.Name, file.String(), answers).Plan; plan.Failed > 0 {
		t.Errorf("%s is rejected: %+v", &file, plan.Errors)
	}
}
