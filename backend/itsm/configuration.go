package itsm

import (
	"sync"

	"holdfast/backend/area"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/approval"
)

// ConfigSchema returns the schema that describes and loads a configuration with all areas. It is built once; callers must not modify it.
func ConfigSchema() *config.Schema { return configSchema() }

var configSchema = sync.OnceValue(buildConfigSchema)

func buildConfigSchema() *config.Schema {
	schema := &config.Schema{
		Kinds:                area.Kinds(),
		Workflows:            area.Lifecycles(),
		Actions:              area.Actions(),
		DefaultApprovals:     map[string]func() *approval.Policy{},
		DefaultTicketKind:    ticket.Incident,
		DefaultRecurringKind: ticket.Request,
	}
	for kind, rules := range area.RulesOf() {
		if rules.Approval != nil {
			schema.DefaultApprovals[kind] = rules.Approval
		}
	}
	for _, module := range Areas() {
		schema.Sections = append(schema.Sections, module.Config...)
	}
	return schema
}
