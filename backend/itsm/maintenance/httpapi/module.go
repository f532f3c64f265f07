// Package httpapi serves maintenance plans and inspections.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/maintenance/service"
	"holdfast/backend/web"
)

// Module returns what the area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes: register,
		Classes: web.RouteClasses{web.ForBrowser: {
			"get-maintenance-plan", "get-inspection", "get-inspection-meter", "submit-inspection", "get-asset-maintenance",
		}},
	}
}

func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/maintenance-plans/{id}", "get-maintenance-plan", "Get a maintenance plan's inspection form and progress",
		web.OfRecord(s, maintenance.KindPlan, service.GetPlan),
	)
	web.Handle(
		router, http.MethodGet, "/inspections/{id}", "get-inspection", "Get an inspection's form and results",
		web.OfRecord(s, maintenance.KindInspection, service.GetInspection),
	)
	web.Handle(
		router, http.MethodGet, "/inspections/{id}/meter", "get-inspection-meter", "Get the last meter reading of an inspection's asset",
		web.OfRecord(s, maintenance.KindInspection, service.GetInspectionMeter),
	)
	web.Handle(
		router, http.MethodPost, "/inspections/{id}/results", "submit-inspection",
		"Record the results of an inspection and finish it. Each failed item opens an incident",
		web.WithRecordAndBody(s, maintenance.KindInspection, service.SubmitInspection),
	)
	web.Handle(
		router, http.MethodGet, "/assets/{id}/maintenance", "get-asset-maintenance", "Get an asset's next due dates and past inspections",
		web.OfRecord(s, asset.Asset, service.GetAssetMaintenance),
	)
	web.HandlePhoneData(router, "inspections", "List your open inspections with their forms", service.BuildPhoneInspections)
	web.HandlePhoneAction(router, "inspect", "Record the results of an inspection", service.InspectFromPhone)
	web.HandlePhoneAction(router, "inspection-photo", "Attach a photo to an inspection", service.PhotoFromPhone)
}
