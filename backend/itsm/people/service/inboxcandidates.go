package service

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// finishedRecordAge is how long after its last edit a record that is neither open nor paused can be in the inbox.
const finishedRecordAge = 30 * 24 * time.Hour

// candidates returns the records that may be in the inbox, with repetitions: the user's own, and then those that no active agent has.
// It finds them in the lists' indexes.
func (in *inboxReader) candidates() []record.ID {
	own, err := in.ReadMarks.Followed(in.me)
	in.Cache.Fail(err)
	slices.Reverse(own)
	own = append(in.Tables.ReferringTo(trait.FieldMentioned, in.me), own...)

	me := []string{in.me.String()}
	active := []string{string(workflow.Open), string(workflow.Paused)}
	recent := map[string][]query.Range{query.OrderChanged: {{From: max(in.since, clock.At(in.AsOf.Add(-finishedRecordAge)))}}}
	var rows []query.Row
	for _, table := range in.Tables.All() {
		facets := table.Facets()
		for _, field := range append([]string{trait.FieldAssignee, trait.FieldWatchers, trait.FieldCaller}, major.RoleFields...) {
			if !slices.Contains(facets, field) || !table.Has(field, me[0]) {
				continue
			}
			ids, err := table.Select(query.Request{Filters: map[string][]string{field: me}, Ranges: recent})
			in.Cache.Fail(err)
			if slices.Contains(facets, query.FacetPhase) {
				ids = append(ids, table.Matching(map[string][]string{field: me, query.FacetPhase: active})...)
			}
			rows = append(rows, in.editedRows(table, ids)...)
		}
	}
	articles := in.Tables.For(knowledge.Article)
	drafts := articles.Matching(map[string][]string{knowledge.FieldStatus: {knowledge.Draft}}) // a review may have returned them
	revised := articles.Matching(map[string][]string{knowledge.FieldStaysPublished: {query.Yes}})
	rows = append(rows, in.editedRows(articles, slices.Concat(drafts, revised))...)
	tickets := in.Tables.For(ticket.Incident)
	// A merged ticket does not change when the conversation goes on in its target.
	merged := tickets.Matching(map[string][]string{trait.FieldWatchers: me, query.FacetPhase: {query.PhaseMerged}})
	own = slices.Concat(own, newestFirst(rows), merged)
	if !in.isAgent {
		return append(own, in.notedByEmail(recent)...)
	}
	var unattended []query.Row
	finished := map[string][]string{query.FacetPhase: {string(workflow.Resolved), string(workflow.Closed)}}
	for _, table := range in.Tables.All() {
		if facets := table.Facets(); !slices.Contains(facets, trait.FieldAssignee) || !slices.Contains(facets, query.FacetPhase) {
			continue
		}
		ids, err := table.Select(query.Request{Filters: finished, Ranges: recent})
		in.Cache.Fail(err)
		for _, row := range in.editedRows(table, append(ids, table.Matching(map[string][]string{query.FacetPhase: active})...)) {
			if !in.isActiveAgent(site.ListedRef(table, &row, trait.FieldAssignee)) {
				unattended = append(unattended, row)
			}
		}
	}
	return slices.Concat(own, newestFirst(unattended), in.notedByEmail(recent))
}

// notedByEmail returns the records on which recent emails became notes. That finds the archived ones, which the lists leave out.
func (in *inboxReader) notedByEmail(recent map[string][]query.Range) (records []record.ID) {
	mails := in.Tables.For(mailmodel.KindMail)
	ids, err := mails.Select(query.Request{Filters: map[string][]string{mailmodel.FieldOutcome: {mailmodel.Noted}}, Ranges: recent})
	in.Cache.Fail(err)
	for _, row := range in.editedRows(mails, ids) {
		records = append(records, site.ListedRef(mails, &row, connection.FieldAbout))
	}
	return records
}

// editedRows returns the rows of those records that have been edited since the marks began, or into which a ticket was merged.
func (in *inboxReader) editedRows(table *query.Table, ids []record.ID) (rows []query.Row) {
	for _, id := range ids {
		row, isListed := table.Row(id)
		if isListed && (row.Edited >= in.since || ticket.IsTicket(row.Kind) && table.Has(ticket.FieldMergedInto, id.String())) {
			rows = append(rows, row)
		}
	}
	return rows
}

func newestFirst(rows []query.Row) []record.ID {
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(b.Changed, a.Changed), bytes.Compare(a.ID[:], b.ID[:]))
	})
	ids := make([]record.ID, len(rows))
	for i := range rows {
		ids[i] = rows[i].ID
	}
	return ids
}

// quietRecords remembers which candidates have nothing for one person's inbox, so that they are not read again until they change.
type quietRecords struct {
	sync.Mutex
	ids     map[record.ID]bool
	rights  string                        // the person's teams, permissions and received marks, for which ids holds
	cursors map[string]query.UpdateCursor // by the first kind of each table
}

type quietRecordsByPerson struct{ sync.Map }

func quietRecordsOf(r *site.ReadContext) *quietRecords {
	empty := &quietRecords{ids: map[record.ID]bool{}, cursors: map[string]query.UpdateCursor{}}
	quiet, _ := site.SiteCache[quietRecordsByPerson](r.Services).LoadOrStore(r.Actor.Person, empty)
	return quiet.(*quietRecords)
}

// forgetChanged drops the records that have changed, with the tickets that they were merged into. The caller holds the lock, and reads
// records only afterwards.
func (q *quietRecords) forgetChanged(tables *query.Tables, rights string) {
	if q.rights != rights {
		q.rights = rights
		clear(q.ids)
	}
	for _, table := range tables.All() {
		kind := table.Kinds()[0]
		ids, next, isKnown := tables.UpdatedSince(kind, q.cursors[kind])
		// People and teams decide to whom a record falls.
		affectsQueues := len(ids) > 0 && (table.Holds(identity.Person) || table.Holds(identity.Team))
		if q.cursors[kind] = next; !isKnown || affectsQueues {
			clear(q.ids)
		}
		seen := map[record.ID]bool{}
		for _, id := range ids {
			for !seen[id] {
				seen[id] = true
				delete(q.ids, id)
				if row, isListed := table.Row(id); isListed && ticket.IsTicket(row.Kind) {
					id = site.ListedRef(table, &row, ticket.FieldMergedInto)
				}
			}
		}
	}
}
