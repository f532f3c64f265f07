package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

const (
	phoneJobsMax = 100
	// phoneFinishedMax jobs stay after they are finished, so that a photo or a signature can still be added.
	phoneFinishedMax = 5
)

// AddJobsThatUsedStock adds to the records of an overdrawn stock the jobs on whose visits the contested parts were booked.
func AddJobsThatUsedStock(v *site.Services, work *conflict.DoubleWork, jobs []PhoneJob) {
	usedStock := func(one PhoneVisit) bool {
		if !slices.Contains(one.FromStock, work.Records[0].ID) {
			return false
		}
		id, _ := site.ParseID(one.ID)
		history, _ := v.Desk.History(id) // without it, only the list of jobs has the flag
		return slices.ContainsFunc(history, func(row record.Change) bool { return row.Field == visit.FieldFromStock && work.Includes(row) })
	}
	for i := range jobs {
		if id, err := site.ParseID(jobs[i].ID); err == nil && slices.ContainsFunc(jobs[i].Visits, usedStock) {
			work.Records = append(work.Records, v.RecordSummary(id))
		}
	}
}

func IsJobKind(kind string) bool { return ticket.IsTicket(kind) || kind == task.Task }

// rankedJob is a candidate for a phone. Jobs are sorted by group and then by time.
type rankedJob struct {
	id    record.ID
	group int
	at    clock.Stamp
}

// The groups of unfinished jobs, in the order in which they get a place on the phone.
const (
	visitUnderWay = iota
	visitPlanned
	jobDue
	jobUndated
)

func compareRanks(a, b rankedJob) int {
	return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.at, b.at), slices.Compare(a.id[:], b.id[:]))
}

// SelectPhoneJobs returns the jobs for the actor's phone, and the number of unfinished ones that do not fit. It reads only list rows.
func SelectPhoneJobs(v *site.Services) (ids []record.ID, omitted int) {
	var unfinished, finished []rankedJob
	underWay := jobsUnderWay(v)
	for id := range underWay {
		unfinished = append(unfinished, rankedJob{id: id, group: visitUnderWay})
	}
	for _, kind := range jobKinds {
		table := v.Tables.For(kind)
		for _, id := range table.Matching(map[string][]string{trait.FieldAssignee: {v.Actor.Person.String()}}) {
			row, listed := table.Row(id)
			if !listed || underWay[id] {
				continue
			}
			switch workflow.Phase(cmp.Or(table.Values(&row, query.FacetPhase)...)) {
			case workflow.Open, workflow.Paused:
				unfinished = append(unfinished, rankUnfinished(table, &row))
			case workflow.Resolved, workflow.Closed:
				finished = append(finished, rankedJob{id: id, at: cmp.Or(table.Date(&row, trait.FieldResolvedAt), row.Changed)})
			}
		}
	}
	slices.SortFunc(unfinished, compareRanks)
	slices.SortFunc(finished, compareRanks)
	kept := min(len(unfinished), phoneJobsMax)
	for _, job := range slices.Concat(unfinished[:kept], finished[max(0, len(finished)-phoneFinishedMax):]) {
		ids = append(ids, job.id)
	}
	return ids, len(unfinished) - kept
}

func rankUnfinished(table *query.Table, row *query.Row) rankedJob {
	startField, _ := ticket.SlotFields(row.Kind)
	if start := table.Date(row, startField); start != 0 {
		return rankedJob{row.ID, visitPlanned, start}
	}
	if due := cmp.Or(table.Date(row, trait.FieldDueOn), row.Due); due != 0 {
		return rankedJob{row.ID, jobDue, due}
	}
	return rankedJob{row.ID, jobUndated, row.Created}
}

// jobsUnderWay returns the jobs on which the actor has an unfinished visit, whoever they are assigned to by now.
func jobsUnderWay(v *site.Services) map[record.ID]bool {
	jobs, visits := map[record.ID]bool{}, v.Tables.For(visit.Visit)
	for _, id := range visits.Matching(map[string][]string{visit.FieldTechnician: {v.Actor.Person.String()}}) {
		row, listed := visits.Row(id)
		if !listed || visits.Date(&row, visit.FieldLeft) != 0 ||
			cmp.Or(visits.Date(&row, visit.FieldDeparted), visits.Date(&row, visit.FieldArrived)) == 0 {
			continue
		}
		job := site.ListedRef(visits, &row, visit.FieldFor)
		if found, listed := v.Tables.Row(job); listed && IsJobKind(found.Kind) {
			jobs[job] = true
		}
	}
	return jobs
}

// PhoneJobs holds a person's tickets and tasks for their phone, which decides by itself which of them are today's.
type PhoneJobs struct {
	Jobs       []PhoneJob                           `json:"jobs" doc:"sorted by time and location"`
	Omitted    int                                  `json:"omitted" doc:"the number of unfinished jobs beyond the limit"`
	FormFields map[string]map[string]PhoneFormField `json:"formFields" doc:"by kind and name, the fields that the jobs ask for"`

	DoubleWork []conflict.DoubleWork `json:"doubleWork,omitempty" doc:"what the person did twice with somebody, or what concerns these jobs"`
}

// ReplyAddresser returns whom a reply to all is mailed to. The mail area knows that, and depends on this package.
type ReplyAddresser func(*desk.RecordCache, *record.State) correspondence.Header

// BuildPhoneJobs builds the dataset "jobs".
func BuildPhoneJobs(v *site.Services, replyTo ReplyAddresser) (PhoneJobs, error) {
	ids, omitted := SelectPhoneJobs(v)
	data := PhoneJobs{Jobs: []PhoneJob{}, Omitted: omitted, FormFields: PhoneForms{}}
	var route []JobView
	byID := map[string]PhoneJob{}
	for _, id := range ids {
		state, err := v.Store.View(id)
		if err != nil {
			return data, err
		}
		if state == nil || state.Archived {
			continue
		}
		job, err := buildPhoneJob(v, state, data.FormFields, replyTo)
		if err != nil {
			return data, err
		}
		route, byID[job.ID] = append(route, job.JobView), job
	}
	for _, stop := range InRouteOrder(route) {
		data.Jobs = append(data.Jobs, byID[stop.ID])
	}
	found, err := conflict.FindDoubleWork(conflict.For(v))
	data.DoubleWork = slices.DeleteFunc(found, func(work conflict.DoubleWork) bool {
		return !work.Mine && !slices.ContainsFunc(work.Records, func(r site.RecordSummary) bool { return byID[r.ID].Assigned })
	})
	for i := range data.DoubleWork {
		AddJobsThatUsedStock(v, &data.DoubleWork[i], data.Jobs)
	}
	return data, err
}
