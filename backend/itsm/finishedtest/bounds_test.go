package finishedtest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/service/bounds"
	"holdfast/backend/site"
)

// impossible returns fields that break the bounds of one, or nil if it has none.
func (o *office) impossible(kind *record.Kind, field *record.Definition) object {
	lowest, _, isBounded := bounds.Range(field)
	isStart := func(other record.Definition) bool { return other.Name == field.Start }
	switch {
	case isBounded:
		return object{field.Name: lowest - 500}
	case slices.ContainsFunc(o.editable(kind), isStart):
		return object{field.Start: o.Clock.Day(-3), field.Name: o.Clock.Day(-9)}
	}
	return nil
}

// waysIn try to give values to a new record or to an existing one.
var waysIn = map[string]func(o *office, kind *record.Kind, id string, values object){
	"form": func(o *office, kind *record.Kind, _ string, values object) {
		fields := o.required(kind)
		maps.Copy(fields, values)
		o.create(kind.Name, fields)
	},
	"edit": func(o *office, _ *record.Kind, id string, values object) {
		for _, field := range slices.Sorted(maps.Keys(values)) {
			o.edit(id, set(field, values[field]))
		}
	},
	"bulk edit": func(o *office, _ *record.Kind, id string, values object) {
		var changes []object
		for field, value := range values {
			changes = append(changes, set(field, value))
		}
		o.post("/records/changes", object{"records": []string{id}, "changes": changes})
	},
	"phone": func(o *office, _ *record.Kind, id string, values object) {
		phone := o.OnPhone(o.Actor().Person.String())
		for field, value := range values {
			action := phone.NewAction("set", id, object{"field": field, "value": value, "saw": object{}})
			phone.Request(o.t, http.MethodPost, action.Path(), action)
		}
	},
	"import": func(o *office, kind *record.Kind, id string, values object) {
		if number := o.Record(o.t, id).Text("number"); number != "" {
			headings, cells := []string{"Number"}, []string{number}
			for field, value := range values {
				headings, cells = append(headings, field), append(cells, fmt.Sprint(value))
			}
			o.ImportTable(o.t, kind.Name, strings.Join(headings, ",")+"\n"+strings.Join(cells, ",")+"\n", imports.ImportCorrections{})
		}
	},
}

func TestImpossibleValuesAreRefusedOnEveryWayIn(t *testing.T) {
	o, tried := newOffice(t), 0
	for _, kind := range registry {
		for _, field := range o.editable(&kind) {
			values := o.impossible(&kind, &field)
			if values == nil {
				continue
			}
			id := o.create(kind.Name, o.required(&kind))
			if id == "" {
				continue
			}
			for _, way := range slices.Sorted(maps.Keys(waysIn)) {
				o.Settle(t)
				waysIn[way](o, &kind, id, values)
				o.Settle(t)
				for _, state := range o.all(kind.Name) {
					if view := o.Services().RecordView(state); len(view.Impossible) > 0 {
						t.Fatalf("the %s has stored %v in a %s: %v", way, values, kind.Name, view.Impossible)
					}
				}
			}
			tried++
		}
	}
	if tried < 40 {
		t.Errorf("only %d fields have bounds", tried)
	}
}

func TestAStoredImpossibleValueIsKeptAndListed(t *testing.T) {
	o := newOffice(t)
	id := o.Create(t, "licence", object{"title": "DB", "program": "DB", "seats": 5})
	o.CommitMutations(t, uuid.MustParse(id), record.Mutation{Op: record.OpSet, Field: "seats", Value: record.Integer(-5)})
	o.Set(t, id, "title", "Database")
	listed := func() []site.ImpossibleValue {
		o.Settle(t)
		return apptest.Get[struct{ Impossible []site.ImpossibleValue }](t, o.App, "/assets/untidy").Impossible
	}
	if found := listed(); len(found) != 1 || found[0].Record.ID != id || found[0].Field != "seats" {
		t.Errorf("listed are %+v", found)
	}
	if o.Set(t, id, "seats", 5); len(listed()) > 0 {
		t.Error("the corrected value is still listed")
	}
}

func TestRelationsBetweenFieldsAreChecked(t *testing.T) {
	o := newOffice(t)
	rate := object{"currency": "USD", "unit_worth": "0.9", "valid_from": o.Clock.Day(0)}
	o.Create(t, "exchange_rate", rate)
	o.Create(t, "expense", object{"title": "Credit note", "amount": -10000, "paid_on": o.Clock.Day(0)})
	o.Settle(t)
	for _, c := range []struct {
		kind   string
		fields object
		want   string
	}{
		{"exchange_rate", rate, "already such a rate"},
		{"contract", object{"title": "Hosting", "renewal": "by_months"}, "“Renewal term (months)” is required"},
		{"asset", object{"name": "A", "class": "laptop", "lent_until": o.Clock.Day(-365)}, "long before the check-out"},
		{"asset", object{"name": "B", "class": "laptop", "price": 10050, "currency": "JPY"}, "cannot have decimals in JPY"},
	} {
		o.AssertRefused(t, "/records/"+c.kind, object{"fields": c.fields}, c.want)
	}
	priced := o.Create(t, "asset", object{"name": "C", "class": "laptop", "price": 9950})
	o.AssertRefused(t, "/records/"+priced+"/changes", apptest.EditBody(set("currency", "JPY")), "cannot have decimals in JPY")
}
