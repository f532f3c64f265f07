package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// MoveTarget is a site to which a ticket can be moved.
type MoveTarget struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// MoveTargets lists the sites to which this device can move tickets.
type MoveTargets struct {
	Places []MoveTarget `json:"places"`
}

// TicketMove names the site to which a ticket was moved, or from which it came.
type TicketMove struct {
	MoveTarget
	Number string   `json:"number,omitempty" doc:"the ticket's number at the other site, once it is assigned"`
	Ticket *api.Ref `json:"ticket,omitempty" doc:"the ticket at the other site, if this device syncs that site"`
}

type moveInput struct {
	api.ByID
	Body struct {
		Site string `json:"site" minLength:"1" maxLength:"32" doc:"the code of the site"`
	}
}

// registerSiteMoves adds the routes that list the sites to which this device may move tickets, and move one.
func (s routes) registerSiteMoves(router *api.Router) {
	api.Handle(router, http.MethodGet, "/places", "list-places", "List the sites to which this device may move tickets", s.listMoveTargets)
	api.Handle(
		router, http.MethodPost, "/tickets/{id}/move", "move-ticket",
		"Move a ticket to another site; later replies and notes are forwarded to it", s.moveTicket,
	)
}

// listMoveTargets returns the sites to which this device may move tickets.
func (s routes) listMoveTargets(ctx context.Context, _ *api.None) (*api.Body[MoveTargets], error) {
	v, err := s.Services(ctx, "api.places")
	if err != nil {
		return nil, err
	}
	targets, err := moveTargets(v)
	return api.Respond(MoveTargets{targets}, err)
}

// moveTargets returns this device's sites. A node can move tickets to every site of the organisation.
func moveTargets(v *api.Services) ([]MoveTarget, error) {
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
func siteNames(v *api.Services) (map[string]string, error) {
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

// moveTicket moves a ticket to another site. It fails with fault.Forbidden unless that site is among this device's moveTargets.
func (s routes) moveTicket(ctx context.Context, in *moveInput) (*api.Body[TicketView], error) {
	const op = "api.moveTicket"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	targets, err := moveTargets(v)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(targets, func(p MoveTarget) bool { return p.Code == in.Body.Site }) {
		return nil, fault.New(
			fault.Forbidden,
			op,
			i18n.T(
				"ticket.moveSiteNotSynced",
				"This device does not sync the site {{.site}}, so it cannot move tickets there. Ask an administrator to add the site to this device.",
				"site", in.Body.Site,
			),
		)
	}
	if state, err = ticketservice.MoveTicket(ctx, v.Desk, v.Actor, state.ID, in.Body.Site); err != nil {
		return nil, err
	}
	return api.Respond(BuildTicketView(ctx, v, state))
}

// tentativeReader is a record.Reader that includes tentative edits, so that rules see what users see.
type tentativeReader struct{ store api.Store }

// Committed implements record.Reader, but despite its name returns the record with this device's uncommitted edits applied.
func (r tentativeReader) Committed(id record.ID) (*record.State, error) { return r.store.View(id) }

// movedTo returns where a ticket was moved, or nil if it was not.
func movedTo(v *api.Services, state *record.State) (*TicketMove, error) {
	site := sitemove.MovedTo(state)
	if site == "" {
		return nil, nil
	}
	names, err := siteNames(v)
	if err != nil {
		return nil, err
	}
	where := &TicketMove{MoveTarget: MoveTarget{site, cmp.Or(names[site], site)}, Number: state.Shown(sitemove.FieldMovedAs).AsText()}
	_, there, err := sitemove.Destination(tentativeReader{v.Store}, state)
	if err == nil && there != nil {
		where.Ticket = v.Ref(there.ID)
	}
	return where, err
}

// movedFrom returns where a ticket came from, or nil if it was created at this site.
func movedFrom(v *api.Services, state *record.State) (*TicketMove, error) {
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
