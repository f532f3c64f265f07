package httpapi

import (
	"context"
	"maps"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// AssetInventory is what sources report about an asset, and where its values come from.
type AssetInventory struct {
	Sources    []assetservice.AssetObservation          `json:"sources" doc:"the last report of each source"`
	Attributes []assetservice.AssetAttribute            `json:"attributes"`
	Sections   map[string]assetservice.AssetObservation `json:"sections" doc:"the source of ports, supplies, counters, volumes and components"`
	Ports      []assetservice.AssetPort                 `json:"ports,omitempty"`
	Supplies   []AssetSupplyLevel                       `json:"supplies,omitempty"`
	Counters   map[string]int64                         `json:"counters,omitempty" doc:"page counters"`
	Volumes    []AssetVolume                            `json:"volumes,omitempty"`
	Components []AssetComponent                         `json:"components,omitempty"`
	Properties map[string]string                        `json:"properties,omitempty" doc:"reported facts for which assets have no field"`
}

// AssetSupplyLevel is a consumable inside a device.
type AssetSupplyLevel asset.Supply

// AssetVolume is a mounted file system.
type AssetVolume asset.Volume

// AssetComponent is a part of a device that is not an asset of its own.
type AssetComponent struct {
	asset.Component
	Type string `json:"type"`
}

type adoptValueInput struct {
	web.ByID
	Body struct {
		Field string `json:"field"`
	}
}

// registerInventory adds the routes that show an asset's inventory and adopt a reported value.
func (s routes) registerInventory(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/assets/{id}/inventory", "get-asset-inventory",
		"Get an asset's ports, supplies and components, and the source and age of each attribute", s.getInventory,
	)
	web.Handle(
		router, http.MethodPost, "/assets/{id}/adopt", "adopt-reported-value",
		"Replace an attribute with the reported value, so that it follows the inventories again", s.adoptValue,
	)
}

// loadAsset is LoadRecord for an asset.
func (s routes) loadAsset(ctx context.Context, op, id string) (*site.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != asset.Asset {
		err = fault.New(fault.Invalid, op, i18n.T("asset.inventoryNeedsAsset", "Only assets have an inventory. Choose an asset."))
	}
	return v, state, err
}

// adoptValue adopts a reported value and responds with the updated asset.
func (s routes) adoptValue(ctx context.Context, in *adoptValueInput) (*web.Body[site.RecordView], error) {
	v, state, err := s.loadAsset(ctx, "api.adoptValue", in.ID)
	if err != nil {
		return nil, err
	}
	if err := imports.Inventories(v).Adopt(ctx, state, in.Body.Field); err != nil {
		return nil, err
	}
	if state, err = v.Store.View(state.ID); err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(state), nil)
}

// getInventory responds with an asset's inventory. Each section comes from the source that wins it.
func (s routes) getInventory(ctx context.Context, in *web.ByID) (*web.Body[AssetInventory], error) {
	v, state, err := s.loadAsset(ctx, "api.assetInventory", in.ID)
	if err != nil {
		return nil, err
	}
	rules, reports := assetconfig.SourceRules(v.Config.Published().Configuration()), asset.ReportsOf(state)
	view := AssetInventory{
		Sources: []assetservice.AssetObservation{}, Attributes: assetservice.AttributeSources(v, rules, state, reports),
		Sections: map[string]assetservice.AssetObservation{}, Properties: map[string]string{},
	}
	for _, source := range rules.Sources(reports, asset.FieldKeys) {
		view.Sources = append(view.Sources, assetservice.AssetObservation{Source: source, At: reports[source].LastObserved()})
	}
	for _, source := range slices.Backward(rules.Sources(reports, asset.SectionProperties)) {
		maps.Copy(view.Properties, reports[source].Properties)
	}
	winner := func(section string) *asset.Report {
		sources := rules.Sources(reports, section)
		if len(sources) == 0 {
			return &asset.Report{}
		}
		view.Sections[section] = assetservice.AssetObservation{Source: sources[0], At: reports[sources[0]].ObservedAt(section)}
		return reports[sources[0]]
	}
	view.Counters = winner(asset.SectionCounters).Counters
	for _, port := range winner(asset.SectionPorts).Ports {
		view.Ports = append(view.Ports, assetservice.PortView(v, port))
	}
	for _, level := range winner(asset.SectionSupplies).Supplies {
		view.Supplies = append(view.Supplies, AssetSupplyLevel(level))
	}
	for _, volume := range winner(asset.SectionVolumes).Volumes {
		view.Volumes = append(view.Volumes, AssetVolume(volume))
	}
	report := winner(asset.SectionComponents)
	for _, componentType := range slices.Sorted(maps.Keys(report.Components)) {
		// A partial inventory renews only some types, and the list is as old as its oldest.
		if at, shown := report.ObservedAt(asset.ComponentSection(componentType)), view.Sections[asset.SectionComponents]; !at.IsZero() &&
			at.Before(shown.At) {
			view.Sections[asset.SectionComponents] = assetservice.AssetObservation{Source: shown.Source, At: at}
		}
		for _, component := range report.Components[componentType] {
			view.Components = append(view.Components, AssetComponent{component, componentType})
		}
	}
	return web.Respond(view, nil)
}
