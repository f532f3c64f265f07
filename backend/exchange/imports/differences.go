package imports

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/money"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// textRunesMax is how many characters of a long text a plan shows.
const textRunesMax = 200

// formatDifferences lists, for the API, the fields whose value in the imported file differs from the existing record's, with both
// values as display text.
func (im *Imports) formatDifferences(s *exchange.Summary) []ImportDifference {
	var result []ImportDifference
	for _, difference := range s.Differences {
		kind, known := im.config.Kinds().Kind(difference.Kind)
		if !known {
			continue
		}
		field, _ := kind.Field(difference.Field)
		view := ImportDifference{
			Record: site.Ref{ID: difference.Record.String(), Kind: difference.Kind, Title: difference.Title}, Field: difference.Field,
			Label: field.Label, Type: string(field.Type),
			Here:  im.formatValue(s, difference.Kind, field, difference.Here),
			There: im.formatValue(s, difference.Kind, field, difference.There), Kept: difference.Kept, Day: field.Day,
		}
		if field.Type == record.TypeMoney {
			im.nameCurrencies(&view, kind, &difference)
		} else if field.Type == record.TypeRef && exchange.IsSameName(view.Here, view.There) {
			view.Here += im.distinction(s, difference.Here.AsRef())
			view.There += im.distinction(s, difference.There.AsRef())
		}
		result = append(result, view)
	}
	return result
}

// distinction returns what tells a record from its namesakes, in brackets, or "".
func (im *Imports) distinction(s *exchange.Summary, id record.ID) string {
	value := func(field string) string { return s.NewValues[id][field].AsText() }
	if state, err := im.config.Store.View(id); err == nil && state != nil {
		value = state.Text
	}
	for _, field := range []string{identity.FieldEmail, identity.FieldLogin, identity.FieldEmployeeNumber, record.FieldNumber} {
		if text := value(field); text != "" {
			return " (" + text + ")"
		}
	}
	return ""
}

// nameCurrencies adds the currency to each side of a difference that has an amount.
func (im *Imports) nameCurrencies(view *ImportDifference, kind *record.Kind, difference *exchange.Difference) {
	currencies := im.config.Configuration().Currencies
	own := currencies.Base
	state, _ := im.config.Store.View(difference.Record) // the plan has just read it
	if state != nil && (kind.IsDenominated(state) || state.Text(record.FieldCurrency) != "") {
		own = currencies.Resolve(state.Text(record.FieldCurrency))
	}
	if view.Here != "" {
		view.HereCurrency = own
	}
	if view.There != "" {
		view.ThereCurrency = cmp.Or(difference.Currency, own)
	}
}

// formatValue returns a field's value as display text: titles for references, labels for choices and RFC 3339 for times. Long text is
// cut at textRunesMax.
func (im *Imports) formatValue(s *exchange.Summary, kind string, field record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	switch field.Type {
	case record.TypeRef:
		return im.titleOf(s, value.AsRef())
	case record.TypeLink:
		link, _ := record.LinkIn(value)
		return im.titleOf(s, link.To)
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return money.Plain(value.AsInteger())
	case record.TypeFlag:
		return strconv.FormatBool(value.AsFlag())
	case record.TypeInstant:
		if zone := im.config.Zone(); field.Day { // with the site's offset, so that the text begins with the date
			return sla.DateFromStored(value.AsInstant().Time(), zone).Midnight(zone).In(zone).Format(time.RFC3339)
		}
		return value.AsInstant().Time().Format(time.RFC3339)
	case record.TypeChoice:
		for _, choice := range im.config.Choices(kind, field.Name) {
			if choice.Key == value.AsText() {
				return choice.Label
			}
		}
	}
	if field.Name == asset.FieldSoftware {
		program := asset.ParseProgram(value.AsText())
		return strings.TrimSpace(program.Name + " " + program.Version)
	}
	if letters := []rune(value.AsText()); len(letters) > textRunesMax {
		return string(letters[:textRunesMax]) + "…"
	}
	return value.AsText()
}

// titleOf returns the title of an existing record, or of one that the import would create.
func (im *Imports) titleOf(s *exchange.Summary, id record.ID) string {
	if state, err := im.config.Store.View(id); err == nil && state != nil {
		if kind, known := im.config.Kinds().Kind(state.Kind); known {
			return state.Shown(kind.Title).AsText()
		}
	}
	return s.NewTitles[id]
}
