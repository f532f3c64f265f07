package service

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/site"
)

// audience is the people whom a staff alert is for.
type audience struct {
	name   string
	people []*record.State
	// unassigned counts the active people who have no site, or no department, if the audience is chosen by that.
	unassigned int
}

func activePeople(r *site.ReadContext) []*record.State {
	return slices.DeleteFunc(r.Cache.Find(identity.Person, nil), func(person *record.State) bool { return !identity.IsActive(person) })
}

// findAudience returns the active people of a type of audience. group is a site's code, a department's name or a service's id.
func findAudience(ctx context.Context, r *site.ReadContext, audienceType, group string) (audience, error) {
	a, all := audience{name: strings.TrimSpace(group)}, activePeople(r)
	if audienceType == staffalert.ToEverybody {
		return audience{people: all}, nil
	}
	if a.name == "" {
		return a, fault.New(fault.Invalid, op, i18n.T("staffAlert.noGroup", "Select the site, department or service to send to."))
	}
	groupOf := func(person *record.State) string { return person.Text(identity.FieldDepartment) }
	wanted := a.name
	switch audienceType {
	case staffalert.ToService:
		service, err := r.Find(ctx, catalog.Service, group)
		if err != nil {
			return a, err
		}
		users, err := serviceUsers(r, service, all)
		people := slices.DeleteFunc(all, func(person *record.State) bool { return !users[person.ID.String()] })
		return audience{name: service.Text(trait.FieldTitle), people: people}, err
	case staffalert.ToSite:
		codes := map[string]string{}
		groupOf = func(person *record.State) string {
			written := person.Text(identity.FieldSite)
			if _, isKnown := codes[written]; !isKnown && written != "" {
				codes[written] = r.Cache.SiteOf(person, "")
			}
			return codes[written]
		}
		a.name = r.SiteName(wanted)
	}
	for _, person := range all {
		if own := groupOf(person); own == "" {
			a.unassigned++
		} else if strings.EqualFold(own, wanted) {
			a.people = append(a.people, person)
		}
	}
	return a, nil
}

// serviceUsers returns the ids of a service's users: the people of its customers, those who have access to it or subscribe to its status,
// and the affected users of its dependency map. Restricted records do not count, because everybody can read the list of recipients.
func serviceUsers(r *site.ReadContext, service *record.State, people []*record.State) (map[string]bool, error) {
	open := r.WithoutRestricted().NewReadContext()
	users := assetservice.AffectedPeople(open.Services, service.ID)
	for _, right := range open.Cache.Referring(governance.KindRight, trait.FieldService, service.ID) {
		for _, grant := range open.Cache.Referring(governance.KindGrant, governance.FieldRight, right.ID) {
			if grant.Text(trait.FieldStatus) == governance.Granted {
				users[grant.Ref(governance.FieldHolder).String()] = true
			}
		}
	}
	customers := open.Cache.Referring(customer.Customer, customer.FieldServices, service.ID)
	for person, of := range customer.CustomersOf(customers, people) {
		users[person] = users[person] || of != ""
	}
	for _, person := range people {
		if slices.Contains(person.Refs(identity.FieldStatusServices), service.ID) {
			users[person.ID.String()] = true
		}
	}
	return users, open.Cache.Err()
}
