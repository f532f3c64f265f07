package plan

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// StepStatus is the status of a step in an event.
type StepStatus string

// Step statuses.
const (
	Waiting  StepStatus = "waiting" // its prerequisites are not finished
	Ready    StepStatus = "ready"
	UnderWay StepStatus = "begun"
	Finished StepStatus = "done"
	LeftOut  StepStatus = "left_out" // it was skipped, or a decision ruled it out
)

// Progress is a step with its times: the actual ones where known, otherwise the expected ones.
type Progress struct {
	*Step
	Status            StepStatus
	Ready, Begin, End time.Time
	// Delay is the delay that the step itself caused: its end minus its ready time and planned duration. It is zero while the step
	// waits for others.
	Delay time.Duration
	// Slack is how much later the step may end without delaying the event. It is zero on the critical path.
	Slack        time.Duration
	Person       record.ID   // the responsible person
	ToDeputy     bool        // the role's holder did not start it in time
	By           []record.ID // everybody who began or finished it
	GivenAnswers []string    // the answers to a decision; several if people decided offline
	BlockedBy    *Progress   // the step that keeps the responsible person busy

	predecessors, successors []*Progress
	scheduled, complete      bool
	isRuledOut               bool      // by an answer, and not merely because its decision was skipped
	personFreeAt             time.Time // when the responsible person becomes free
}

// Forecast is the actual and expected schedule of an event at one point in time.
type Forecast struct {
	Steps      []Progress
	Start      time.Time
	End        time.Time               // when the last step ends
	RestoredAt map[record.ID]time.Time // when each service is restored

	workStart time.Time // no step is ready before it
}

// Minutes rounds a duration to the nearest minute.
func Minutes(d time.Duration) int { return int(d.Round(time.Minute) / time.Minute) }

// RecoveryMinutes returns the time from the start until the last service is restored or, without services, until the last step ends.
func (f *Forecast) RecoveryMinutes() int {
	if len(f.RestoredAt) == 0 {
		return Minutes(f.End.Sub(f.Start))
	}
	last := f.Start
	for _, restoredAt := range f.RestoredAt {
		last = clock.Later(last, restoredAt)
	}
	return Minutes(last.Sub(f.Start))
}

// IsOpen reports whether a step still has to be done: it is neither finished nor left out of this event.
func (p *Progress) IsOpen() bool { return p.Status != Finished && p.Status != LeftOut }

// IdlePeople returns, in no particular order, the holders and deputies of the roles who have no ready or running step.
func (f *Forecast) IdlePeople(roles map[record.ID]Role) []record.ID {
	free := map[record.ID]bool{}
	for _, role := range roles {
		free[role.Holder], free[role.Deputy] = true, true
	}
	delete(free, record.ID{})
	for i := range f.Steps {
		if p := &f.Steps[i]; p.Status == Ready || p.Status == UnderWay {
			maps.DeleteFunc(free, func(person record.ID, _ bool) bool { return person == p.Person || slices.Contains(p.By, person) })
		}
	}
	return slices.Collect(maps.Keys(free))
}

// Forecast computes when each step ends. A person does one step at a time, the step that can start first goes first, and an open
// decision counts with its longest branch.
func (e *Event) Forecast(roles map[record.ID]Role, now time.Time) *Forecast {
	f := &Forecast{Steps: make([]Progress, len(e.Steps)), Start: e.Start, End: e.Start, RestoredAt: map[record.ID]time.Time{}}
	entries, byKey := e.ProgressEntries(), map[string]*Progress{}
	f.workStart = e.workStart(entries)
	for i := range e.Steps {
		p := &f.Steps[i]
		p.Step = &e.Steps[i]
		p.linkPrerequisites(byKey)
		p.applyTimeline(entries[p.Key], now)
		p.deriveStatus(byKey, f.workStart)
		role := roles[p.Role]
		p.ToDeputy = p.Status == Ready && role.Deputy != record.ID{} && now.Sub(clock.Later(p.Ready, e.Declared)) >= e.AcknowledgeTimeout
		if p.ToDeputy {
			p.Person = role.Deputy
		}
		p.Person = cmp.Or(p.Person, role.Holder, role.Deputy)
		byKey[p.Key] = p
	}
	order := f.schedule(now)
	if !e.Ended.IsZero() {
		f.clampTo(e.Ended)
	}
	for _, p := range slices.Backward(order) {
		p.Slack = f.End.Sub(p.End)
		for _, next := range p.successors {
			p.Slack = min(p.Slack, max(next.Begin.Sub(p.End), 0)+next.Slack)
		}
	}
	return f
}

// workStart returns when the first steps of an activated continuity plan became ready: at the activation, or at the earliest of the steps'
// timeline entries if that is earlier, but not before the outage began. The time until then counts towards the RTO, but is no step's delay.
func (e *Event) workStart(entries map[string][]TimelineEntry) time.Time {
	start := e.Declared
	for _, ofStep := range entries {
		if first := ofStep[0].At; first.Before(start) {
			start = first
		}
	}
	return clock.Later(e.Start, start)
}

// clampTo caps the forecast at the time when the event was declared over, even if some steps were never marked as done.
func (f *Forecast) clampTo(ended time.Time) {
	cut := func(at time.Time) time.Time {
		if at.After(ended) {
			return ended
		}
		return at
	}
	f.End = cut(f.End)
	for service, restoredAt := range f.RestoredAt {
		f.RestoredAt[service] = cut(restoredAt)
	}
	for i := range f.Steps {
		if p := &f.Steps[i]; p.IsOpen() {
			p.Begin, p.End = cut(p.Begin), cut(p.End)
		}
	}
}

// linkPrerequisites connects a step with its predecessors among the earlier steps.
func (p *Progress) linkPrerequisites(earlier map[string]*Progress) {
	for _, key := range p.After {
		if before := earlier[key]; before != nil && !slices.Contains(p.predecessors, before) {
			p.predecessors = append(p.predecessors, before)
			before.successors = append(before.successors, p)
		}
	}
}

// applyTimeline sets a step's status, times, participants and given answers from its timeline entries, which come oldest first. Done takes
// precedence over skipped, and skipped over begun. A step that is under way is expected to end after its planned duration, but not before
// now.
func (p *Progress) applyTimeline(entries []TimelineEntry, now time.Time) {
	first := map[string]time.Time{}
	for _, entry := range entries {
		if _, seen := first[entry.Action]; !seen {
			first[entry.Action] = entry.At
		}
		if entry.Action != Skipped && !slices.Contains(p.By, entry.By) {
			p.By = append(p.By, entry.By)
			p.Person = p.By[0]
		}
		if entry.Answer != "" && !slices.Contains(p.GivenAnswers, entry.Answer) {
			p.GivenAnswers = append(p.GivenAnswers, entry.Answer)
		}
	}
	switch {
	case !first[Done].IsZero():
		p.Status, p.Begin, p.End = Finished, first[Begun], first[Done]
	case !first[Skipped].IsZero():
		p.Status, p.End = LeftOut, first[Skipped]
	case !first[Begun].IsZero():
		p.Status, p.Begin, p.End = UnderWay, first[Begun], clock.Later(first[Begun].Add(p.plannedDuration()), now)
	}
}

// deriveStatus sets the status of a step that has none from the timeline: left out if a decision ruled it out, ready if its
// predecessors are complete, and otherwise waiting. It also sets when the step is ready. The successors of a step that is left out
// still wait for its predecessors.
func (p *Progress) deriveStatus(earlier map[string]*Progress, start time.Time) {
	free := !slices.ContainsFunc(p.predecessors, func(before *Progress) bool { return !before.complete })
	ruledOut := slices.ContainsFunc(p.OnlyIf, func(c Condition) bool {
		decision := earlier[c.Decision]
		return decision != nil && !decision.IsOpen() && !slices.Contains(decision.GivenAnswers, c.Answer)
	})
	p.isRuledOut = ruledOut && slices.ContainsFunc(p.OnlyIf, func(c Condition) bool {
		decision := earlier[c.Decision]
		return decision != nil && (decision.isRuledOut || decision.Status == Finished && !slices.Contains(decision.GivenAnswers, c.Answer))
	})
	switch {
	case p.Status != "":
	case ruledOut:
		p.Status = LeftOut
	case free:
		p.Status = Ready
	default:
		p.Status = Waiting
	}
	p.complete = p.Status == Finished || p.Status == LeftOut && free
	p.Ready = p.readyAt(start)
	if p.Status == LeftOut {
		p.End = clock.Later(p.End, p.Ready)
	}
}

// readyAt returns when the last of a step's predecessors ends, but no earlier than start.
func (p *Progress) readyAt(start time.Time) time.Time {
	for _, before := range p.predecessors {
		start = clock.Later(start, before.End)
	}
	return start
}

// plannedDuration returns how long the step of the continuity plan is planned to take.
func (p *Progress) plannedDuration() time.Duration { return time.Duration(p.Minutes) * time.Minute }

// schedule computes the times of the steps, always taking next the one that can start earliest among those whose predecessors are
// scheduled, and returns them in that order. It also makes each person's next open step a successor of their previous one, unless the two
// exclude each other, so that delays carry over.
func (f *Forecast) schedule(now time.Time) (order []*Progress) {
	var due []*Progress
	for i := range f.Steps {
		p := &f.Steps[i]
		if p.Status == UnderWay {
			f.reservePerson(p)
		}
		if len(p.predecessors) == 0 {
			due = append(due, p)
		}
	}
	for len(due) > 0 {
		p := slices.MinFunc(due, func(a, b *Progress) int { return a.earliestStart(now).Compare(b.earliestStart(now)) })
		due = slices.DeleteFunc(due, func(other *Progress) bool { return other == p })
		f.assignTimes(p, now)
		order = append(order, p)
		for _, next := range p.successors {
			if !next.scheduled && !slices.ContainsFunc(next.predecessors, func(before *Progress) bool { return !before.scheduled }) {
				next.Ready = next.readyAt(f.workStart)
				due = append(due, next)
			}
		}
	}
	last := map[record.ID]*Progress{}
	for _, p := range order { // a person's delay in one step carries over to their next
		if !p.IsOpen() || p.Person == (record.ID{}) {
			continue
		}
		if before := last[p.Person]; before != nil && !before.excludes(p.Step) {
			before.successors = append(before.successors, p)
		}
		last[p.Person] = p
	}
	return order
}

// isNotStarted reports whether the step is still waiting or ready to begin.
func (p *Progress) isNotStarted() bool { return p.Status == Waiting || p.Status == Ready }

// earliestStart returns when a step can begin: once it is ready and its person is free, and not before now. It is zero for a step that
// has begun or ended, so that these are scheduled first.
func (p *Progress) earliestStart(now time.Time) time.Time {
	if !p.isNotStarted() {
		return time.Time{}
	}
	return clock.Later(clock.Later(p.Ready, now), p.personFreeAt)
}

// startGracePeriod is how long a step may be ready and not started before it counts as delayed.
const startGracePeriod = 5 * time.Minute

// assignTimes sets the times and delay of a step whose predecessors are all scheduled. It also reserves the step's person, and extends
// the forecast's end and the restore times of the step's services.
func (f *Forecast) assignTimes(p *Progress, now time.Time) {
	p.scheduled = true
	switch {
	case p.isNotStarted():
		p.Begin = p.earliestStart(now)
		p.End = p.Begin.Add(p.plannedDuration())
		f.reservePerson(p)
	case p.Status == LeftOut:
		p.End = clock.Later(p.End, p.Ready)
		p.Begin = p.End
	case p.Begin.IsZero():
		p.Begin = p.Ready
	}
	p.Begin = clock.Earlier(p.Begin, p.End)
	if !p.personFreeAt.After(clock.Later(p.Ready, now)) {
		p.BlockedBy = nil
	}
	switch p.Status {
	case Ready:
		if waited := now.Sub(p.Ready); waited >= startGracePeriod {
			p.Delay = waited
		}
	case UnderWay, Finished:
		p.Delay = p.End.Sub(p.Ready) - p.plannedDuration()
	}
	f.End = clock.Later(f.End, p.End)
	for _, service := range p.Restores {
		f.RestoredAt[service] = clock.Later(f.RestoredAt[service], p.End)
	}
}

// reservePerson delays the unscheduled steps of the person who performs p until p ends, and records p as what blocks them.
func (f *Forecast) reservePerson(p *Progress) {
	for i := range f.Steps {
		other := &f.Steps[i]
		theirs := p.Person != record.ID{} && (other.Person == p.Person || slices.Contains(p.By, other.Person))
		if theirs && other.isNotStarted() && !other.scheduled && !other.excludes(p.Step) && p.End.After(other.personFreeAt) {
			other.personFreeAt, other.BlockedBy = p.End, p
		}
	}
}
