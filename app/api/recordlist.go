package api

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// RecordRow is a record in a list with its values by field.
type RecordRow struct {
	Row
	CreatedBy *Ref              `json:"createdBy,omitempty" doc:"given with any values"`
	Values    map[string]any    `json:"values" fieldValue:"true" doc:"by field, as a change takes them; what is empty is left out"`
	Words     map[string]string `json:"words" doc:"by field, as people read them"`
}

// RecordList is one page of records of a kind, with the counts of all that it can be filtered by.
type RecordList struct {
	Records  []RecordRow             `json:"records"`
	Total    int                     `json:"total"`
	Offset   int                     `json:"offset" doc:"records of the list before these"`
	Next     *string                 `json:"next" doc:"the cursor of the next page, or null"`
	Counts   map[string][]FacetCount `json:"counts" doc:"by field: how many records have each value"`
	Groups   []FacetCount            `json:"groups,omitempty" doc:"of a grouped list: its groups in order, each with how many records it has"`
	LeftOut  []string                `json:"leftOut,omitempty" doc:"filters that mean nothing any more"`
	Zone     string                  `json:"zone" doc:"the time zone in which the days of filters begin and end"`
	Revision string                  `json:"revision"`
}

type recordsInput struct {
	RecordsChoice
	Fields []string `query:"fields,explode" doc:"whose values are given; - for none. All when this is left out"`
	Group  string   `query:"group" doc:"a field with one value: records with the same one stand together, and are sorted among themselves"`
	Sort   string   `query:"sort" doc:"a field, with - before it for descending" default:"-changedAt"`
	Cursor string   `query:"cursor"`
	Offset int      `query:"offset" minimum:"0"`
	Around string   `query:"around" doc:"a record's id: the page that has it in its middle, if the list has it"`
	Limit  int      `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// RecordsChoice says which records are meant, for all that shows many of them.
type RecordsChoice struct {
	Kind   []string `query:"kind,explode" required:"true" doc:"several only where they share a list, as incident and request do"`
	View   string   `query:"view" doc:"open, all, mine, team, overdue, unassigned, pending, conflicts"`
	Filter []string `query:"filter,explode" doc:"field:value, where the value is its key or what people call it; me is whoever works here, - is nothing. Of a date a span: due:2026-12-01..2026-12-31, due:..today, createdAt:today-7..today. import:ID for what an import brought, as long as the program runs. Several of one field: any of them; several fields: all of them"`
	Loose  bool     `query:"loose" doc:"leaves out filters that mean nothing any more, instead of refusing them"`
	Zone   string   `query:"zone" doc:"where days begin and end, such as Europe/Berlin; the site's zone when it is left out"`
	Q      string   `query:"q" doc:"only what a search for this finds"`
}

func (s *Server) listRecords(ctx context.Context, in *recordsInput) (*Body[RecordList], error) {
	const op = "api.listRecords"
	v, err := s.Services(op)
	if err != nil {
		return nil, err
	}
	kind, q, leftOut, err := v.BuildQuery(ctx, op, &in.RecordsChoice)
	if err != nil {
		return nil, err
	}
	if in.Group != "" {
		q.GroupBy, q.Groups = in.Group, groupsOf(v, kind.Name, in.Group)
	}
	table := v.Tables.For(kind.Name)
	q.Order, q.Descending = orderCalled(table, in.Sort)
	q.Offset, q.Limit = in.Offset, in.Limit
	if in.Cursor != "" {
		if q.Offset, err = offsetOf(op, in.Cursor); err != nil {
			return nil, err
		}
	}
	if in.Around != "" {
		if q.Around, err = ParseID(in.Around); err != nil {
			return nil, err
		}
	}
	page, err := table.List(q)
	if err != nil {
		return nil, err
	}
	shown := v.page(table, kind.Name, q, page)
	if len(in.Kind) == 1 {
		delete(shown.Facets, query.FacetKind)
	}
	importOf(v, in.Filter, shown.Total, shown.Facets)
	zone, err := v.ZoneByName(in.Zone)
	if err != nil {
		return nil, err
	}
	list := RecordList{
		Records: make([]RecordRow, 0, len(shown.Rows)), Total: shown.Total, Offset: shown.Offset, Next: shown.Next,
		Counts: shown.Facets, Revision: shown.Revision, LeftOut: leftOut, Zone: zone.String(),
	}
	for _, group := range page.Groups {
		list.Groups = append(list.Groups, FacetCount{Key: group.Key, Label: v.facetLabel(kind.Name, in.Group, group.Key), Count: group.Count})
	}
	for i, row := range shown.Rows {
		full, err := withValues(v, row, page.Rows[i].ID, in.Fields)
		if err != nil {
			return nil, err
		}
		list.Records = append(list.Records, full)
	}
	return Respond(list, nil)
}

// BuildQuery gives the first of the kinds that are meant, a request that keeps to what was chosen, and the filters that were left out.
func (v *Services) BuildQuery(ctx context.Context, op string, in *RecordsChoice) (first *record.Kind, q query.Request, leftOut []string, err error) {
	for _, name := range in.Kind {
		kind, known := v.Kinds.Kind(name)
		if !known {
			return nil, q, nil, unknownKind(v, op, name)
		}
		if first == nil {
			first = kind
		}
		if !v.Tables.For(first.Name).Holds(name) {
			return nil, q, nil, fault.Newf(fault.Invalid, op, "%s and %s have no list together. Ask for one after the other.", first.Label, kind.Label)
		}
	}
	zone, err := v.ZoneByName(in.Zone)
	if err != nil {
		return nil, q, nil, err
	}
	q.Filters, q.Ranges = map[string][]string{}, map[string][]query.Range{}
	for _, filter := range in.Filter {
		var err error
		if id, of := strings.CutPrefix(filter, filterImport); of {
			err = addImport(v, &q, id)
		} else {
			err = addFilter(v, &q, first, filter, zone)
		}
		if err != nil && !in.Loose {
			return nil, q, nil, err
		}
		if err != nil {
			leftOut = append(leftOut, filter)
		}
	}
	if len(q.Filters[query.FacetKind]) == 0 {
		q.Filters[query.FacetKind] = in.Kind // some kinds share a table
	}
	applyView(v, v.Tables.For(first.Name), in.View, &q)
	if strings.TrimSpace(in.Q) != "" {
		found, err := searchIDs(ctx, v, in.Q, in.Kind...)
		if err != nil {
			return nil, q, nil, err
		}
		q.Only = amongBoth(found, q.Only)
	}
	return first, q, leftOut, nil
}

// filterImport begins the filter for what an import brought, or found here already.
const filterImport = "import:"

func addImport(v *Services, q *query.Request, id string) error {
	brought, err := v.Exchange.Brought(id)
	if err == nil {
		q.Only = amongBoth(brought, q.Only)
	}
	return err
}

// importOf names the import that a list is filtered by, as one more thing that it can be filtered by.
func importOf(v *Services, filters []string, total int, counts map[string][]FacetCount) {
	for _, filter := range filters {
		if id, of := strings.CutPrefix(filter, filterImport); of {
			if brought, err := v.Exchange.Import(id); err == nil {
				counts["import"] = []FacetCount{{Key: id, Label: brought.Name, Count: total}}
			}
		}
	}
}

// groupsOf gives the keys of a field in the order in which people know them: its choices as the configuration has them, then all others by name, and nothing
// last.
func groupsOf(v *Services, kind, field string) []string {
	var keys []string
	for _, choice := range v.Choices(kind, field) {
		keys = append(keys, choice.Key)
	}
	var others []string
	for _, key := range v.Tables.For(kind).Keys(field) {
		if key != query.None && !slices.Contains(keys, key) {
			others = append(others, key)
		}
	}
	slices.SortFunc(others, func(a, b string) int {
		return strings.Compare(strings.ToLower(v.facetLabel(kind, field, a)), strings.ToLower(v.facetLabel(kind, field, b)))
	})
	return append(append(keys, others...), query.None)
}

func unknownKind(v *Services, op, name string) error {
	names := make([]string, 0, len(v.Kinds))
	for i := range v.Kinds {
		names = append(names, v.Kinds[i].Name)
	}
	return fault.Newf(fault.Invalid, op, "There is no kind of record called %q. There are: %s.", name, strings.Join(names, ", "))
}

func offsetOf(op, cursor string) (int, error) {
	if cursor == "" {
		return 0, nil
	}
	offset, err := strconv.Atoi(cursor)
	if err != nil || offset < 0 {
		return 0, fault.New(fault.Invalid, op, "The cursor is not one that this list gave out.")
	}
	return offset, nil
}

// withValues adds the values of a record's fields to its row: of those named, or of all. Where none are asked for the record is not read, and one that went
// away meanwhile has none.
func withValues(v *Services, row Row, id record.ID, fields []string) (RecordRow, error) {
	full := RecordRow{Row: row, Values: map[string]any{}, Words: map[string]string{}}
	if slices.Equal(fields, []string{query.None}) {
		return full, nil
	}
	state, err := v.Store.View(id)
	if err != nil || state == nil {
		return full, err
	}
	full.CreatedBy = v.Ref(state.Created.Author)
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return full, nil
	}
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleList || len(fields) > 0 && !slices.Contains(fields, definition.Name) {
			continue
		}
		field := state.Fields[definition.Name]
		view := v.field(kind.Name, definition, &field)
		if members, set := view.Value.([]any); view.Value == nil || set && len(members) == 0 {
			continue
		}
		full.Values[definition.Name] = view.Value
		full.Words[definition.Name] = view.Display
		if definition.Rule == record.RuleCounter {
			full.Words[definition.Name] = strconv.FormatInt(field.Sum, 10)
		}
	}
	for i := range kind.Counted {
		counted := &kind.Counted[i]
		if len(fields) == 0 || slices.Contains(fields, counted.Name) {
			count := v.Tables.For(kind.Name).Counted(id, counted)
			full.Values[counted.Name], full.Words[counted.Name] = count, strconv.Itoa(count)
		}
	}
	return full, nil
}

// shortDates are other words for the dates that every record has.
var shortDates = map[string]string{"created": query.OrderCreated, "changed": query.OrderChanged}

// dateCalled gives the date that a word names in a table: "resolved" is resolved_at.
func dateCalled(table *query.Table, word string) string {
	dates := table.Dates()
	for _, name := range []string{shortDates[word], word + "_at", word + "_on"} {
		if !slices.Contains(dates, word) && slices.Contains(dates, name) {
			return name
		}
	}
	return word
}

// orderCalled reads what a list is sorted by, with - before it for descending.
func orderCalled(table *query.Table, sort string) (order string, descending bool) {
	order, descending = strings.CutPrefix(sort, "-")
	if slices.Contains(table.Facets(), order) {
		return order, descending
	}
	if own := record.OwnPrefix + order; slices.Contains(table.Orders(), own) {
		return own, descending
	}
	if record.CallsTitle(order) {
		return query.OrderTitle, descending
	}
	return dateCalled(table, order), descending
}

// addFilter reads a filter such as "status:open", "assignee:me", "team:Network" or "due:..today".
func addFilter(v *Services, q *query.Request, kind *record.Kind, filter string, zone *time.Location) error {
	table := v.Tables.For(kind.Name)
	facets, dates, figures := table.Facets(), table.Dates(), table.Figures()
	name, word, separated := strings.Cut(filter, ":")
	name, word = strings.TrimSpace(name), strings.TrimSpace(word)
	if own := record.OwnPrefix + name; slices.Contains(slices.Concat(facets, dates, figures), own) {
		name = own
	}
	date := dateCalled(table, name)
	switch {
	case separated && slices.Contains(facets, name):
		keys, err := v.FacetKeys(kind, name, word)
		q.Filters[name] = append(q.Filters[name], keys...)
		return err
	case separated && slices.Contains(dates, date):
		span, err := spanOf(word, v.Now().In(zone), dayStart(kind, date, zone))
		if err == nil {
			q.Ranges[date] = append(q.Ranges[date], span)
		}
		return err
	case separated && slices.Contains(figures, name):
		definition, _ := kind.Field(name)
		span, err := figuresOf(word, definition.Type == record.TypeMoney)
		if err == nil {
			q.Ranges[name] = append(q.Ranges[name], span)
		}
		return err
	}
	return fault.Newf(
		fault.Invalid,
		"api.addFilter",
		"%q filters nothing. Write it as field:value; the fields of %s are %s.",
		filter,
		kind.Label,
		strings.Join(slices.Concat(facets, dates, figures), ", "),
	)
}

// FacetKeys gives the keys of a facet that a word means: the key itself, or all that people call so; of states also those of a phase, such as open.
func (v *Services) FacetKeys(kind *record.Kind, facet, word string) ([]string, error) {
	definition, _ := kind.Field(facet)
	if word == "me" && definition.Target == identity.Person {
		return []string{v.Actor.Person.String()}, nil
	}
	if word == "me" && definition.Target == identity.Team {
		return v.MyTeams(), nil
	}
	flag := definition.Type == record.TypeFlag && (word == query.Yes || word == query.No)
	refers := definition.Type == record.TypeRef || definition.Type == record.TypeLink
	phase := facet == query.FacetPhase && slices.Contains([]workflow.Phase{workflow.Open, workflow.Paused, workflow.Resolved, workflow.Closed}, workflow.Phase(word))
	if flag || phase || v.Tables.For(kind.Name).Has(facet, word) || refers && v.HasRecord(word) {
		return []string{word}, nil
	}
	page, err := v.Tables.For(kind.Name).List(query.Request{Order: query.OrderChanged, Limit: 1})
	if err != nil {
		return nil, err
	}
	choices := v.Choices(kind.Name, facet)
	for _, count := range page.Facets[facet] {
		choices = append(choices, Choice{Key: count.Key, Label: v.facetLabel(kind.Name, facet, count.Key)})
	}
	var keys, labels []string
	for _, choice := range choices {
		if choice.Key == word {
			return []string{word}, nil
		}
		if strings.EqualFold(choice.Key, word) || strings.EqualFold(choice.Label, word) || strings.EqualFold(choice.Phase, word) {
			keys = append(keys, choice.Key)
		}
		if !slices.Contains(labels, choice.Label) {
			labels = append(labels, choice.Label)
		}
	}
	if numbers := "-" + strings.ToUpper(word) + "-"; len(keys) == 0 && facet == query.FacetSite && cameWithNumbers(v, numbers) {
		return nil, fault.Newf(fault.Invalid, "api.keysOf", cameFromThere, word)
	}
	if len(keys) == 0 && word != query.None {
		return nil, fault.Newf(fault.Invalid, "api.keysOf", "No %s is called %q. There are: %s.", facet, word, Enumerate(labels))
	}
	return append(keys, word), nil
}

// namedMax is how many words a sentence lists.
const namedMax = 12

func Enumerate(words []string) string {
	if len(words) == 0 {
		return "none yet"
	}
	if len(words) > namedMax {
		return strings.Join(words[:namedMax], ", ") + " and " + strconv.Itoa(len(words)-namedMax) + " more"
	}
	return strings.Join(words, ", ")
}
