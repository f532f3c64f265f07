package api

import (
	"context"
	"net/http"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// LinkView is a linked record with the type of the link.
type LinkView struct {
	As     string             `json:"as" doc:"the link type, from the point of view of the requested record"`
	Label  string             `json:"label" doc:"completes “this record …”"`
	Record site.RecordSummary `json:"record"`
}

// LinkType is a relationship that two records can have.
type LinkType struct {
	As        string   `json:"as"`
	Label     string   `json:"label"`
	UsualWith []string `json:"usualWith,omitempty" doc:"the kinds for which this link type is typical"`
}

// LinkList holds a record's links from its own point of view, whichever record stores them.
type LinkList struct {
	Links    []LinkView `json:"links"`
	Meanings []LinkType `json:"meanings" doc:"the link types available for a new link"`
}

type LinkInputBody struct {
	As string `json:"as" doc:"the link type"`
	To string `json:"to" format:"uuid" doc:"the other record"`
}

// registerLinks adds the routes that list, add and remove the links between records.
func (s *routes) registerLinks(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/records/{id}/links", "list-links", "List a record's links",
		web.OfRecord(s.Server, site.AnyKind, listLinks),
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
func addLink(ctx context.Context, r *site.ReadContext, state *record.State, in *LinkInputBody) (LinkList, error) {
	to, err := site.ParseID(in.To)
	if err != nil {
		return LinkList{}, err
	}
	if state, err = r.Desk.Link(ctx, r.Actor, state.ID, in.As, to); err != nil {
		return LinkList{}, err
	}
	return listLinks(ctx, r, state)
}

// removeLink removes a link, whichever of the two records stores it, and responds with the remaining links.
func removeLink(ctx context.Context, r *site.ReadContext, state *record.State, in *LinkInputBody) (LinkList, error) {
	to, err := site.ParseID(in.To)
	if err != nil {
		return LinkList{}, err
	}
	if state, err = r.Desk.Unlink(ctx, r.Actor, state.ID, in.As, to); err != nil {
		return LinkList{}, err
	}
	return listLinks(ctx, r, state)
}

// listLinks returns a record's links from its own point of view, and the link types available for a new one.
func listLinks(_ context.Context, r *site.ReadContext, state *record.State) (LinkList, error) {
	list := LinkList{Links: []LinkView{}, Meanings: []LinkType{}}
	usual := typicalLinkTargets(r.Services, state.Kind)
	for _, linkType := range r.Desk.LinkTypes(state) {
		list.Meanings = append(list.Meanings, LinkType{As: linkType.Key, Label: linkType.Label, UsualWith: usual[linkType.Key]})
	}
	linked, err := r.Desk.Links(state)
	if err != nil {
		return list, err
	}
	for _, l := range linked {
		linkType, _ := link.Of(l.As)
		list.Links = append(list.Links, LinkView{As: l.As, Label: linkType.Label, Record: r.RecordSummary(l.To)})
	}
	return list, nil
}

// typicalLinkTargets returns, by link type, the kinds to which records of the named kind are typically linked.
func typicalLinkTargets(v *site.Services, name string) map[string][]string {
	kinds := v.Desk.Kinds()
	usual := map[string][]string{}
	kind, known := kinds.Kind(name)
	if !known {
		return usual
	}
	for _, other := range kinds {
		if as := link.DefaultType(kind, &other); as != link.RelatesTo && other.Has(trait.Linked) {
			usual[as] = append(usual[as], other.Name)
		}
	}
	return usual
}
