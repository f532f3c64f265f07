package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
)

// ExtendRulebook makes the desk derive a change's computed fields by the configured change rules.
func ExtendRulebook(c *config.Configuration, rules *desk.Rulebook) {
	if rules.Follows == nil {
		rules.Follows = map[string]func(desk.Said) map[string]record.Value{}
	}
	rules.Follows[change.Change] = func(fields desk.Said) map[string]record.Value {
		return changeconfig.Rules(c).Follows(fields.Value, change.FactsOf(fields.Value, fields.Elements, fields.Of, fields.Written))
	}
}
