package trait

import "holdfast/backend/engine/record"

// FieldIntendedWork marks the pairs of edits that are not to be flagged as double work.
const FieldIntendedWork = "intended_work"

// IntendedWork returns the definition of FieldIntendedWork.
func IntendedWork() record.Definition {
	return record.Definition{
		Name: FieldIntendedWork, Label: "Accepted duplicate work", Rule: record.RuleSet, Type: record.TypeText, Hidden: true,
	}
}
