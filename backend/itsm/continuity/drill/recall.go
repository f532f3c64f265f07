package drill

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/itsm/ticket"
)

// reasonRecalled is why a laptop returns if the device that it asks cannot judge, or its person has been deactivated.
const reasonRecalled = "recalled"

// Recall returns why another device must return from a drill, by what this device knows, or "". Only a node's clock ends the drill. If this
// device is cut off from the nodes, it also recalls a laptop that could carry its real page to them. left holds why each laptop
// that has left did so.
func (r *Runner) Recall(id record.ID, device record.DeviceID, isCutOff bool) (reason string, left map[record.DeviceID]string) {
	records := r.Desk.Records()
	drill, laptop := plan.DrillOf(records, records.Get(id)), records.Get(identity.DeviceRecord(device))
	if drill != nil && laptop != nil { // a device that is behind knows neither
		reason = r.reasonToEnd(records, drill, r.IsNode)
		if reason == "" && r.isPaged(records, laptop) {
			reason = plan.EndedByPage
		}
		if isCutOff {
			reason = cmp.Or(reason, r.reasonToSync(records))
		}
		left = map[record.DeviceID]string{}
		for _, other := range drill.Laptops {
			if !other.Left.IsZero() {
				left[record.DeviceID(other.Device)] = other.Reason
			}
		}
		if owner := records.Get(laptop.Ref(identity.FieldPerson)); owner != nil && !identity.IsActive(owner) {
			reason = reasonRecalled
		}
	}
	if records.Err() != nil {
		return reasonRecalled, nil
	}
	return reason, left
}

// reasonToEnd returns why a drill is over for everybody, or "".
func (r *Runner) reasonToEnd(records *desk.RecordCache, drill *plan.Drill, trustsClock bool) string {
	switch now := r.Now(); {
	case !drill.Ended.IsZero():
		return drill.Reason
	case continuityservice.HasRealEmergency(records, drill.Event):
		return plan.EndedByEmergency
	case trustsClock && (!now.Before(drill.Until) || now.Before(drill.Start.Add(-clockErrorMax))):
		return plan.EndedByTime
	}
	return ""
}

// isPaged reports whether an open page concerns a device: it is for one of its people, or the device is an emergency sender.
func (r *Runner) isPaged(records *desk.RecordCache, device *record.State) bool {
	pages, _ := peopleservice.OpenPages(records, r.Now())
	return len(pages) > 0 && len(channelsOf(records, device.ID)) > 0 ||
		slices.ContainsFunc(pages, func(page paging.Page) bool { return slices.Contains(identity.PeopleOf(device), page.Person) })
}

// reasonToSync returns why a tentative edit of this device must reach the leader, or "". Any edit of an incident must, because only the
// leader runs the rules, which may make it page. So must that of a staff alert that is no exercise.
func (r *Runner) reasonToSync(records *desk.RecordCache) string {
	isReal := func(alert *record.State) bool { return !alert.Shown(staffalert.FieldExercise).AsFlag() }
	switch {
	case slices.ContainsFunc(r.editedHere(records, staffalert.Kind), isReal):
		return plan.EndedByPage
	case len(r.editedHere(records, ticket.Incident)) > 0:
		return plan.EndedByIncident
	}
	return ""
}

// editedHere returns the records of a kind that have a tentative edit of this device.
func (r *Runner) editedHere(records *desk.RecordCache, kind string) (edited []*record.State) {
	for _, state := range records.Find(kind, map[string][]string{query.FacetMark: {query.MarkPending}}) {
		if slices.ContainsFunc(r.PendingOf(state.ID), func(edit *record.Edit) bool { return edit.ID.Device == r.Device }) {
			edited = append(edited, state)
		}
	}
	return edited
}

// channelsOf returns the active channels of which a device is an emergency sender or has the modem.
func channelsOf(records *desk.RecordCache, device record.ID) []channel.Config {
	return slices.DeleteFunc(channel.Active(records.Find(channel.Kind, nil)), func(c channel.Config) bool {
		return !slices.ContainsFunc(pagingservice.SendersOf(records, c), func(s *record.State) bool { return s.ID == device })
	})
}
