package customer

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
)

// Membership is what a customer uses and who belongs to it, now or in a past month.
type Membership struct {
	ID       record.ID
	Name     string
	Services []record.ID
	People   []record.ID // its members and contacts
	Groups   []string    // departments and mail domains
}

// Affiliation holds the attributes by which a person is matched to a customer's groups.
type Affiliation struct {
	ID                record.ID
	Department, Email string
}

// CustomersOf maps person ids to customer ids by the rules of Assign, using the current values of customer and person records.
func CustomersOf(customers, persons []*record.State) map[string]string {
	memberships, affiliations := make([]Membership, len(customers)), make([]Affiliation, len(persons))
	for i, state := range customers {
		memberships[i] = Membership{
			ID: state.ID, People: state.Refs(identity.FieldMembers, FieldContacts), Groups: state.Texts(FieldGroups),
		}
	}
	for i, state := range persons {
		affiliations[i] = Affiliation{
			ID: state.ID, Department: state.Text(identity.FieldDepartment), Email: state.Text(identity.FieldEmail),
		}
	}
	return Assign(memberships, affiliations)
}

// Assign maps person ids to customer ids. A person belongs to the first customer that lists them, or else their department, or else their
// mail domain, and maps to "" if none does. Each customer's id maps to itself.
func Assign(customers []Membership, persons []Affiliation) map[string]string {
	customerOf, groups := map[string]string{}, map[string]string{}
	for _, customer := range slices.Backward(customers) {
		for _, group := range customer.Groups {
			groups[mail.Domain(group)] = customer.ID.String()
		}
		for _, person := range append(slices.Clip(customer.People), customer.ID) {
			customerOf[person.String()] = customer.ID.String()
		}
	}
	for _, person := range persons {
		id := person.ID.String()
		customerOf[id] = cmp.Or(customerOf[id], groups[strings.ToLower(person.Department)], groups[mail.Domain(person.Email)])
	}
	return customerOf
}
