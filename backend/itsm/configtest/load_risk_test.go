package configtest_test

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
)

func TestARiskConditionTestsAnyChoiceOrFlagAndReportsOtherFields(t *testing.T) {
	values := map[string]record.Value{
		change.FieldRecorded: record.Text(change.Afterwards), change.FieldOnHold: record.Flag(true), change.FieldOutage: record.Flag(false),
		"title": record.Text("Patch"), record.CustomFieldPrefix + "zone": record.Text("dmz"),
	}
	for condition, want := range map[string]struct {
		risk    change.Risk
		notices int
	}{
		"recorded: [afterwards]":       {change.High, 0},
		"recorded: [beforehand]":       {"", 0},
		"on_hold: [yes], outage: [no]": {change.High, 0},
		"zone: [dmz]":                  {change.High, 0},
		"service_class: [critical]":    {"", 0},
		"service_class: [critcal]":     {"", 1},
		"outage: [never]":              {"", 1},
		"title: [Patch]":               {"", 1},
		"risk: [low]":                  {"", 1},
		"status: [new]":                {"", 1},
		"outgae: [no]":                 {"", 1},
	} {
		tree := starter(t)
		tree["fields/change.yaml"] = "kinds: [change]\nfields:\n  - {key: zone, label: Zone, type: choice, choices: [{key: dmz, label: DMZ}]}\n"
		tree["changes/rules.yaml"] = "conditions:\n  - {label: Risky, risk: high, if: {" + condition + "}}\n"
		loaded := load(t, tree)
		model := changeconfig.Rules(loaded).RiskModel
		facts := model.FactsOf(
			func(field string) record.Value { return values[field] }, func(string) []record.Value { return nil }, nil, time.Time{},
		)
		if risk := model.Assess(nil, facts).Risk; risk != want.risk || len(loaded.Notices) != want.notices {
			t.Errorf("%s: the risk is %q with the notices %+v, want %+v", condition, risk, loaded.Notices, want)
		}
	}
}
