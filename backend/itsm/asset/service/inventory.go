package service

import (
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/site"
)

// AssetObservation says which source supplied something, and when it last did.
type AssetObservation struct {
	Source string    `json:"source" doc:"agent, intune, google, discovery, host, import or manual"`
	At     time.Time `json:"at"`
}

// AssetAttribute is a field's value with its source.
type AssetAttribute struct {
	AssetObservation
	Field     string               `json:"field"`
	Label     string               `json:"label"`
	Type      string               `json:"type" doc:"the field's type"`
	Value     string               `json:"value" doc:"as text; an instant is in RFC 3339 format"`
	By        *site.Ref            `json:"by,omitempty" doc:"who made a manual entry"`
	Differing []AssetReportedValue `json:"differing,omitempty" doc:"the other values that sources report, by precedence"`
}

// AssetReportedValue is a reported value that an asset does not have.
type AssetReportedValue struct {
	AssetObservation
	Value     string `json:"value"`
	Adoptable bool   `json:"adoptable" doc:"its source wins among the inventories"`
}

// AssetPort is a network interface.
type AssetPort struct {
	Name        string           `json:"name"`
	Description string           `json:"description,omitempty"`
	MAC         string           `json:"mac,omitempty"`
	Addresses   []string         `json:"addresses,omitempty"`
	VLANs       []string         `json:"vlans,omitempty"`
	SpeedMbps   int64            `json:"speedMbps,omitempty"`
	Status      string           `json:"status,omitempty" doc:"up, down or disabled"`
	Virtual     bool             `json:"virtual,omitempty"`
	Neighbours  []AssetNeighbour `json:"neighbours,omitempty"`
}

// AssetNeighbour is the device at the other end of a port.
type AssetNeighbour struct {
	Name    string    `json:"name,omitempty"`
	MAC     string    `json:"mac,omitempty"`
	Address string    `json:"address,omitempty"`
	Port    string    `json:"port,omitempty"`
	Asset   *site.Ref `json:"asset,omitempty"`
}

// attributeSources returns the source of each single-valued field that has a value or for which one is reported.
func attributeSources(v *site.Services, rules asset.SourceRules, state *record.State, reports asset.Reports) []AssetAttribute {
	kind, _ := v.Kinds.Kind(asset.Asset)
	importer, attributes := imports.Inventories(v), []AssetAttribute{}
	for _, field := range kind.Fields {
		value, origin, sources := state.Shown(field.Name), state.Origin(field.Name), rules.Sources(reports, field.Name)
		if field.Rule != record.RuleRegister && field.Rule != record.RuleUnique || v.IsReadOnly(asset.Asset, field) ||
			record.IsPlacementField(field.Name) || len(value) == 0 && len(sources) == 0 {
			continue
		}
		attribute := AssetAttribute{
			AssetObservation: AssetObservation{rules.SourceOf(state, reports, field), origin.When().Time()},
			Field:            field.Name, Label: field.Label, Type: string(field.Type), Value: importer.FormatValue(field, value),
		}
		if attribute.Source == asset.SourceManual {
			attribute.By = v.Ref(origin.Author)
		}
		for i, source := range sources {
			observation := AssetObservation{source, reports[source].ObservedAt(field.Name)}
			reported := asset.ParseValue(field, reports[source].Values[field.Name])
			if reported != nil && !rules.Agrees(field.Name, value, reported) {
				differing := AssetReportedValue{observation, importer.FormatValue(field, reported), i == 0}
				attribute.Differing = append(attribute.Differing, differing)
			} else if source == attribute.Source {
				attribute.At = observation.At
			}
		}
		attributes = append(attributes, attribute)
	}
	return attributes
}

// portView converts a port. A neighbour refers to its asset only if the reader can open that.
func portView(v *site.Services, port asset.Port) AssetPort {
	view := AssetPort{
		Name: port.Name, Description: port.Description, MAC: port.MAC, Addresses: port.Addresses, VLANs: port.VLANs,
		SpeedMbps: port.SpeedMbps, Status: port.Status, Virtual: port.Virtual,
	}
	for _, neighbour := range port.Neighbours {
		other := AssetNeighbour{Name: neighbour.Name, MAC: neighbour.MAC, Address: neighbour.Address, Port: neighbour.Port}
		if _, listed := v.Tables.Row(neighbour.Asset); listed {
			other.Asset = v.Ref(neighbour.Asset)
		}
		view.Neighbours = append(view.Neighbours, other)
	}
	return view
}

// findAsset fails with fault.Invalid unless the record is an asset.
func findAsset(ctx context.Context, r *site.ReadContext, id string) (*record.State, error) {
	const op = "api.assetInventory"
	state, err := r.FindAny(ctx, id)
	if err == nil && state.Kind != asset.Asset {
		err = fault.New(fault.Invalid, op, i18n.T("asset.inventoryNeedsAsset", "Only assets have an inventory. Choose an asset."))
	}
	return state, err
}

// AdoptValue adopts a reported value and returns the updated asset.
func AdoptValue(ctx context.Context, r *site.ReadContext, id, field string) (none site.RecordView, err error) {
	state, err := findAsset(ctx, r, id)
	if err != nil {
		return none, err
	}
	if err := imports.Inventories(r.Services).Adopt(ctx, state, field); err != nil {
		return none, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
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

// AssetInventory is what sources report about an asset, and where its values come from.
type AssetInventory struct {
	Sources    []AssetObservation          `json:"sources" doc:"the last report of each source"`
	Attributes []AssetAttribute            `json:"attributes"`
	Sections   map[string]AssetObservation `json:"sections" doc:"the source of ports, supplies, counters, volumes and components"`
	Ports      []AssetPort                 `json:"ports,omitempty"`
	Supplies   []AssetSupplyLevel          `json:"supplies,omitempty"`
	Counters   map[string]int64            `json:"counters,omitempty" doc:"page counters"`
	Volumes    []AssetVolume               `json:"volumes,omitempty"`
	Components []AssetComponent            `json:"components,omitempty"`
	Properties map[string]string           `json:"properties,omitempty" doc:"reported facts for which assets have no field"`
}

// GetInventory returns an asset's inventory. Each section comes from the source that wins it.
func GetInventory(ctx context.Context, r *site.ReadContext, id string) (none AssetInventory, err error) {
	state, err := findAsset(ctx, r, id)
	if err != nil {
		return none, err
	}
	rules, reports := assetconfig.SourceRules(r.Config.Published().Configuration()), asset.ReportsOf(state)
	view := AssetInventory{
		Sources: []AssetObservation{}, Attributes: attributeSources(r.Services, rules, state, reports),
		Sections: map[string]AssetObservation{}, Properties: map[string]string{},
	}
	for _, source := range rules.Sources(reports, asset.FieldKeys) {
		view.Sources = append(view.Sources, AssetObservation{Source: source, At: reports[source].LastObserved()})
	}
	for _, source := range slices.Backward(rules.Sources(reports, asset.SectionProperties)) {
		maps.Copy(view.Properties, reports[source].Properties)
	}
	winner := func(section string) *asset.Report {
		sources := rules.Sources(reports, section)
		if len(sources) == 0 {
			return &asset.Report{}
		}
		view.Sections[section] = AssetObservation{Source: sources[0], At: reports[sources[0]].ObservedAt(section)}
		return reports[sources[0]]
	}
	view.Counters = winner(asset.SectionCounters).Counters
	for _, port := range winner(asset.SectionPorts).Ports {
		view.Ports = append(view.Ports, portView(r.Services, port))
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
			view.Sections[asset.SectionComponents] = AssetObservation{Source: shown.Source, At: at}
		}
		for _, component := range report.Components[componentType] {
			view.Components = append(view.Components, AssetComponent{component, componentType})
		}
	}
	return view, nil
}
