package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// DispatchBoard is the visits of a day or a week by technician, and the work that still needs a visit.
type DispatchBoard struct {
	Rows           []DispatchRow  `json:"rows" doc:"sorted by name"`
	Unplanned      []DispatchJob  `json:"unplanned" doc:"the first of the jobs that need a visit, earliest due time first"`
	UnplannedTotal int            `json:"unplannedTotal"`
	Sites          []DispatchSite `json:"sites,omitempty" doc:"for several days: the unplanned work by site, the most urgent first"`
}

// DispatchRow is a technician's day.
type DispatchRow struct {
	Technician  site.Ref      `json:"technician"`
	Jobs        []DispatchJob `json:"jobs" doc:"sorted by start"`
	AbsentUntil string        `json:"absentUntil,omitempty" doc:"if they are absent on the day: the last day of that absence"`
	AbsentDays  []string      `json:"absentDays,omitempty" doc:"for several days: those on which they are absent"`
}

// DispatchJob is a ticket or task on the dispatch board.
type DispatchJob struct {
	site.RecordSummary
	Start         *time.Time `json:"start" doc:"a ticket's visit_start, or a task's start"`
	End           *time.Time `json:"end" doc:"a ticket's visit_end, or a task's end; an hour after the start if that is missing"`
	Due           *time.Time `json:"due"`
	Site          string     `json:"site" doc:"its code"`
	Place         string     `json:"place"`
	Assignee      *site.Ref  `json:"assignee"`
	Priority      string     `json:"priority"`
	PriorityLabel string     `json:"priorityLabel"`
	RestrictedTo  *site.Ref  `json:"restrictedTo,omitempty"`
	Pending       bool       `json:"pending" doc:"it has edits that are not synced yet"`
	Conflicts     int        `json:"conflicts"`
}

type dispatchInput struct {
	Day  string `query:"day" doc:"such as 2026-12-01, in the site's time zone; defaults to today"`
	Days int    `query:"days" default:"1" minimum:"1" maximum:"7" doc:"how many days the board covers"`
	Site string `query:"site" doc:"a site's code: only its unplanned jobs"`
	Team string `query:"team" doc:"the id of a team: only its members, and its unplanned jobs"`
	Q    string `query:"q" doc:"only unplanned jobs whose number or title has these words; it also finds jobs that are on hold"`
}

// maxUnplannedJobs limits the unplanned jobs on the board.
const maxUnplannedJobs = 50

// jobKinds has one kind for each list of jobs. Requests share the list of incidents.
var jobKinds = []string{ticket.Incident, task.Task}

// listedJob is what the lists know of a job. The board reads only the records that it shows.
type listedJob struct {
	query.Row
	slot           visit.Slot
	assignee, team record.ID
	phase          workflow.Phase
}

// BuildDispatchBoard responds with the board of one or several days.
func BuildDispatchBoard(ctx context.Context, r *site.ReadContext, in *dispatchInput) (board DispatchBoard, err error) {
	zone := r.Zone()
	today := sla.DateOf(r.AsOf.In(zone))
	day, err := sla.ParseDate(cmp.Or(in.Day, today.String()))
	if err != nil {
		return board, fault.New(
			fault.Invalid, "api.dispatchBoard",
			i18n.T("api.invalidDay", "“{{.value}}” is not a valid date. Use the format 2026-12-01.", "value", in.Day),
		)
	}
	var team record.ID
	if in.Team != "" {
		state, err := r.Find(ctx, identity.Team, in.Team)
		if err != nil {
			return board, err
		}
		team = state.ID
	}
	from, to := day.Midnight(zone), day.Add(in.Days).Midnight(zone)
	jobs, err := listedJobs(r.Services, from, to)
	if err != nil {
		return board, err
	}
	board = DispatchBoard{Rows: dispatchRows(r, jobs, team, from, to), Unplanned: []DispatchJob{}}
	// On the board of a past day, a visit that is shown in a row is not listed as unplanned too.
	jobs = slices.DeleteFunc(jobs, func(job *listedJob) bool { return job.assignee != record.ID{} && job.slot.Overlaps(from, to) })
	jobs = slices.DeleteFunc(jobs, func(job *listedJob) bool { return in.Site != "" && job.Space.Site() != in.Site })
	unplanned := unplannedJobs(jobs, team, in.Q, today.Midnight(zone))
	if in.Days > 1 {
		board.Sites = unplannedBySite(r, unplanned, unplannedInspections(r, in, team))
		addAbsentDays(r, board.Rows, day, in.Days)
	}
	board.UnplannedTotal = len(unplanned)
	for _, job := range unplanned[:min(len(unplanned), maxUnplannedJobs)] {
		board.Unplanned = append(board.Unplanned, dispatchJob(r, job))
	}
	return board, nil
}

// listedJobs returns all unfinished jobs, and the finished ones whose visit starts between from and to.
func listedJobs(v *site.Services, from, to time.Time) (jobs []*listedJob, err error) {
	for _, kind := range jobKinds {
		table := v.Tables.For(kind)
		for _, id := range table.Matching(inPhases(workflow.Open, workflow.Paused)) {
			if row, listed := table.Row(id); listed {
				jobs = append(jobs, readListedJob(table, &row))
			}
		}
		start, _ := ticket.SlotFields(kind)
		finished := query.Request{Filters: inPhases(workflow.Resolved, workflow.Closed), Order: "changedAt", Limit: limit.PageRowsMax}
		days, err := table.Days(finished, start, []clock.Stamp{clock.At(from), clock.At(to)})
		if err != nil {
			return nil, err
		}
		for i := range days[0].Rows {
			jobs = append(jobs, readListedJob(table, &days[0].Rows[i]))
		}
	}
	return jobs, nil
}

// inPhases returns the filter for records in any of the phases.
func inPhases(phases ...workflow.Phase) map[string][]string {
	filter := map[string][]string{}
	for _, phase := range phases {
		filter[query.FacetPhase] = append(filter[query.FacetPhase], string(phase))
	}
	return filter
}

func readListedJob(table *query.Table, row *query.Row) *listedJob {
	date := func(field string) time.Time {
		if at := table.Date(row, field); at != 0 {
			return at.Time()
		}
		return time.Time{}
	}
	start, end := ticket.SlotFields(row.Kind)
	return &listedJob{
		Row: *row, slot: visit.NewSlot(date(start), date(end)),
		assignee: site.ListedRef(table, row, trait.FieldAssignee), team: site.ListedRef(table, row, trait.FieldTeam),
		phase: workflow.Phase(cmp.Or(table.Values(row, query.FacetPhase)...)),
	}
}

// dispatchRows returns a row for each technician of a team. Without a team, it returns one for every technician and for anybody else who
// has a visit between from and to.
func dispatchRows(r *site.ReadContext, jobs []*listedJob, team record.ID, from, to time.Time) []DispatchRow {
	planned := map[record.ID][]DispatchJob{}
	for _, person := range technicians(r, team) {
		planned[person] = []DispatchJob{}
	}
	for _, job := range jobs {
		if _, hasRow := planned[job.assignee]; job.slot.Overlaps(from, to) && (hasRow || team == record.ID{}) {
			planned[job.assignee] = append(planned[job.assignee], dispatchJob(r, job))
		}
	}
	rows := []DispatchRow{}
	for person, own := range planned {
		if technician := r.Ref(person); technician != nil {
			slices.SortFunc(own, func(a, b DispatchJob) int { return cmp.Or(a.Start.Compare(*b.Start), cmp.Compare(a.ID, b.ID)) })
			row := DispatchRow{Technician: *technician, Jobs: own}
			if state := r.Cache.Get(person); state != nil {
				row.AbsentUntil = identity.AbsentUntil(state, from)
			}
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b DispatchRow) int {
		first, second := a.Technician, b.Technician
		return cmp.Or(r.CompareNames(first.Title, second.Title), cmp.Compare(first.ID, second.ID))
	})
	return rows
}

// technicians returns the active people who may work on tickets, in a team or else in the whole organisation.
func technicians(r *site.ReadContext, team record.ID) []record.ID {
	var people []record.ID
	if team != (record.ID{}) {
		people = r.Cache.MembersOf(team)
	} else {
		roles := site.RolesWith(r.Desk, policy.TicketEdit)
		people = r.Tables.For(identity.Person).Matching(map[string][]string{identity.FieldRoles: roles})
	}
	return slices.DeleteFunc(slices.Clone(people), func(id record.ID) bool {
		person := r.Cache.Get(id)
		return person == nil || !identity.IsActive(person) || !r.Desk.IsAgent(id)
	})
}

// unplannedJobs returns the open jobs that lack a technician or a visit, earliest due time first. With search words it returns the jobs
// that have them all, including those on hold.
func unplannedJobs(jobs []*listedJob, team record.ID, search string, today time.Time) (unplanned []*listedJob) {
	words := strings.Fields(strings.ToLower(search))
	for _, job := range jobs {
		if job.assignee != (record.ID{}) && !job.slot.NeedsPlanning(today) || team != (record.ID{}) && job.team != team {
			continue
		}
		if (job.phase == workflow.Open || job.phase == workflow.Paused && len(words) > 0) && job.hasWords(words) {
			unplanned = append(unplanned, job)
		}
	}
	slices.SortFunc(unplanned, compareUrgency)
	return unplanned
}

// compareUrgency orders jobs by their due time, with those that have none last.
func compareUrgency(a, b *listedJob) int {
	zeroLast := func(due clock.Stamp) uint64 { return uint64(due) - 1 }
	return cmp.Or(cmp.Compare(zeroLast(a.Due), zeroLast(b.Due)), cmp.Compare(a.Created, b.Created), slices.Compare(a.ID[:], b.ID[:]))
}

// hasWords reports whether the job's number and title contain all the words, which are in lower case.
func (j *listedJob) hasWords(words []string) bool {
	text := strings.ToLower(cmp.Or(j.Number, j.Provisional) + " " + j.Title)
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
}

// dispatchJob converts a job to its API form. A task has the location of its ticket.
func dispatchJob(r *site.ReadContext, job *listedJob) DispatchJob {
	view := DispatchJob{
		RecordSummary: r.RecordSummary(job.ID), Due: site.TimeOrNil(job.Due), Assignee: r.Ref(job.assignee), Pending: job.Pending,
		Conflicts: job.Conflicts, Site: job.Space.Site(),
	}
	if !job.slot.Start.IsZero() {
		view.Start, view.End = &job.slot.Start, &job.slot.End
	}
	if state := r.Cache.Get(job.ID); state != nil {
		view.Place = cmp.Or(r.Cache.Get(state.Ref(task.FieldFor)), state).Text(ticket.FieldLocation)
		view.RestrictedTo = r.Ref(state.RestrictedTo())
		if view.Priority = state.Text(trait.FieldPriority); view.Priority != "" {
			view.PriorityLabel = r.Label(job.Kind, trait.FieldPriority, view.Priority)
		}
	}
	return view
}
