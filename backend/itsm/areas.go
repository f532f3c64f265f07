// Package itsm is the registry of ITSM areas. It is the only package that names all of them.
package itsm

import (
	"sync"

	accessmodule "holdfast/backend/itsm/access/module"
	"holdfast/backend/itsm/area"
	assetmodule "holdfast/backend/itsm/asset/module"
	branchmodule "holdfast/backend/itsm/branch/module"
	catalogmodule "holdfast/backend/itsm/catalog/module"
	changemodule "holdfast/backend/itsm/change/module"
	connectionmodule "holdfast/backend/itsm/connection/module"
	continuitymodule "holdfast/backend/itsm/continuity/module"
	contractmodule "holdfast/backend/itsm/contract/module"
	directorymodule "holdfast/backend/itsm/directory/module"
	discoverymodule "holdfast/backend/itsm/discovery/module"
	financemodule "holdfast/backend/itsm/finance/module"
	governancemodule "holdfast/backend/itsm/governance/module"
	knowledgemodule "holdfast/backend/itsm/knowledge/module"
	linkbuttonmodule "holdfast/backend/itsm/linkbutton/module"
	mailmodule "holdfast/backend/itsm/mail/module"
	maintenancemodule "holdfast/backend/itsm/maintenance/module"
	migrationmodule "holdfast/backend/itsm/migration/module"
	monitoringmodule "holdfast/backend/itsm/monitoring/module"
	pagingmodule "holdfast/backend/itsm/paging/module"
	peoplemodule "holdfast/backend/itsm/people/module"
	problemmodule "holdfast/backend/itsm/problem/module"
	relocationmodule "holdfast/backend/itsm/relocation/module"
	reportingmodule "holdfast/backend/itsm/reporting/module"
	routingmodule "holdfast/backend/itsm/routing/module"
	staffalertmodule "holdfast/backend/itsm/staffalert/module"
	ticketmodule "holdfast/backend/itsm/ticket/module"
	updatemodule "holdfast/backend/itsm/update/module"
	webhookmodule "holdfast/backend/itsm/webhook/module"
)

// Areas returns the module of every area. Guards and effects of one stage run in this order. Callers must not modify the result.
func Areas() []area.Module { return areas() }

// A new area adds its line here.
var areas = sync.OnceValue(func() []area.Module {
	return append([]area.Module{
		peoplemodule.Module(),
		relocationmodule.Module(),
		ticketmodule.Module(),
		catalogmodule.Module(),
		knowledgemodule.Module(),
		problemmodule.Module(),
		changemodule.Module(),
		assetmodule.Module(),
		maintenancemodule.Module(),
		contractmodule.Module(),
		continuitymodule.Module(),
		monitoringmodule.Module(),
		discoverymodule.Module(),
		connectionmodule.Module(),
		mailmodule.Module(),
		webhookmodule.Module(),
		directorymodule.Module(),
		accessmodule.Module(),
		pagingmodule.Module(),
		staffalertmodule.Module(),
		migrationmodule.Module(),
		updatemodule.Module(),
		reportingmodule.Module(),
		governancemodule.Module(),
		financemodule.Module(),
		routingmodule.Module(),
		branchmodule.Module(),
		linkbuttonmodule.Module(),
	}, trialAreas()...)
})
