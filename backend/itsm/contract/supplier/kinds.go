// Package supplier defines those from whom an organisation buys, and how well they keep what they agreed to. It is pure.
package supplier

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Supplier is the name of the kind. The whole organisation has one list of them.
const Supplier = "supplier"

// Names of the fields that rules, lists and imports refer to, beside those of its traits.
const (
	FieldTeam     = trait.FieldTeam // that stands for it on tickets, and whose agreements with service levels are its targets
	FieldContacts = "contacts"
	FieldCustomer = "customer_number" // ours, there
	FieldPhone    = "phone"
	FieldEmail    = "email"
	FieldWebsite  = "website"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Supplier, Label: "Supplier", Prefix: "SUP", Shared: true, Title: trait.FieldTitle, Like: "ticket",
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldContacts, Label: "Contacts", Rule: record.RuleSet, Type: record.TypeRef, Target: "person"},
			{Name: FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			{Name: FieldCustomer, Label: "Our customer number", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldPhone, Label: "Phone", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldEmail, Label: "E-mail", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldWebsite, Label: "Website", Rule: register, Type: record.TypeText, Searchable: true},
		},
	}, trait.Numbered, trait.Titled, trait.Owned, trait.Tagged, trait.Discussed, trait.Brought, trait.Linked)}
}
