package lineagetest

import (
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/ticket"
)

var registry = itsm.Kinds()

// reader fetches each page of a device once, so it is only valid until somebody acts.
type reader struct {
	*office
	device *apptest.App
	pages  map[string]string
	chains map[string][]identity
}

func (o *office) readOn(device *apptest.App) *reader {
	return &reader{o, device, map[string]string{}, map[string][]identity{}}
}

// page returns the body of a route for an id, or nothing if the request is refused.
func (r *reader) page(route, id string) string {
	path := strings.Replace(route, "{id}", id, 1)
	if _, known := r.pages[path]; !known {
		status, body := r.device.Fetch(r.t, path)
		if status >= http.StatusInternalServerError {
			r.t.Fatalf("GET %s: %d %s", path, status, body)
		} else if status != http.StatusOK {
			body = nil
		}
		r.pages[path] = string(body)
	}
	return r.pages[path]
}

func decode[T any](r *reader, route, id string) (value T) {
	if body := r.page(route, id); body != "" {
		if err := json.Unmarshal([]byte(body), &value); err != nil {
			r.t.Fatalf("%s: %v", route, err)
		}
	}
	return value
}

// identity is one of the records that a thing has been.
type identity struct {
	ID, Kind, Site, Title, Number string
	Fields                        []shownField
	hasArrived                    bool // by a move
}

type shownField struct {
	Name             string
	Value, Conflicts any
	Seen             []string
}

func (i identity) field(name string) shownField {
	if at := slices.IndexFunc(i.Fields, func(f shownField) bool { return f.Name == name }); at >= 0 {
		return i.Fields[at]
	}
	return shownField{}
}

// text returns a field's text, or the id that it refers to.
func (i identity) text(name string) string {
	value := i.field(name).Value
	if ref, isRef := value.(object); isRef {
		value = ref["id"]
	}
	text, _ := value.(string)
	return text
}

// chain follows a record's merges, conversions and moves, as a person does on the screen.
func (r *reader) chain(id string) []identity {
	if known, isKnown := r.chains[id]; isKnown {
		return known
	}
	shown := decode[identity](r, anyPage, id)
	answered := shown.ID
	shown.ID = id
	r.chains[id] = []identity{shown}
	moved := decode[struct{ MovedTo struct{ Ticket reference } }](r, "/records/{id}/moves", id).MovedTo.Ticket.ID
	merged := decode[struct{ Into reference }](r, "/records/{id}/merges", id).Into.ID
	for _, next := range []string{moved, answered, shown.text("merged_into"), merged} {
		if next != "" && next != id {
			r.chains[id] = slices.Concat(r.chains[id], r.chain(next))
			r.chains[id][1].hasArrived = next == moved
			break
		}
	}
	return r.chains[id]
}

func (r *reader) current(m *mark) identity {
	chain := r.chain(m.id)
	return chain[len(chain)-1]
}

// shows reports whether a page has a mark's word, or any identity of its record.
func (r *reader) shows(page string, m *mark) bool {
	return m.word != "" && strings.Contains(page, m.word) ||
		m.id != "" && slices.ContainsFunc(r.chain(m.id), func(i identity) bool { return strings.Contains(page, i.ID) })
}

// showsNumber reports whether a page has the number of a mark's record, by which a card names a link.
func (r *reader) showsNumber(page string, m *mark) bool {
	return m.id != "" && r.current(m).Number != "" && strings.Contains(page, r.current(m).Number)
}

// fact says that a place, such as a route, shows a mark when it is opened for a record.
type fact struct {
	of    *mark
	place string
	shows *mark
}

type view map[fact]bool

const (
	anyPage = "/records/{id}"
	history = "/records/{id}/history"
	portal  = "the portal"
)

func ownPage(kindName string) string {
	if ticket.IsTicket(kindName) {
		return "/tickets/{id}"
	}
	kind, _ := registry.Kind(kindName)
	return "/" + url.PathEscape(strings.ToLower(kind.PluralLabel())) + "/{id}"
}

// content returns a record's own page, without the cards that it repeats.
func (r *reader) content(of identity) (text string) {
	for _, route := range []string{anyPage, ownPage(of.Kind)} {
		for name, part := range decode[map[string]json.RawMessage](r, route, of.ID) {
			if name != "parked" {
				text += string(part)
			}
		}
	}
	return text
}

// look reduces everything that Ana and the requesters can see of the records to facts. Beyond a neighbour's own page, only what it says of
// the subjects counts. To save time, only a new neighbour is opened in every place; later, those suffice that have shown something.
func (x *trial) look(r *reader) view {
	seen, kinds := view{}, x.kindsInUse(r)
	for _, of := range x.records() {
		pages := map[string]string{}
		x.eachPlace(r, of, kinds, func(place string, open func() string) {
			if of.on == nil || of.round == x.round || of.places[place] {
				pages[place] += open()
			}
		})
		for place, page := range pages {
			for _, m := range x.marks {
				isRelevant := of.on == nil || m.on == nil || m.isErased || place == anyPage
				if m != of && isRelevant && r.shows(page, m) {
					seen[fact{of, place, m}], of.places[place] = true, true
				}
			}
		}
	}
	return seen
}

// eachPlace visits a record's pages, and the lists of the given kinds that can be filtered by it.
func (x *trial) eachPlace(r *reader, m *mark, kinds []*record.Kind, visit func(place string, open func() string)) {
	now := r.current(m)
	if now.Kind == "" { // its creation is parked
		return
	}
	visit(anyPage, func() string { return r.content(now) })
	for _, route := range x.routes {
		if route == "/records/{id}/visits" && !ticket.IsTicket(now.Kind) { // it answers for any record, but only jobs have visits
			continue
		}
		if strings.HasPrefix(route, anyPage+"/") || strings.HasPrefix(route, ownPage(now.Kind)+"/") {
			visit(route, func() string { return r.page(route, now.ID) })
		}
	}
	if m.requester != nil {
		visit(portal, func() string { return m.requester.Open("records/"+m.id, "") })
	}
	for _, kind := range kinds {
		for _, field := range kind.Fields {
			value, list := now.ID, "/records?view=all&kind="+kind.Name+"&filter="+field.Name+":{id}"
			if field.Type == record.TypeText {
				value = url.QueryEscape(now.Title)
			}
			refersToAny := field.Target == "" && field.Type == record.TypeRef && !field.Hidden && field.Name != "merged_into"
			if field.Target == now.Kind || refersToAny {
				visit("the list by "+field.Name, func() string { return r.page(list, value) })
			}
		}
	}
}

// kindsInUse leaves out the kinds of which the sequence has no record, because their lists are empty.
func (x *trial) kindsInUse(r *reader) (kinds []*record.Kind) {
	for _, m := range x.records() {
		for _, i := range r.chain(m.id) {
			if kind, known := registry.Kind(i.Kind); known && !slices.Contains(kinds, kind) {
				kinds = append(kinds, kind)
			}
		}
	}
	return kinds
}

// entry is a message or a file.
type entry struct {
	Item, Kind, Text, Name string
	IsDescription          bool
	On                     reference
}

func (r *reader) entries(of identity) []entry {
	route := anyPage
	if ticket.IsTicket(of.Kind) {
		route = ownPage(of.Kind)
	}
	messages := decode[struct{ Conversation []entry }](r, route, of.ID).Conversation
	return append(messages, decode[struct{ Attachments []entry }](r, "/records/{id}/attachments", of.ID).Attachments...)
}

// card is a sync conflict, either of a field or of a whole action.
type card struct {
	Record      reference
	Field, Edit string
	Seen        []string
	Reason      struct{ Sentence string }
	Options     struct {
		Apply         bool
		Form, Replies []any
	}
	page string
}

func (r *reader) cards() (cards []card) {
	all := decode[struct{ Conflicts, Parked []json.RawMessage }](r, "/conflicts", "")
	for _, raw := range append(all.Conflicts, all.Parked...) {
		c := card{page: string(raw)}
		if err := json.Unmarshal(raw, &c); err != nil {
			r.t.Fatal(err)
		}
		cards = append(cards, c)
	}
	return cards
}

func (c card) keepsWork() bool {
	return c.Field != "" || c.Options.Apply || len(c.Options.Form)+len(c.Options.Replies) > 0
}

// isInConflict reports whether a value is on the card of a field, as one of its sides or as the text that they both started from.
func (r *reader) isInConflict(m *mark) bool {
	return m.field != "" && slices.ContainsFunc(r.cards(), func(c card) bool { return c.Field != "" && r.shows(c.page, m) })
}
