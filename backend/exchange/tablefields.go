package exchange

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/itsm/ticket"
)

// commentFields are the list fields that take comments.
var commentFields = []string{trait.FieldReplies, trait.FieldNotes}

// virtualFields are the column targets that are not fields of a kind.
var virtualFields = []string{
	vocabulary.CreatedAt, vocabulary.ChangedAt, vocabulary.CallerAddress, vocabulary.TicketKind, trait.FieldOtherDetails,
}

// isKnownByName reports whether records of a kind are identified by name. Records of the other kinds have a workflow and a number.
func isKnownByName(kind *record.Kind) bool {
	hasWorkflow := slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })
	return nameFields[kind.Name] != nil || kind.Prefix == "" || !hasWorkflow
}

// IsImportable reports whether a table can be imported as records of the kind: it has a title field and is not one of clusterKinds.
func IsImportable(kind *record.Kind) bool {
	// A table cannot hold the content of these.
	opaque := []string{finance.KindClose, finance.KindStatement, governance.KindPrivacyRequest, governance.KindPrivacyTask, staffalert.Kind}
	return !slices.Contains(clusterKinds, kind.Name) && kind.Title != "" && !slices.Contains(opaque, kind.Name)
}

// canImportField reports whether a column can be mapped to the named field of the kind.
func canImportField(kind *record.Kind, name string) bool {
	field, ok := kind.Field(name)
	switch name {
	case vocabulary.CreatedAt, vocabulary.ChangedAt:
		return !isKnownByName(kind)
	case vocabulary.CallerAddress:
		_, has := kind.Field(trait.FieldCaller)
		return has
	case vocabulary.TicketKind:
		return ticket.IsTicket(kind.Name)
	case trait.FieldOtherDetails:
		return ok || kind.Has(trait.HasComments)
	case trait.FieldReplies, trait.FieldNotes:
		return kind.Has(trait.HasComments)
	}
	_, single := opForRule[field.Rule]
	return ok && !record.IsPlacementField(name) && (single || field.Rule == record.RuleSet || isStock(kind, name)) &&
		field.Type != record.TypeEntry && name != succession.FieldReturnedFrom
}

// TableFields returns the fields that the columns of a table can be mapped to.
func TableFields(kind *record.Kind) []string {
	var names []string
	for _, field := range kind.Fields {
		if canImportField(kind, field.Name) {
			names = append(names, field.Name)
		}
	}
	for _, name := range virtualFields {
		if canImportField(kind, name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
