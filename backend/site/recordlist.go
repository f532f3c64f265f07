package site

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// RecordRow is a record in a list with its values by field.
type RecordRow struct {
	Row
	CreatedBy *Ref              `json:"createdBy,omitempty" doc:"present if any values were requested"`
	Values    map[string]any    `json:"values" fieldValue:"true" doc:"by field, in the format that edits accept; empty fields are omitted"`
	Display   map[string]string `json:"words" doc:"display values by field"`

	LastReply  *LastReply `json:"lastReply,omitempty" doc:"present if the field replies was requested and somebody has replied"`
	OtherTeams []Ref      `json:"otherTeams,omitempty" doc:"for a person: the teams that they belong to besides their primary team"`

	Currency string `json:"currency,omitempty" doc:"of the amounts among the values"`
}

// RecordSelection holds the query parameters that select records for lists, boards, calendars and exports.
type RecordSelection struct {
	Kind   []string `query:"kind,explode" required:"true" doc:"several kinds are allowed only if they share a list, such as incident and request"`
	View   string   `query:"view" doc:"open, all, mine, team, overdue, unassigned, pending, conflicts"`
	Filter []string `query:"filter,explode" doc:"field:value, where the value is a key or a label; me is the current user and - is empty. Dates take a range: due:2026-12-01..2026-12-31, due:..today, createdAt:today-7..today. import:ID selects the records of an import until the program restarts. Filters on the same field are combined with OR, others with AND"`
	Loose  bool     `query:"loose" doc:"ignore invalid filters instead of rejecting the request"`
	Zone   string   `query:"zone" doc:"the time zone in which days begin and end, such as Europe/Berlin; defaults to the site's"`
	Q      string   `query:"q" doc:"only records that match this search"`
}

// BuildQuery converts a selection's kinds, filters, named view and text search to a table query, and also returns the first kind. It fails
// if a kind is unknown or the kinds do not share a table. An invalid filter is an error too, unless in.Loose is set, in which case it is
// returned in ignored.
func (se *Services) BuildQuery(
	ctx context.Context, op string, in *RecordSelection,
) (first *record.Kind, q query.Request, ignored []string, err error) {
	for _, name := range in.Kind {
		kind, known := se.Kinds.Kind(name)
		if !known {
			return nil, q, nil, unknownKindError(se, op, name)
		}
		if first == nil {
			first = kind
		}
		if !se.Tables.For(first.Name).Holds(name) {
			return nil, q, nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"api.kindsNotCombinable",
					"The record types “{{.first}}” and “{{.second}}” cannot be listed together. Request them separately.", "first",
					i18n.Term(first.Label), "second", i18n.Term(kind.Label),
				),
			)
		}
	}
	zone, err := se.ZoneByName(in.Zone)
	if err != nil {
		return nil, q, nil, err
	}
	q.Filters, q.Ranges, q.Locale = map[string][]string{}, map[string][]query.Range{}, se.Locale
	for _, filter := range in.Filter {
		var err error
		if id, isImport := strings.CutPrefix(filter, importFilterPrefix); isImport {
			err = addImportFilter(se, &q, id)
		} else {
			err = addFilter(se, &q, first, filter, zone)
		}
		if err != nil && !in.Loose {
			return nil, q, nil, err
		}
		if err != nil {
			ignored = append(ignored, filter)
		}
	}
	if len(q.Filters[query.FacetKind]) == 0 {
		q.Filters[query.FacetKind] = in.Kind // some kinds share a table
	}
	q.Further, q.Conversion = se.listedMembers(first.Name), listConversion(se, first.Name, q.Filters)
	applyView(se, first.Name, in.View, &q)
	if listed := se.Presenter(first.Name).Listed; listed != nil {
		ids, err := listed(se)
		if err != nil {
			return nil, q, nil, err
		}
		q.Only = intersectIDs(ids, q.Only)
	}
	if strings.TrimSpace(in.Q) != "" {
		found, err := searchIDs(ctx, se, in.Q, in.Kind...)
		if err != nil {
			return nil, q, nil, err
		}
		q.Only = intersectIDs(found, q.Only)
	}
	return first, q, ignored, nil
}

// importFilterPrefix starts the filter for the records that an import created or matched.
const importFilterPrefix = "import:"

// addImportFilter restricts q to the records that an import created or matched. It fails if the import is unknown.
func addImportFilter(v *Services, q *query.Request, id string) error {
	_, imported, err := v.Imports.ImportedRecords(id)
	if err == nil {
		q.Only = intersectIDs(imported, q.Only)
	}
	return err
}

// AddImportFacet adds an "import" entry to a list's facet counts if one of filters limits the list to the records of an import job. The
// entry has the import's name and total, the list's size, so that clients show it like any other filter.
func AddImportFacet(v *Services, filters []string, total int, counts map[string][]FacetCount) {
	for _, filter := range filters {
		if id, isImport := strings.CutPrefix(filter, importFilterPrefix); isImport {
			if name, _, err := v.Imports.ImportedRecords(id); err == nil {
				counts["import"] = []FacetCount{{Key: id, Label: name, Count: total}}
			}
		}
	}
}

// OrderedGroupKeys returns a field's values in display order: those of GroupChoices, then the others by label, then the empty value.
func OrderedGroupKeys(v *Services, kind, field string) []string {
	var keys []string
	for _, choice := range GroupChoices(v, kind, field) {
		keys = append(keys, choice.Key)
	}
	var others []string
	for _, key := range v.Tables.For(kind).Keys(field) {
		if key != query.None && !slices.Contains(keys, key) {
			others = append(others, key)
		}
	}
	slices.SortFunc(others, func(a, b string) int {
		return v.CompareNames(v.FacetLabel(kind, field, a), v.FacetLabel(kind, field, b))
	})
	return append(append(keys, others...), query.None)
}

// unknownKindError returns a fault.Invalid error that lists the valid kinds.
func unknownKindError(v *Services, op, name string) error {
	names := make([]string, 0, len(v.Kinds))
	for i := range v.Kinds {
		names = append(names, v.Kinds[i].Name)
	}
	return fault.New(
		fault.Invalid, op,
		i18n.T(
			"api.unknownKindAvailable", "There is no record type “{{.kind}}”. Available: {{.available}}.", "kind", name, "available",
			strings.Join(names, ", "),
		),
	)
}

// ParseCursor returns the row offset that a page cursor stands for, or 0 for an empty one. Anything but a non-negative integer is
// fault.Invalid.
func ParseCursor(op, cursor string) (int, error) {
	if cursor == "" {
		return 0, nil
	}
	offset, err := strconv.Atoi(cursor)
	if err != nil || offset < 0 {
		return 0, fault.New(fault.Invalid, op, i18n.T("api.invalidCursor", "The cursor does not belong to this list."))
	}
	return offset, nil
}

// RowWithValues adds to a row the record's creator and the values of the named fields and link counts, leaving out lists and empty fields.
// An empty fields argument selects them all, and query.None alone selects none, without reading the record. A record that has disappeared
// or is of an unknown kind gets no values. If fields includes "replies", LastReply is set too.
func RowWithValues(v *Services, row Row, id record.ID, fields []string) (RecordRow, error) {
	full := RecordRow{Row: row, Values: map[string]any{}, Display: map[string]string{}}
	if slices.Equal(fields, []string{query.None}) {
		return full, nil
	}
	state, err := v.Store.View(id)
	if err != nil || state == nil {
		return full, err
	}
	full.CreatedBy = v.Ref(state.Created.Author)
	if slices.Contains(fields, trait.FieldReplies) {
		full.LastReply = lastReplyOf(v, state)
	}
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return full, nil
	}
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleList || definition.Hidden || record.IsPlacementField(definition.Name) ||
			len(fields) > 0 && !slices.Contains(fields, definition.Name) {
			continue
		}
		field := v.shownField(state, definition.Name)
		var view FieldView
		view.Value, view.Display = v.fieldValue(kind.Name, &definition, &field)
		showCurrency(v, kind, state, &definition, &view)
		if members, set := view.Value.([]any); view.Value == nil || set && len(members) == 0 {
			continue
		}
		full.Values[definition.Name] = view.Value
		full.Display[definition.Name] = view.Display
		if definition.Type == record.TypeMoney {
			full.Currency = view.Currency
		}
		if definition.Rule == record.RuleCounter {
			full.Display[definition.Name] = strconv.FormatInt(field.Sum, 10)
		}
	}
	for _, name := range fields {
		if text := relatedText(v, state, name); text != "" {
			full.Values[name], full.Display[name] = text, text
		}
	}
	for i := range kind.Counted {
		counted := &kind.Counted[i]
		if len(fields) == 0 || slices.Contains(fields, counted.Name) {
			count := v.Tables.For(kind.Name).CountLinked(id, counted)
			full.Values[counted.Name], full.Display[counted.Name] = count, strconv.Itoa(count)
		}
	}
	return full, nil
}

// DateAliases maps short names to the dates that every record has.
var DateAliases = map[string]string{"created": query.OrderCreated, "changed": query.OrderChanged}

// resolveDateField expands the short name of a date field, such as "resolved" for resolved_at.
func resolveDateField(table *query.Table, word string) string {
	dates := table.Dates()
	for _, name := range []string{DateAliases[word], word + "_at", word + "_on"} {
		if !slices.Contains(dates, word) && slices.Contains(dates, name) {
			return name
		}
	}
	return word
}

// ParseSort returns the table order for a sort parameter, resolving the short names of custom fields, dates and the title. A leading
// "-" means descending.
func ParseSort(table *query.Table, sort string) (order string, descending bool) {
	order, descending = strings.CutPrefix(sort, "-")
	if slices.Contains(table.Facets(), order) {
		return order, descending
	}
	if customField := record.CustomFieldPrefix + order; slices.Contains(table.Orders(), customField) {
		return customField, descending
	}
	if record.IsTitleAlias(order) {
		return query.OrderTitle, descending
	}
	return resolveDateField(table, order), descending
}

// addFilter parses a filter such as "status:open", "assignee:me", "team:Network" or "due:..today" and adds it to q.
func addFilter(v *Services, q *query.Request, kind *record.Kind, filter string, zone *time.Location) error {
	table := v.Tables.For(kind.Name)
	facets, dates, numericFields := table.Facets(), table.Dates(), table.NumericFields()
	name, word, separated := strings.Cut(filter, ":")
	name, word = strings.TrimSpace(name), strings.TrimSpace(word)
	if customField := record.CustomFieldPrefix + name; slices.Contains(slices.Concat(facets, dates, numericFields), customField) {
		name = customField
	}
	date := resolveDateField(table, name)
	switch {
	case separated && slices.Contains(facets, name):
		keys, err := v.FacetKeys(kind, name, word)
		q.Filters[name] = append(q.Filters[name], withEarlierRecords(v, kind, name, keys)...)
		return err
	case separated && slices.Contains(dates, date):
		span, err := ParseDateRange(word, v.Now().In(zone), DayStartFunc(kind, date, zone))
		if err == nil {
			q.Ranges[date] = append(q.Ranges[date], span)
		}
		return err
	case separated && slices.Contains(numericFields, name):
		definition, _ := kind.Field(name)
		span, err := ParseNumberRange(word, definition.Type == record.TypeMoney)
		if err == nil {
			q.Ranges[name] = append(q.Ranges[name], span)
		}
		return err
	}
	return fault.New(
		fault.Invalid,
		"api.addFilter",
		i18n.T(
			"api.invalidFilter", "“{{.filter}}” is not a valid filter. Use field:value. The fields of “{{.kind}}” are: {{.fields}}.",
			"filter", filter, "kind", i18n.Term(kind.Label), "fields", strings.Join(slices.Concat(facets, dates, numericFields), ", "),
		),
	)
}

// withEarlierRecords adds to the keys of a reference the records that continue in them, so that a record keeps its dependants.
func withEarlierRecords(v *Services, kind *record.Kind, facet string, keys []string) []string {
	field, _ := kind.Field(facet)
	if field.Type != record.TypeRef && field.Type != record.TypeLink || facet == conversion.FieldMergedInto {
		return keys
	}
	records, steps := v.Desk.Records(), lineage.Any
	if field.Meaning == record.Binding { // it does not pass to a survivor
		steps &^= lineage.RecordMerge
	}
	for _, key := range keys {
		id, _ := uuid.Parse(key) // no record has the zero id
		for _, member := range lineage.Family(records, records.Get(id), steps) {
			if member.ID != id {
				keys = append(keys, member.ID.String())
			}
		}
	}
	return keys
}

// FacetKeys returns the facet keys that a filter value matches: by key, by label, or for states by phase, such as "open". "me" stands
// for the actor or the actor's teams. It fails with fault.Invalid if none match.
func (se *Services) FacetKeys(kind *record.Kind, facet, word string) ([]string, error) {
	definition, _ := kind.Field(facet)
	if keys := se.ownKeys(definition.Target, word); keys != nil {
		return keys, nil
	}
	if definition.Denominates && money.IsCode(money.Code(word)) {
		return currencyKeys(se, kind.Name, facet, money.Code(word)), nil
	}
	if key, known := flagKeys[strings.ToLower(word)]; known && definition.Type == record.TypeFlag {
		return []string{key}, nil
	}
	refers := definition.Type == record.TypeRef || definition.Type == record.TypeLink
	if refers && definition.Meaning != record.Binding && se.Desk.Records().WithSurvivors(definition.Target, word) != nil {
		return se.RecordKeys(definition.Target, word), nil
	}
	phase := facet == query.FacetPhase &&
		slices.Contains([]workflow.Phase{workflow.Open, workflow.Paused, workflow.Resolved, workflow.Closed}, workflow.Phase(word))
	isSite := facet == query.FacetSite && se.Desk.Records().Site(word) != nil // it may have no records yet
	if phase || isSite || se.Tables.For(kind.Name).Has(facet, word) || refers && se.HasRecord(word) {
		return []string{word}, nil
	}
	page, err := se.Tables.For(kind.Name).List(query.Request{Order: query.OrderChanged, Limit: 1})
	if err != nil {
		return nil, err
	}
	choices := ChoicesWithRemoved(se, kind.Name, facet)
	own := len(choices)
	for _, count := range page.Facets[facet] {
		choices = append(choices, Choice{Key: count.Key, Label: se.FacetLabel(kind.Name, facet, count.Key)})
	}
	var labels []string
	for i, choice := range choices {
		if choice.Key == word {
			return []string{word}, nil
		}
		// Kinds that share a table see each other's states, which have no label here.
		foreign := choice.Label == choice.Key && isStateField(se, kind.Name, facet) && i >= own
		if !foreign && !slices.Contains(labels, choice.Label) {
			labels = append(labels, choice.Label)
		}
	}
	keys := ChoiceKeys(choices, facet, word)
	if len(keys) == 0 && definition.Type == record.TypeText { // Texts that lists do not count offer no choices above.
		keys = slices.DeleteFunc(se.Tables.For(kind.Name).Keys(facet), func(key string) bool { return !isSameWord(key, word) })
	}
	if len(keys) == 0 && refers && word != query.None {
		keys = se.RecordKeys(definition.Target, word) // fields that lists do not count, such as the restriction, offer no labels above
		if len(keys) > 0 {
			return keys, nil
		}
	}
	if numbers := "-" + strings.ToUpper(word) + "-"; len(keys) == 0 && facet == query.FacetSite && hasFormerNumber(se, numbers) {
		return nil, fault.New(fault.Invalid, "api.keysOf", importedSiteHint(word))
	}
	if len(keys) == 0 && word != query.None {
		asText := i18n.Term
		if refers || own == 0 {
			asText = i18n.Verbatim // names that people typed
		}
		return nil, fault.New(
			fault.Invalid, "api.keysOf",
			i18n.T(
				"api.unknownFilterValue", "The filter {{.filter}} has no value “{{.value}}”. Available: {{.available}}.", "filter", facet,
				"value", word, "available", enumerate(i18n.Each(asText, labels)),
			),
		)
	}
	return append(keys, word), nil
}

// maxEnumerated is the most words that Enumerate lists.
const maxEnumerated = 12

// Enumerate joins words with commas for a message, and shortens a long list to "… and 3 more".
func Enumerate(words []string) i18n.Text { return enumerate(i18n.Each(i18n.Verbatim, words)) }

// enumerate joins texts with commas for a message. It shortens a long list to "… and 3 more", and returns "none yet" for an empty one.
func enumerate(items []i18n.Text) i18n.Text {
	if len(items) == 0 {
		return i18n.T("api.noneYet", "none yet")
	}
	if len(items) > maxEnumerated {
		return i18n.T(
			"api.andMore", "{{.list}} and {{.more}} more", "list", i18n.Join(", ", items[:maxEnumerated]...), "more",
			len(items)-maxEnumerated,
		)
	}
	return i18n.Join(", ", items...)
}

// importedSiteHint returns the error message for a list filter that names a site whose records were imported into this one. It advises
// searching for that site's code, which the records' former numbers still contain.
func importedSiteHint(site string) i18n.Text {
	return i18n.T(
		"api.importedSite",
		"No records belong to the site {{.site}}. Records imported from there now belong to this site and can be found by their former numbers: search for {{.site}}.",
		"site", site,
	)
}

// hasFormerNumber reports whether any record has a former number that contains part.
func hasFormerNumber(v *Services, part string) bool {
	return slices.ContainsFunc(v.Tables.Renumbered(), func(item query.Renumbered) bool {
		return slices.ContainsFunc(item.Former, func(number string) bool { return strings.Contains(number, part) })
	})
}
