package service

import (
	"bytes"
	"context"
	"slices"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

const mapDevicesMax = 2000

// networkClasses are the asset classes from which the map starts.
var networkClasses = []string{"network_device", "access_point", "printer", "ups"}

// NetworkMap is the physical network as the CMDB knows it, whether discovery or a person has entered the connections.
type NetworkMap struct {
	Devices   []NetworkDevice `json:"devices"`
	Links     []NetworkLink   `json:"links"`
	Truncated bool            `json:"truncated" doc:"there are more devices than the map shows"`
}

// NetworkDevice is an asset on the map.
type NetworkDevice struct {
	Record  site.RecordSummary `json:"record"`
	Address string             `json:"address,omitempty"`
	Model   string             `json:"model,omitempty"`
}

// NetworkLink is a relation "is connected to". It has no direction.
type NetworkLink struct {
	From string `json:"from"`
	To   string `json:"to"`
}

type mapInput struct {
	Site string `query:"site" doc:"the code of a site; by default all"`
}

// BuildNetworkMap returns the network equipment and the assets that are directly connected to it, without retired ones.
func BuildNetworkMap(_ context.Context, r *site.ReadContext, in *mapInput) (NetworkMap, error) {
	view := NetworkMap{Devices: []NetworkDevice{}, Links: []NetworkLink{}}
	var shown []record.ID
	isShown := map[record.ID]bool{}
	add := func(state *record.State) {
		if state == nil || isShown[state.ID] || state.Kind != asset.Asset || in.Site != "" && state.Space.Site() != in.Site {
			return
		}
		switch summary := r.RecordSummary(state.ID); {
		case summary.StatusPhase == string(workflow.Closed):
		case len(shown) == mapDevicesMax:
			view.Truncated = true
		default:
			shown, isShown[state.ID] = append(shown, state.ID), true
			view.Devices = append(view.Devices, NetworkDevice{summary, state.Text(asset.FieldIPAddress), state.Text(asset.FieldModel)})
		}
	}
	for _, class := range networkClasses {
		for _, state := range r.Cache.Find(asset.Asset, map[string][]string{asset.FieldClass: {class}}) {
			add(state)
		}
	}
	connected := []string{link.ConnectedTo}
	for _, id := range slices.Clone(shown) {
		for _, relation := range r.Tables.Relations(id, connected) {
			add(r.Cache.Get(relation.To))
		}
	}
	for _, id := range shown {
		for _, relation := range r.Tables.Relations(id, connected) {
			if isShown[relation.To] && bytes.Compare(id[:], relation.To[:]) < 0 {
				view.Links = append(view.Links, NetworkLink{id.String(), relation.To.String()})
			}
		}
	}
	return view, nil
}
