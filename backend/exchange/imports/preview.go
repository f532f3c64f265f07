package imports

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
)

// formatPreview lists the values of the first new records as they would be stored, in the order of their fields.
func (im *Imports) formatPreview(s *exchange.Summary) (values []ImportDifference) {
	for _, item := range s.Preview {
		kind, known := im.config.Kinds().Kind(item.Kind)
		if !known {
			continue
		}
		currency := im.config.Configuration().Currencies.Base
		if at := slices.IndexFunc(item.Mutations, func(m record.Mutation) bool { return m.Field == record.FieldCurrency }); at >= 0 {
			currency = cmp.Or(item.Mutations[at].Value.AsText(), currency)
		}
		created := record.Definition{Name: vocabulary.CreatedAt, Label: "Created", Type: record.TypeInstant}
		for _, field := range append(slices.Clone(kind.Fields), created) {
			for _, m := range item.Mutations {
				view := ImportDifference{
					Record: site.Ref{ID: item.Record.String(), Kind: item.Kind, Title: item.Title}, Field: field.Name, Label: field.Label,
					Type: string(field.Type), Day: field.Day, There: im.formatValue(s, item.Kind, field, previewValue(field, m)),
				}
				if field.Type == record.TypeMoney {
					view.ThereCurrency = currency
				}
				if view.There != "" {
					values = append(values, view)
				}
			}
		}
	}
	return values
}

// previewValue returns the value that a mutation gives to a field, or nil. Bookkeeping and secrets are not shown.
func previewValue(field record.Definition, m record.Mutation) record.Value {
	switch {
	case m.Op == record.OpCreate && m.On != 0 && field.Name == vocabulary.CreatedAt:
		return record.Instant(m.On)
	case m.Field != field.Name, field.Hidden, m.Field == trait.FieldSource, m.Field == trait.FieldPhases, vocabulary.IsSecret(field.Label):
		return nil
	case m.Op == record.OpCount:
		return record.Integer(m.Delta)
	case m.Op == record.OpAppend:
		return record.Text(markdown.Unescape(m.Value.AsNamed()[trait.ItemText].AsText()))
	case field.Type == record.TypeMarkdown:
		return record.Text(markdown.Unescape(m.Value.AsText()))
	}
	return m.Value
}
