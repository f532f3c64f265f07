package service

import (
	"cmp"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// DoubleBookings finds a technician whose planned visits for different tickets or tasks overlap.
func DoubleBookings() doublework.Rule {
	return doublework.Rule{
		Name: "technician", Kinds: []string{ticket.Incident, ticket.Request, task.Task}, Claims: visitClaims, Describe: describeBookings,
		Candidates: func(kind string, q *query.Request) {
			start, _ := ticket.SlotFields(kind)
			q.Filters[query.FacetPhase] = []string{string(workflow.Open), string(workflow.Paused)}
			q.Ranges[start] = []query.Range{{From: 1}}
		},
	}
}

// visitClaims returns a job's claim on its assignee's time. It belongs to the last person who changed the plan.
func visitClaims(records *desk.RecordCache, job *record.State) []doublework.Claim {
	start, end := ticket.SlotFields(job.Kind)
	slot, technician := visit.NewSlot(job.Time(start), job.Time(end)), job.Ref(trait.FieldAssignee)
	if slot.Start.IsZero() || technician == (record.ID{}) || !records.Desk().IsActive(job) {
		return nil
	}
	claim := doublework.Claim{Resource: technician.String(), From: slot.Start, Until: slot.End}
	for _, field := range []string{trait.FieldAssignee, start, end} {
		if origin := job.Origin(field); origin.Author != (record.ID{}) && origin.At > claim.At {
			claim.Origin = origin
		}
	}
	return []doublework.Claim{claim}
}

func describeBookings(records *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
	first, second := records.Get(claims[0].Record), records.Get(claims[1].Record)
	if cmp.Or(first.Ref(task.FieldFor), first.ID) == cmp.Or(second.Ref(task.FieldFor), second.ID) {
		return i18n.Text{} // one visit can cover a ticket and its tasks
	}
	day := clock.Later(claims[0].From, claims[1].From).In(records.ZoneOf(first.Space))
	return i18n.T(
		"ticket.doubleBooking",
		"{{.technician}} was booked for two overlapping visits on {{.day}}, by {{.people}}. Move one visit or assign it to somebody else.",
		"technician", records.Desk().NameOf(first.Ref(trait.FieldAssignee)), "day", i18n.Date(day), "people", people,
	)
}
