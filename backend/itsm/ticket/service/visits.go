package service

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// Contact is a contact person with their phone number and email address.
type Contact struct {
	Person string `json:"person,omitempty" doc:"the id of their record; absent if they have none"`
	Name   string `json:"name"`
	Phone  string `json:"phone,omitempty"`
	Email  string `json:"email,omitempty"`
}

// JobView is a ticket or task that needs a site visit.
type JobView struct {
	site.RecordSummary
	About   *site.RecordSummary `json:"about,omitempty" doc:"the record that a task belongs to"`
	Start   *time.Time          `json:"start" doc:"the planned arrival"`
	Due     *time.Time          `json:"due"`
	Place   string              `json:"place" doc:"the ticket's location, such as a building or a room"`
	Address string              `json:"address" doc:"the site's address"`
	Contact *Contact            `json:"contact"`
	Visit   *VisitView          `json:"visit" doc:"the user's newest visit"`
	Pending bool                `json:"pending" doc:"it has edits that are not synced yet"`
}

// VisitView is one technician's travel to a job and work there.
type VisitView struct {
	ID         string     `json:"id"`
	Technician *site.Ref  `json:"technician"`
	Mine       bool       `json:"mine"`
	SetOff     *time.Time `json:"setOff"`
	Arrived    *time.Time `json:"arrived"`
	Left       *time.Time `json:"left"`
	Travel     int64      `json:"travel" doc:"minutes"`
	Work       int64      `json:"work" doc:"minutes"`
	Misordered bool       `json:"misordered,omitempty" doc:"the times are out of order"`
	Parts      []string   `json:"parts" doc:"such as 2 × Toner 26X"`
	Done       string     `json:"done" doc:"what was done"`
	Pending    bool       `json:"pending" doc:"it has edits that are not synced yet"`
}

// DeviceAtJob is an asset that a job concerns, with its previous ticket.
type DeviceAtJob struct {
	Device     site.RecordSummary  `json:"device"`
	Last       *site.RecordSummary `json:"last" doc:"the most recent other ticket about the asset"`
	At         *time.Time          `json:"at" doc:"when that ticket was created"`
	Resolution string              `json:"resolution" doc:"that ticket's resolution"`
	Presumed   bool                `json:"presumed,omitempty" doc:"the job names no asset, but its requester uses this one"`
}

// Signature is a customer's signature on the visits of a job.
type Signature struct {
	Item   string    `json:"item" doc:"the attached picture"`
	Signer string    `json:"signer"`
	At     time.Time `json:"at"`
	Valid  bool      `json:"holds" doc:"the signed visits are unchanged since the signature"`
}

// JobVisits combines all visits for one job.
type JobVisits struct {
	Job        JobView       `json:"job"`
	Devices    []DeviceAtJob `json:"devices"`
	Visits     []VisitView   `json:"visits" doc:"sorted by start time, including the visits for the record's tasks"`
	Travel     int64         `json:"travel" doc:"minutes of all visits"`
	Work       int64         `json:"work" doc:"minutes of all visits"`
	Entries    []TimeEntry   `json:"entries" doc:"the time that was logged as a duration, oldest first"`
	Total      int64         `json:"total" doc:"minutes of travel, work and time entries"`
	Parts      []string      `json:"parts" doc:"the parts of all visits, added up"`
	Statement  string        `json:"statement" doc:"the statement to sign; send it back with the signature"`
	Signatures []Signature   `json:"signatures"`
}

// DayOfJobs lists the user's jobs.
type DayOfJobs struct {
	Today  []JobView `json:"today" doc:"sorted by time and location"`
	Others []JobView `json:"others" doc:"open tickets and tasks that are not planned for today, earliest due date first"`
}

// maxOtherJobs limits the jobs shown that are not for today.
const maxOtherJobs = 50

// JobsForDay splits the open tickets and tasks that are assigned to the actor into the jobs for the day of now and up to maxOtherJobs
// others, each list in route order.
func JobsForDay(v *site.Services, now time.Time) (DayOfJobs, error) {
	day := DayOfJobs{Today: []JobView{}, Others: []JobView{}}
	midnight := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	tomorrow := midnight.AddDate(0, 0, 1)
	mine := inPhases(workflow.Open, workflow.Paused)
	mine[trait.FieldAssignee] = []string{v.Actor.Person.String()}
	for _, kind := range jobKinds {
		for _, id := range v.Tables.For(kind).Matching(mine) {
			state, err := v.Store.View(id)
			if err != nil {
				return day, err
			}
			if state == nil || state.Archived || isWaitingWithoutVisit(v, state, midnight) {
				continue
			}
			job, err := jobView(v, state)
			if err != nil {
				return day, err
			}
			if isJobForDay(&job, midnight, tomorrow) {
				day.Today = append(day.Today, job)
			} else {
				day.Others = append(day.Others, job)
			}
		}
	}
	day.Today = InRouteOrder(day.Today)
	day.Others = InRouteOrder(day.Others)
	day.Others = day.Others[:min(len(day.Others), maxOtherJobs)]
	return day, nil
}

// isWaitingWithoutVisit reports whether a job is on hold and has no visit planned from today on. Tickets often wait for their visit.
func isWaitingWithoutVisit(v *site.Services, state *record.State, today time.Time) bool {
	slot := visit.NewSlot(state.Time(ticket.FieldVisitStart), state.Time(ticket.FieldVisitEnd))
	return v.Desk.PhaseOf(state) == string(workflow.Paused) && slot.NeedsPlanning(today)
}

// isJobForDay reports whether a job belongs to a day. A job with a planned start does if that is before the day's end. Any other job does
// if it is due by then, or if the user's visit is under way or ended that day.
func isJobForDay(job *JobView, midnight, tomorrow time.Time) bool {
	by := func(at *time.Time) bool { return at != nil && at.Before(tomorrow) }
	if job.Start != nil {
		return by(job.Start)
	}
	begun := job.Visit != nil && (job.Visit.Left == nil || !job.Visit.Left.Before(midnight))
	return by(job.Due) || begun
}

// InRouteOrder returns jobs in the order in which visit.Route would visit them, by time and place. It also sorts its argument by id.
func InRouteOrder(jobs []JobView) []JobView {
	known := func(at *time.Time) time.Time {
		if at == nil {
			return time.Time{}
		}
		return *at
	}
	// Table look-ups have no defined order.
	slices.SortFunc(jobs, func(a, b JobView) int { return cmp.Compare(a.ID, b.ID) })
	stops := make([]visit.Stop, len(jobs))
	for i, job := range jobs {
		stops[i] = visit.Stop{Start: known(job.Start), Due: known(job.Due), Place: cmp.Or(job.Place, job.Address)}
	}
	ordered := make([]JobView, 0, len(jobs))
	for _, i := range visit.Route(stops) {
		ordered = append(ordered, jobs[i])
	}
	return ordered
}

// jobView returns a job's start, due time, location, contact, site address and the current user's latest visit. For a task, the location
// and contact come from its parent record. An explicit due date takes precedence over the computed one.
func jobView(v *site.Services, state *record.State) (JobView, error) {
	job := JobView{RecordSummary: v.RecordSummary(state.ID), Pending: state.Pending > 0}
	about := state // the record that holds location and requester
	if parent := state.Shown(task.FieldFor).AsRef(); parent != (record.ID{}) {
		other, err := v.Store.View(parent)
		if err != nil {
			return job, err
		}
		if other != nil {
			linked := v.RecordSummary(parent)
			job.About, about = &linked, other
		}
	}
	start, _ := ticket.SlotFields(state.Kind)
	job.Start = site.TimeOrNil(state.Shown(start).AsInstant())
	if row, listed := v.Tables.Row(state.ID); listed {
		job.Due = site.TimeOrNil(row.Due)
	}
	if due := site.TimeOrNil(state.Shown(trait.FieldDueOn).AsInstant()); due != nil {
		job.Due = due
	}
	job.Place = about.Shown(ticket.FieldLocation).AsText()
	var err error
	site := about.Space.Site()
	if job.Contact, site, err = jobContact(v, about, site); err != nil {
		return job, err
	}
	if job.Address, err = siteAddress(v, site); err != nil {
		return job, err
	}
	visits, err := loadVisitViews(v, state.ID)
	if err != nil {
		return job, err
	}
	for _, view := range visits {
		if view.Mine {
			newest := view
			job.Visit = &newest
		}
	}
	return job, nil
}

// jobContact returns the contact details of a ticket's requester or an asset's user, or nil if there is none. The string is the code of
// that person's site, or else the given site.
func jobContact(v *site.Services, about *record.State, site string) (*Contact, string, error) {
	who := cmp.Or(about.Ref(trait.FieldCaller), about.Ref(asset.FieldUser))
	person, err := v.Store.View(who)
	if err != nil {
		return nil, site, err
	}
	if who == (record.ID{}) || person == nil {
		if name := about.Shown(trait.FieldCallerName).AsText(); name != "" {
			return &Contact{Name: name}, site, nil
		}
		return nil, site, nil
	}
	named := person.Text(identity.FieldSite) // a directory may give the name instead of the code
	return new(ContactOf(person)), cmp.Or(v.Desk.Records().SiteNamed(named), named, site), nil
}

// ContactOf returns how a person is reached.
func ContactOf(person *record.State) Contact {
	return Contact{
		Person: person.ID.String(), Name: person.Text(identity.FieldTitle), Phone: identity.WorkPhone(person),
		Email: person.Text(identity.FieldEmail),
	}
}

// siteAddress returns the address of the site with a code, or "" if there is no such site.
func siteAddress(v *site.Services, site string) (string, error) {
	state, err := v.SiteByCode(site)
	if state == nil {
		return "", err
	}
	return markdown.PlainText(state.Shown(identity.FieldAddress).AsText()), nil
}

// loadVisits returns a record's unarchived visits in order of their start, and which of them have tentative edits.
func loadVisits(v *site.Services, of record.ID) (reports []visit.Report, pending map[record.ID]bool, err error) {
	pending = map[record.ID]bool{}
	for _, id := range v.Tables.For(visit.Visit).Matching(map[string][]string{visit.FieldFor: {of.String()}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, nil, err
		}
		if state == nil || state.Archived || state.Shown(visit.FieldFor).AsRef() != of || visit.IsStockIssue(state) {
			continue
		}
		reports = append(reports, visit.Read(state))
		pending[id] = state.Pending > 0
	}
	visit.Sort(reports)
	return reports, pending, nil
}

// loadVisitViews returns the technicians' field service visits for a ticket or task, in their API form.
func loadVisitViews(v *site.Services, of record.ID) ([]VisitView, error) {
	reports, pending, err := loadVisits(v, of)
	onSite, _ := splitTimeEntries(reports)
	return visitViews(v, onSite, pending), err
}

// visitViews converts visit reports to their views. pending marks the visits that have tentative edits.
func visitViews(v *site.Services, reports []visit.Report, pending map[record.ID]bool) []VisitView {
	views := make([]VisitView, 0, len(reports))
	for _, r := range reports {
		views = append(views, VisitView{
			ID: r.ID.String(), Technician: v.Ref(r.Technician), Mine: r.Technician == v.Actor.Person,
			SetOff: site.TimeOrNil(r.SetOff), Arrived: site.TimeOrNil(r.Arrived), Left: site.TimeOrNil(r.Left), Travel: r.TravelMinutes(),
			Work: r.WorkMinutes(), Misordered: r.IsOutOfOrder(), Parts: append([]string{}, r.Parts...), Done: r.Done,
			Pending: pending[r.ID],
		})
	}
	return views
}

// loadAllVisits returns the visits of a record, of the tickets merged into it, and of all their tasks, in order of their start. The map
// says which of the visits have tentative edits.
func loadAllVisits(v *site.Services, state *record.State) ([]visit.Report, map[record.ID]bool, error) {
	reports, pending, err := loadVisits(v, state.ID)
	if err != nil {
		return nil, nil, err
	}
	tasks, err := v.Desk.TasksWithMerged(state.ID)
	if err != nil {
		return nil, nil, err
	}
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return nil, nil, err
	}
	for _, related := range slices.Concat(merged, tasks) {
		more, waiting, err := loadVisits(v, related.ID)
		if err != nil {
			return nil, nil, err
		}
		reports = append(reports, more...)
		maps.Copy(pending, waiting)
	}
	visit.Sort(reports)
	return reports, pending, nil
}

// BuildJobVisits returns a job with its assets and all its visits, their total times and parts, the statement to sign, and the signatures
// with their validity. Signatures that were given before the ticket moved to this site are left out.
func BuildJobVisits(v *site.Services, state *record.State) (JobVisits, error) {
	view := JobVisits{Entries: []TimeEntry{}, Parts: []string{}, Signatures: []Signature{}}
	var err error
	if view.Job, err = jobView(v, state); err != nil {
		return view, err
	}
	if view.Devices, err = jobDevices(v, state); err != nil {
		return view, err
	}
	all, pending, err := loadAllVisits(v, state)
	if err != nil {
		return view, err
	}
	reports, entries := splitTimeEntries(all) // customers sign only for the work on site
	for _, entry := range entries {
		view.Entries = append(view.Entries, timeEntryView(v, entry, pending[entry.ID]))
	}
	view.Total = visit.TotalMinutes(all)
	view.Visits = visitViews(v, reports, pending)
	for _, entry := range view.Visits {
		view.Travel, view.Work = view.Travel+entry.Travel, view.Work+entry.Work
	}
	parts := visit.SumParts(all)
	slices.SortFunc(parts, func(a, b visit.Part) int { return v.CompareNames(a.Name, b.Name) })
	for _, part := range parts {
		view.Parts = append(view.Parts, part.String())
	}
	view.Statement = visit.Statement(reports, func(r visit.Report) string { return v.Ref(r.Technician).TitleOrEmpty() })
	for _, f := range attachment.Of(state) {
		if f.Signer != "" && !isSignedAtFormerSite(state, f.Origin) {
			view.Signatures = append(view.Signatures, Signature{
				Item: f.ID.String(), Signer: f.Signer, At: f.Origin.When().Time(), Valid: visit.StatementMatches(f.Signed, reports),
			})
		}
	}
	return view, nil
}

// isSignedAtFormerSite reports whether a signature came with a moved ticket. The visits that it confirms stay at the former site.
func isSignedAtFormerSite(state *record.State, signed record.Origin) bool {
	from, _ := sitemove.MovedFrom(state)
	return from != (record.ID{}) && signed.On != 0
}

// maxPresumedDevices limits the requester's assets shown if the job names none.
const maxPresumedDevices = 3

// jobDevices returns the assets linked to a job or, if there are none, to its parent, each with its last ticket; a parent that is an asset
// counts itself. Failing that, it returns up to maxPresumedDevices of the requester's assets in use, marked as presumed.
func jobDevices(v *site.Services, state *record.State) ([]DeviceAtJob, error) {
	devices := []DeviceAtJob{}
	parent, err := v.Store.View(state.Shown(task.FieldFor).AsRef())
	if err != nil {
		return devices, err
	}
	var found []record.ID
	about := state
	for _, from := range []*record.State{state, parent} {
		if from == nil || len(found) > 0 {
			continue
		}
		about = from
		if from.Kind == asset.Asset {
			found = append(found, from.ID)
			continue
		}
		links, err := v.Desk.Links(from)
		if err != nil {
			return devices, err
		}
		for _, link := range links {
			if row, listed := v.Tables.Row(link.To); listed && row.Kind == asset.Asset {
				found = append(found, link.To)
			}
		}
	}
	presumed := len(found) == 0
	if requester := about.Shown(trait.FieldCaller).AsRef(); presumed && requester != (record.ID{}) {
		found = v.Tables.For(asset.Asset).Matching(map[string][]string{
			asset.FieldUser: {requester.String()}, query.FacetPhase: {string(workflow.Open)},
		})
		slices.SortFunc(found, func(a, b record.ID) int { return slices.Compare(a[:], b[:]) })
		found = found[:min(len(found), maxPresumedDevices)]
	}
	for _, id := range found {
		device, err := deviceWithLastTicket(v, id, state.ID, about.ID)
		if err != nil {
			return devices, err
		}
		device.Presumed = presumed
		devices = append(devices, device)
	}
	return devices, nil
}

// deviceWithLastTicket returns an asset with its newest linked ticket, ignoring the excluded ones.
func deviceWithLastTicket(v *site.Services, id record.ID, excluded ...record.ID) (DeviceAtJob, error) {
	device := DeviceAtJob{Device: v.RecordSummary(id)}
	state, err := v.Store.View(id)
	if err != nil || state == nil {
		return device, err
	}
	links, err := v.Desk.Links(state)
	if err != nil {
		return device, err
	}
	var newest query.Row
	for _, link := range links {
		row, listed := v.Tables.Row(link.To)
		if listed && ticket.IsTicket(row.Kind) && !slices.Contains(excluded, link.To) && row.Created > newest.Created {
			newest = row
		}
	}
	if newest.Created == 0 {
		return device, nil
	}
	last, err := v.Store.View(newest.ID)
	if err != nil || last == nil {
		return device, err
	}
	linked := v.RecordSummary(newest.ID)
	device.Last, device.At, device.Resolution = &linked, site.TimeOrNil(newest.Created), last.Shown(trait.FieldResolutionText).AsText()
	return device, nil
}
