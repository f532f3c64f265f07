package readiness

import (
	"slices"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

const (
	// silentAfter is the age from which a report no longer says anything about the present.
	silentAfter = 2 * reportInterval
	// answerTime is how long a device may take to answer a check, which includes its probes.
	answerTime = 15 * time.Second
)

// assessment compares the reports with one plan.
type assessment struct {
	OutageReadiness
	r       *site.ReadContext
	content *content
	commit  uint64 // of the organisation's space on this device
	// undecided holds the keys of gaps that cannot be judged while a device is silent. They keep their age.
	undecided []string
}

// observed is a responder's device or an emergency sender, with its latest report, which is zero if there is none to go by.
type observed struct {
	report
	id        record.ID
	name      string
	label     string // its name with that of its owner, because many computers have names that say nothing
	isSilent  bool
	isAwaited bool // it still has time to answer a check
}

// isCurrent reports whether the report describes the present.
func (o *observed) isCurrent() bool { return !o.At.IsZero() && !o.isSilent }

// assess returns the readiness of a plan.
func (m *Monitor) assess(r *site.ReadContext, c *content, reports map[record.ID]*signedReport, check check) *assessment {
	a := &assessment{r: r, content: c, commit: m.replica.Store.Frontier(record.Organisation).Commit, OutageReadiness: OutageReadiness{
		Plan: *r.Ref(c.plan.ID), State: "ready", Gaps: []ReadinessGap{}, Responders: []ResponderDevice{}, Channels: []ChannelReadiness{},
	}}
	byPerson := site.Memo(r, func() map[record.ID][]*record.State { return devicesByPerson(r.Cache, reports) })
	var devices []*observed
	for _, device := range c.devices(byPerson) {
		devices = append(devices, observe(r, device, reports[device.ID], check))
	}
	for _, device := range devices {
		a.assessDevice(device, devices)
		a.Gaps = append(a.Gaps, a.contactGaps(device, devices)...)
	}
	a.assessPeople(byPerson)
	senders := a.assessChannels(reports, check, devices)
	m.dateGaps(a.Gaps, r.AsOf)
	if len(a.Gaps) > 0 {
		a.State = "not_ready"
	}
	if slices.ContainsFunc(append(senders, devices...), func(device *observed) bool { return device.isAwaited }) {
		a.State = "checking"
	}
	return a
}

func observe(r *site.ReadContext, device *record.State, latest *signedReport, check check) *observed {
	o := &observed{id: device.ID, name: device.Text(identity.FieldTitle)}
	if o.label = o.name; device.Ref(identity.FieldPerson) != (record.ID{}) {
		o.label += " (" + r.Desk.NameOf(device.Ref(identity.FieldPerson)) + ")"
	}
	isChecking := r.AsOf.Sub(check.at).Abs() < answerTime
	if latest == nil {
		o.isAwaited = isChecking
		return o
	}
	o.report, o.isAwaited = latest.content, isChecking && check.isUnanswered(latest)
	o.isSilent = r.AsOf.Sub(o.At).Abs() >= silentAfter || !isChecking && check.isUnanswered(latest)
	return o
}

// newRow returns the row of those among some people who are responders, with nothing known.
func (a *assessment) newRow(people ...record.ID) ResponderDevice {
	row := ResponderDevice{
		People: []site.Ref{}, Duties: []string{}, Reaches: []DirectContact{},
		Plan: stateUnknown, Runbooks: stateUnknown, Files: stateUnknown, Contacts: stateUnknown,
	}
	for _, person := range people {
		if duties := a.content.Duties[person]; duties != nil {
			row.People, row.Duties = append(row.People, *a.r.Ref(person)), append(row.Duties, duties...)
		}
	}
	slices.Sort(row.Duties)
	row.Duties = slices.Compact(row.Duties)
	return row
}

// assessDevice adds a device's row, and the gaps in what it holds.
func (a *assessment) assessDevice(device *observed, all []*observed) {
	row := a.newRow(identity.PeopleOf(a.r.Cache.Get(device.id))...)
	row.Device, row.ReportedAt = &site.NamedID{ID: record.DeviceID(device.id).String(), Name: device.name}, device.At
	for _, other := range all {
		row.Reaches = append(row.Reaches, a.contactBetween(device, other))
	}
	if !device.At.IsZero() {
		if a.Oldest.IsZero() || device.At.Before(a.Oldest) {
			a.Oldest = device.At
		}
		a.assessHolding(device, &row)
	}
	a.Gaps, a.Responders = append(a.Gaps, a.reportGaps(device)...), append(a.Responders, row)
}

// reportGaps returns the gap of a device whose present state is unknown, or none.
func (a *assessment) reportGaps(device *observed) []ReadinessGap {
	switch {
	case device.At.IsZero():
		return []ReadinessGap{noReportGap(device)}
	case device.isSilent:
		return []ReadinessGap{silentGap(device)}
	}
	return nil
}

// assessHolding compares what a device has reported with this device's copy of the plan.
func (a *assessment) assessHolding(device *observed, row *ResponderDevice) {
	held, wanted := device.Plans[a.content.plan.ID], a.content.digests
	// If the other copy may be the newer one, nothing can be said about it.
	mayBeNewer := device.Commit > a.commit || held.IsTentative && device.Commit == a.commit
	compare := func(held, wanted uint32) string {
		switch {
		case held != wanted && mayBeNewer:
			return stateUnknown
		case held != wanted:
			return stateFailed
		case wanted == 0:
			return stateUnused
		case device.isSilent:
			return stateLastKnown
		}
		return statePassed
	}
	row.Plan, row.Runbooks = compare(held.Plan, wanted.Plan), compare(held.Runbooks, wanted.Runbooks)
	row.Files, row.Contacts = compare(held.Files, wanted.Files), compare(held.Contacts, wanted.Contacts)
	if held.digests != wanted && mayBeNewer {
		a.add(differentGap(device))
	} else if held.digests != wanted {
		a.add(outdatedGap(device, row, a.content.isTentative))
	}
	if held.MissingFiles > 0 {
		row.Files = stateFailed
		a.add(missingFilesGap(device, held.MissingFiles))
	}
}

// contactBetween returns the result of one device's latest probe of another.
func (a *assessment) contactBetween(from, to *observed) DirectContact {
	probe := from.Contacts[to.id]
	view := DirectContact{State: statePassed, ReachedAt: probe.ReachedAt}
	switch {
	case from.id == to.id:
		view.State = stateUnused
	case probe.Result == "":
		view.State = stateUnknown
	case probe.Result != cluster.Reached:
		view.State = stateFailed
	case from.isSilent || a.r.AsOf.Sub(probe.ReachedAt) >= silentAfter:
		view.State = stateLastKnown
	}
	return view
}

// contactGaps returns a gap for each reason for which running devices have not reached a running device. A failure that involves a
// silent device says nothing about the network.
func (a *assessment) contactGaps(to *observed, all []*observed) (gaps []ReadinessGap) {
	var results []cluster.ProbeResult
	sources, address := map[cluster.ProbeResult][]string{}, ""
	for _, from := range all {
		state, probe := a.contactBetween(from, to).State, from.Contacts[to.id]
		switch {
		case state == statePassed || state == stateUnused:
			continue
		case !from.isCurrent() || !to.isCurrent() || from.isAwaited || to.isAwaited:
			if state == stateFailed {
				a.undecided = append(a.undecided, contactGap(to, probe.Result, nil, "").key)
			}
			continue
		case state != stateFailed:
			probe.Result = ""
		case probe.Result == cluster.Unreachable:
			address = probe.Address
		}
		if sources[probe.Result] == nil {
			results = append(results, probe.Result)
		}
		sources[probe.Result] = append(sources[probe.Result], from.label)
	}
	for _, result := range results {
		gaps = append(gaps, contactGap(to, result, sources[result], address))
	}
	return gaps
}

// assessPeople adds the gaps of the plan itself, and the rows of responders without a device.
func (a *assessment) assessPeople(devices map[record.ID][]*record.State) {
	for _, person := range a.content.People {
		if len(devices[person]) == 0 {
			a.Responders = append(a.Responders, a.newRow(person))
			a.add(noDeviceGap(a.r.Ref(person)))
		}
	}
	for _, role := range a.content.Vacant {
		a.add(vacantRoleGap(a.r.Ref(role.ID)))
	}
	if len(a.content.People)+len(a.content.Vacant) == 0 {
		a.add(noRespondersGap(&a.Plan))
	}
	if len(a.content.missingRunbooks) > 0 {
		a.add(missingRunbooksGap(&a.Plan, a.content.missingRunbooks))
	}
}

func (a *assessment) add(gap ReadinessGap) { a.Gaps = append(a.Gaps, gap) }
