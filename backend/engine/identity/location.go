package identity

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Fields of a location, besides its name and address.
const (
	FieldParentLocation = "parent_location"
	FieldManager        = "manager"
	FieldLocationType   = "location_type"
)

// locationFields defines the fields of a location.
func locationFields() []record.Definition {
	register := record.RuleRegister
	return []record.Definition{
		{Name: FieldTitle, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
		{Name: FieldParentLocation, Label: "Parent location", Rule: register, Type: record.TypeRef, Target: Location, Filter: true},
		{Name: FieldAddress, Label: "Address", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		{Name: FieldManager, Label: "Location manager", Rule: register, Type: record.TypeRef, Target: Person},
		trait.OtherDetails(),
		{
			Name: FieldLocationType, Label: "Location type", Rule: register, Type: record.TypeChoice, Appended: true,
			Choices: []record.Choice{
				{Key: "building", Label: "Building"}, {Key: "floor", Label: "Floor"}, {Key: "room", Label: "Room"},
				{Key: "van", Label: "Van"},
			},
		},
	}
}
