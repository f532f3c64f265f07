package service

import (
	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
)

// DrillCandidates returns the message that calls each responder to a running drill. It goes by the person's first route, and by the others
// only if that fails. A device that has joined the drill gets none, because it cannot see what the leader has sent.
func DrillCandidates(committed *desk.RecordCache, active []channel.Config, device record.ID) (all []outbound.Candidate) {
	for _, drill := range continuityservice.RunningDrills(committed) {
		if drill.Laptop(device).IsOffline() {
			continue
		}
		for _, id := range drill.Responders {
			person := committed.Get(id)
			routes := channel.RoutesOf(person, active)
			if len(routes) == 0 {
				continue
			}
			locale := committed.Desk().LocaleFor(person)
			c := outbound.Candidate{
				Alert: uuid.NewSHA1(drill.Event.ID, id[:]), Ticket: drill.Event.ID, Person: id, Due: drill.Start, Changed: drill.Start,
				Language: locale.Tag(),
				Title:    locale.Text(i18n.T("drill.messageTitle", "EXERCISE: {{.plan}}", "plan", drill.Event.Text(trait.FieldTitle))),
				Text: locale.Text(i18n.T(
					"drill.messageText", "{{.name}}, this is an exercise, not an emergency. Open Holdfast on your laptop ({{.minutes}} min).",
					"name", committed.Desk().NameOf(id), "minutes", plan.Minutes(drill.Until.Sub(drill.Start)),
				)),
			}
			for i, route := range routes {
				route.After = 0
				c.Routes = append(c.Routes, outbound.Route{Route: route, IsReserve: i > 0})
			}
			all = append(all, c)
		}
	}
	return all
}
