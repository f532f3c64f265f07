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

// Affiliation is what ties a person to a customer's groups.
type Affiliation struct {
	ID                record.ID
	Department, Email string
}

// CustomersOf is Assign for customers and people as they are now.
func CustomersOf(customers, persons []*record.State) map[string]string {
	memberships, affiliations := make([]Membership, len(customers)), make([]Affiliation, len(persons))
	for i, one := range customers {
		memberships[i] = Membership{ID: one.ID, People: one.Refs(identity.FieldMembers, FieldContacts), Groups: one.Texts(FieldGroups)}
	}
	for i, one := range persons {
		affiliations[i] = Affiliation{ID: one.ID, Department: one.Text(identity.FieldDepartment), Email: one.Text(identity.FieldEmail)}
	}
	return Assign(memberships, affiliations)
}

// Assign returns each person's customer, both by id: the first that names them, or else their department or their mail domain.
// A customer is its own.
func Assign(customers []Membership, persons []Affiliation) map[string]string {
	of, groups := map[string]string{}, map[string]string{}
	for _, customer := range slices.Backward(customers) {
		for _, group := range customer.Groups {
			groups[mail.Domain(group)] = customer.ID.String()
		}
		for _, person := range append(slices.Clip(customer.People), customer.ID) {
			of[person.String()] = customer.ID.String()
		}
	}
	for _, person := range persons {
		id := person.ID.String()
		of[id] = cmp.Or(of[id], groups[strings.ToLower(person.Department)], groups[mail.Domain(person.Email)])
	}
	return of
}
