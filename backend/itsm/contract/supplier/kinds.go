// Package supplier defines the suppliers from which an organisation buys.
package supplier

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Supplier is the record kind. All sites share one list of suppliers.
const Supplier = "supplier"

// Field names, in addition to those of the traits.
const (
	FieldTeam           = trait.FieldTeam // the team that represents the supplier on tickets; its agreements are the supplier's SLA targets
	FieldContacts       = "contacts"
	FieldCustomerNumber = "customer_number" // our customer number with the supplier
	FieldPhone          = "phone"
	FieldEmail          = "email"
	FieldWebsite        = "website"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Supplier, Label: "Supplier", Prefix: "SUP", Shared: true, Title: trait.FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldContacts, Label: "Contacts", Rule: record.RuleSet, Type: record.TypeRef, Target: "person"},
			{Name: FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			{Name: FieldCustomerNumber, Label: "Our customer number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldPhone, Label: "Phone", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldEmail, Label: "Email", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldWebsite, Label: "Website", Rule: register, Type: record.TypeText, Searchable: true},
		},
	}, trait.Numbered, trait.Titled, trait.Owned, trait.Tagged, trait.HasComments, trait.Imported, trait.Linked)}
}
