package itsm

import (
	"slices"
	"strings"
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/service/metrics"
)

// DeskModules returns what the areas add to the desk, in the order of the registry. Callers must not modify the result.
func DeskModules() []desk.Module { return deskModules() }

var deskModules = sync.OnceValue(func() (modules []desk.Module) {
	for _, module := range Areas() {
		modules = append(modules, module.Desk)
	}
	return slices.Clip(modules)
})

// Kinds returns every kind of record: the desk's own and those of the areas. Callers must not modify the result.
func Kinds() record.Catalogue { return kinds() }

var kinds = sync.OnceValue(func() record.Catalogue {
	all := record.Catalogue(desk.BuiltIn().Kinds)
	for _, module := range DeskModules() {
		all = append(all, module.Kinds...)
	}
	all = succession.WithField(desk.WithRestriction(all))
	all = succession.WithMerging(all, identity.Person, identity.Team, identity.Location, asset.Asset, supplier.Supplier)
	setMeanings(all)
	slices.SortStableFunc(all, func(a, b record.Kind) int { return rank(a.Name) - rank(b.Name) })
	reporting.OfferMetrics(all, Metrics())
	return slices.Clip(all)
})

// kindOrder is the order in which the API, exports and messages list kinds. A new kind need not be added.
var kindOrder = strings.Fields(`
	person team site location device invite incident request category service article cluster view problem change meeting release
	asset task visit handover stocktake supplier contract licence supply receipt bia plan plan_step plan_role continuity_event
	major_incident outage alert alert_source alert_rule check check_history mailbox directory webhook portal script_token
	connection_secret connection_progress delivery mail rota rota_cover customer service_review service_target improvement report
	measurement budget expense exchange_rate risk risk_alternative control evidence access_right access access_review audit finding
	policy obligation processing data_breach retention_rule
`)

// rank returns the sort key of a record kind in the list of all kinds. The kinds that kindOrder lacks follow the others, and the one
// that stores the configuration repository comes last.
func rank(kind string) int {
	if at := slices.Index(kindOrder, kind); at >= 0 {
		return at
	}
	if kind == desk.Repository {
		return len(kindOrder) + 1
	}
	return len(kindOrder)
}

// Workflows returns the default workflows of all kinds that have one, in the order of Kinds.
func Workflows() []workflow.Definition {
	all := desk.BuiltIn().Workflows
	for _, module := range DeskModules() {
		all = append(all, module.Workflows...)
	}
	slices.SortStableFunc(all, func(a, b workflow.Definition) int { return rank(a.Kind) - rank(b.Kind) })
	return all
}

// Metrics returns the standard metrics, followed by those that the areas add.
func Metrics() metrics.Catalogue {
	all := metrics.Standard()
	for _, module := range Areas() {
		all = append(all, module.Metrics...)
	}
	return all
}
