package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/governance/governanceconfig"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

const opValidateControl = "api.validateControl"

// validateControl refuses the references and queries that an edit adds to a control if they cannot be evaluated. Values that the
// control already holds are not checked, so they never block another edit.
func validateControl(ctx context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	if references := governance.References(edit.Added); len(references) > 0 {
		frameworks, err := governanceconfig.Frameworks(r.Config.Published().Configuration())
		if err != nil {
			return err
		}
		if why := governance.ValidateReferences(frameworks, references); !why.IsZero() {
			return fault.New(fault.Invalid, opValidateControl, why)
		}
	}
	if list := edit.Added.Text(governance.FieldEmptyList); list != "" {
		if err := validateExceptionQuery(ctx, r, list); err != nil {
			return err
		}
	}
	return reportingservice.ValidateMetricQuery(ctx, r, edit)
}

// validateExceptionQuery runs a query, and fails with fault.Invalid if its record type or a filter is not valid.
func validateExceptionQuery(ctx context.Context, r *site.ReadContext, list string) error {
	_, _, err := queryFirstPage(ctx, r, list, site.Localizer{Location: r.Zone()})
	if !fault.Is(err, fault.Invalid) && !fault.Is(err, fault.NotFound) {
		return err
	}
	reason := fault.MessageOf(err)
	word, _ := governance.ParseListQuery(list)
	if _, known := r.Kinds.KindByWord(word); !known {
		reason = unknownKindReason(r.Kinds, word)
	}
	return fault.New(fault.Invalid, opValidateControl, i18n.T(
		"governance.invalidExceptionQuery",
		"The exception query “{{.query}}” is not valid. Enter a record type and filters, such as “incident priority:1 phase:open”. {{.reason}}",
		"query", list, "reason", reason,
	))
}

// unknownKindReason says that a word is no record type, and suggests a similar one if there is any.
func unknownKindReason(kinds record.Catalogue, word string) i18n.Text {
	var names []string
	for i := range kinds {
		if !kinds[i].Has(trait.Internal) {
			names = append(names, kinds[i].Name)
		}
	}
	if nearest := finding.Nearest(word, names); nearest != "" {
		return i18n.T(
			"governance.misspeltKind", "There is no record type “{{.kind}}”. Did you mean “{{.nearest}}”?",
			"kind", word, "nearest", nearest,
		)
	}
	return i18n.T("api.unknownKind", "There is no record type “{{.kind}}”.", "kind", word)
}
