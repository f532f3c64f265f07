package service

import (
	"cmp"
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/site"
)

// VersionText describes the values of one version of a billing input in a localised line, or says that the record was archived then.
func VersionText(r *site.ReadContext, kind string, input finance.Input, v finance.Version, localizer site.Localizer) string {
	if v.Archived() {
		return localizer.Text(i18n.T("finance.archived", "Archived"))
	}
	books := financeconfig.BooksOf(r.Config.Published().Configuration())
	var parts []string
	for _, field := range input.Fields {
		if len(v.Values[field]) == 0 {
			continue
		}
		switch field {
		case contract.FieldPrice, finance.FieldHourlyRate:
			amount := localizer.Number(float64(v.Integer(field))/site.MoneyScale, 2)
			parts = append(parts, site.JoinNonEmpty(" ", amount, cmp.Or(v.Text(finance.FieldCurrency), books.Currency)))
		case contract.FieldPeriod, finance.FieldAllocation:
			parts = append(parts, localizer.Term(r.Label(kind, field, v.Text(field))))
		case finance.FieldLinkedServices, customer.FieldServices:
			var names []string
			for _, id := range v.Refs(field) {
				names = append(names, r.Ref(id).TitleOrEmpty())
			}
			parts = append(parts, site.JoinNonEmpty(", ", names...))
		case identity.FieldMembers:
			parts = append(parts, localizer.Labelled(i18n.T("finance.members", "Members"), strconv.Itoa(len(v.Texts(field)))))
		case customer.FieldContacts:
			parts = append(parts, localizer.Labelled(i18n.T("finance.contacts", "Contacts"), strconv.Itoa(len(v.Texts(field)))))
		case customer.FieldGroups:
			parts = append(parts, site.JoinNonEmpty(", ", v.Texts(field)...))
		}
	}
	if end := v.Day(input.End); v.IsOneOff() && !end.IsZero() {
		parts = append(
			parts, localizer.Text(i18n.T("finance.until", "until {{.date}}", "date", localizer.Date(end.Midnight(localizer.Location)))),
		)
	}
	return site.JoinNonEmpty(" · ", parts...)
}
