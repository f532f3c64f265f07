package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
)

// Contact is whoever is asked for at a job, and how to reach them.
type Contact struct {
	Person string `json:"person,omitempty" doc:"their record; left out for somebody whom nobody has added"`
	Name   string `json:"name"`
	Phone  string `json:"phone,omitempty"`
	Email  string `json:"email,omitempty"`
}

// JobView is a ticket or task that a technician goes to.
type JobView struct {
	api.LinkedView
	About   *api.LinkedView `json:"about,omitempty" doc:"the record that a task belongs to"`
	Start   *time.Time      `json:"start" doc:"when somebody is expected there"`
	Due     *time.Time      `json:"due"`
	Place   string          `json:"place" doc:"as the ticket says: a building, a room"`
	Address string          `json:"address" doc:"of the site"`
	Contact *Contact        `json:"contact"`
	Visit   *VisitView      `json:"visit" doc:"the newest visit of whoever works here"`
	Pending bool            `json:"pending" doc:"something of it waits to be shared"`
}

// VisitView is the way of one technician to a job, and the work there.
type VisitView struct {
	ID         string     `json:"id"`
	Technician *api.Ref   `json:"technician"`
	Mine       bool       `json:"mine"`
	SetOff     *time.Time `json:"setOff"`
	Arrived    *time.Time `json:"arrived"`
	Left       *time.Time `json:"left"`
	Travel     int64      `json:"travel" doc:"minutes"`
	Work       int64      `json:"work" doc:"minutes"`
	Misordered bool       `json:"misordered,omitempty" doc:"one of the times is before one that it follows"`
	Parts      []string   `json:"parts" doc:"such as 2 × Toner 26X"`
	Done       string     `json:"done" doc:"what was done"`
	Pending    bool       `json:"pending" doc:"something of it waits to be shared"`
}

// DeviceAtJob is what a job is about, with what was wrong with it last time.
type DeviceAtJob struct {
	Device     api.LinkedView  `json:"device"`
	Last       *api.LinkedView `json:"last" doc:"the newest other ticket about it"`
	At         *time.Time      `json:"at" doc:"when that was written down"`
	Resolution string          `json:"resolution" doc:"how that ended"`
	Presumed   bool            `json:"presumed,omitempty" doc:"the job names no device; its caller has this one in use"`
}

// Signature is what a customer signed.
type Signature struct {
	Item   string    `json:"item" doc:"the attached picture"`
	Signer string    `json:"signer"`
	At     time.Time `json:"at"`
	Holds  bool      `json:"holds" doc:"the visits that were signed are as they were signed"`
}

// JobVisits is all that was done at one job, by everybody who was there.
type JobVisits struct {
	Job        JobView       `json:"job"`
	Devices    []DeviceAtJob `json:"devices"`
	Visits     []VisitView   `json:"visits" doc:"in the order in which they began, those for the record's tasks among them"`
	Travel     int64         `json:"travel" doc:"minutes of all visits"`
	Work       int64         `json:"work" doc:"minutes of all visits"`
	Parts      []string      `json:"parts" doc:"of all visits, added up"`
	Statement  string        `json:"statement" doc:"what somebody signs who signs now: hand it back with the signature"`
	Signatures []Signature   `json:"signatures"`
}

// DayOfJobs are the jobs of whoever works here.
type DayOfJobs struct {
	Today  []JobView `json:"today" doc:"in the order of time and place"`
	Others []JobView `json:"others" doc:"open ones that are not for today, next due first"`
}

type dayInput struct {
	Zone string `query:"zone" doc:"where the day ends, such as Europe/Berlin; the site's zone when it is left out"`
}

func (s routes) registerVisits(router huma.API) {
	api.Handle(router, http.MethodGet, "/jobs", "list-jobs", "The open tickets and tasks of whoever works here, as a technician goes to them today", s.listJobs)
	api.Handle(
		router,
		http.MethodGet,
		"/records/{id}/visits",
		"list-visits",
		"Who was where for a record and for how long, with parts and signatures. A new visit is a record of the kind visit with the record in visit_for",
		s.listVisits,
	)
}

// othersMax bounds how many jobs are shown that are not for today.
const othersMax = 50

func (s routes) listJobs(_ context.Context, in *dayInput) (*api.Body[DayOfJobs], error) {
	v, err := s.Services("api.listJobs")
	if err != nil {
		return nil, err
	}
	zone, err := v.ZoneByName(in.Zone)
	if err != nil {
		return nil, err
	}
	return api.Respond(day(v, v.Now().In(zone)))
}

// day sorts the open jobs of whoever works here into those for the day of now and all others.
func day(v *api.Services, now time.Time) (DayOfJobs, error) {
	day := DayOfJobs{Today: []JobView{}, Others: []JobView{}}
	midnight := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	tomorrow := midnight.AddDate(0, 0, 1)
	mine := map[string][]string{trait.FieldAssignee: {v.Actor.Person.String()}, query.FacetPhase: {string(workflow.Open)}}
	for _, kind := range []string{ticket.Incident, task.Task} { // requests share the list of incidents
		for _, id := range v.Tables.For(kind).Having(mine) {
			state, err := v.Store.View(id)
			if err != nil {
				return day, err
			}
			if state == nil || state.Archived {
				continue
			}
			job, err := job(v, state)
			if err != nil {
				return day, err
			}
			if isFor(&job, midnight, tomorrow) {
				day.Today = append(day.Today, job)
			} else {
				day.Others = append(day.Others, job)
			}
		}
	}
	day.Today = inOrder(day.Today)
	day.Others = inOrder(day.Others)
	day.Others = day.Others[:min(len(day.Others), othersMax)]
	return day, nil
}

// isFor reports whether a job belongs to a day: it is planned or due by its end, or somebody is at it.
func isFor(job *JobView, midnight, tomorrow time.Time) bool {
	by := func(at *time.Time) bool { return at != nil && at.Before(tomorrow) }
	if job.Start != nil {
		return by(job.Start)
	}
	begun := job.Visit != nil && (job.Visit.Left == nil || !job.Visit.Left.Before(midnight))
	return by(job.Due) || begun
}

func inOrder(jobs []JobView) []JobView {
	known := func(at *time.Time) time.Time {
		if at == nil {
			return time.Time{}
		}
		return *at
	}
	// What the lists answer has no order of its own.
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

// job tells of a record what a technician needs to get there.
func job(v *api.Services, state *record.State) (JobView, error) {
	job := JobView{LinkedView: v.LinkedView(state.ID), Pending: state.Pending > 0}
	about := state // where place and caller stand
	if parent := state.Shown(task.FieldFor).AsRef(); parent != (record.ID{}) {
		other, err := v.Store.View(parent)
		if err != nil {
			return job, err
		}
		if other != nil {
			linked := v.LinkedView(parent)
			job.About, about = &linked, other
		}
	}
	job.Start = api.TimeOrNil(state.Shown(trait.FieldStart).AsInstant())
	if row, listed := v.Tables.Row(state.ID); listed {
		job.Due = api.TimeOrNil(row.Due)
	}
	if due := api.TimeOrNil(state.Shown(trait.FieldDueOn).AsInstant()); due != nil {
		job.Due = due
	}
	job.Place = about.Shown(ticket.FieldLocation).AsText()
	var err error
	site := about.Space.Site()
	if job.Contact, site, err = contact(v, about, site); err != nil {
		return job, err
	}
	if job.Address, err = addressOf(v, site); err != nil {
		return job, err
	}
	visits, err := visitsFor(v, state.ID)
	if err != nil {
		return job, err
	}
	for _, one := range visits {
		if one.Mine {
			newest := one
			job.Visit = &newest
		}
	}
	return job, nil
}

// contact gives whoever a record is for, and the site where they are; the site given where nobody said.
func contact(v *api.Services, about *record.State, site string) (*Contact, string, error) {
	who := about.Shown(trait.FieldCaller).AsRef()
	if who == (record.ID{}) {
		who = about.Shown(asset.FieldUser).AsRef()
	}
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
	contact := &Contact{
		Person: who.String(), Name: person.Shown(identity.FieldTitle).AsText(), Phone: person.Shown(identity.FieldPhone).AsText(),
		Email: person.Shown(identity.FieldEmail).AsText(),
	}
	return contact, cmp.Or(person.Shown(identity.FieldSite).AsText(), site), nil
}

func addressOf(v *api.Services, site string) (string, error) {
	state, err := v.SiteByCode(site)
	if state == nil {
		return "", err
	}
	return state.Shown(identity.FieldAddress).AsText(), nil
}

// reportsFor gives the visits for a record, in the order in which they began.
func reportsFor(v *api.Services, of record.ID) (reports []visit.Report, pending map[record.ID]bool, err error) {
	pending = map[record.ID]bool{}
	for _, id := range v.Tables.For(visit.Visit).Having(map[string][]string{visit.FieldFor: {of.String()}}) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, nil, err
		}
		if state == nil || state.Archived || state.Shown(visit.FieldFor).AsRef() != of {
			continue
		}
		reports = append(reports, visit.Read(state))
		pending[id] = state.Pending > 0
	}
	visit.Sort(reports)
	return reports, pending, nil
}

func visitsFor(v *api.Services, of record.ID) ([]VisitView, error) {
	reports, pending, err := reportsFor(v, of)
	return visits(v, reports, pending), err
}

func visits(v *api.Services, reports []visit.Report, pending map[record.ID]bool) []VisitView {
	views := make([]VisitView, 0, len(reports))
	for _, r := range reports {
		views = append(views, VisitView{
			ID: r.ID.String(), Technician: v.Ref(r.Technician), Mine: r.Technician == v.Actor.Person,
			SetOff: api.TimeOrNil(r.SetOff), Arrived: api.TimeOrNil(r.Arrived), Left: api.TimeOrNil(r.Left), Travel: r.Travel(), Work: r.Work(), Misordered: r.Misordered(),
			Parts: append([]string{}, r.Parts...), Done: r.Done, Pending: pending[r.ID],
		})
	}
	return views
}

func (s routes) listVisits(ctx context.Context, in *api.ByID) (*api.Body[JobVisits], error) {
	v, state, err := s.LoadRecord(ctx, "api.listVisits", in.ID)
	if err != nil {
		return nil, err
	}
	return api.Respond(jobVisits(v, state))
}

// allReports gives the visits for a record, for the tickets merged into it, and for the tasks of all of them.
func allReports(v *api.Services, state *record.State) ([]visit.Report, map[record.ID]bool, error) {
	reports, pending, err := reportsFor(v, state.ID)
	if err != nil {
		return nil, nil, err
	}
	tasks, err := v.Desk.TasksWithMerged(state.ID)
	if err != nil {
		return nil, nil, err
	}
	merged, err := ticketservice.MergedFrom(v.Desk, state)
	if err != nil {
		return nil, nil, err
	}
	for _, one := range slices.Concat(merged, tasks) {
		more, waiting, err := reportsFor(v, one.ID)
		if err != nil {
			return nil, nil, err
		}
		reports = append(reports, more...)
		for id, is := range waiting {
			pending[id] = is
		}
	}
	visit.Sort(reports)
	return reports, pending, nil
}

func jobVisits(v *api.Services, state *record.State) (JobVisits, error) {
	view := JobVisits{Parts: []string{}, Signatures: []Signature{}}
	var err error
	if view.Job, err = job(v, state); err != nil {
		return view, err
	}
	if view.Devices, err = devicesAt(v, state); err != nil {
		return view, err
	}
	reports, pending, err := allReports(v, state)
	if err != nil {
		return view, err
	}
	view.Visits = visits(v, reports, pending)
	for _, one := range view.Visits {
		view.Travel, view.Work = view.Travel+one.Travel, view.Work+one.Work
	}
	for _, part := range visit.Together(reports) {
		view.Parts = append(view.Parts, part.String())
	}
	view.Statement = visit.Statement(reports, func(r visit.Report) string { return technician(v, r) })
	for _, f := range attachment.Of(state) {
		if f.Signer != "" && !signedElsewhere(state, f.Origin) {
			view.Signatures = append(view.Signatures, Signature{
				Item: f.ID.String(), Signer: f.Signer, At: api.OriginTime(f.Origin), Holds: visit.Holds(f.Signed, reports),
			})
		}
	}
	return view, nil
}

// signedElsewhere tells a signature that came along with a moved ticket: it is among its files, and the visits that it stands under are at the former site.
func signedElsewhere(state *record.State, signed record.Origin) bool {
	from, _ := sitemove.MovedFrom(state)
	return from != (record.ID{}) && signed.On != 0
}

func technician(v *api.Services, r visit.Report) string {
	if who := v.Ref(r.Technician); who != nil {
		return who.Title
	}
	return ""
}

// devicesMax bounds how many devices of a caller are shown where the job names none.
const devicesMax = 3

// devicesAt gives what a job is about: the assets that it is linked with, or its record where it is a task; otherwise what its caller has in use.
func devicesAt(v *api.Services, state *record.State) ([]DeviceAtJob, error) {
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
	if caller := about.Shown(trait.FieldCaller).AsRef(); presumed && caller != (record.ID{}) {
		found = v.Tables.For(asset.Asset).Having(map[string][]string{asset.FieldUser: {caller.String()}, query.FacetPhase: {string(workflow.Open)}})
		slices.SortFunc(found, func(a, b record.ID) int { return slices.Compare(a[:], b[:]) })
		found = found[:min(len(found), devicesMax)]
	}
	for _, id := range found {
		device, err := lastAbout(v, id, state.ID, about.ID)
		if err != nil {
			return devices, err
		}
		device.Presumed = presumed
		devices = append(devices, device)
	}
	return devices, nil
}

// lastAbout gives a device with the newest ticket about it that is none of those given.
func lastAbout(v *api.Services, id record.ID, but ...record.ID) (DeviceAtJob, error) {
	device := DeviceAtJob{Device: v.LinkedView(id)}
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
		if listed && ticket.Is(row.Kind) && !slices.Contains(but, link.To) && row.Created > newest.Created {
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
	linked := v.LinkedView(newest.ID)
	device.Last, device.At, device.Resolution = &linked, api.TimeOrNil(newest.Created), last.Shown(trait.FieldResolutionText).AsText()
	return device, nil
}
