package desk

import (
	"errors"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/workflow"
)

// missingFieldsError holds the names of the empty fields that a transition requires.
type missingFieldsError struct{ names []string }

func (e *missingFieldsError) Error() string { return "missing " + strings.Join(e.names, ", ") }

// MissingFieldsOf returns the names of the empty fields because of which err refused a transition, or nil for any other error.
func MissingFieldsOf(err error) []string {
	var missing *missingFieldsError
	if errors.As(err, &missing) {
		return missing.names
	}
	return nil
}

// missingFieldsFault refuses a transition to the status with the given label.
func missingFieldsFault(status string, names []string, labels i18n.Text) error {
	return fault.Wrap(&missingFieldsError{names}, workflow.FieldMissing, "desk.Change", i18n.T(
		"desk.statusRequiresRetry", "The status “{{.status}}” requires: {{.fields}}. Enter the missing information and try again.",
		"status", i18n.Term(status), "fields", labels,
	))
}

// fieldLabels returns the comma-separated labels of the named fields of a kind.
func (d *Desk) fieldLabels(kindName string, names []string) i18n.Text {
	labels := slices.Clone(names)
	if kind, ok := d.Kinds().Kind(kindName); ok {
		for i, name := range names {
			if definition, ok := kind.Field(name); ok {
				labels[i] = definition.Label
			}
		}
	}
	return labelList(labels)
}
