package trait

import "holdfast/backend/engine/record"

// The fields that date the inputs of costs and charges. A record's ordinary fields hold the newest values, a date field says from which
// day those apply, and the billing history holds the values that applied before.
const (
	FieldPriceFrom      = "price_from"
	FieldServicesFrom   = "services_from"
	FieldChargedFrom    = "charged_from"
	FieldBillingHistory = "billing_history"
)

// EffectiveDated returns the field definitions for billing terms that apply from a date: one for each of dates (FieldPriceFrom,
// FieldServicesFrom or FieldChargedFrom), followed by the billing history.
func EffectiveDated(dates ...string) (fields []record.Definition) {
	labels := map[string]string{
		FieldPriceFrom: "Price valid from", FieldServicesFrom: "Costs allocated to services from",
		FieldChargedFrom: "Charges apply from",
	}
	for _, name := range dates {
		fields = append(fields, record.Definition{
			Name: name, Label: labels[name], Rule: record.RuleRegister, Type: record.TypeInstant, Day: true,
		})
	}
	history := record.Definition{Name: FieldBillingHistory, Label: "Billing history", Rule: record.RuleList, Type: record.TypeEntry}
	return append(fields, history)
}
