// Package service applies the service catalogue and customer agreements to other records.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
)

// Module returns what the catalog area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(catalog.Kinds(), customer.Kinds()),
		Workflows: slices.Concat(catalog.Workflows(), customer.Workflows()),
		Effects:   []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: applyCustomerSLA}},
	}
}
