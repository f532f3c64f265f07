package service

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/people/notification"
)

// Subscribers returns the people who receive status updates about an outage by mail, oldest record first. services are those that it
// affects, with their dependants. People who are inactive or have no working address are left out.
func Subscribers(r *desk.RecordCache, state *record.State, services []record.ID) (people []record.ID) {
	for _, person := range r.Find(identity.Person, map[string][]string{identity.FieldStatusMail: {query.Yes}}) {
		if IsSubscriber(r, person, state, services) {
			people = append(people, person.ID)
		}
	}
	return people
}

// IsSubscriber reports whether a person wants mail about an outage of the services, is active and has a working address.
func IsSubscriber(r *desk.RecordCache, person, state *record.State, services []record.ID) bool {
	return person.Shown(identity.FieldStatusMail).AsFlag() && identity.Address(person) != "" && Follows(r, person, state, services)
}

// Follows reports whether a person's status page subscription covers an outage of the services. A person who has chosen no service follows
// all, and an outage that names no service concerns everybody at its sites.
func Follows(r *desk.RecordCache, person, state *record.State, services []record.ID) bool {
	if home := r.HomeSite(person); home != "" && !reachesAny(AffectedSites(r, state), []string{home}) {
		return false
	}
	chosen := person.Refs(identity.FieldStatusServices)
	return len(chosen) == 0 || len(services) == 0 ||
		slices.ContainsFunc(services, func(service record.ID) bool { return slices.Contains(chosen, service) })
}

// StatusNotice returns the notice that tells a subscriber of an update of the outage record with the id source.
func StatusNotice(source record.ID, update outage.Update, person record.ID) notification.Notice {
	return notification.Notice{
		Origin: record.Origin{Edit: update.Edit, Author: update.Author, At: clock.At(update.At)}, Person: person,
		Occasion: notification.Status, Text: update.Text, Source: source,
	}
}

// SubscriptionMutations returns the mutations that set whether a person gets status updates by email and for exactly which services, or
// none if nothing would change.
func SubscriptionMutations(person *record.State, byMail bool, services []record.ID) (mutations []record.Mutation) {
	if person.Shown(identity.FieldStatusMail).AsFlag() != byMail {
		mutations = append(mutations, person.SetMutation(identity.FieldStatusMail, record.Flag(byMail)))
	}
	addMissing := func(op record.Op, from, other []record.ID) {
		for _, service := range from {
			if !slices.Contains(other, service) {
				m := record.Mutation{Op: op, Record: person.ID, Field: identity.FieldStatusServices, Value: record.Ref(service)}
				person.FillSeen(&m)
				mutations = append(mutations, m)
			}
		}
	}
	before := person.Refs(identity.FieldStatusServices)
	addMissing(record.OpAdd, services, before)
	addMissing(record.OpRemove, before, services)
	return mutations
}
