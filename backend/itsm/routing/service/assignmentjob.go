package service

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/scheduler"
)

// AssignmentJob is the name of the leader's job that assigns tickets.
const AssignmentJob = "automatic-assignment"

// Jobs returns the area's background work. Tickets are assigned after every change, and once a minute because absences end by themselves.
func Jobs() []scheduler.Job {
	return []scheduler.Job{{
		Name: AssignmentJob, Label: i18n.T("jobs.assignment", "Automatic assignment"),
		Interval: time.Minute, Run: assignTickets, OnChange: assignTickets, Debounce: 250 * time.Millisecond,
	}}
}

// assignmentLock keeps two runs of the job from giving out the same turn.
type assignmentLock struct{ sync.Mutex }

// assignmentRun is one run of the job. It reads committed records, and the lists.
type assignmentRun struct {
	env     *scheduler.Env
	records *desk.RecordCache
	tickets *query.Table
	loads   map[record.ID]int // by person, including this run's assignments
}

// assignTickets proposes an assignee for each waiting ticket of the teams that assign automatically.
func assignTickets(ctx context.Context, env *scheduler.Env) error {
	lock := scheduler.State[assignmentLock](env)
	lock.Lock()
	defer lock.Unlock()
	records := env.Desk.CommittedRecords()
	methods := map[string][]string{identity.FieldAssignmentMethod: {identity.AssignRoundRobin, identity.AssignByLoad}}
	teams := records.Find(identity.Team, methods)
	if len(teams) == 0 {
		return records.Err()
	}
	env.CatchUp(ctx) // loads and turns must include the previous run's assignments
	run := assignmentRun{env: env, records: records, tickets: env.Tables.For(ticket.Incident), loads: map[record.ID]int{}}
	var drafts []record.Draft
	for _, team := range teams {
		drafts = append(drafts, run.assignWithin(team)...)
	}
	if err := records.Err(); err != nil {
		return err
	}
	proposals := env.Proposals()
	if err := proposals.Add(ctx, drafts...); err != nil {
		return err
	}
	return proposals.Send(ctx)
}

// assignWithin returns the edits that assign a team's waiting tickets, oldest first. A ticket for which nobody is available keeps waiting.
func (r *assignmentRun) assignWithin(team *record.State) (drafts []record.Draft) {
	method, members := team.Text(identity.FieldAssignmentMethod), r.records.MembersOf(team.ID)
	var previous record.ID
	for _, waiting := range r.waitingTickets(team, members) {
		candidates := r.candidates(members, waiting)
		if len(candidates) == 0 {
			continue
		}
		if len(drafts) == 0 {
			previous = r.lastAssignee(team.ID)
		}
		previous = routing.Choose(method, candidates, previous)
		r.loads[previous]++
		assignment := routing.Assignment{Team: team.ID, Person: previous, Method: method}
		drafts = append(drafts, desk.SystemDraft(waiting.Space, ActionAssign, assignment.Mutations(waiting)))
	}
	return drafts
}

// waitingTickets returns the tickets to which a team's method applies, oldest first. One with undecided edits waits for their outcome.
// The lists rule out nearly all tickets, so few are read.
func (r *assignmentRun) waitingTickets(team *record.State, members []record.ID) (waiting []*record.State) {
	since, isMember := team.Origin(identity.FieldAssignmentMethod).At, map[string]bool{}
	for _, member := range members {
		isMember[member.String()] = true
	}
	open := map[string][]string{trait.FieldTeam: {team.ID.String()}, query.FacetPhase: {string(workflow.Open)}}
	for _, id := range r.tickets.Matching(open) {
		row, listed := r.tickets.Row(id)
		if !listed || row.Pending || row.Edited < since ||
			slices.ContainsFunc(r.tickets.Values(&row, trait.FieldAssignee), func(assignee string) bool { return isMember[assignee] }) {
			continue
		}
		state := r.records.Get(id)
		if state != nil && assigningTeam(r.records, state) == team && !isLeftToOnCall(r.records, state) && !routing.WasAttempted(state) {
			waiting = append(waiting, state)
		}
	}
	slices.SortFunc(waiting, func(a, b *record.State) int {
		return cmp.Or(cmp.Compare(a.Created.At, b.Created.At), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return waiting
}

// candidates returns those of a team's members who can work on a ticket and are not absent.
func (r *assignmentRun) candidates(members []record.ID, state *record.State) (candidates []routing.Candidate) {
	for _, id := range members {
		if IsAvailableFor(r.records, id, state, r.env.Now()) {
			candidates = append(candidates, routing.Candidate{Person: id, Load: r.load(id)})
		}
	}
	return candidates
}

// load returns the number of a person's open tickets, including those that this run has assigned.
func (r *assignmentRun) load(person record.ID) int {
	if _, counted := r.loads[person]; !counted {
		r.loads[person] = OpenTickets(r.tickets, person)
	}
	return r.loads[person]
}

// lastAssignee returns who got a team's latest automatic assignment, or zero. It looks through the team's most recently changed tickets,
// so that the turn needs no record of its own and a new leader continues it.
func (r *assignmentRun) lastAssignee(team record.ID) (person record.ID) {
	page, err := r.tickets.List(query.Request{
		Filters: map[string][]string{trait.FieldTeam: {team.String()}}, Order: "changedAt", Descending: true, Limit: limit.PageRowsMax,
	})
	if err != nil {
		r.records.Fail(err)
		return record.ID{}
	}
	var latest record.Origin
	views := r.env.Desk.Records() // the latest assignment may not be committed yet
	for _, row := range page.Rows {
		if row.Edited < latest.At {
			continue
		}
		for _, entry := range cmp.Or(views.Get(row.ID), &record.State{}).Fields[trait.FieldAssignmentLog].Items {
			isLater := cmp.Or(cmp.Compare(entry.At, latest.At), entry.Edit.Compare(latest.Edit)) > 0
			if assignment := routing.ParseAssignment(entry.Value); isLater && assignment.Team == team {
				latest, person = entry.Origin, assignment.Person
			}
		}
	}
	r.records.Fail(views.Err())
	return person
}
