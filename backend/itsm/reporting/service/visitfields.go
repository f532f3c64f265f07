package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// entryTypeField names the field that tells field visits from the time entries and stock issues, which are stored as the same kind.
const entryTypeField = "entry_type"

var entryTypeLabel = i18n.T("reporting.entryType", "Entry type")

// entryType returns the field entryTypeField.
func (b *reportBuilder) entryType() *field {
	choices := []site.Choice{
		b.choice("visit", i18n.Term("Field visit")), b.choice("time_entry", i18n.T("reporting.timeEntry", "Time entry")),
		b.choice("stock_issue", i18n.T("reporting.stockIssue", "Stock issue")),
	}
	f := b.withChoices(b.newField(entryTypeField, entryTypeLabel, typeChoice), func() []site.Choice { return choices })
	f.attribute = func() *metrics.Attribute {
		logged, technician := b.storedNumber(visit.FieldLogged), b.storedKeys(visit.FieldTechnician)()
		unassigned := technician.In(metrics.None)
		return metrics.SingleKey(func(facts *metrics.Facts, fact *metrics.Packed) string {
			if minutes, _ := logged(facts, fact); minutes > 0 {
				return "time_entry"
			}
			if unassigned.Accepts(facts, fact, nil) && b.Cache.Get(fact.ID) != nil && visit.IsStockIssue(b.Cache.Get(fact.ID)) {
				return "stock_issue"
			}
			return "visit"
		})
	}
	return f
}

// noteMixedEntryTypes warns that a report on field visits has other entries too, unless it tells them apart.
func (b *reportBuilder) noteMixedEntryTypes() {
	isGrouped := slices.ContainsFunc(b.groupings, func(g *grouping) bool { return g.Name == entryTypeField })
	if slices.Contains(b.kinds, visit.Visit) && !isGrouped && b.report.scope[entryTypeField] == nil {
		b.addNote(i18n.T(
			"reporting.mixedEntryTypes", "Time entries and stock issues count too, unless you filter by “{{.field}}”.", "field", entryTypeLabel,
		))
	}
}
