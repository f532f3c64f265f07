package scenario

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/uuid"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// create creates an incident.
func (d *device) create(t *testing.T, fields map[string]any) site.RecordView {
	t.Helper()
	var view site.RecordView
	d.call(t, http.MethodPost, "/records/incident", d.ticketRequest(fields), &view)
	return view
}

func (d *device) ticket(t *testing.T, id string) ticketservice.TicketView {
	t.Helper()
	return get[ticketservice.TicketView](t, d, "/tickets/"+id)
}

// hasRecord reports whether the device has the record.
func (d *device) hasRecord(id string) bool {
	return d.try(http.MethodGet, "/records/"+id, nil, nil) == nil
}

// edit saves the steps as one edit.
func (d *device) edit(t *testing.T, id string, steps ...site.MutationRequest) {
	t.Helper()
	d.call(t, http.MethodPost, "/records/"+id+"/changes", map[string]any{"changes": steps}, nil)
}

// fieldOf returns a field of a record's view.
func fieldOf(t *testing.T, view *site.RecordView, name string) *site.FieldView {
	t.Helper()
	i := slices.IndexFunc(view.Fields, func(field site.FieldView) bool { return field.Name == name })
	if i < 0 {
		t.Fatalf("%s has no field %q", view.Title, name)
	}
	return &view.Fields[i]
}

// set replaces the value that the device shows in a register.
func (d *device) set(t *testing.T, id, field string, value any) {
	t.Helper()
	view := d.ticket(t, id)
	d.edit(t, id, site.MutationRequest{Op: "set", Field: field, Value: value, Seen: fieldOf(t, &view.RecordView, field).Seen})
}

// rewrite edits a text, starting from the version that the device shows.
func (d *device) rewrite(t *testing.T, id, field string, edit func(string) string) {
	t.Helper()
	view := d.ticket(t, id)
	shown := fieldOf(t, &view.RecordView, field)
	base, _ := shown.Value.(string)
	d.edit(t, id, site.MutationRequest{Op: "text", Field: field, Value: edit(base), Base: base, Seen: shown.Seen})
}

func (d *device) tag(t *testing.T, id, op, tag string) {
	t.Helper()
	view := d.ticket(t, id)
	d.edit(t, id, site.MutationRequest{Op: op, Field: "tags", Value: tag, Seen: fieldOf(t, &view.RecordView, "tags").Seen})
}

// addComment adds a reply or a note.
func (d *device) addComment(t *testing.T, id, how, text string) {
	t.Helper()
	d.call(t, http.MethodPost, "/tickets/"+id+"/"+how, map[string]any{"text": text}, nil)
}

// transition moves a ticket to a state, and fills in required fields that the test does not supply.
func (d *device) transition(t *testing.T, id, to string, with map[string]any) {
	t.Helper()
	view := d.ticket(t, id)
	i := slices.IndexFunc(view.Next, func(step site.Transition) bool { return step.To == to && step.Allowed })
	if i < 0 {
		t.Fatalf("%s does not offer %q from %q but %+v", view.Title, to, view.Status.Key, view.Next)
	}
	filled := map[string]any{}
	for _, field := range view.Next[i].Required {
		filled[field.Name] = d.anyValidValue(t, &field)
	}
	for name, value := range with {
		filled[name] = value
	}
	d.edit(t, id, site.MutationRequest{Op: "transition", Field: "status", To: to, From: view.Status.Key, With: filled})
}

// anyValidValue returns a value that the field accepts.
func (d *device) anyValidValue(t *testing.T, field *site.FormField) any {
	t.Helper()
	switch {
	case len(field.Choices) > 0:
		return field.Choices[0].Key
	case field.Type == "ref" && (field.Name == "assignee" || field.Name == "caller"):
		return get[site.Me](t, d, "/me").Person.ID
	case field.Type == "ref":
		rows := d.list(t, "/"+field.Name+"s")
		if len(rows) == 0 {
			t.Fatalf("nothing to put into %s", field.Name)
		}
		return rows[0].ID
	}
	return "because a test says so"
}

// list reads all pages of a list. Pages are addressed by offset, so it starts again if the list changes between two of them.
func (d *device) list(t *testing.T, path string) []site.Row {
	t.Helper()
	separator := "?"
	if strings.Contains(path, "?") {
		separator = "&"
	}
	pagePath := path + separator + "limit=200&sort=createdAt&cursor="
	var rows []site.Row
	await(t, d.name+" lists all pages of "+path+" at one revision", syncTimeout, func() bool {
		page := get[site.Page](t, d, pagePath)
		rows = page.Rows
		for revision := page.Revision; page.Next != nil; {
			if page = get[site.Page](t, d, pagePath+*page.Next); page.Revision != revision {
				return false
			}
			rows = append(rows, page.Rows...)
		}
		if len(rows) != page.Total {
			t.Fatalf("%s: %s has %d rows and says %d", d.name, path, len(rows), page.Total)
		}
		return true
	})
	return rows
}

// countIncidents returns the number of incidents that the device lists.
func (d *device) countIncidents(t *testing.T) int {
	t.Helper()
	return get[site.Page](t, d, "/tickets?view=all&limit=1").Total
}

// awaitIncidentCount waits until the device lists that many incidents, because lists lag behind the store.
func awaitIncidentCount(t *testing.T, d *device, want int) {
	t.Helper()
	await(t, fmt.Sprintf("%s lists %d incidents", d.name, want), syncTimeout, func() bool { return d.countIncidents(t) == want })
}

// awaitSearchHit waits until a search finds the record, because the search index lags behind the store.
func awaitSearchHit(t *testing.T, d *device, query, id string) {
	t.Helper()
	await(t, d.name+" finds "+id+" by "+query, syncTimeout, func() bool {
		hits := get[site.SearchResult](t, d, "/search?q="+url.QueryEscape(query)).Hits
		return slices.ContainsFunc(hits, func(hit site.SearchHit) bool { return hit.ID == id })
	})
}

// checkDenseNumbers waits until the incidents' numbers are INC-SITE-00001, 00002, … without a gap or a duplicate. A list that lags behind
// the store can show either for a moment.
func checkDenseNumbers(t *testing.T, d *device, site string) {
	t.Helper()
	await(t, d.name+" lists every incident with a number, without a gap or a duplicate", syncTimeout, func() bool {
		return observe(t, "the numbering", validateNumbers(t, d.list(t, "/tickets?view=all&kind=incident"), site)) == nil
	})
}

// checkDistinctNumbers waits until every incident has a number of its own. Use it after a recovery, which leaves a gap.
func checkDistinctNumbers(t *testing.T, d *device) {
	t.Helper()
	await(t, d.name+" lists every incident with a number of its own", syncTimeout, func() bool {
		seen := map[string]bool{}
		for _, row := range d.list(t, "/tickets?view=all&kind=incident") {
			if row.Number == nil || seen[*row.Number] {
				return false
			}
			seen[*row.Number] = true
		}
		return len(seen) > 0
	})
}

// validateNumbers returns an error for the first missing number, gap or duplicate. A malformed number fails the test at once, because
// no lag explains it.
func validateNumbers(t *testing.T, rows []site.Row, site string) error {
	t.Helper()
	seen := make([]string, len(rows)+1)
	for _, row := range rows {
		if row.Number == nil {
			return fmt.Errorf("%q has no number", row.Title)
		}
		digits, ok := strings.CutPrefix(*row.Number, "INC-"+site+"-")
		number, err := strconv.Atoi(digits)
		if !ok || err != nil || *row.Number != fmt.Sprintf("INC-%s-%05d", site, number) {
			t.Fatalf("the number %q has the wrong form", *row.Number)
		}
		if number < 1 || number > len(rows) {
			return fmt.Errorf("%s leaves a gap: there are %d incidents", *row.Number, len(rows))
		}
		if seen[number] != "" {
			return fmt.Errorf("%s is the number of both %q and %q", *row.Number, seen[number], row.Title)
		}
		seen[number] = row.Title
	}
	return nil
}

// commentsOn returns the texts of a ticket's conversation entries of one kind.
func commentsOn(view *ticketservice.TicketView, kind string) []string {
	var texts []string
	for _, entry := range view.Conversation {
		if entry.Kind == kind {
			texts = append(texts, entry.Text)
		}
	}
	return texts
}

func tagsOf(t *testing.T, view *ticketservice.TicketView) []string {
	t.Helper()
	members, _ := fieldOf(t, &view.RecordView, "tags").Value.([]any)
	tags := make([]string, 0, len(members))
	for _, member := range members {
		tags = append(tags, member.(string))
	}
	slices.Sort(tags)
	return tags
}

func newID(t *testing.T) string {
	t.Helper()
	id, err := uuid.NewV7()
	if err != nil {
		t.Fatal(err)
	}
	return id.String()
}
