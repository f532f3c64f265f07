package cluster

import (
	"context"
	"net"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// SetSites assigns a device to its home site and further sites, and saves nothing if they are unchanged. It fails without the permission to
// manage the cluster, and for an unknown device, an invalid site code or too many sites. When the edit reaches the
// device, it renews its certificate and joins or leaves spaces without a restart.
func (s *Service) SetSites(ctx context.Context, id string, request operations.DeviceSitesRequest) error {
	const op = "program.SetSites"
	state, err := s.deviceToManage(ctx, op, id)
	if err != nil {
		return err
	}
	site, further := strings.TrimSpace(request.Site), []string{}
	for _, code := range request.Sites {
		if code = strings.TrimSpace(code); code != site && !slices.Contains(further, code) {
			further = append(further, code)
		}
	}
	for _, code := range append([]string{site}, further...) {
		if !isSiteCode(code) {
			return fault.New(
				fault.Invalid, op,
				i18n.T(
					"cluster.invalidSiteCode", "“{{.code}}” is not a valid site code. Use letters and digits, such as LYO.", "code", code,
				),
			)
		}
	}
	if err := s.replica.Desk.Records().RequireOpenSite(op, site); err != nil && site != state.Text(identity.FieldSite) {
		return err
	}
	if err := enrol.CheckSiteCount(append([]string{site}, further...)); err != nil {
		return err
	}
	mutations := siteMutations(state, site, further)
	if len(mutations) == 0 {
		return nil
	}
	_, err = s.replica.Desk.Edit(ctx, s.replica.operator(ctx), desk.Intent{Record: state.ID, Action: "set_sites", Mutations: mutations})
	return err
}

// isSiteCode reports whether a text can be a site's code: 1 to 32 ASCII letters, digits, hyphens or underscores.
func isSiteCode(code string) bool {
	return code != "" && len(code) <= 32 && !strings.ContainsFunc(code, func(r rune) bool {
		return (r < 'A' || r > 'Z') && (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '-' && r != '_'
	})
}

// siteMutations returns the mutations that give a device's record the main site and the further sites.
func siteMutations(state *record.State, site string, further []string) []record.Mutation {
	var mutations []record.Mutation
	if state.Shown(identity.FieldSite).AsText() != site {
		mutations = append(
			mutations,
			record.Mutation{Op: record.OpSet, Field: identity.FieldSite, Value: record.Text(site), Seen: state.SeenIn(identity.FieldSite)},
		)
	}
	assigned := map[string]bool{}
	for _, element := range state.Fields[identity.FieldSites].Elements {
		code := element.Value.AsText()
		assigned[code] = true
		if !slices.Contains(further, code) {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: identity.FieldSites, Value: element.Value})
		}
	}
	for _, code := range further {
		if !assigned[code] {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: identity.FieldSites, Value: record.Text(code)})
		}
	}
	return mutations
}

// SetAddress changes the address of another Raft member, in the Raft configuration and in its device record, from which everybody else
// learns it. It must be called on the leader.
func (s *Service) SetAddress(ctx context.Context, id, address string) error {
	const op = "program.SetAddress"
	device, err := s.authorizeMemberChange(ctx, op, id)
	if err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(address)
	if number, portErr := strconv.ParseUint(port, 10, 16); err != nil || portErr != nil || number == 0 || host == "" {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"cluster.invalidAddress", "“{{.address}}” is not a valid address. Enter a host and port, such as node2.example.org:7420.",
				"address", address,
			),
		)
	}
	members, err := s.node.Members()
	if err != nil {
		return err
	}
	member, isMember := findMember(members, device)
	if !isMember {
		return fault.New(fault.NotFound, op, i18n.T("cluster.notAMember", "This device is not a node of the cluster."))
	}
	if member.Self {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"cluster.ownAddress",
				"You are connected to this node, and it announces its own address. To change the address, start it with --listen or --advertise.",
			),
		)
	}
	s.membershipMu.Lock() // so that a node that is briefly removed is not added again at its old address
	defer s.membershipMu.Unlock()
	if err := s.node.Join(ctx, device, address); err != nil {
		return err
	}
	state, err := s.replica.Store.View(identity.DeviceRecord(device))
	if err != nil || state == nil || state.Shown(identity.FieldAddress).AsText() == address {
		return err
	}
	_, err = s.replica.Desk.Edit(ctx, s.replica.operator(ctx), desk.Intent{
		Record: state.ID, Action: "set_address",
		Mutations: []record.Mutation{{
			Op: record.OpSet, Field: identity.FieldAddress, Value: record.Text(address), Seen: state.SeenIn(identity.FieldAddress),
		}},
	})
	return err
}
