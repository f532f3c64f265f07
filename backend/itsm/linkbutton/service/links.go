// Package service finds the link buttons of a record.
package service

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/linkbutton"
	"holdfast/backend/itsm/linkbutton/linkbuttonconfig"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// LinkButtons lists the buttons of one record.
type LinkButtons struct {
	Buttons []LinkButton `json:"buttons"`
}

// LinkButton is a button with the record's values in its address.
type LinkButton struct {
	Label   string `json:"label"`
	Address string `json:"address"`
	Asset   string `json:"asset,omitempty" doc:"the asset's name, if the record has the button for several"`
}

// maxAssets limits the assets of a ticket or person that get buttons.
const maxAssets = 5

// List returns the buttons for which a record has all values. A placeholder takes its value from the record, or else from its person, or
// else from each of its assets: those linked to a ticket, or those that the person uses.
func List(_ context.Context, r *site.ReadContext, state *record.State) (LinkButtons, error) {
	list := LinkButtons{Buttons: []LinkButton{}}
	settings := linkbuttonconfig.SettingsOf(r.Config.Published().Configuration())
	if len(settings.Buttons) == 0 {
		return list, nil
	}
	page, person, assets := surroundings(r, state)
	for _, button := range settings.Buttons {
		if !slices.Contains(button.On, page) || !settings.Allows(button.Address) {
			continue
		}
		if address, ok := linkbutton.Fill(button.Address, valuesOf(r, state, person)); ok {
			list.Buttons = append(list.Buttons, LinkButton{Label: button.Label, Address: address})
			continue
		}
		for _, device := range assets[:min(len(assets), maxAssets)] {
			if address, ok := linkbutton.Fill(button.Address, valuesOf(r, state, person, device)); ok {
				list.Buttons = append(list.Buttons, LinkButton{button.Label, address, device.Text(asset.FieldName)})
			}
		}
	}
	return list, nil
}

// surroundings returns the page on which a record is shown, or "" if that has no buttons, and the record's person and assets.
func surroundings(r *site.ReadContext, state *record.State) (page string, person *record.State, assets []*record.State) {
	switch {
	case state.Kind == asset.Asset:
		return linkbutton.OnAssets, r.Cache.Get(state.Ref(asset.FieldUser)), nil
	case state.Kind == identity.Person:
		return linkbutton.OnPeople, nil, r.Cache.Referring(asset.Asset, asset.FieldUser, state.ID)
	case ticket.IsTicket(state.Kind):
		person, assets = r.Cache.Get(state.Ref(trait.FieldCaller)), r.Cache.Linked(asset.Asset, state)
		if len(assets) == 0 && person != nil {
			assets = r.Cache.Referring(asset.Asset, asset.FieldUser, person.ID)
		}
		return linkbutton.OnTickets, person, assets
	}
	return "", nil, nil
}

// valuesOf returns a function that takes a placeholder's value from the first of the records whose kind has that field.
func valuesOf(r *site.ReadContext, states ...*record.State) func(placeholder string) string {
	states = slices.DeleteFunc(states, func(state *record.State) bool { return state == nil })
	return func(placeholder string) string {
		for _, state := range states {
			if placeholder == linkbuttonconfig.IntuneID && state.Kind == asset.Asset {
				return intuneID(state)
			}
			kind, _ := r.Kinds.Kind(state.Kind)
			field, exists := kind.Field(placeholder)
			if !exists || !linkbuttonconfig.HasPlaceholder(field) {
				continue
			}
			switch value := state.Shown(placeholder); {
			case len(value) == 0 || value.AsText() == record.Removed:
				return ""
			case field.Type == record.TypeInteger:
				return strconv.FormatInt(value.AsInteger(), 10)
			default:
				return value.AsText()
			}
		}
		return ""
	}
}

// intuneID returns the id under which Intune has reported an asset, or "".
func intuneID(state *record.State) string {
	for _, key := range state.Texts(asset.FieldKeys) {
		if keyType, id, _ := strings.Cut(key, ":"); strings.HasSuffix(keyType, asset.SourceIntune) {
			return id
		}
	}
	return ""
}
