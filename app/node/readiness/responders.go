package readiness

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/people/rota"
)

// responders are the people of a plan.
type responders struct {
	people   []record.ID            // those who need a device
	duties   map[record.ID][]string // by person, the titles of their roles and on-call schedules
	vacant   []plan.Role            // roles with steps that nobody performs
	roles    []plan.Role            // including those that a step only calls
	contacts []record.ID            // the responders, and the people of the roles that a step only calls
}

// respondersOf returns the holders and deputies of the roles that lead a plan or perform its steps, and everybody in the on-call schedules
// of the teams that support its services. Any of those may have the shift when the outage begins.
func respondersOf(records *desk.RecordCache, state *record.State, steps []plan.Step) responders {
	all := responders{duties: map[record.ID][]string{}}
	performing, called := []record.ID{state.Ref(plan.FieldLeadRole)}, []record.ID{}
	for i := range steps {
		performing = append(performing, steps[i].Role)
		if step := records.Get(steps[i].Record()); step != nil {
			called = append(called, step.Refs(plan.FieldContacts)...)
		}
	}
	for i, id := range slices.Concat(performing, called) {
		role, exists := plan.RoleOf(records, id)
		if !exists || slices.Contains(all.roles, role) {
			continue
		}
		all.roles = append(all.roles, role)
		if i < len(performing) && role.Holder == (record.ID{}) && role.Deputy == (record.ID{}) && role.Hotline == "" {
			all.vacant = append(all.vacant, role)
		}
		all.add(records, role.Title, i < len(performing), role.Holder, role.Deputy)
	}
	for _, id := range slices.Concat(state.Refs(plan.FieldRestores), plan.RestoredServices(steps)) {
		service := records.Get(id)
		if service == nil || service.Ref(catalog.FieldTeam) == (record.ID{}) {
			continue
		}
		for _, schedule := range records.Find(rota.Kind, nil) {
			if schedule.Ref(trait.FieldTeam) == service.Ref(catalog.FieldTeam) {
				members := append(schedule.Refs(identity.FieldMembers), schedule.Ref(rota.FieldFallback))
				all.add(records, schedule.Text(trait.FieldTitle), true, members...)
			}
		}
	}
	return all
}

// add adds the active ones among some people as contacts and, if they respond, as responders with a duty.
func (all *responders) add(records *desk.RecordCache, duty string, responds bool, people ...record.ID) {
	for _, id := range people {
		if person := records.Get(id); person == nil || !identity.IsActive(person) {
			continue
		}
		if !slices.Contains(all.contacts, id) {
			all.contacts = append(all.contacts, id)
		}
		if !responds || slices.Contains(all.duties[id], duty) {
			continue
		}
		if all.duties[id] == nil {
			all.people = append(all.people, id)
		}
		all.duties[id] = append(all.duties[id], duty)
	}
}

// devicesByPerson returns the devices on which each person works, except revoked ones and those that report being a server.
func devicesByPerson(records *desk.RecordCache, reports map[record.ID]*signedReport) map[record.ID][]*record.State {
	devices := map[record.ID][]*record.State{}
	for _, device := range records.Find(identity.Device, nil) {
		if known := reports[device.ID]; device.Text(identity.FieldRevoked) != "" || known != nil && known.content.IsServer {
			continue
		}
		for _, person := range identity.PeopleOf(device) {
			devices[person] = append(devices[person], device)
		}
	}
	return devices
}

// devices returns the devices of the responders, each once.
func (all *responders) devices(byPerson map[record.ID][]*record.State) (devices []*record.State) {
	for _, person := range all.people {
		for _, device := range byPerson[person] {
			if !slices.Contains(devices, device) {
				devices = append(devices, device)
			}
		}
	}
	return devices
}
