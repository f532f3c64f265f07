package publicationtest_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/conflict"
)

// retypeCost publishes the field of costField with another type under a new key.
func (o office) retypeCost(definition string) {
	o.draft(costField(definition))
	o.convertCost()
	o.publish(nil)
}

func (o office) convertCost() {
	o.t.Helper()
	if got := o.replace("incident", "own_cost", "own_cost", "own_cost_2"); got.Refused > 0 {
		o.t.Fatal(got.Reason)
	}
	o.Settle(o.t)
}

func (o office) expectCost(id, want string) {
	o.t.Helper()
	waittest.Equal(o.t, "the cost", want, func() string {
		return o.says(id)["own_cost_2"] + " " + o.Desk().CurrencyFor(o.Record(o.t, id))
	})
}

func TestAmountsKeepTheirMeaningThroughANewTypeAndBaseCurrency(t *testing.T) {
	o := newOffice(t)
	o.draft(costField("number"))
	o.publish(config.Tree{
		"automation/flat.yaml": "label: Flat\nkinds: [incident]\nwhen: [created]\nif: {cost: ['5', none]}\nthen: {fields: {cost: '300'}}\n",
		"templates/flat.yaml":  "label: Flat\nkind: incident\nfields: {cost: '7'}\n",
	})
	leftover := o.CreateIncident(t, apptest.Fields{"own_cost": 99})
	o.draft(config.Tree{"macros/new.yaml": "label: New\nkinds: [incident]\nthen: {fields: {cost: '1234'}}\n"})
	o.retypeCost("money")
	apptest.AssertOmits(t, o.file("macros/new.yaml"), "123400")
	o.expectCost(o.CreateIncident(t, apptest.Fields{"own_cost_2": 500}), "300.00 EUR")

	o.publish(config.Tree{"finance/books.yaml": "currency: USD\n"})
	o.convertCost()
	o.expectCost(leftover, "99.00 EUR")
	o.expectCost(o.CreateIncident(t, nil), "300.00 EUR")
	apptest.AssertContains(t, o.Body(t, "/kinds"), `"currency":"EUR","own_cost_2":700`)
}

func TestAConfiguredValueThatDoesNotConvertIsNamed(t *testing.T) {
	o := newOffice(t)
	o.draft(costField("money"))
	o.publish(config.Tree{"macros/fee.yaml": "label: Fee\nkinds: [incident]\nthen: {fields: {cost: '250'}}\n"})
	o.draft(costField("number"))
	body := configedit.ConfigReplacement{Kind: "incident", Field: "own_cost", Key: "own_cost", Successor: "own_cost_2"}
	o.AssertRefused(t, "/config/replace", body, "macros/fee.yaml")
}

func TestAnEditThatMeetsAConversionIsAConflict(t *testing.T) {
	o := newOffice(t, apptest.Joinable())
	o.publish(costField("text"))
	cost := apptest.Fields{"own_cost": "250"}
	kept, applied := o.CreateIncident(t, cost), o.CreateIncident(t, cost)
	edited, vague := o.CreateIncident(t, cost), o.CreateIncident(t, cost)
	ben := o.AddDesktop(t, "Ben")
	ben.WaitForText(t, "/kinds", "own_cost")
	ben.CatchUpWith(t, o.App)
	ben.GoOffline(t)
	ben.Edit(t, applied, apptest.Fields{"op": "set", "field": "own_cost", "value": "260"})
	ben.Edit(t, vague, apptest.Fields{"op": "set", "field": "own_cost", "value": "a lot"})
	o.retypeCost("money")
	o.convertCost()
	ben.Edit(t, kept, apptest.Fields{"op": "set", "field": "own_cost", "value": "260"})
	ben.Edit(t, edited, apptest.Fields{"op": "set", "field": "own_cost", "value": "260"})
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ben.WaitForText(t, "/conflicts?mine=true", `"260.00"`)
	apptest.AssertContains(t, o.Body(t, "/records/"+applied), `"250.00"`, `"260.00"`)
	review := apptest.Get[conflict.ConflictReview](t, o.App, "/conflicts")
	if len(review.Conflicts) != 4 {
		t.Fatalf("the review is %+v", review)
	}
	marked := func() (count int) {
		for _, row := range apptest.Get[site.RecordList](t, o.App, "/records?kind=incident").Records {
			count += row.Conflicts
		}
		return count
	}
	waittest.Equal(t, "the conflicts in the list", 4, marked)
	for _, c := range review.Conflicts {
		if value := (apptest.Fields{edited: 26000, vague: "a lot"})[c.Record.ID]; value != nil {
			o.Edit(t, c.Record.ID, apptest.Fields{"op": "set", "field": c.Field, "value": value, "seen": c.Seen})
			continue
		}
		choice := map[string]string{kept: "keep", applied: "apply"}[c.Record.ID]
		items := []conflict.SettlementRequest{{Choice: choice, Record: c.Record.ID, Field: c.Field, Seen: c.Seen}}
		apptest.Post[any](t, o.App, "/conflicts/settle", apptest.Fields{"items": items})
	}
	o.Settle(t)
	waittest.Equal(t, "the conflicts in the list", 0, marked)
	o.expectCost(kept, "250.00 EUR")
	o.expectCost(applied, "260.00 EUR")
	o.expectCost(edited, "260.00 EUR")
	if left := apptest.Get[conflict.ConflictReview](t, o.App, "/conflicts"); left.Total > 0 || o.says(vague)["own_cost"] != "a lot" {
		t.Errorf("%+v is left, and the removed field says %q", left, o.says(vague)["own_cost"])
	}
}

func TestAMoveToASuccessorTriggersNoRuleAndKeepsNoForeignSubcategory(t *testing.T) {
	o := newOffice(t)
	const path, macro = "workflows/incident.yaml", "macros/odd.yaml"
	categories := o.file("categories.yaml")
	o.publish(config.Tree{
		"categories.yaml": categories + "  - {key: extra, label: Extra, subcategories: [Odd, Monitor]}\n",
		macro:             "label: Sort\nkinds: [incident]\nthen: {fields: {category: extra, subcategory: Odd}}\n",
	})
	odd := o.CreateIncident(t, apptest.Fields{"category": "extra", "subcategory": "Odd"})
	monitor := o.CreateIncident(t, apptest.Fields{"category": "extra", "subcategory": "Monitor"})
	o.Transition(t, odd, "in_progress")
	const rule = "label: Tell\nkinds: [incident]\nwhen: [changed]\nthen: {reply: Hello}\n"
	o.draft(config.Tree{
		path: o.edited(path, "in_progress", "working"), "categories.yaml": categories,
		"automation/a.yaml": rule + "if: {status: [working]}\n", "automation/b.yaml": rule + "if: {category: [hardware, web]}\n",
	})
	replace := func() {
		o.replace("incident", "status", "in_progress", "working")
		o.replace("incident", "category", "extra", "hardware")
		o.Settle(t)
	}
	replace()
	apptest.AssertOmits(t, o.file(macro), "Odd")
	o.publish(nil)
	replace()
	o.RequireStatus(t, odd, "working")
	for id, want := range map[string]string{odd: "hardware/", monitor: "hardware/Monitor"} {
		state := o.Record(t, id)
		got, runs := state.Text("category")+"/"+state.Text("subcategory"), len(state.Fields[automation.Field].Items)
		if got != want || runs > 0 {
			t.Errorf("the category is %s with %d entries of rules, want %s", got, runs, want)
		}
	}

	state := o.Record(t, odd) // the action alone silences no rule
	_, err := o.Desk().Edit(t.Context(), o.Actor(), desk.Intent{
		Record: state.ID, Action: desk.ActionReplaceRemoved,
		Mutations: []record.Mutation{state.SetMutation("category", record.Text("web"))},
	})
	o.must(err)
	o.WaitForText(t, "/records/"+odd, "Hello")
}
