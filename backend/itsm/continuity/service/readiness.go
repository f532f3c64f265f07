package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// Readiness reports how well the organisation is prepared for an outage.
type Readiness struct {
	Plans          []PlanReadiness     `json:"plans" doc:"plans that apply at this site come first"`
	Unproven       []UntestedService   `json:"unproven" doc:"services with an RTO that no event has restored, most urgent first"`
	Contradictions []ObjectiveConflict `json:"contradictions"`
	StaleContacts  int                 `json:"staleContacts" doc:"how many people have to confirm their number"`
}

// PlanReadiness is the status of one plan. Times are in minutes.
type PlanReadiness struct {
	Plan      site.RecordSummary `json:"plan"`
	Site      *site.Ref          `json:"site,omitempty"`
	Here      bool               `json:"here" doc:"it applies at this device's site"`
	Steps     int                `json:"steps"`
	Recovery  int                `json:"recovery"`
	RTO       int                `json:"rto"`
	Findings  int                `json:"findings"`
	Exercised time.Time          `json:"exercised,omitzero" doc:"when it was last completed"`
	Due       time.Time          `json:"due,omitzero" doc:"the next exercise"`
}

// UntestedService is a service with an RTO whose recovery has never been tested.
type UntestedService struct {
	Service site.Ref `json:"service"`
	RTO     int      `json:"rto"`
	Planned bool     `json:"planned" doc:"a recovery plan covers it"`
}

// plansInUse returns the recovery plans that can be activated.
func plansInUse(r *site.ReadContext) []*record.State {
	return slices.DeleteFunc(r.Cache.Find(plan.KindPlan, nil), func(state *record.State) bool { return !plan.IsUsable(state) })
}

// ServicesInUse returns all services that are not retired.
func ServicesInUse(r *site.ReadContext) []*record.State {
	return slices.DeleteFunc(r.Cache.Find(catalog.Service, nil), func(state *record.State) bool {
		return state.Shown(catalog.FieldStage).AsText() == catalog.StageRetired
	})
}

// ComputeReadiness returns the status of each usable recovery plan, the services whose RTO is untested, the conflicting recovery
// objectives, and the number of unconfirmed contacts.
func ComputeReadiness(_ context.Context, r *site.ReadContext) (Readiness, error) {
	view := Readiness{
		Plans: []PlanReadiness{}, Unproven: []UntestedService{}, Contradictions: []ObjectiveConflict{},
		StaleContacts: countStaleContacts(r),
	}
	planned, proven := map[record.ID]bool{}, map[record.ID]bool{}
	var elsewhere []PlanReadiness
	for _, state := range plansInUse(r) {
		forecast, findings := plan.Validate(r.Cache, state)
		services := slices.Collect(maps.Keys(forecast.RestoredAt))
		for _, service := range services {
			planned[service] = true
		}
		last, restored := plan.LastExercise(r.Cache, state.ID)
		for _, service := range restored {
			proven[service] = true
		}
		entry := PlanReadiness{
			Plan: r.RecordSummary(state.ID), Site: r.Ref(state.Shown(plan.FieldSite).AsRef()),
			Here: r.Cache.AppliesToSite(state, plan.FieldSite, r.Actor.Site), Steps: len(forecast.Steps),
			Recovery: forecast.RecoveryMinutes(), RTO: plan.RTO(state, services, RecoveryObjectives(r.Cache)),
			Findings: len(findings), Exercised: last, Due: plan.ExerciseDue(state, last),
		}
		if entry.Here && entry.Plan.Status == plan.InForce {
			view.Plans = append(view.Plans, entry)
		} else {
			elsewhere = append(elsewhere, entry)
		}
	}
	view.Plans = append(view.Plans, elsewhere...)
	for _, service := range ServicesInUse(r) {
		if rto := RecoveryObjectives(r.Cache)[service.ID].RTO; rto > 0 && !proven[service.ID] {
			view.Unproven = append(view.Unproven, UntestedService{Service: *r.Ref(service.ID), RTO: rto, Planned: planned[service.ID]})
		}
	}
	slices.SortStableFunc(view.Unproven, func(a, b UntestedService) int { return cmp.Compare(a.RTO, b.RTO) })
	for _, analysis := range r.Cache.Find(bia.Kind, nil) {
		view.Contradictions = append(
			view.Contradictions, objectiveConflicts(r, analysis, bia.Dependencies(analysis, r.Tables.Relations))...,
		)
	}
	return view, nil
}

// countStaleContacts counts the role holders and deputies who must confirm their emergency number, each person once.
func countStaleContacts(r *site.ReadContext) int {
	stale := map[string]bool{}
	for _, contact := range callTreeContacts(r) {
		for _, person := range []*EmergencyContact{contact.Holder, contact.Deputy} {
			if person != nil && person.Stale {
				stale[person.Person.ID] = true
			}
		}
	}
	return len(stale)
}
