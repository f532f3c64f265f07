package module_test

import (
	"fmt"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/reporting"
)

func operation(op, field string, value any) apptest.Fields {
	return apptest.Fields{"op": op, "field": field, "value": value}
}

func TestInvalidReferencesAndQueriesAreRefused(t *testing.T) {
	p := apptest.New(t)
	control := p.Create(t, "control", apptest.Fields{
		"title": "Desk", "serves": []string{"a.5.1", "DSS 02"}, "empty_list": "Incidents priority = 1", reporting.FieldMetric: "sla",
		reporting.FieldFilters: []string{"priority=1"}, reporting.FieldTarget: "95 %",
	})
	apptest.AssertContains(t, p.Body(t, "/controls/"+control), "A.5.1: Policies for", "DSS02: Managed Service Requests and Incidents")
	apptest.AssertContains(t, p.Body(t, "/coverage/cobit/file?format=csv"), "Incidents (Priority: Critical)")
	for _, c := range []struct{ op, field, value, want string }{
		{"add", "serves", "A.5.2, A.9.1", "requirement “A.9.1”"},
		{"add", "serves", "DSS07", "DSS01–DSS06"},
		{"set", "empty_list", "incidnet phase=open", "no record type “incidnet”. Did you mean “incident”?"},
		{"set", "empty_list", "incident colour=red", "assignee"},
		{"set", "empty_list", "incident priority=9", "no value “9”. Available:"},
		{"add", reporting.FieldFilters, "colour=red", "colour"},
		{"set", reporting.FieldTarget, "high", "target “high”"},
	} {
		p.AssertRefused(t, "/records/"+control+"/changes", apptest.EditBody(operation(c.op, c.field, c.value)), c.want)
		fields := apptest.Fields{"title": "New", reporting.FieldMetric: "sla", c.field: c.value}
		if c.op == "add" {
			fields[c.field] = []string{c.value}
		}
		p.AssertRefused(t, "/records/control", apptest.Fields{"fields": fields}, c.want)
	}
	withoutPriorities := operation("set", reporting.FieldMetric, "availability")
	p.AssertRefused(t, "/records/"+control+"/changes", apptest.EditBody(withoutPriorities), "priority")

	const table = "title,serves,empty_list\nGood,dss 2,\nOld number,A.12.3.1,\nTypo,,incidnet\n"
	result := p.ImportTable(t, "control", table, imports.ImportCorrections{}).Result
	if result.Create["control"] != 1 || result.Failed != 2 {
		t.Errorf("the import's result is %+v", result)
	}
	apptest.AssertContains(t, fmt.Sprint(result.Errors), "A.12.3.1", "incidnet")
}

func TestInvalidValuesOfEarlierReleasesBlockNothing(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	ana.Promote(t, ben)
	control := ben.Create(t, "control", apptest.Fields{"title": "Legacy", reporting.FieldMetric: "sla"})
	id := uuid.MustParse(control)
	// An earlier release saves these values without validating them.
	if _, err := ben.Store().Append(t.Context(), record.Draft{
		Space: record.Organisation, Author: ben.Actor().Person, Action: "edit", Mutations: []record.Mutation{
			{Op: record.OpAdd, Record: id, Field: "serves", Value: record.Text("A.12.3.1")},
			{Op: record.OpAdd, Record: id, Field: reporting.FieldFilters, Value: record.Text("colour=red")},
			{Op: record.OpSet, Record: id, Field: "empty_list", Value: record.Text("incidnet")},
		},
	}); err != nil {
		t.Fatal(err)
	}
	ben.WaitCommitted(t)
	ana.CommitEdit(
		t, control, operation("set", "test_months", 6), operation("add", "serves", "A.8.13"), operation("set", "empty_list", "incidnet"),
		operation("add", reporting.FieldFilters, "priority=1"),
	)
	elsewhere := apptest.New(t)
	elsewhere.Import(t, ana.Request(t, "POST", "/exports", nil).Body.String())
	apptest.AssertContains(t, elsewhere.Body(t, "/records/"+control), "A.12.3.1", "A.8.13", "incidnet", "colour=red")
}
