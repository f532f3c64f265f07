package itsm

import (
	"slices"
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/approval"
)

// ConfigSchema returns the schema that describes and loads a configuration with all areas. It is built once; callers must not modify it.
func ConfigSchema() *config.Schema { return configSchema() }

var configSchema = sync.OnceValue(buildConfigSchema)

// buildConfigSchema assembles the configuration schema from the kinds, workflows, metrics, default approval policies and sections of
// all areas.
func buildConfigSchema() *config.Schema {
	kinds := slices.DeleteFunc(slices.Clone(Kinds()), func(kind record.Kind) bool { return kind.Name == desk.Repository })
	changeManagers := config.ApproverPeers{Role: change.ManagerRole, Permission: policy.CABApprove}
	schema := &config.Schema{
		Kinds:                kinds,
		Workflows:            Workflows(),
		Metrics:              Metrics(),
		Modules:              modules,
		Actions:              desk.Actions(kinds),
		ApproverPeers:        map[string]config.ApproverPeers{change.Change: changeManagers, release.Release: changeManagers},
		DefaultApprovals:     map[string]func() *approval.Policy{},
		DefaultTicketKind:    ticket.Incident,
		DefaultRecurringKind: ticket.Request,
	}
	for _, module := range Areas() {
		for kind, rules := range module.Desk.Rules {
			if rules.Approval.Default != nil {
				schema.DefaultApprovals[kind] = rules.Approval.Default
			}
		}
		schema.Sections = append(schema.Sections, module.Config...)
	}
	return schema
}
