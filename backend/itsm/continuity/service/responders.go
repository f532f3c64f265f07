package service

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

// Responders are the people of a plan.
type Responders struct {
	People   []record.ID            // those who need a device
	Duties   map[record.ID][]string // by person, the titles of their roles and on-call schedules
	Vacant   []plan.Role            // roles with steps that nobody performs
	Roles    []plan.Role            // including those that a step only calls
	Callable []record.ID            // the responders, and the people of the roles that a step only calls
}

// RespondersOf returns the holders and deputies of the roles that lead a plan or perform its steps, and everybody in the on-call schedules
// of the teams that support its services. Any of those may have the shift when the outage begins.
func RespondersOf(records *desk.RecordCache, state *record.State, steps []plan.Step) Responders {
	all := Responders{Duties: map[record.ID][]string{}}
	performing, called := []record.ID{state.Ref(plan.FieldLeadRole)}, []record.ID{}
	for i := range steps {
		performing = append(performing, steps[i].Role)
		if step := records.Get(steps[i].Record()); step != nil {
			called = append(called, step.Refs(plan.FieldContacts)...)
		}
	}
	for i, id := range slices.Concat(performing, called) {
		role, exists := plan.RoleOf(records, id)
		if !exists || slices.Contains(all.Roles, role) {
			continue
		}
		all.Roles = append(all.Roles, role)
		if i < len(performing) && role.Holder == (record.ID{}) && role.Deputy == (record.ID{}) && role.Hotline == "" {
			all.Vacant = append(all.Vacant, role)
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
func (all *Responders) add(records *desk.RecordCache, duty string, responds bool, people ...record.ID) {
	for _, id := range people {
		if person := records.Get(id); person == nil || !identity.IsActive(person) {
			continue
		}
		if !slices.Contains(all.Callable, id) {
			all.Callable = append(all.Callable, id)
		}
		if !responds || slices.Contains(all.Duties[id], duty) {
			continue
		}
		if all.Duties[id] == nil {
			all.People = append(all.People, id)
		}
		all.Duties[id] = append(all.Duties[id], duty)
	}
}
