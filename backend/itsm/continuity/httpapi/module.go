// Package httpapi serves impact analyses, recovery plans, major incidents, the status page and the emergency pack.
package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/format/atom"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the continuity area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		DoubleWork: site.DoubleWorkRules(continuityservice.DoubleDeclarations()),
		Delays:     listDelays,
		Fields:     map[string]site.FieldOptions{plan.FieldDrill: site.Computed | site.Internal},
		Kinds: map[string]site.Presenter{
			outage.Kind:    {SearchStatus: continuityservice.OutageStatus},
			plan.KindEvent: {PDF: continuityservice.EventPDF, Listed: continuityservice.ListedEvents},
			plan.KindPlan:  {PDFSection: continuityservice.PrintPlan},
			major.Kind:     {PDFSection: ticketservice.PrintTimeSpent},
		},
	}
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/continuity/analyses/{id}", "get-analysis",
		"Get the dependencies and inconsistencies of a business impact analysis",
		web.OfRecord(s, bia.Kind, continuityservice.GetImpactAnalysis),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/contacts", "call-tree", "Get the call tree",
		web.WithoutInput(s, continuityservice.GetCallTree),
	)
	web.Handle(
		router, http.MethodPost, "/continuity/contacts/confirm", "confirm-contact", "Confirm your emergency contact details",
		web.WithReadContext(s, confirmContact),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/now", "emergencies",
		"List the ongoing continuity events and major incidents, and your part in them",
		web.WithoutInput(s.WithParts(), func(_ context.Context, r *web.Request) (continuityservice.Emergencies, error) {
			return continuityservice.ListEmergencies(r.ReadContext, r.Parts.EmergencyPack)
		}),
	)

	web.Handle(
		router, http.MethodPost, "/plans/{id}/start", "start-event", "Activate a plan, or get the event that is already in progress",
		web.WithRecord(s, plan.KindPlan, startEvent),
	)
	web.Handle(
		router, http.MethodGet, "/continuity/events/{id}", "get-event", "Get an event's steps, forecast and timeline",
		web.WithID(s, continuityservice.GetEvent),
	)
	web.Handle(
		router, http.MethodPost, "/continuity/events/{id}/ticks", "tick", "Start, complete or comment on a step",
		web.WithReadContext(s, updateStep),
	)
	registerDrills(router, s)
	web.HandleDownload(
		router, "/continuity/events/{id}/report", "event-report", "Download the report of an exercise or emergency", site.MediaPDF,
		web.WithDocument(s, eventReport),
	)

	web.Handle(
		router, http.MethodGet, "/majors/candidates", "major-candidates", "List the incidents that the rules propose as major incidents",
		web.WithoutInput(s, continuityservice.ListMajorCandidates),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/major", "ticket-major", "Get whether an incident is a major incident or a candidate",
		web.OfRecord(s, ticket.Incident, continuityservice.GetMajorCandidate),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/major", "propose-major", "Propose an incident as a major incident",
		web.OfRecord(s, ticket.Incident, proposeMajor),
	)
	web.Handle(
		router, http.MethodGet, "/majors/{id}", "get-major", "Get a major incident's timers and updates",
		web.OfRecord(s, major.Kind, getMajor),
	)
	web.Handle(
		router, http.MethodPost, "/majors/{id}/updates", "tell", "Send a status update on a major incident",
		web.WithRecord(s, major.Kind, postMajorUpdate),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/pack", "get-pack-order", "Get the emergency pack settings",
		web.WithoutInput(s.WithParts(), getPackSettings),
	)
	web.Handle(
		router, http.MethodPut, "/continuity/pack", "order-pack",
		"Set the emergency pack's contents and the folder in which it is kept up to date",
		web.WithReadContext(s.WithParts(), putPackSettings),
	)
	web.HandleDownload(
		router, "/continuity/pack/paper", "pack-paper", "Download the emergency pack as a PDF, which is never encrypted", site.MediaPDF,
		web.WithDocument(s, downloadPackPDF),
	)
	web.HandleDownload(
		router, "/continuity/pack/page", "pack-page", "Download the emergency pack as a single HTML file", site.MediaHTML,
		web.WithDocument(s.WithParts(), downloadPackHTML),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/numbers", "number-keeper", "Get who issues paper ticket numbers at this site",
		web.WithoutInput(s, continuityservice.GetPaperNumberIssuer),
	)
	web.HandleDownload(
		router, "/continuity/numbers/labels", "paper-numbers", "Print a new sheet of paper ticket numbers", site.MediaPDF,
		web.WithDocument(s, printPaperNumbers),
	)

	web.Handle(
		router, http.MethodGet, "/plans/{id}/course", "plan-course", "Get a plan's steps, critical path and validation findings",
		web.OfRecord(s, plan.KindPlan, continuityservice.GetPlanSchedule),
	)
	web.Handle(
		router, http.MethodGet, "/plans/runbooks", "plan-runbooks", "List the organisation's runbooks and the built-in ones",
		web.WithoutInput(s, continuityservice.ListPlanRunbooks),
	)
	web.Handle(
		router, http.MethodPost, "/plans/from-runbook", "plan-from-runbook", "Create a plan from a runbook",
		web.WithReadContext(s, createPlanFromRunbook),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/readiness", "readiness",
		"List the plans, the exercises that are due, and the services that were never exercised",
		web.WithoutInput(s, continuityservice.ComputeReadiness),
	)

	web.Handle(
		router, http.MethodGet, "/continuity/status", "service-status", "Get the status and availability of services",
		web.WithReadContext(s, continuityservice.GetServiceStatus),
	)
	web.HandleDownload(
		router, "/continuity/status/page", "status-page", "Download the status page as a single HTML file", site.MediaHTML,
		web.WithDocument(s, downloadStatusHTML),
	)
	web.HandleDownload(
		router, "/continuity/status/paper", "status-paper", "Download the status page as a large-print PDF for posting", site.MediaPDF,
		web.WithDocument(s, downloadStatusPDF),
	)
	web.HandleDownload(
		router, "/continuity/status/feed", "status-feed", "Download the status updates as an Atom feed", atom.MediaType,
		web.WithDocument(s, downloadStatusFeed),
	)

	web.HandlePhoneData(router, "plans", "Get the continuity plans with their instructions and contacts", continuityservice.BuildPhonePlans)
	web.HandlePhoneData(router, "events", "Get the continuity events in progress", continuityservice.BuildPhoneEvents)
	web.HandlePhoneAction(router, "plan-start", "Activate a plan or start an exercise", continuityservice.ActivateFromPhone)
	web.HandlePhoneAction(router, "plan-step", "Start, complete, skip, reopen or comment on a step", continuityservice.UpdateStepFromPhone)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.LocalOnly: {"get-pack-order", "order-pack", "leave-drill"},
	web.ForBrowser: {
		"call-tree", "confirm-contact", "emergencies", "event-report", "get-analysis", "get-event", "get-major", "major-candidates",
		"number-keeper", "pack-page", "pack-paper", "paper-numbers", "plan-course", "plan-from-runbook", "plan-runbooks",
		"propose-major", "readiness", "start-event", "status-feed", "status-page", "status-paper", "tell", "tick", "ticket-major",
		"propose-drill", "start-drill", "end-drill",
	},
	web.ForUnscopedToken: {"service-status"},
}
