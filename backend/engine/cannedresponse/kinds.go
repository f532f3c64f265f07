// Package cannedresponse defines the canned responses that agents save from the composer, for themselves or a team. Those for everybody
// are in the configuration.
package cannedresponse

import (
	"holdfast/backend/core/feature"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the name of the kind.
const Kind = "canned_response"

// Names of the fields, besides trait.FieldTitle and trait.FieldTeam. A response without a team is offered only to its author.
const (
	FieldText = "response_text"
	FieldNote = "for_notes"
)

// Feature keeps these records from nodes that do not know them.
var Feature = feature.Feature{Since: "0.5.0"}

// Kinds defines the record type of a canned response.
func Kinds() []record.Kind {
	return []record.Kind{{Name: Kind, Label: "Canned response", Shared: true, Title: trait.FieldTitle, Fields: []record.Definition{
		{Name: trait.FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{Name: FieldText, Label: "Text", Rule: record.RuleText, Type: record.TypeMarkdown, Required: true},
		{Name: FieldNote, Label: "For internal notes", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team, Facet: true},
	}}}
}
