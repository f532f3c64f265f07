package imports

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// lettersMax is how much of a long text a plan shows.
const lettersMax = 200

// differences puts into words what a file says otherwise than the records here.
func (x *Imports) differences(s *exchange.Summary) []api.ImportDifference {
	var told []api.ImportDifference
	for _, one := range s.Differences {
		kind, known := x.config.Kinds().Kind(one.Kind)
		if !known {
			continue
		}
		field, _ := kind.Field(one.Field)
		told = append(told, api.ImportDifference{
			Record: api.Ref{ID: one.Record.String(), Kind: one.Kind, Title: one.Title}, Field: one.Field, Label: field.Label, Type: string(field.Type),
			Here: x.inWords(s, one.Kind, field, one.Here), There: x.inWords(s, one.Kind, field, one.There), Kept: one.Kept, Day: field.Day,
		})
	}
	return told
}

func (x *Imports) inWords(s *exchange.Summary, kind string, field record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	switch field.Type {
	case record.TypeRef:
		return x.titleOf(s, value.AsRef())
	case record.TypeLink:
		link, _ := record.LinkIn(value)
		return x.titleOf(s, link.To)
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return fmt.Sprintf("%.2f", float64(value.AsInteger())/100)
	case record.TypeFlag:
		return strconv.FormatBool(value.AsFlag())
	case record.TypeInstant:
		if zone := x.config.Zone(); field.Day { // with the site's offset, so that the text begins with the date
			return sla.DateMeant(value.AsInstant().Time(), zone).Midnight(zone).In(zone).Format(time.RFC3339)
		}
		return value.AsInstant().Time().Format(time.RFC3339)
	case record.TypeChoice:
		for _, choice := range x.config.Choices(kind, field.Name) {
			if choice.Key == value.AsText() {
				return choice.Label
			}
		}
	}
	if field.Name == asset.FieldSoftware {
		program := asset.ProgramIn(value.AsText())
		return strings.TrimSpace(program.Name + " " + program.Version)
	}
	if letters := []rune(value.AsText()); len(letters) > lettersMax {
		return string(letters[:lettersMax]) + "…"
	}
	return value.AsText()
}

func (x *Imports) titleOf(s *exchange.Summary, id record.ID) string {
	if state, err := x.config.Store.View(id); err == nil && state != nil {
		if kind, known := x.config.Kinds().Kind(state.Kind); known {
			return state.Shown(kind.Title).AsText()
		}
	}
	return s.Newcomers[id]
}
