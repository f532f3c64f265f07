package service

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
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

// AttributeSources returns the source of each single-valued field that has a value or for which one is reported.
func AttributeSources(v *site.Services, rules asset.SourceRules, state *record.State, reports asset.Reports) []AssetAttribute {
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

// PortView converts a port. A neighbour refers to its asset only if the reader can open that.
func PortView(v *site.Services, port asset.Port) AssetPort {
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
