package trait

import "holdfast/backend/engine/record"

// FieldOtherDetails holds the values from another tool for which a kind has no field, as lines of the form "Heading: value".
const FieldOtherDetails = "other_details"

// OtherDetails returns the definition of FieldOtherDetails.
func OtherDetails() record.Definition {
	return record.Definition{
		Name: FieldOtherDetails, Label: "Additional details", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true,
	}
}
