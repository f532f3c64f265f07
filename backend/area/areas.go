// Package area is the list of the parts of IT service management: the kinds of records that each brings, and their built-in life cycles.
package area

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	"holdfast/backend/itsm/change/release"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/handover"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/task"
)

// area is one part.
type area struct {
	kinds func() []record.Kind
	// lifecycles are built in; a file of the configuration takes the place of one. Nil: the configuration has them, or the kinds have none.
	lifecycles func() []workflow.Definition
	rules      map[string]Rules // by kind
}

// Rules are what an area adds to the life cycle of one of its kinds. They are pure: value gives what the record says, and every replica computes the same.
type Rules struct {
	// Lacking names the fields that a step to a state needs beside those of the life cycle.
	Lacking func(to string, value func(field string) record.Value) []string
	// Emptied names the fields that a step from one state to another empties.
	Emptied func(from, to string) []string
	// Implied gives the fields that follow from others.
	Implied func(value func(field string) record.Value) map[string]record.Value
	// Reckoned is Implied for what hangs on days, which begin when the zone of the record's site says so.
	Reckoned func(value func(field string) record.Value, zone *time.Location) map[string]record.Value
	// Prolonged gives when a record goes on by itself, and what changes then; zero: it does not. renewed says that another one that is agreed renews it.
	Prolonged func(
		value func(field string) record.Value, zone *time.Location, renewed bool, now time.Time,
	) (at time.Time, changes map[string]record.Value)
	// Cost is the field that says what a record costs in its first year, by which people are asked to approve it; "": none does.
	Cost string
	// Approval says who decides on a record where the configuration does not.
	Approval func() *approval.Policy
	// Proposed says that a record is its owner's wish: they have no vote on it, and whoever writes it down owns it unless they name another.
	Proposed bool
	// Urgent tells a record whose approval cannot wait until a node is reached.
	Urgent func(value func(field string) record.Value) bool
	// Hold is the flag that lets a record rest in its state; "": there is none.
	Hold string
	// Usual gives what a step to a state is mostly filled with, for people to change.
	Usual func(to string, value func(field string) record.Value) map[string]record.Value
}

// areas is the registry: a new area adds its line here.
func areas() []area {
	return append([]area{
		{kinds: identity.Kinds},
		{kinds: ticket.Kinds},
		{kinds: catalog.Kinds, lifecycles: catalog.Lifecycles},
		{kinds: knowledge.Kinds, lifecycles: knowledge.Lifecycles},
		{kinds: clusterrecovery.Kinds},
		{kinds: savedview.Kinds},
		{kinds: problem.Kinds, lifecycles: problem.Lifecycles, rules: map[string]Rules{problem.Problem: {
			Lacking: problem.Lacking, Implied: problem.Implied, Usual: problem.Usual,
		}}},
		{kinds: change.Kinds, lifecycles: change.Lifecycles, rules: map[string]Rules{change.Change: {
			Approval: change.UsualApproval, Proposed: true, Urgent: change.IsEmergency, Hold: change.FieldOnHold, Lacking: change.Lacking,
		}}},
		{kinds: meeting.Kinds, lifecycles: meeting.Lifecycles},
		{kinds: release.Kinds, lifecycles: release.Lifecycles, rules: map[string]Rules{release.Release: {Approval: release.UsualApproval, Proposed: true}}},
		{kinds: asset.Kinds, lifecycles: asset.Lifecycles, rules: map[string]Rules{asset.Asset: {Emptied: asset.Emptied}}},
		{kinds: task.Kinds, lifecycles: task.Lifecycles},
		{kinds: visit.Kinds, rules: map[string]Rules{visit.Visit: {Implied: visit.Implied}}},
		{kinds: handover.Kinds, lifecycles: handover.Lifecycles},
		{kinds: stocktake.Kinds, lifecycles: stocktake.Lifecycles},
		{kinds: supplier.Kinds},
		{kinds: contract.Kinds, lifecycles: contract.Lifecycles, rules: map[string]Rules{
			contract.Contract: {Reckoned: contract.Implied, Prolonged: contract.Prolonged, Cost: contract.FieldYearly},
		}},
		{kinds: licence.Kinds},
		{kinds: supply.Kinds},
		{kinds: bia.Kinds},
		{kinds: plan.Kinds, lifecycles: plan.Lifecycles},
		{kinds: major.Kinds, lifecycles: major.Lifecycles},
		{kinds: outage.Kinds},
		{kinds: alert.Kinds, lifecycles: alert.Lifecycles},
		{kinds: check.Kinds},
		{kinds: connection.Kinds},
		{kinds: rota.Kinds},
		{kinds: customer.Kinds, lifecycles: customer.Lifecycles},
		{kinds: reporting.Kinds, lifecycles: reporting.Lifecycles},
		{kinds: finance.Kinds},
		{kinds: governance.Kinds, lifecycles: governance.Lifecycles, rules: map[string]Rules{
			governance.KindGrant:  {Approval: governance.UsualApproval},
			governance.KindBreach: {Implied: governance.BreachImplied, Proposed: true},
		}},
	}, specimens()...)
}

// Kinds gives the kinds of all areas. Nobody may change them.
func Kinds() record.Catalogue { return kinds() }

var kinds = sync.OnceValue(func() record.Catalogue {
	var kinds record.Catalogue
	for _, a := range areas() {
		kinds = append(kinds, a.kinds()...)
	}
	return slices.Clip(kinds)
})

// Lifecycles gives the built-in life cycles of all areas.
func Lifecycles() []workflow.Definition {
	var definitions []workflow.Definition
	for _, a := range areas() {
		if a.lifecycles != nil {
			definitions = append(definitions, a.lifecycles()...)
		}
	}
	return definitions
}

// RulesOf gives what the areas add to the life cycle of each kind.
func RulesOf() map[string]Rules {
	all := map[string]Rules{}
	for _, a := range areas() {
		maps.Copy(all, a.rules)
	}
	return all
}

// Actions gives what roles may grant for the kinds that follow another area until a role names them.
func Actions() []policy.Action {
	var actions []policy.Action
	for _, kind := range Kinds() {
		if kind.Like == "" {
			continue
		}
		for _, action := range policy.ActionsOf(kind.Name, kind.Like, strings.ToLower(kind.Several())) {
			if kind.Curated && action.Name == kind.Name+"."+policy.Create {
				action.Like = kind.Like + "." + policy.Edit
			}
			actions = append(actions, action)
		}
	}
	return actions
}
