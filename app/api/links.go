package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type LinkInputBody struct {
	As string `json:"as" doc:"the link type"`
	To string `json:"to" format:"uuid" doc:"the other record"`
}

// registerLinks adds the routes that list, add and remove the links between records.
func (s *routes) registerLinks(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/links", "list-links", "List a record's links",
		web.OfRecord(s.Server, site.AnyKind, site.ListLinks),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/links", "add-link", "Link a record to another one",
		web.WithRecordAndBody(s.Server, site.AnyKind, addLink),
	)
	web.Handle(
		router, http.MethodPost, "/records/{id}/links/remove", "remove-link", "Remove a link, from either side",
		web.WithRecordAndBody(s.Server, site.AnyKind, removeLink),
	)
}

// addLink links a record to another with the given link type, and responds with its links.
func addLink(ctx context.Context, r *site.ReadContext, state *record.State, in *LinkInputBody) (site.LinkList, error) {
	to, err := site.ParseID(in.To)
	if err != nil {
		return site.LinkList{}, err
	}
	if state, err = r.Desk.Link(ctx, r.Actor, state.ID, in.As, to); err != nil {
		return site.LinkList{}, err
	}
	return site.ListLinks(ctx, r, state)
}

// removeLink removes a link, whichever of the two records stores it, and responds with the remaining links.
func removeLink(ctx context.Context, r *site.ReadContext, state *record.State, in *LinkInputBody) (site.LinkList, error) {
	to, err := site.ParseID(in.To)
	if err != nil {
		return site.LinkList{}, err
	}
	if state, err = r.Desk.Unlink(ctx, r.Actor, state.ID, in.As, to); err != nil {
		return site.LinkList{}, err
	}
	return site.ListLinks(ctx, r, state)
}
