package site

import (
	"cmp"
	"context"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/collation"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// ListInput holds the query parameters of every list. Repeat a filter parameter to match several values.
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
	Active   []string `query:"active,explode" doc:"for people: yes or no"`
	Mark     []string `query:"mark,explode"`
	Phase    []string `query:"phase,explode"`
	Q        string   `query:"q" doc:"only records that match this search"`
	Import   string   `query:"import" doc:"the id of an import: only the records that it created or matched; valid until the program restarts"`
	Sort     string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Cursor   string   `query:"cursor"`
	Offset   int      `query:"offset" minimum:"0"`
	Around   string   `query:"around" doc:"a record's id: return the page centred on it, if it is in the list"`
	Limit    int      `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// filters returns the non-empty filters, keyed by facet name.
func (in *ListInput) filters() map[string][]string {
	all := map[string][]string{
		"kind": in.Kind, "status": in.Status, "stage": in.Stage, "priority": in.Priority, "team": in.Team, "assignee": in.Assignee,
		"owner": in.Owner, trait.FieldCaller: in.Caller, "site": in.Site, "category": in.Category, "tags": in.Tag, "service": in.Service,
		"roles": in.Role, identity.FieldActive: in.Active, query.FacetMark: in.Mark, query.FacetPhase: in.Phase,
	}
	maps.DeleteFunc(all, func(_ string, keys []string) bool { return len(keys) == 0 })
	return all
}

// ListPage returns a filtered and sorted page of the table that holds kind, optionally limited to a named view or to the records of
// one import. The page is chosen by offset, by cursor or around a record. A text search covers kind and the kinds in others, which share
// that table.
func (se *Services) ListPage(ctx context.Context, in *ListInput, kind string, others ...string) (view Page, err error) {
	table := se.Tables.For(kind)
	q := query.Request{Filters: in.filters(), Further: se.listedMembers(kind), Offset: in.Offset, Limit: in.Limit, Locale: se.Locale}
	q.Order, q.Descending = ParseSort(table, in.Sort)
	q.Conversion = listConversion(se, kind, q.Filters)
	if in.Cursor != "" {
		if q.Offset, err = ParseCursor("api.list", in.Cursor); err != nil {
			return Page{}, err
		}
	}
	if q.Around, err = ParseOptionalID(in.Around); err != nil {
		return Page{}, err
	}
	applyView(se, kind, in.View, &q)
	if strings.TrimSpace(in.Q) != "" {
		kinds := append([]string{kind}, others...)
		if q.Only, err = searchIDs(ctx, se, in.Q, kinds...); err != nil {
			return Page{}, err
		}
	}
	if in.Import != "" {
		if err := addImportFilter(se, &q, in.Import); err != nil {
			return Page{}, err
		}
	}
	page, err := table.List(q)
	if err != nil {
		return Page{}, err
	}
	view = se.PageView(table, kind, page)
	view.MissingSites = se.MissingSitesOf([]string{kind}, in.Site)
	if kind == identity.Person {
		err = addPersonDetails(se, page.Rows, view.Rows)
	}
	return view, err
}

// addPersonDetails copies the email address and current absence of each of the people to the row at the same position. The list's table
// holds neither.
func addPersonDetails(v *Services, people []query.Row, rows []Row) error {
	records := v.Desk.Records()
	for i := range people {
		person, err := v.Store.View(people[i].ID)
		if err != nil {
			return err
		}
		if person != nil {
			rows[i].Email = person.Shown(identity.FieldEmail).AsText()
			rows[i].AbsentUntil = records.AbsentUntil(person, v.Actor.Site, v.Now())
		}
	}
	return records.Err()
}

// searchIDs returns all records that match a search, so that lists can count and filter them. A record matches if it contains the text,
// also in a searched file, or refers to a person whom the text names.
func searchIDs(ctx context.Context, v *Services, text string, kinds ...string) ([]record.ID, error) {
	ids, err := v.Search.All(ctx, search.Request{Text: v.Desk.NormaliseNumberQuery(text), Kinds: kinds})
	if err != nil {
		return nil, err
	}
	files, err := searchFiles(ctx, v, search.Request{Text: text, Kinds: kinds, Limit: math.MaxInt, Exact: len(ids) > 0})
	if err != nil {
		return nil, err
	}
	for i := range files {
		ids = append(ids, files[i].ID)
	}
	related, err := recordsOfMatchingPeople(ctx, v, collation.Normalise(text), kinds)
	return append(append([]record.ID{}, ids...), related...), err
}

// maxMatchingPeople is the most people that a search can match and still count as a name. An email domain, for example, matches more.
const maxMatchingPeople = 20

// personQueryPattern matches text that could identify a person: part of a name, an email address or a phone number.
var personQueryPattern = regexp.MustCompile(`\pL{2}|\d{6}`)

// recordsOfMatchingPeople returns the records of the given kinds that refer, in a filterable field, to a person who matches text, such as
// a requester's tickets. It returns nil if text has neither two letters nor six digits in a row, if more than maxMatchingPeople match, or
// if kinds includes people.
func recordsOfMatchingPeople(ctx context.Context, v *Services, text string, kinds []string) ([]record.ID, error) {
	if !personQueryPattern.MatchString(text) || slices.Contains(kinds, identity.Person) {
		return nil, nil
	}
	people, err := v.Search.Search(ctx, search.Request{
		Text: text, Kinds: []string{identity.Person}, Limit: maxMatchingPeople + 1, Exact: true,
	})
	if err != nil || len(people) == 0 || len(people) > maxMatchingPeople {
		return nil, err
	}
	personIDs := make([]string, len(people))
	for i, hit := range people {
		personIDs[i] = hit.ID.String()
	}
	var related []record.ID
	for _, name := range kinds {
		kind, known := v.Desk.Kinds().Kind(name)
		if !known {
			continue
		}
		table := v.Tables.For(name)
		for _, field := range kind.Fields {
			if field.Target == identity.Person && slices.Contains(table.Facets(), field.Name) {
				related = append(related, table.Matching(map[string][]string{field.Name: personIDs, query.FacetKind: {name}})...)
			}
		}
	}
	return related, nil
}

// intersectIDs returns the records that are also in others. A nil others matches every record.
func intersectIDs(records, others []record.ID) []record.ID {
	if others == nil {
		return append([]record.ID{}, records...)
	}
	known := make(map[record.ID]bool, len(others))
	for _, id := range others {
		known[id] = true
	}
	return slices.DeleteFunc(append([]record.ID{}, records...), func(id record.ID) bool { return !known[id] })
}

// applyView sets the filters of a named view, such as "mine" or "overdue", in q, replacing any that q has for the same facets. An unknown
// view sets none. Records without a workflow count as open. A record belongs to its assignee, or to its owner if the kind has no assignee.
func applyView(v *Services, kind, view string, q *query.Request) {
	facets, filters := v.Tables.For(kind).Facets(), q.Filters
	personField := trait.FieldAssignee
	if !slices.Contains(facets, personField) {
		personField = trait.FieldOwner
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
		filters[personField] = []string{v.Actor.Person.String()}
	case "team":
		open()
		filters[trait.FieldTeam] = v.MyTeams()
	case "overdue":
		open()
		if q.Ranges == nil {
			q.Ranges = map[string][]query.Range{}
		}
		date, before := deadlineOf(v, kind)
		q.Ranges[date] = append(q.Ranges[date], query.Range{From: 1, To: clock.At(before)})
	case "unassigned":
		open()
		filters[personField] = []string{query.None}
	case "pending":
		filters[query.FacetMark] = []string{query.MarkPending}
	case "conflicts":
		filters[query.FacetMark] = []string{query.MarkConflict, query.MarkParked}
	}
}

// deadlineOf returns the date by which the records of a kind are due, and the time before which it has passed. That is their own due date
// if they have one, and otherwise the next SLA target. A date without a time lasts until the site's day ends.
func deadlineOf(v *Services, name string) (date string, before time.Time) {
	kind, known := v.Kinds.Kind(name)
	if !known || !slices.Contains(v.Tables.For(name).Dates(), trait.FieldDueOn) {
		return query.OrderDue, v.Now()
	}
	if field, _ := kind.Field(trait.FieldDueOn); field.Day {
		zone := v.ZoneOfSite(v.Actor.Site)
		return trait.FieldDueOn, sla.DateOf(v.Now().In(zone)).WindowStart(zone)
	}
	return trait.FieldDueOn, v.Now()
}

// MyTeams returns the ids of the actor's teams. If there are none, it returns the zero id, so that a filter matches nothing.
func (se *Services) MyTeams() []string {
	mine := []string{}
	for _, team := range se.Desk.Records().CurrentTeamsOf(se.Actor.Person) {
		mine = append(mine, team.ID.String())
	}
	if len(mine) == 0 {
		return []string{record.ID{}.String()}
	}
	return mine
}

// PageView converts a page of a table query to its JSON form, with the next page's cursor and at most limit.PageRowsMax labelled counts
// per facet.
func (se *Services) PageView(table *query.Table, kind string, page *query.Page) Page {
	view := Page{
		Rows: make([]Row, 0, len(page.Rows)), Total: page.Total, Offset: page.Offset, Revision: strconv.FormatUint(page.Revision, 10),
		Facets: make(map[string][]FacetCount, len(page.Facets)),
	}
	for i := range page.Rows {
		view.Rows = append(view.Rows, se.RowView(table, &page.Rows[i]))
	}
	if end := page.Offset + len(page.Rows); end < page.Total {
		next := strconv.Itoa(end)
		view.Next = &next
	}
	for name, counts := range page.Facets {
		shown := make([]FacetCount, 0, min(len(counts), limit.PageRowsMax))
		for _, count := range counts[:min(len(counts), limit.PageRowsMax)] {
			shown = append(shown, FacetCount{Key: count.Key, Label: se.FacetLabel(kind, name, count.Key), Count: count.Count})
		}
		se.sortEqualCounts(kind, name, shown)
		view.Facets[name] = shown
	}
	return view
}

// RowView converts a list row to its JSON form, resolving references and labels from the tables.
func (se *Services) RowView(table *query.Table, row *query.Row) Row {
	first := func(facet string) string { return firstKey(table, row, facet) }
	refTo := func(facet string) *Ref { return se.Ref(ListedRef(table, row, facet)) }
	view := Row{
		ID: row.ID.String(), Kind: row.Kind, Provisional: row.Provisional, Title: row.Title, Site: cmp.Or(row.Space.Site(), first("site")),
		Status: se.StoredStatus(row.ID, cmp.Or(first("status"), first("stage"))), StatusPhase: first(query.FacetPhase),
		Category: first("category"), Assignee: refTo("assignee"), Team: refTo("team"), Service: refTo("service"), Owner: refTo("owner"),
		Tags:      withoutNone(table.Values(row, "tags")),
		CreatedAt: row.Created.Time(), ChangedAt: row.Changed.Time(), Pending: row.Pending, Conflicts: row.Conflicts, Parked: row.Parked,
		RestrictedTo: se.Ref(rowRestriction(table, row)),
	}
	if field := se.Presenter(row.Kind).UserField; field != "" {
		view.User = refTo(field)
	}
	if row.Number != "" {
		view.Number = &row.Number
	}
	if priority := first("priority"); priority != "" {
		view.Priority, view.PriorityLabel = &priority, se.Label(row.Kind, "priority", priority)
	}
	if view.Status != "" {
		view.StatusLabel = listedStatusLabel(se, row, view.Status, view.StatusPhase)
	}
	if view.Category != "" {
		view.CategoryLabel = se.Label(row.Kind, "category", view.Category)
	}
	view.Inactive = first(identity.FieldActive) == query.No
	for _, role := range withoutNone(table.Values(row, "roles")) {
		view.Roles = append(view.Roles, cmp.Or(se.Label(row.Kind, "roles", role), role))
	}
	view.Due = TimeOrNil(row.Due)
	return view
}

// withoutNone returns a copy of the facet keys without query.None, the key for "no value".
func withoutNone(keys []string) []string {
	return slices.DeleteFunc(append([]string{}, keys...), func(key string) bool { return key == query.None })
}

// FacetLabel returns the display label of a facet value.
func (se *Services) FacetLabel(kind, facet, key string) string {
	if key == query.None {
		return "None"
	}
	if id, err := ParseID(key); err == nil {
		return cmp.Or(se.Ref(id).Label(), key)
	}
	if facet == "kind" {
		if definition, ok := se.Kinds.Kind(key); ok {
			return definition.Label
		}
	}
	if label := se.Label(kind, facet, key); label != key {
		return label
	}
	// A list can mix the kinds of one table, and only one of them may have this state or choice.
	table := se.Tables.For(kind)
	for i := range se.Kinds {
		other := se.Kinds[i].Name
		if table == nil || !table.Holds(other) {
			continue
		}
		if label := se.Label(other, facet, key); label != key {
			return label
		}
	}
	return key
}

// rowRestriction returns the team to which a listed record is restricted, or zero. It follows record.State.RestrictedTo.
func rowRestriction(table *query.Table, row *query.Row) record.ID {
	return cmp.Or(ListedRef(table, row, record.FieldRestrictedTo), row.Space.Team())
}

// firstKey returns a row's first key in a facet, or "" if the field is empty.
func firstKey(table *query.Table, row *query.Row, facet string) string {
	if keys := table.Values(row, facet); len(keys) > 0 && keys[0] != query.None {
		return keys[0]
	}
	return ""
}

// ListedRef returns the record that a row refers to in a facet, or zero if it refers to none.
func ListedRef(table *query.Table, row *query.Row, facet string) record.ID {
	if id, err := uuid.Parse(firstKey(table, row, facet)); err == nil {
		return id
	}
	return record.ID{}
}
