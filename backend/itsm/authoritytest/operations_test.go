package authoritytest

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/staffalert"
)

// The starter roles that assign work, and those that may at least edit tickets.
var (
	dispatchers = []string{"technician", "service-owner", "service-manager", administrator}
	agents      = append([]string{"change-manager"}, dispatchers...)
)

func (o *office) entry(field string, value record.Value) record.Mutation {
	return record.Mutation{Op: record.OpAppend, Field: field, Item: desktest.NewID(o.T), Value: value}
}

func byAnyRoute(role string, allowed []string) func(route) bool {
	return func(route) bool { return slices.Contains(allowed, role) }
}

func inPerson(role string, allowed []string) func(route) bool {
	return func(by route) bool { return slices.Contains(allowed, role) && !by.automated && by.action != "import" }
}

// staffAlertAttempts sends, resends, answers, stops and rewords a staff alert.
func staffAlertAttempts(o *office, role string) []attempt {
	round := func(number int) record.Mutation {
		return o.entry(staffalert.FieldRounds, staffalert.EncodeRound(number, nil))
	}
	title, sent := set("title", record.Text("Stay at home")), o.plant(staffalert.Kind, round(0))
	answer := staffalert.Answer{ID: desktest.NewID(o.T), Person: desktest.Ana, Choice: staffalert.CanWork}.Mutation(sent.ID)
	stop := set(staffalert.FieldStopped, record.Flag(true))
	// An imported round with an earlier date is history, and is never sent.
	maySend := func(by route) bool { return inPerson(role, dispatchers)(by) || by.backdated && asMigration(role)(by) }
	return []attempt{
		{"sending a staff alert", role, o.unsaved(staffalert.Kind), []record.Mutation{title, round(0)}, maySend},
		{"resending a staff alert", role, sent, []record.Mutation{round(1)}, inPerson(role, dispatchers)},
		{"recording an answer", role, sent, []record.Mutation{answer}, inPerson(role, agents)},
		{"stopping a staff alert", role, sent, []record.Mutation{stop}, inPerson(role, dispatchers)},
		{"rewording a staff alert", role, sent, []record.Mutation{title}, never},
	}
}

// maintenanceAttempts makes the system act: a plan creates and assigns inspections, and a failed item opens an incident.
func maintenanceAttempts(o *office, role string) []attempt {
	scope := []record.Mutation{set(asset.FieldClass, record.Text("printer")), set(maintenance.FieldInterval, record.Integer(1))}
	activation := []record.Mutation{status(maintenance.Active)}
	result := maintenance.InspectionResult{InspectionItem: maintenance.FormOf(nil, nil)[0], Failed: true}
	failure, limit := o.entry(maintenance.FieldResults, result.Entry()), set(maintenance.FieldMax, record.Text("99"))
	isPlanner, isAgent := byAnyRoute(role, dispatchers), byAnyRoute(role, agents)
	return []attempt{
		{"creating an active plan", role, o.unsaved(maintenance.KindPlan), slices.Concat(scope, activation), isPlanner},
		{"activating a plan", role, o.plant(maintenance.KindPlan, scope...), activation, isPlanner},
		{"adding an item", role, o.unsaved(maintenance.KindItem), []record.Mutation{limit}, isAgent},
		{"failing an item", role, o.plant(maintenance.KindInspection), []record.Mutation{failure}, isAgent},
		{"creating a failed inspection", role, o.unsaved(maintenance.KindInspection), []record.Mutation{failure}, isAgent},
	}
}

// drillAttempts starts a drill, which cuts other people's laptops off, and ends Ben's drill or speaks for his laptop.
func drillAttempts(o *office, role string) []attempt {
	log := func(entry plan.DrillEntry) []record.Mutation {
		return []record.Mutation{o.entry(plan.FieldDrill, entry.Value())}
	}
	start := log(plan.DrillEntry{What: plan.DrillStarted, Minutes: 30, Responders: []record.ID{desktest.Ben}})
	exercise := []record.Mutation{set(plan.FieldOccasion, record.Text(plan.Exercise))}
	running := o.plant(plan.KindEvent, slices.Concat(exercise, start)...)
	laptop := o.plant(identity.Device, set(identity.FieldPerson, record.Ref(desktest.Ben))).ID
	mayStart := func(by route) bool { return inPerson(role, dispatchers)(by) || asMigration(role)(by) }
	return []attempt{
		{"starting a drill", role, o.unsaved(plan.KindEvent), slices.Concat(exercise, start), mayStart},
		{"turning an exercise into a drill", role, o.plant(plan.KindEvent, exercise...), start, never},
		{"ending Ben's drill", role, running, log(plan.DrillEntry{What: plan.DrillEnded}), never},
		{"reporting for Ben's laptop", role, running, log(plan.DrillEntry{What: plan.DrillJoined, Device: laptop}), never},
	}
}
