package identity

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// employmentFields defines where a person works, and as what.
func employmentFields() []record.Definition {
	register := record.RuleRegister
	return []record.Definition{
		{Name: "job_title", Label: "Job title", Rule: register, Type: record.TypeText, Searchable: true},
		{Name: "employee_number", Label: "Employee number", Rule: register, Type: record.TypeText, Searchable: true},
		{Name: "company", Label: "Company", Rule: register, Type: record.TypeText, Searchable: true},
		{Name: "work_location", Label: "Work location", Rule: register, Type: record.TypeText, Searchable: true},
		trait.OtherDetails(),
	}
}
