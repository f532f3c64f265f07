package api

import (
	"cmp"
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// LinkView is another record and what it is to the one that was asked about.
type LinkView struct {
	As     string     `json:"as" doc:"the key of a meaning, seen from the record that was asked about"`
	Label  string     `json:"label" doc:"completes “this record …”"`
	Record LinkedView `json:"record"`
}

// LinkedView is the other record, with how it stands.
type LinkedView struct {
	ID          string `json:"id"`
	Kind        string `json:"kind"`
	Number      string `json:"number,omitempty"`
	Provisional string `json:"provisional,omitempty"`
	Title       string `json:"title"`
	Status      string `json:"status,omitempty"`
	StatusLabel string `json:"statusLabel,omitempty"`
	StatusPhase string `json:"statusPhase,omitempty"`
	Icon        string `json:"icon,omitempty" doc:"of an asset: the name of its class's picture, such as laptop"`
}

// LinkMeaning is something that another record can be to one.
type LinkMeaning struct {
	As    string `json:"as"`
	Label string `json:"label"`
	// UsualWith are the kinds of which a record is mostly linked so.
	UsualWith []string `json:"usualWith,omitempty" doc:"kinds whose records are mostly linked with this one so"`
}

// LinkList are the links of a record, seen from it, whichever side said them.
type LinkList struct {
	Links    []LinkView    `json:"links"`
	Meanings []LinkMeaning `json:"meanings" doc:"what can be chosen for a new one"`
}

type linkInput struct {
	ByID
	Body struct {
		As string `json:"as" doc:"the key of a meaning"`
		To string `json:"to" format:"uuid" doc:"the other record"`
	}
}

func (s *Server) registerLinks(router huma.API) {
	Handle(router, http.MethodGet, "/records/{id}/links", "list-links", "What a record has to do with others", s.listLinks)
	Handle(router, http.MethodPost, "/records/{id}/links", "add-link", "Link a record with another one", s.addLink)
	Handle(router, http.MethodPost, "/records/{id}/links/remove", "remove-link", "Take a link back, whichever side said it", s.removeLink)
}

func (s *Server) listLinks(ctx context.Context, in *ByID) (*Body[LinkList], error) {
	v, state, err := s.LoadRecord(ctx, "api.listLinks", in.ID)
	if err != nil {
		return nil, err
	}
	return Respond(linkList(v, state))
}

func (s *Server) addLink(ctx context.Context, in *linkInput) (*Body[LinkList], error) {
	v, state, err := s.LoadRecord(ctx, "api.addLink", in.ID)
	if err != nil {
		return nil, err
	}
	to, err := ParseID(in.Body.To)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Link(ctx, v.Actor, state.ID, in.Body.As, to); err != nil {
		return nil, err
	}
	return Respond(linkList(v, state))
}

func (s *Server) removeLink(ctx context.Context, in *linkInput) (*Body[LinkList], error) {
	v, state, err := s.LoadRecord(ctx, "api.removeLink", in.ID)
	if err != nil {
		return nil, err
	}
	to, err := ParseID(in.Body.To)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Unlink(ctx, v.Actor, state.ID, in.Body.As, to); err != nil {
		return nil, err
	}
	return Respond(linkList(v, state))
}

func linkList(v *Services, state *record.State) (LinkList, error) {
	list := LinkList{Links: []LinkView{}, Meanings: []LinkMeaning{}}
	usual := usualLinks(v, state.Kind)
	for _, meaning := range v.Desk.Meanings(state) {
		list.Meanings = append(list.Meanings, LinkMeaning{As: meaning.Key, Label: meaning.Label, UsualWith: usual[meaning.Key]})
	}
	linked, err := v.Desk.Links(state)
	if err != nil {
		return list, err
	}
	for _, l := range linked {
		meaning, _ := link.Of(l.As)
		list.Links = append(list.Links, LinkView{As: l.As, Label: meaning.Label, Record: v.LinkedView(l.To)})
	}
	return list, nil
}

// usualLinks gives the kinds with whose records one of a kind is mostly linked, by what it is to them.
func usualLinks(v *Services, name string) map[string][]string {
	kinds := v.Desk.Kinds()
	usual := map[string][]string{}
	kind, known := kinds.Kind(name)
	if !known {
		return usual
	}
	for _, other := range kinds {
		if as := link.Usual(kind, &other); as != link.RelatesTo && other.Has(trait.Linked) {
			usual[as] = append(usual[as], other.Name)
		}
	}
	return usual
}

// LinkedView gives a record as its row in the lists says; one that is not here has its id alone.
func (v *Services) LinkedView(id record.ID) LinkedView {
	view := LinkedView{ID: id.String()}
	row, ok := v.LookupRow(id)
	if !ok {
		return view
	}
	view.Kind, view.Number, view.Provisional, view.Title = row.Kind, row.Number, row.Provisional, row.Title
	table := v.Tables.For(row.Kind)
	if _, listed := table.Row(id); !listed {
		return view
	}
	first := func(facet string) string {
		if keys := table.Values(&row, facet); len(keys) > 0 && keys[0] != query.None {
			return keys[0]
		}
		return ""
	}
	view.Status, view.StatusPhase = cmp.Or(first("status"), first("stage")), first(query.FacetPhase)
	if view.Status != "" {
		view.StatusLabel = v.Label(row.Kind, "status", view.Status)
	}
	if field := v.presenter(row.Kind).IconField; field != "" && first(field) != "" {
		view.Icon = v.icon(row.Kind, field, first(field))
	}
	return view
}

// linkWords says what a link is, as a history tells it.
func (v *Services) linkWords(value record.Value) string {
	held, ok := record.LinkIn(value)
	if !ok {
		return ""
	}
	meaning, _ := link.Of(held.As)
	other := v.Ref(held.To)
	return meaning.Label + " " + cmp.Or(other.Number, other.Title, other.ID)
}

// linkOf reads a link as a change names it: {"as": "caused_by", "to": id}.
func linkOf(definition record.Definition, given any) (record.Value, error) {
	parts, _ := given.(map[string]any)
	as, _ := parts["as"].(string)
	to, _ := parts["to"].(string)
	id, err := ParseID(to)
	if err != nil || as == "" {
		return nil, fault.Newf(
			fault.Invalid,
			"api.linkOf",
			"%s takes what the other record is and its id, such as {\"as\": \"caused_by\", \"to\": \"…\"}.",
			definition.Label,
		)
	}
	return record.Link{As: as, To: id}.Value(), nil
}
