package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/site"
)

// MoveTarget is a site to which a ticket can be moved.
type MoveTarget struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// TicketMove names the site to which a ticket was moved, or from which it came.
type TicketMove struct {
	MoveTarget
	Number string    `json:"number,omitempty" doc:"the ticket's number at the other site, once it is assigned"`
	Ticket *site.Ref `json:"ticket,omitempty" doc:"the ticket at the other site, if this device syncs that site"`
}

// BuildMoveTargets returns this device's sites. A node can move tickets to every site of the organisation.
func BuildMoveTargets(v *site.Services) ([]MoveTarget, error) {
	device, err := v.Store.View(identity.DeviceRecord(v.Device))
	if err != nil {
		return nil, err
	}
	known, err := siteNames(v)
	if err != nil {
		return nil, err
	}
	codes := identity.SitesOf(device)
	if device != nil && device.Shown(identity.FieldRole).AsText() == identity.RoleNode {
		for code := range known {
			if !slices.Contains(codes, code) {
				codes = append(codes, code)
			}
		}
	}
	targets := make([]MoveTarget, 0, len(codes))
	for _, code := range codes {
		targets = append(targets, MoveTarget{code, cmp.Or(known[code], code)})
	}
	slices.SortFunc(targets, func(a, b MoveTarget) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Code, b.Code)) })
	return targets, nil
}

// siteNames returns the names of the organisation's sites by their codes. It reads only the first 200 sites in the order of their names.
func siteNames(v *site.Services) (map[string]string, error) {
	page, err := v.Tables.For(identity.Site).List(query.Request{Order: query.OrderTitle, Limit: 200})
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, row := range page.Rows {
		state, err := v.Store.View(row.ID)
		if err != nil {
			return nil, err
		}
		if state != nil && state.Shown(identity.FieldCode).AsText() != "" {
			names[state.Shown(identity.FieldCode).AsText()] = row.Title
		}
	}
	return names, nil
}

// MovedTo returns where a ticket was moved, or nil if it was not.
func MovedTo(v *site.Services, state *record.State) (*TicketMove, error) {
	site := sitemove.MovedTo(state)
	if site == "" {
		return nil, nil
	}
	names, err := siteNames(v)
	if err != nil {
		return nil, err
	}
	where := &TicketMove{MoveTarget: MoveTarget{site, cmp.Or(names[site], site)}, Number: state.Shown(sitemove.FieldMovedAs).AsText()}
	_, there, err := sitemove.Destination(v.Desk.Views(), state)
	if err == nil && there != nil {
		where.Ticket = v.Ref(there.ID)
	}
	return where, err
}

// MovedFrom returns where a ticket came from, or nil if it was created at this site.
func MovedFrom(v *site.Services, state *record.State) (*TicketMove, error) {
	old, site := sitemove.MovedFrom(state)
	if old == (record.ID{}) {
		return nil, nil
	}
	names, err := siteNames(v)
	if err != nil {
		return nil, err
	}
	from := &TicketMove{MoveTarget: MoveTarget{site, cmp.Or(names[site], site)}}
	if row, ok := v.Tables.Row(old); ok {
		from.Ticket, from.Number = v.Ref(old), row.Number
	}
	return from, nil
}

// MoveToSyncedSite moves a ticket to another site. It fails with fault.Forbidden unless that site is among this device's BuildMoveTargets.
func MoveToSyncedSite(ctx context.Context, v *site.Services, id record.ID, code string) (*record.State, error) {
	targets, err := BuildMoveTargets(v)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(targets, func(p MoveTarget) bool { return p.Code == code }) {
		return nil, fault.New(
			fault.Forbidden,
			"api.moveTicket",
			i18n.T(
				"ticket.moveSiteNotSynced",
				"This device does not sync the site {{.site}}, so it cannot move tickets there. Ask an administrator to add the site to this device.",
				"site", code,
			),
		)
	}
	return MoveTicket(ctx, v.Desk, v.Actor, id, code)
}
