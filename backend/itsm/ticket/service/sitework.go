package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// maxJobsPerSite limits the jobs, and the inspections, that the dispatch board lists for one site.
const maxJobsPerSite = 20

// DispatchSite is the work at one site that still needs a visit.
type DispatchSite struct {
	site.SiteName
	Jobs             []DispatchJob `json:"jobs" doc:"the first ones, earliest due time first"`
	JobsTotal        int           `json:"jobsTotal"`
	Inspections      []DispatchJob `json:"inspections" doc:"the first open ones without an assignee"`
	InspectionsTotal int           `json:"inspectionsTotal"`
}

// unfinishedJobs returns the open and paused records of a table that also match wanted, the most urgent first.
func unfinishedJobs(table *query.Table, wanted map[string][]string) (jobs []*listedJob) {
	wanted[query.FacetPhase] = []string{string(workflow.Open), string(workflow.Paused)}
	for _, id := range table.Matching(wanted) {
		if row, listed := table.Row(id); listed {
			jobs = append(jobs, readListedJob(table, &row))
		}
	}
	slices.SortFunc(jobs, compareUrgency)
	return jobs
}

// WorkAtSite returns a site's most urgent open tickets and its next visits, up to a limit each.
func WorkAtSite(r *site.ReadContext, code string, limit int) (tickets, visits []DispatchJob) {
	tickets, visits = []DispatchJob{}, []DispatchJob{}
	var planned []*listedJob
	today := sla.DateOf(r.AsOf.In(r.Zone())).Midnight(r.Zone())
	for _, kind := range jobKinds {
		for _, job := range unfinishedJobs(r.Tables.For(kind), map[string][]string{query.FacetSite: {code}}) {
			if kind == ticket.Incident && len(tickets) < limit {
				tickets = append(tickets, dispatchJob(r, job))
			}
			if job.assignee != (record.ID{}) && !job.slot.NeedsPlanning(today) {
				planned = append(planned, job)
			}
		}
	}
	slices.SortStableFunc(planned, func(a, b *listedJob) int { return a.slot.Start.Compare(b.slot.Start) })
	for _, job := range planned[:min(len(planned), limit)] {
		visits = append(visits, dispatchJob(r, job))
	}
	return tickets, visits
}

// unplannedInspections returns the open inspections that nobody has been given, as far as they match the board's filters.
func unplannedInspections(r *site.ReadContext, in *dispatchInput, team record.ID) []*listedJob {
	table, words := r.Tables.For(maintenance.KindInspection), strings.Fields(strings.ToLower(in.Q))
	jobs := slices.DeleteFunc(unfinishedJobs(table, map[string][]string{trait.FieldAssignee: {query.None}}), func(job *listedJob) bool {
		return in.Site != "" && job.Space.Site() != in.Site || team != record.ID{} && job.team != team || !job.hasWords(words)
	})
	for _, job := range jobs {
		job.Due = table.Date(&job.Row, trait.FieldDueOn)
	}
	slices.SortFunc(jobs, compareUrgency)
	return jobs
}

// unplannedBySite groups jobs and inspections by their site, keeping their order.
func unplannedBySite(r *site.ReadContext, jobs, inspections []*listedJob) (sites []DispatchSite) {
	positions := map[string]int{}
	for _, job := range slices.Concat(jobs, inspections) {
		code := job.Space.Site()
		if _, known := positions[code]; !known {
			name := cmp.Or(r.Cache.Site(code), &record.State{}).Text(identity.FieldTitle)
			positions[code], sites = len(sites), append(sites, DispatchSite{
				SiteName: site.SiteName{Code: code, Name: cmp.Or(name, code)}, Jobs: []DispatchJob{}, Inspections: []DispatchJob{},
			})
		}
		group := &sites[positions[code]]
		list, total := &group.Jobs, &group.JobsTotal
		if job.Kind == maintenance.KindInspection {
			list, total = &group.Inspections, &group.InspectionsTotal
		}
		if *total++; len(*list) < maxJobsPerSite {
			*list = append(*list, dispatchJob(r, job))
		}
	}
	return sites
}

// addAbsentDays notes in each row on which of the board's days its technician is absent.
func addAbsentDays(r *site.ReadContext, rows []DispatchRow, first sla.Date, days int) {
	for i := range rows {
		id, _ := site.ParseID(rows[i].Technician.ID)
		for n, person := 0, r.Cache.Get(id); person != nil && n < days; n++ {
			if identity.AbsentUntil(person, first.Add(n).Midnight(r.Zone())) != "" {
				rows[i].AbsentDays = append(rows[i].AbsentDays, first.Add(n).String())
			}
		}
	}
}
