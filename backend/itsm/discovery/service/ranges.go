package service

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

// DiscoveryRanges holds the ranges, and the choices for their settings.
type DiscoveryRanges struct {
	Ranges    []DiscoveryRange  `json:"ranges"`
	Defaults  DiscoverySettings `json:"defaults" doc:"suggested for a new range"`
	Nodes     []DiscoveryChoice `json:"nodes"`
	Laptops   []DiscoveryChoice `json:"laptops" doc:"the desktops of people who may edit assets"`
	Sites     []DiscoveryChoice `json:"sites"`
	MayManage bool              `json:"mayManage"`
	MayScan   bool              `json:"mayScan"`
}

// DiscoveryChoice is a device or a site that a range can name.
type DiscoveryChoice struct {
	Value  string `json:"value"`
	Label  string `json:"label"`
	Person string `json:"person,omitempty"`
}

// DiscoverySettings are the settings of a range, without its credentials.
type DiscoverySettings struct {
	Name          string   `json:"name" maxLength:"200"`
	Addresses     string   `json:"addresses" maxLength:"4000" doc:"IP addresses, CIDR networks and spans, separated by commas"`
	Exclusions    string   `json:"exclusions,omitempty" maxLength:"4000"`
	Enabled       bool     `json:"enabled,omitempty" doc:"nothing is scanned without it"`
	Site          string   `json:"site,omitempty" doc:"the code of the site for findings and new assets; by default your own"`
	Rate          int64    `json:"rate" doc:"requests per second"`
	IntervalHours int64    `json:"intervalHours,omitempty" doc:"without it, the range is scanned only on request"`
	Ping          bool     `json:"ping,omitempty"`
	ReverseDNS    bool     `json:"reverseDns,omitempty"`
	DNSServer     string   `json:"dnsServer,omitempty" maxLength:"64" doc:"by default that of the scanning computer"`
	Port          int64    `json:"port" doc:"the UDP port of the SNMP agents"`
	Node          string   `json:"node,omitempty" doc:"the id of the node that scans"`
	Laptops       []string `json:"laptops,omitempty" doc:"the ids of the desktops that may scan, and so receive the credentials"`
}

// DiscoveryRange is a range with its recent scans. Its secrets are never returned.
type DiscoveryRange struct {
	ID           string            `json:"id"`
	Settings     DiscoverySettings `json:"settings"`
	Size         int               `json:"size" doc:"the number of addresses"`
	Credentials  string            `json:"credentials,omitempty" doc:"the SNMP versions and user names"`
	OnThisLaptop bool              `json:"onThisLaptop" doc:"this device is one of the range's laptops"`
	Warning      i18n.Text         `json:"warning,omitzero"`
	Scans        []DiscoveryScan   `json:"scans" doc:"newest first"`
}

// ListRanges returns the ranges that are not archived.
func ListRanges(_ context.Context, r *site.ReadContext) (DiscoveryRanges, error) {
	list := DiscoveryRanges{
		Ranges: []DiscoveryRange{}, Nodes: []DiscoveryChoice{}, Laptops: []DiscoveryChoice{}, Sites: []DiscoveryChoice{},
		Defaults: DiscoverySettings{
			Site: r.Actor.Site, Rate: discovery.DefaultRate, Port: discovery.DefaultPort, Ping: true, ReverseDNS: true,
		},
		MayManage: site.CheckPermission(r.Services, policy.ConfigPublish) == nil,
		MayScan:   site.CheckPermission(r.Services, discovery.Permission) == nil,
	}
	for _, state := range r.Cache.Find(discovery.KindRange, nil) {
		list.Ranges = append(list.Ranges, rangeView(r, discovery.RangeOf(state)))
	}
	for _, site := range r.Cache.Find(identity.Site, nil) {
		list.Sites = append(list.Sites, DiscoveryChoice{Value: site.Text(identity.FieldCode), Label: site.Text(trait.FieldTitle)})
	}
	for _, device := range r.Cache.Find(identity.Device, nil) {
		choice := DiscoveryChoice{device.ID.String(), device.Text(trait.FieldTitle), r.Ref(device.Ref(identity.FieldPerson)).TitleOrEmpty()}
		switch {
		case !CanScan(r.Cache, device):
		case !IsNode(device):
			list.Laptops = append(list.Laptops, choice)
		default:
			if list.Nodes = append(list.Nodes, choice); list.Defaults.Node == "" || device.ID == identity.DeviceRecord(r.Device) {
				list.Defaults.Node = choice.Value
			}
		}
	}
	return list, nil
}

// rangeView returns a range's settings and scans. Laptops that may no longer scan are left out, so that the next save removes them.
func rangeView(r *site.ReadContext, s discovery.Range) DiscoveryRange {
	addresses, _ := discovery.Expand(s.Addresses, s.Exclusions) // the warning reports an error
	laptops := slices.DeleteFunc(slices.Clone(s.Laptops), func(id record.ID) bool {
		return !CanScan(r.Cache, r.Cache.Get(id))
	})
	view := DiscoveryRange{
		ID: s.ID.String(), Size: len(addresses), Credentials: s.Credentials, Scans: []DiscoveryScan{},
		OnThisLaptop: slices.Contains(laptops, identity.DeviceRecord(r.Device)),
		Settings: DiscoverySettings{
			Name: s.Name, Addresses: s.Addresses, Exclusions: s.Exclusions, Enabled: s.Enabled, Site: s.Site, Rate: s.Rate,
			IntervalHours: s.IntervalHours, Ping: s.Ping, ReverseDNS: s.ReverseDNS, DNSServer: s.DNSServer, Port: s.Port,
			Laptops: uuid.UUIDs(laptops).Strings(),
		},
	}
	if CanScan(r.Cache, r.Cache.Get(s.Node)) {
		view.Settings.Node = s.Node.String()
	} else {
		s.Node = record.ID{}
	}
	if err := s.Validate(); err != nil {
		view.Warning = fault.MessageOf(err)
	} else if s.Credentials != "" && connection.IsExposed(r.Cache.Get(connection.SecretID(s.ID))) {
		view.Warning = i18n.T(
			"netscan.exposed",
			"A laptop that was removed can still decrypt the SNMP credentials. Change them on the devices, and enter the new ones here.",
		)
	} else if err := checkSiteIsHeld(r, s); err != nil {
		view.Warning = fault.MessageOf(err)
	}
	for _, scan := range slices.Backward(r.Cache.Referring(discovery.KindScan, discovery.FieldRange, s.ID)) {
		view.Scans = append(view.Scans, scanView(r, scan))
	}
	return view
}

// ArchiveRange archives a range, which stops its scans and hides its findings. The assets stay.
func ArchiveRange(ctx context.Context, r *site.ReadContext, state *record.State) (site.RecordSummary, error) {
	_, err := r.Edit(ctx, state.ID, "archive", record.Mutation{Op: record.OpArchive, Record: state.ID, Seen: state.SeenAll()})
	return r.RecordSummary(state.ID), err
}
