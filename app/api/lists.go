package api

import (
	"cmp"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
)

// ListInput are the parameters of every list. Filters repeat their parameter for several keys.
type ListInput struct {
	View     string   `query:"view" doc:"tickets: open, all, mine, team, overdue, unassigned, pending, conflicts"`
	Kind     []string `query:"kind,explode"`
	Status   []string `query:"status,explode"`
	Stage    []string `query:"stage,explode"`
	Priority []string `query:"priority,explode"`
	Team     []string `query:"team,explode"`
	Assignee []string `query:"assignee,explode"`
	Caller   []string `query:"caller,explode"`
	Owner    []string `query:"owner,explode"`
	Site     []string `query:"site,explode"`
	Category []string `query:"category,explode"`
	Tag      []string `query:"tag,explode"`
	Service  []string `query:"service,explode"`
	Role     []string `query:"role,explode"`
	Active   []string `query:"active,explode" doc:"people: yes, no, or - where nobody said"`
	Mark     []string `query:"mark,explode"`
	Phase    []string `query:"phase,explode"`
	Q        string   `query:"q" doc:"only what a search for this finds"`
	Import   string   `query:"import" doc:"the id of an import: only what it brought, or found here already, as long as the program runs"`
	Sort     string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Cursor   string   `query:"cursor"`
	Offset   int      `query:"offset" minimum:"0"`
	Around   string   `query:"around" doc:"a record's id: the page that has it in its middle, if the list has it"`
	Limit    int      `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// filters gives the filters by the names of the table's facets.
func (in *ListInput) filters() map[string][]string {
	all := map[string][]string{
		"kind": in.Kind, "status": in.Status, "stage": in.Stage, "priority": in.Priority, "team": in.Team, "assignee": in.Assignee,
		"owner": in.Owner, trait.FieldCaller: in.Caller, "site": in.Site, "category": in.Category, "tags": in.Tag, "service": in.Service, "roles": in.Role, identity.FieldActive: in.Active,
		query.FacetMark: in.Mark, query.FacetPhase: in.Phase,
	}
	for name, keys := range all {
		if len(keys) == 0 {
			delete(all, name)
		}
	}
	return all
}

func (s *Server) registerLists(router huma.API) {
	s.HandleList(router, "people", "People", identity.Person)
	s.HandleList(router, "teams", "Teams", identity.Team)
	s.HandleList(router, "sites", "Sites", identity.Site)
	for _, single := range []struct{ path, id string }{{"people", "get-person"}, {"teams", "get-team"}, {"sites", "get-site"}} {
		Handle(router, http.MethodGet, "/"+single.path+"/{id}", single.id, "One record with all its fields", s.getRecord)
	}
	Handle(router, http.MethodPost, "/markdown/preview", "preview-markdown", "Render Markdown as it will be shown", s.preview)
}

// HandleList registers GET /path as the list of a kind. label is the plural that begins the operation's summary.
func (s *Server) HandleList(router huma.API, path, label, kind string) {
	Handle(router, http.MethodGet, "/"+path, "list-"+path, label+" with filters, sort and counts",
		func(ctx context.Context, in *ListInput) (*Body[Page], error) { return s.ListPage(ctx, in, kind) })
}

// ListPage answers with a page of the table that holds kind. A search within the list also covers the other kinds in that table.
func (s *Server) ListPage(ctx context.Context, in *ListInput, kind string, others ...string) (*Body[Page], error) {
	v, err := s.Services("api.list")
	if err != nil {
		return nil, err
	}
	table := v.Tables.For(kind)
	q := query.Request{
		Filters:    in.filters(),
		Order:      strings.TrimPrefix(in.Sort, "-"),
		Descending: strings.HasPrefix(in.Sort, "-"),
		Offset:     in.Offset,
		Limit:      in.Limit,
	}
	if in.Cursor != "" {
		if q.Offset, err = offsetOf("api.list", in.Cursor); err != nil {
			return nil, err
		}
	}
	if in.Around != "" {
		if q.Around, err = ParseID(in.Around); err != nil {
			return nil, err
		}
	}
	applyView(v, table, in.View, &q)
	if strings.TrimSpace(in.Q) != "" {
		kinds := append([]string{kind}, others...)
		if q.Only, err = searchIDs(ctx, v, in.Q, kinds...); err != nil {
			return nil, err
		}
	}
	if in.Import != "" {
		brought, err := v.Exchange.Brought(in.Import)
		if err != nil {
			return nil, err
		}
		q.Only = amongBoth(brought, q.Only)
	}
	page, err := table.List(q)
	if err != nil {
		return nil, err
	}
	return Respond(v.page(table, kind, q, page), nil)
}

// searchIDs gives all records that a search finds, so that lists count and filter them like any others: those that say it, and those of somebody who is called so.
func searchIDs(ctx context.Context, v *Services, text string, kinds ...string) ([]record.ID, error) {
	ids, err := v.Search.All(ctx, search.Request{Text: v.Desk.Sought(text), Kinds: kinds})
	if err != nil {
		return nil, err
	}
	theirs, err := ofPeople(ctx, v, text, kinds)
	return append(append([]record.ID{}, ids...), theirs...), err
}

// namesakesMax is how many people may answer to what was typed. Where more do, as with the domain of their addresses, it is nobody's name.
const namesakesMax = 20

// mayBeSomebody matches what people are looked for by: a word of their name or address, or a telephone number.
var mayBeSomebody = regexp.MustCompile(`\pL{2}|\d{6}`)

// ofPeople gives the records that name somebody who is called so, such as the tickets of a caller.
func ofPeople(ctx context.Context, v *Services, text string, kinds []string) ([]record.ID, error) {
	if !mayBeSomebody.MatchString(text) || slices.Contains(kinds, identity.Person) {
		return nil, nil
	}
	called, err := v.Search.Search(ctx, search.Request{Text: text, Kinds: []string{identity.Person}, Limit: namesakesMax + 1, Exact: true})
	if err != nil || len(called) == 0 || len(called) > namesakesMax {
		return nil, err
	}
	who := make([]string, len(called))
	for i, hit := range called {
		who[i] = hit.ID.String()
	}
	var theirs []record.ID
	for _, name := range kinds {
		kind, known := v.Desk.Kinds().Kind(name)
		if !known {
			continue
		}
		table := v.Tables.For(name)
		for _, field := range kind.Fields {
			if field.Target == identity.Person && slices.Contains(table.Facets(), field.Name) {
				theirs = append(theirs, table.Having(map[string][]string{field.Name: who, query.FacetKind: {name}})...)
			}
		}
	}
	return theirs, nil
}

// amongBoth gives the records of one list that are in the other, of which nil has all.
func amongBoth(records, others []record.ID) []record.ID {
	if others == nil {
		return append([]record.ID{}, records...)
	}
	known := make(map[record.ID]bool, len(others))
	for _, id := range others {
		known[id] = true
	}
	return slices.DeleteFunc(append([]record.ID{}, records...), func(id record.ID) bool { return !known[id] })
}

// applyView adds the filters that a named view stands for. Records without a life cycle are always open, and whose they are is said by whoever works on them,
// or owns them.
func applyView(v *Services, table *query.Table, view string, q *query.Request) {
	facets, filters := table.Facets(), q.Filters
	whose := trait.FieldAssignee
	if !slices.Contains(facets, whose) {
		whose = trait.FieldOwner
	}
	open := func() {
		if slices.Contains(facets, query.FacetPhase) {
			filters[query.FacetPhase] = []string{"open", "paused"}
		}
	}
	switch view {
	case "open":
		open()
	case "mine":
		open()
		filters[whose] = []string{v.Actor.Person.String()}
	case "team":
		open()
		filters[trait.FieldTeam] = v.MyTeams()
	case "overdue":
		open()
		if slices.Contains(table.Dates(), query.OrderDue) {
			if q.Ranges == nil {
				q.Ranges = map[string][]query.Range{}
			}
			q.Ranges[query.OrderDue] = append(q.Ranges[query.OrderDue], query.Range{From: 1, To: clock.At(v.Now())})
		}
	case "unassigned":
		open()
		filters[whose] = []string{query.None}
	case "pending":
		filters[query.FacetMark] = []string{query.MarkPending}
	case "conflicts":
		filters[query.FacetMark] = []string{query.MarkConflict, query.MarkParked}
	}
}

// MyTeams gives the teams that whoever works here is in; where there are none, a key that no record has.
func (v *Services) MyTeams() []string {
	mine := []string{}
	if me, err := v.Store.View(v.Actor.Person); err == nil && me != nil {
		if team := me.Shown("team").AsRef(); team != (record.ID{}) {
			mine = append(mine, team.String())
		}
	}
	for _, id := range v.Tables.For(identity.Team).Having(nil) {
		team, err := v.Store.View(id)
		if err != nil || team == nil || slices.Contains(mine, id.String()) {
			continue
		}
		if slices.ContainsFunc(team.Fields[identity.FieldMembers].Elements, func(one record.Element) bool { return one.Value.AsRef() == v.Actor.Person }) {
			mine = append(mine, id.String())
		}
	}
	if len(mine) == 0 {
		return []string{record.ID{}.String()}
	}
	return mine
}

func (v *Services) page(table *query.Table, kind string, q query.Request, page *query.Page) Page {
	view := Page{
		Rows: make([]Row, 0, len(page.Rows)), Total: page.Total, Offset: page.Offset, Revision: strconv.FormatUint(page.Revision, 10),
		Facets: make(map[string][]FacetCount, len(page.Facets)),
	}
	for i := range page.Rows {
		view.Rows = append(view.Rows, v.row(table, &page.Rows[i]))
	}
	if end := page.Offset + len(page.Rows); end < page.Total {
		next := strconv.Itoa(end)
		view.Next = &next
	}
	for name, counts := range page.Facets {
		shown := make([]FacetCount, 0, min(len(counts), limit.PageRowsMax))
		for _, count := range counts[:min(len(counts), limit.PageRowsMax)] {
			shown = append(shown, FacetCount{Key: count.Key, Label: v.facetLabel(kind, name, count.Key), Count: count.Count})
		}
		view.Facets[name] = shown
	}
	return view
}

func (v *Services) row(table *query.Table, row *query.Row) Row {
	first := func(facet string) string {
		if keys := table.Values(row, facet); len(keys) > 0 && keys[0] != query.None {
			return keys[0]
		}
		return ""
	}
	refTo := func(facet string) *Ref {
		id, err := ParseID(first(facet))
		if err != nil {
			return nil
		}
		return v.Ref(id)
	}
	view := Row{
		ID: row.ID.String(), Kind: row.Kind, Provisional: row.Provisional, Title: row.Title, Site: cmp.Or(row.Space.Site(), first("site")),
		Status: cmp.Or(first("status"), first("stage")), StatusPhase: first(query.FacetPhase), Category: first("category"),
		Assignee: refTo("assignee"), Team: refTo("team"), Service: refTo("service"), Owner: refTo("owner"),
		Tags:      tagsOf(table.Values(row, "tags")),
		CreatedAt: row.Created.Time(), ChangedAt: row.Changed.Time(), Pending: row.Pending, Conflicts: row.Conflicts, Parked: row.Parked,
	}
	if field := v.presenter(row.Kind).UserField; field != "" {
		view.User = refTo(field)
	}
	if row.Number != "" {
		view.Number = &row.Number
	}
	if priority := first("priority"); priority != "" {
		view.Priority, view.PriorityLabel = &priority, v.Label(row.Kind, "priority", priority)
	}
	if view.Status != "" {
		view.StatusLabel = v.Label(row.Kind, "status", view.Status)
	}
	view.Inactive = first(identity.FieldActive) == query.No
	for _, role := range tagsOf(table.Values(row, "roles")) {
		view.Roles = append(view.Roles, cmp.Or(v.Label(row.Kind, "roles", role), role))
	}
	if row.Due != 0 {
		due := row.Due.Time()
		view.Due = &due
	}
	return view
}

func tagsOf(keys []string) []string {
	return slices.DeleteFunc(append([]string{}, keys...), func(key string) bool { return key == query.None })
}

// facetLabel gives the words for a key of a facet.
func (v *Services) facetLabel(kind, facet, key string) string {
	if key == query.None {
		return "None"
	}
	if id, err := ParseID(key); err == nil {
		return cmp.Or(v.Ref(id).Title, key)
	}
	if facet == "kind" {
		if definition, ok := v.Kinds.Kind(key); ok {
			return definition.Label
		}
	}
	return v.Label(kind, facet, key)
}
