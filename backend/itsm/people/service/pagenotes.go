package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
)

// PagingEdits returns, without saving them, the leader's edits for unassigned incidents that page. They record the pages that
// have fallen due, also while there was no leader, and assign each acknowledged incident to the person who acknowledged it.
func PagingEdits(d *desk.Desk, now time.Time) (drafts []record.Draft, err error) {
	records := d.CommittedRecords()
	for _, incident := range pageableIncidents(records) {
		escalation := unansweredEscalation(records, incident, now)
		if escalation == nil {
			drafts = append(drafts, assignmentAfterAcknowledgement(records, incident, now)...)
			continue
		}
		pages, _ := escalation.Pages(now)
		if pages = unrecorded(pages); len(pages) > 0 && !isAnsweredTentatively(d, incident.ID, now) {
			drafts = append(drafts, pageDraft(records, pages))
		}
	}
	return drafts, records.Err()
}

// isAnsweredTentatively reports whether edits that are not committed yet end an incident's escalation. After an outage, the leader
// receives an incident together with its acknowledgement, but commits them one after the other.
func isAnsweredTentatively(d *desk.Desk, incident record.ID, now time.Time) bool {
	views := d.Records()
	return views.Get(incident) != nil && unansweredEscalation(views, views.Get(incident), now) == nil
}

// notesPerEditMax bounds the pages that one edit records. The rest follow in the next one.
const notesPerEditMax = 100

// unrecorded returns the first notesPerEditMax of the on-call pages that the leader has not yet recorded as notes on their incident.
func unrecorded(pages []paging.Page) []paging.Page {
	pages = slices.DeleteFunc(slices.Clone(pages), func(p paging.Page) bool { return p.Recorded })
	return pages[:min(len(pages), notesPerEditMax)]
}

// pageDraft returns the system edit that records pages of an unanswered incident and mentions the people paged. pages is not empty.
func pageDraft(s *desk.RecordCache, pages []paging.Page) record.Draft {
	mutations := backdatedNotes(s, pages)
	for _, page := range paging.NewestPerPerson(pages) {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAdd, Record: page.Incident, Field: trait.FieldMentioned, Value: record.Ref(page.Person),
		})
	}
	return desk.SystemDraft(s.Get(pages[0].Incident).Space, desk.ActionPage, mutations)
}

// backdatedNotes returns the mutations that add a note for each on-call page to its incident, dated when the page was due and in the
// organisation's language, because all agents read them.
func backdatedNotes(s *desk.RecordCache, pages []paging.Page) (notes []record.Mutation) {
	for _, page := range pages {
		name, schedule := titleOf(s.Get(page.Person)), titleOf(s.Get(page.Rota))
		text := i18n.T("people.paged", "{{.name}} has been paged ({{.schedule}}).", "name", name, "schedule", schedule)
		if page.Rota == (record.ID{}) {
			text = i18n.T("people.pagedWithoutSchedule", "{{.name}} has been paged.", "name", name)
		}
		note := page.Note(s.Desk().Locale().Text(i18n.Join(" ", page.Failure.Text(s.Desk().NameOf), text)))
		note.On = clock.At(page.Due)
		notes = append(notes, note)
	}
	return notes
}

// answeredPagesJob returns the leader's job that adds backdated notes for the pages of an incident that was paged for and answered while
// there was no leader.
func answeredPagesJob() desk.Job {
	hasLog := func(_ *desk.Desk, state *record.State) bool {
		return state.Kind == ticket.Incident && len(state.Fields[paging.FieldLog].Items) > 0
	}
	return desk.Job{MayHaveWork: hasLog, Propose: func(c *desk.JobContext) ([]record.Draft, error) {
		records := c.Desk.RecordsFrom(c.Reader)
		if !hasLog(c.Desk, c.State) || unansweredEscalation(records, c.State, c.Now) != nil {
			return nil, records.Err()
		}
		pages := unrecorded(loggedPages(records, c.State, c.Now))
		if len(pages) == 0 {
			return nil, records.Err()
		}
		return []record.Draft{desk.SystemDraft(c.State.Space, desk.ActionPage, backdatedNotes(records, pages))}, records.Err()
	}}
}

// loggedPages returns an incident's pages up to the last entry of its alert log that names one of them. Without such an entry nothing
// shows that anybody was reached, and it returns none.
func loggedPages(s *desk.RecordCache, incident *record.State, now time.Time) []paging.Page {
	escalation, log := escalationOf(s, incident, now), paging.Log(incident)
	log = slices.DeleteFunc(log, paging.Entry.IsReport) // a report can arrive long after the escalation has stopped
	if escalation == nil || len(log) == 0 {
		return nil
	}
	// Assigning or finishing an incident hides where its escalation began, so the first one is tried too.
	for _, start := range []record.Origin{escalation.Start, incident.Created} {
		escalation.Start = start
		pages, _ := escalation.Pages(log[len(log)-1].At)
		alerts := map[record.ID]bool{}
		for i := range pages {
			notice := notification.ForPage(incident, &pages[i])
			alerts[notice.AlertID()] = true
		}
		for _, entry := range slices.Backward(log) {
			if alerts[entry.Alert] {
				return slices.DeleteFunc(pages, func(p paging.Page) bool { return p.Number > 0 && p.Due.After(entry.At) })
			}
		}
	}
	return nil
}

// titleOf returns the name or title of a record, or "" for nil.
func titleOf(state *record.State) string {
	if state == nil {
		return ""
	}
	return state.Text(identity.FieldTitle)
}
