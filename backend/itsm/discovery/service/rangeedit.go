package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

const OpSave = "api.saveDiscoveryRange"

// SaveDiscoveryRange creates a range or replaces its settings.
type SaveDiscoveryRange struct {
	Settings    DiscoverySettings          `json:"settings"`
	Credentials []discovery.SNMPCredential `json:"credentials,omitzero" maxItems:"5" doc:"tried in this order; omit the list to keep the stored ones"`
}

// Removal returns the mutation that takes a member out of a set.
func Removal(state *record.State, field string, member record.Value) record.Mutation {
	m := record.Mutation{Op: record.OpRemove, Record: state.ID, Field: field, Value: member}
	state.FillSeen(&m)
	return m
}

// requestedRange validates a request and returns its settings.
func requestedRange(r *site.ReadContext, id record.ID, request *SaveDiscoveryRange) (s discovery.Range, err error) {
	in, oneLine := request.Settings, func(text string) string { return strings.Join(strings.Fields(text), " ") }
	s = discovery.Range{
		Scope: discovery.Scope{Addresses: oneLine(in.Addresses), Exclusions: oneLine(in.Exclusions), Port: in.Port},
		ID:    id, Name: oneLine(in.Name), Site: r.Cache.SiteNamed(cmp.Or(in.Site, r.Actor.Site)), Enabled: in.Enabled, Ping: in.Ping,
		ReverseDNS: in.ReverseDNS, DNSServer: oneLine(in.DNSServer), Rate: in.Rate, IntervalHours: in.IntervalHours,
		Credentials: discovery.Secret{Credentials: request.Credentials}.Summary(),
	}
	if in.Node != "" {
		if s.Node, err = scanningDevice(r, in.Node, true); err != nil {
			return s, err
		}
	}
	for _, text := range slices.Compact(slices.Sorted(slices.Values(in.Laptops))) {
		laptop, err := scanningDevice(r, text, false)
		if err != nil {
			return s, err
		}
		s.Laptops = append(s.Laptops, laptop)
	}
	for _, credential := range request.Credentials {
		err = cmp.Or(err, credential.Validate())
	}
	if state := r.Cache.Get(id); state != nil && request.Credentials == nil {
		before := discovery.RangeOf(state)
		if s.Credentials = before.Credentials; s.Credentials != "" && !before.Covers(s.Scope) {
			err = fault.New(fault.Invalid, OpSave, discovery.ScopeWidened)
		}
	}
	return s, cmp.Or(s.Validate(), err)
}

// scanningDevice parses the id of a node or of a laptop that can scan.
func scanningDevice(r *site.ReadContext, text string, isNode bool) (record.ID, error) {
	id, err := site.ParseID(text)
	if device := r.Cache.Get(id); err != nil || !CanScan(r.Cache, device) || IsNode(device) != isNode {
		return id, fault.New(fault.Invalid, OpSave, i18n.T(
			"netscan.invalidDevice",
			"“{{.device}}” cannot scan. Select a sync node as the node, and as laptops only those of people who may edit assets.",
			"device", cmp.Or(r.Desk.NameOf(id), text),
		))
	}
	return id, nil
}

// rangeRecords returns the record of a range and, unless credentials is nil, that of its encrypted secret.
func rangeRecords(r *site.ReadContext, s discovery.Range, credentials []discovery.SNMPCredential) ([]desk.Creation, error) {
	own := desk.Creation{ID: s.ID, Kind: discovery.KindRange, Fields: s.Fields(), Elements: map[string][]record.Value{}}
	var laptops record.Field
	for _, laptop := range s.Laptops {
		own.Elements[discovery.FieldLaptops] = append(own.Elements[discovery.FieldLaptops], record.Ref(laptop))
		laptops.Elements = append(laptops.Elements, record.Element{Value: record.Ref(laptop)})
	}
	if credentials == nil {
		return []desk.Creation{own}, nil
	}
	planned := &record.State{ID: s.ID, Kind: discovery.KindRange, Fields: map[string]record.Field{discovery.FieldLaptops: laptops}}
	sealed, err := r.Seal(planned, discovery.Secret{Scope: s.Scope, Credentials: credentials}.Encode())
	return []desk.Creation{own, {ID: connection.SecretID(s.ID), Kind: connection.KindSecret, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(s.Name), connection.FieldConnection: record.Ref(s.ID), connection.FieldSealed: sealed,
	}}}, err
}

// SaveRange saves a range's settings and credentials in one edit, because new addresses make the old credentials unusable.
func SaveRange(ctx context.Context, r *site.ReadContext, idText string, in SaveDiscoveryRange) (DiscoveryRange, error) {
	id, err := site.ParseID(idText)
	before := r.Cache.Get(id)
	if before != nil {
		_, err = r.Find(ctx, discovery.KindRange, idText)
	}
	s, invalid := requestedRange(r, id, &in)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ConfigPublish), err, invalid); err != nil {
		return DiscoveryRange{}, err
	}
	records, err := rangeRecords(r, s, in.Credentials)
	if err != nil {
		return DiscoveryRange{}, err
	}
	edit := record.Draft{Space: record.Organisation, Author: r.Actor.Person, Action: "create"}
	for _, wanted := range records {
		drafts, err := r.Desk.UpsertDrafts(wanted)
		if err != nil {
			return DiscoveryRange{}, err
		}
		for _, draft := range drafts {
			edit.Mutations = append(edit.Mutations, draft.Mutations...)
		}
	}
	if before != nil {
		edit.Action = "edit"
		for _, laptop := range before.Refs(discovery.FieldLaptops) {
			if !slices.Contains(s.Laptops, laptop) {
				edit.Mutations = append(edit.Mutations, Removal(before, discovery.FieldLaptops, record.Ref(laptop)))
			}
		}
	}
	if len(edit.Mutations) > 0 {
		if err = r.Desk.CheckLocally(OpSave, edit); err == nil {
			_, err = r.Desk.Store().Append(ctx, edit)
		}
	}
	return rangeView(r.NewReadContext(), s), err
}
