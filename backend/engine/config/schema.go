package config

import (
	"sync"

	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/metrics"
)

// Schema is everything that this package needs to know about the ITSM areas in order to describe and load a configuration. It must not be
// modified or copied after its first use, and is then safe for concurrent use.
type Schema struct {
	// Kinds are all kinds of records, without custom fields.
	Kinds record.Catalogue
	// Workflows are the built-in workflows. A file of the configuration may replace each.
	Workflows []workflow.Definition
	// Actions are what roles may grant in addition to policy.Actions.
	Actions []policy.Action
	// ApproverPeers says, by kind, which further roles approve a record.
	ApproverPeers map[string]ApproverPeers
	// DefaultApprovals says, by kind, who approves a record unless a file says otherwise.
	DefaultApprovals map[string]func() *approval.Policy
	// DefaultTicketKind is the kind against which import mappings, and canned responses that name no kind, are validated.
	DefaultTicketKind string
	// DefaultRecurringKind is the kind of a recurring record whose file names none.
	DefaultRecurringKind string
	// Metrics are those that dashboards and reports may show.
	Metrics metrics.Catalogue
	// Modules are the parts of the product that can be switched off.
	Modules []Module
	// Sections are the areas' own files.
	Sections []Section

	describeOnce sync.Once
	files        []FileShape
	machinesOnce sync.Once
	machines     map[string]*workflow.Machine // of Workflows, by kind
	recent       loadCache
}

// KindNames returns the names of all kinds, in the order of Kinds.
func (s *Schema) KindNames() []string {
	names := make([]string, len(s.Kinds))
	for i, kind := range s.Kinds {
		names[i] = kind.Name
	}
	return names
}

// ticketKinds returns the names of the kinds that are tickets, which are those with SLAs.
func (s *Schema) ticketKinds() []string {
	var names []string
	for _, kind := range s.Kinds {
		if kind.Has(trait.HasSLA) {
			names = append(names, kind.Name)
		}
	}
	return names
}
