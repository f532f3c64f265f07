package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/site"
)

// DiscoveryFindings lists the discovered devices by address.
type DiscoveryFindings struct {
	Findings []DiscoveryFinding `json:"findings"`
}

// DiscoveryFinding is a discovered device, compared with the CMDB.
type DiscoveryFinding struct {
	ID           string                     `json:"id" doc:"changes when a scan finds other values"`
	State        string                     `json:"state" enum:"new,changed,readings,missing,unchanged,ignored" doc:"readings: only ports, levels or counters differ"`
	Range        string                     `json:"range" doc:"the name of the range"`
	Address      string                     `json:"address"`
	Name         string                     `json:"name"`
	Type         string                     `json:"type" enum:"switch,router,firewall,access_point,wireless_controller,printer,ups,pdu,storage,phone,computer,unknown"`
	TypeLabel    i18n.Text                  `json:"typeLabel"`
	Manufacturer string                     `json:"manufacturer,omitempty"`
	Model        string                     `json:"model,omitempty"`
	Serial       string                     `json:"serial,omitempty"`
	Description  string                     `json:"description,omitempty"`
	At           time.Time                  `json:"at" doc:"when the values were read, or since when the device is missing"`
	Asset        *site.Ref                  `json:"asset,omitempty"`
	Problem      i18n.Text                  `json:"problem,omitzero"`
	Differences  []imports.ImportDifference `json:"differences"`
	Levels       []DiscoveryLevel           `json:"levels"`
}

// DiscoveryLevel is what remains of a consumable or of a battery's charge.
type DiscoveryLevel struct {
	Name    i18n.Text `json:"name"`
	Percent int       `json:"percent"`
}

func ListFindings(ctx context.Context, r *site.ReadContext) (DiscoveryFindings, error) {
	all, err := proposals(ctx, r)
	list := DiscoveryFindings{Findings: []DiscoveryFinding{}}
	for _, p := range all {
		list.Findings = append(list.Findings, findingView(r, p))
	}
	return list, err
}

func findingView(r *site.ReadContext, p *Proposal) DiscoveryFinding {
	d := &p.Device
	view := DiscoveryFinding{
		ID: p.id(), State: p.State(), Range: p.scanRange.Name, Address: d.Address.String(), Name: d.Title(), Type: d.Type,
		TypeLabel: d.TypeLabel(), Manufacturer: d.Manufacturer, Model: d.Model, Serial: d.Serial, Description: d.Description, At: p.At,
		Differences: []imports.ImportDifference{}, Levels: []DiscoveryLevel{},
	}
	if p.change() != StateNew {
		view.Asset = r.Ref(p.effect.Asset)
	}
	if p.Missing {
		return view
	}
	view.At, view.Problem, view.Differences = p.seenAt, d.Problem.Message(), differencesOf(p)
	if p.effect.Err != nil {
		view.Problem = fault.MessageOf(p.effect.Err)
	} else if p.effect.Archived {
		view.Problem = i18n.T("netscan.assetArchived", "The asset is archived. Restore it if discovery should update it.")
	} else if view.Asset != nil && r.RecordSummary(p.effect.Asset).Status == asset.Retired {
		view.Problem = i18n.T("netscan.assetRetired", "The asset is retired, but the device has answered. Change its status if it is in use.")
	}
	for _, supply := range d.Supplies {
		name := i18n.Verbatim(supply.Name)
		if supply.Type == "battery" {
			name = i18n.T("netscan.battery", "Battery")
		}
		if supply.Percent != nil {
			view.Levels = append(view.Levels, DiscoveryLevel{name, *supply.Percent})
		}
	}
	return view
}

// differencesOf returns what accepting a finding would change. A new device lists all its LLDP neighbours, because the preview assigns
// each relation to only one of its ends.
func differencesOf(p *Proposal) []imports.ImportDifference {
	all, label := []imports.ImportDifference{}, i18n.Term("Connected to").String()
	for _, d := range p.effect.Differences {
		// A relation that the neighbour stores names this device, but the reviewer needs its other end.
		switch {
		case d.Field != record.FieldLinks:
		case p.effect.New:
			continue
		case d.Record.ID == p.effect.Asset.String():
			d.Label = label
		case d.There == "":
			d.Label, d.Here = label, d.Record.Title
		default:
			d.Label, d.There = label, d.Record.Title
		}
		all = append(all, d)
	}
	var names []string
	for _, port := range p.Device.Ports {
		for _, neighbour := range port.Neighbours {
			names = append(names, cmp.Or(neighbour.Name, neighbour.Address, neighbour.MAC))
		}
	}
	if slices.Sort(names); p.effect.New && len(names) > 0 {
		all = append(all, imports.ImportDifference{
			Record: site.Ref{ID: p.effect.Asset.String(), Title: p.effect.Name, Kind: asset.Asset}, Field: record.FieldLinks, Label: label,
			Type: "text", There: strings.Join(slices.Compact(names), ", "),
		})
	}
	return all
}
