package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/ticket"
)

// applyCustomerSLA gives a ticket the service level of its caller's customer, when an edit names the caller. The ticket keeps it, so that its clocks follow from
// the record alone and stay as they were when the customer agrees on another one.
func applyCustomerSLA(c *desk.EffectContext) []record.Mutation {
	d, r, e, state, given := c.Desk, c.Reader, c.Edit, c.State, c.Given
	_, called := given[trait.FieldCaller]
	_, byHand := given[ticket.FieldAgreedLevel]
	if !called || byHand || e.Action == desk.ActionImport || !ticket.Is(state.Kind) {
		return nil
	}
	shelf := d.ShelfOn(r)
	level, former := levelAgreedFor(shelf, state.Ref(trait.FieldCaller)), ""
	if before := shelf.One(state.ID); before != nil {
		former = levelAgreedFor(shelf, before.Ref(trait.FieldCaller))
	}
	if level == former {
		return nil
	}
	return []record.Mutation{state.Setting(ticket.FieldAgreedLevel, record.Text(level))}
}

// levelAgreedFor names the service level of a person's customer, or "".
func levelAgreedFor(s *desk.Shelf, person record.ID) string {
	customers := s.All(customer.Customer, nil)
	if len(customers) == 0 || s.One(person) == nil {
		return ""
	}
	of := customer.CustomersOf(customers, []*record.State{s.One(person)})[person.String()]
	for _, customer := range customers {
		if customer.ID.String() == of {
			return customer.Text(catalog.FieldSLA)
		}
	}
	return ""
}
