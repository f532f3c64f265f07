package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
)

// ExtendRulebook registers the function that derives a change's risk from its risk answers and other facts, using the configured risk
// model.
func ExtendRulebook(c *config.Configuration, rules *desk.Rulebook) {
	if rules.Derived == nil {
		rules.Derived = map[string]func(desk.DerivationInput) map[string]record.Value{}
	}
	rules.Derived[change.Change] = func(fields desk.DerivationInput) map[string]record.Value {
		configured := changeconfig.Rules(c)
		facts := configured.RiskModel.FactsOf(fields.Value, fields.Elements, fields.Lookup, fields.Created)
		return configured.DeriveRisk(fields.Value, facts)
	}
}
