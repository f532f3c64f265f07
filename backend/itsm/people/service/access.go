package service

import (
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// PersonAccess is what a person can see and do under the published configuration.
type PersonAccess struct {
	Active  bool                   `json:"active" doc:"an inactive person has no rights, whatever their roles and teams"`
	Roles   []HeldRole             `json:"roles"`
	Areas   []configedit.RightArea `json:"areas" doc:"every right; its holders are limited to the person's roles"`
	Teams   []Membership           `json:"teams"`
	Sites   []string               `json:"sites" doc:"the codes of the sites whose records the person's desktops receive"`
	Devices []UsedDevice           `json:"devices" doc:"without revoked ones"`
	Tokens  []HeldToken            `json:"tokens" doc:"the API tokens that act as the person"`
}

// AccessOrigin says how a person got a role or a membership. Both may be true.
type AccessOrigin struct {
	Manual    bool `json:"manual"`
	Directory bool `json:"directory" doc:"through a directory group"`
}

// HeldRole is one of a person's roles.
type HeldRole struct {
	AccessOrigin
	Key     string    `json:"key"`
	Label   i18n.Text `json:"label"`
	Defined bool      `json:"defined" doc:"false if the configuration no longer has the role, which then grants nothing"`
}

// Membership is one of a person's teams.
type Membership struct {
	AccessOrigin
	Team         site.Ref `json:"team"`
	Primary      bool     `json:"primary"`
	Lead         bool     `json:"lead"`
	Confidential bool     `json:"confidential" doc:"the team has restricted records, which its members can read"`
}

// UsedDevice is a device that a person works on.
type UsedDevice struct {
	Device     site.Ref   `json:"device"`
	Node       bool       `json:"node" doc:"a sync node stores all sites and all restricted records"`
	Shared     bool       `json:"shared" doc:"other people work on it too"`
	Sites      []string   `json:"sites"`
	Restricted []site.Ref `json:"restricted" doc:"those of the person's teams whose restricted records it receives"`
}

// HeldToken is an API token that acts as a person.
type HeldToken struct {
	Token      site.Ref  `json:"token"`
	Write      bool      `json:"write"`
	Kinds      []string  `json:"kinds" doc:"the record types to which it is limited; empty means all"`
	Restricted bool      `json:"restricted" doc:"it includes the restricted records of the person's teams"`
	Until      time.Time `json:"until"`
	Expired    bool      `json:"expired"`
}

// BuildPersonAccess returns a person's roles, rights, teams, sites, devices and API tokens.
func BuildPersonAccess(ctx context.Context, r *site.ReadContext, id string) (PersonAccess, error) {
	person, err := r.Find(ctx, identity.Person, id)
	if err != nil {
		return PersonAccess{}, err
	}
	roles, keys := r.Desk.Rulebook().Policy, person.Texts(identity.FieldRoles)
	access := PersonAccess{
		Active: identity.IsActive(person), Roles: []HeldRole{}, Areas: configedit.RightAreas(r.Kinds, roles), Teams: memberships(r, person),
		Sites: []string{}, Tokens: heldTokens(r, person.ID),
	}
	for _, key := range keys {
		access.Roles = append(access.Roles, HeldRole{
			AccessOrigin: originOf(identity.RoleGrant(key), person, nil), Key: key, Label: roles.RoleLabel(key), Defined: roles.Has(key),
		})
	}
	for _, area := range access.Areas {
		for _, right := range area.Rights {
			maps.DeleteFunc(right.Holders, func(role, _ string) bool { return !access.Active || !slices.Contains(keys, role) })
		}
	}
	access.Devices = usedDevices(r, person.ID, access.Teams)
	for _, device := range access.Devices {
		access.Sites = append(access.Sites, device.Sites...)
	}
	slices.Sort(access.Sites)
	access.Sites = slices.Compact(access.Sites)
	return access, nil
}

// originOf returns how a person got a grant. A primary team is always set by hand.
func originOf(grant identity.Grant, person, team *record.State) AccessOrigin {
	directory, manual := grant.Origins(person, team)
	return AccessOrigin{Manual: len(manual) > 0 || team != nil && person.Ref(identity.FieldTeam) == team.ID, Directory: len(directory) > 0}
}

// memberships returns a person's teams, the primary one first.
func memberships(r *site.ReadContext, person *record.State) []Membership {
	teams := []Membership{}
	for _, team := range r.Cache.TeamsOf(person.ID) {
		teams = append(teams, Membership{
			AccessOrigin: originOf(identity.TeamGrant(team.ID), person, team), Team: *r.Ref(team.ID),
			Primary: person.Ref(identity.FieldTeam) == team.ID, Lead: team.Ref(identity.FieldLead) == person.ID,
			Confidential: identity.IsConfidential(team),
		})
	}
	return teams
}

// usedDevices returns the devices that a person works on and that are not revoked.
func usedDevices(r *site.ReadContext, person record.ID, teams []Membership) []UsedDevice {
	devices := []UsedDevice{}
	for _, device := range r.Cache.Find(identity.Device, nil) {
		users := identity.PeopleOf(device)
		if !slices.Contains(users, person) || device.Text(identity.FieldRevoked) != "" {
			continue
		}
		used := UsedDevice{
			Device: *r.Ref(device.ID), Node: device.Text(identity.FieldRole) == identity.RoleNode, Shared: len(users) > 1,
			Sites: append([]string{}, identity.SitesOf(device)...), Restricted: []site.Ref{},
		}
		for _, membership := range teams {
			team, _ := site.ParseID(membership.Team.ID)
			space := record.RestrictedSpace(device.Text(identity.FieldSite), team)
			if membership.Confidential && identity.MayHold(r.Cache.Reader(), record.DeviceID(device.ID), space) {
				used.Restricted = append(used.Restricted, membership.Team)
			}
		}
		devices = append(devices, used)
	}
	return devices
}

// heldTokens returns the API tokens that act as a person.
func heldTokens(r *site.ReadContext, person record.ID) []HeldToken {
	tokens := []HeldToken{}
	for _, token := range r.Cache.Find(access.KindToken, nil) {
		if until := token.Time(alert.FieldTokenUntil); token.Ref(access.FieldActsAs) == person {
			tokens = append(tokens, HeldToken{
				Token: *r.Ref(token.ID), Write: token.Text(access.FieldRights) == access.ReadWrite,
				Kinds:      append([]string{}, token.Texts(access.FieldTokenKinds)...),
				Restricted: token.Shown(access.FieldSeesRestricted).AsFlag(), Until: until, Expired: !until.After(r.AsOf),
			})
		}
	}
	return tokens
}
