package plan

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// Standing is how far a step is.
type Standing string

// The standings.
const (
	Waiting  Standing = "waiting" // for other steps
	Ready    Standing = "ready"
	UnderWay Standing = "begun"
	Finished Standing = "done"
	LeftOut  Standing = "left_out" // somebody said that it is not needed, or a decision went the other way
)

// Progress is a step with its times: actual ones as far as there are any, and expected ones for the rest.
type Progress struct {
	*Step
	Standing          Standing
	Ready, Begin, End time.Time
	// Delay is its own: its end less the time at which it was ready and its planned time. It is zero while it waits for others.
	Delay time.Duration
	// Slack is how much later it may end without the whole ending later. The critical path has none.
	Slack    time.Duration
	Person   record.ID   // whose it is
	ToDeputy bool        // the role's holder did not take it up in time
	By       []record.ID // all who began or did it
	Given    []string    // the answers to a decision: several where people decided apart
	Behind   *Progress   // the step that keeps its person from beginning

	before, behind []*Progress
	timed, over    bool
	turn           time.Time // when its person is free for it
}

// Forecast is how an event stands at an instant.
type Forecast struct {
	Steps []Progress
	Start time.Time
	End   time.Time               // of the last step
	Back  map[record.ID]time.Time // by service
}

// Minutes gives a duration to the nearest minute.
func Minutes(d time.Duration) int { return int(d.Round(time.Minute) / time.Minute) }

// Recovery gives the minutes from the start until the last service is back, or without services until the last step is done.
func (f *Forecast) Recovery() int {
	if len(f.Back) == 0 {
		return Minutes(f.End.Sub(f.Start))
	}
	last := f.Start
	for _, back := range f.Back {
		last = later(last, back)
	}
	return Minutes(last.Sub(f.Start))
}

// Open reports whether there is still something to do about a step.
func (p *Progress) Open() bool { return p.Standing != Finished && p.Standing != LeftOut }

// Free gives who holds one of some roles, or stands in for it, and has no step in hand; in no order.
func (f *Forecast) Free(roles map[record.ID]Role) []record.ID {
	free := map[record.ID]bool{}
	for _, role := range roles {
		free[role.Holder], free[role.Deputy] = true, true
	}
	delete(free, record.ID{})
	for i := range f.Steps {
		if p := &f.Steps[i]; p.Standing == Ready || p.Standing == UnderWay {
			maps.DeleteFunc(free, func(person record.ID, _ bool) bool { return person == p.Person || slices.Contains(p.By, person) })
		}
	}
	return slices.Collect(maps.Keys(free))
}

// Forecast reckons when each step ends. A person does one thing at a time, whatever can begin first comes first, and a decision that is open counts with its
// longest way.
func (e *Event) Forecast(roles map[record.ID]Role, now time.Time) *Forecast {
	f := &Forecast{Steps: make([]Progress, len(e.Steps)), Start: e.Start, End: e.Start, Back: map[record.ID]time.Time{}}
	ticks, byKey := e.standingTicks(), map[string]*Progress{}
	for i := range e.Steps {
		p := &f.Steps[i]
		p.Step = &e.Steps[i]
		p.follow(byKey)
		p.take(ticks[p.Key], now)
		p.stand(byKey, e.Start)
		role := roles[p.Role]
		p.ToDeputy = p.Standing == Ready && role.Deputy != record.ID{} && now.Sub(later(p.Ready, e.Declared)) >= e.TakeUp
		if p.ToDeputy {
			p.Person = role.Deputy
		}
		p.Person = cmp.Or(p.Person, role.Holder, role.Deputy)
		byKey[p.Key] = p
	}
	order := f.schedule(now)
	if !e.Ended.IsZero() {
		f.endBy(e.Ended)
	}
	for _, p := range slices.Backward(order) {
		p.Slack = f.End.Sub(p.End)
		for _, next := range p.behind {
			p.Slack = min(p.Slack, max(next.Begin.Sub(p.End), 0)+next.Slack)
		}
	}
	return f
}

// endBy has nothing take longer than until somebody said that all works again, whichever steps nobody ticked.
func (f *Forecast) endBy(ended time.Time) {
	cut := func(at time.Time) time.Time {
		if at.After(ended) {
			return ended
		}
		return at
	}
	f.End = cut(f.End)
	for service, back := range f.Back {
		f.Back[service] = cut(back)
	}
	for i := range f.Steps {
		if p := &f.Steps[i]; p.Open() {
			p.Begin, p.End = cut(p.Begin), cut(p.End)
		}
	}
}

func (p *Progress) follow(earlier map[string]*Progress) {
	for _, key := range p.After {
		if before := earlier[key]; before != nil && !slices.Contains(p.before, before) {
			p.before = append(p.before, before)
			before.behind = append(before.behind, p)
		}
	}
}

// take reads what people said of a step, oldest first. That somebody did it counts more than that another one found it needless.
func (p *Progress) take(ticks []Tick, now time.Time) {
	first := map[string]time.Time{}
	for _, tick := range ticks {
		if _, said := first[tick.What]; !said {
			first[tick.What] = tick.At
		}
		if tick.What != Skipped && !slices.Contains(p.By, tick.By) {
			p.By = append(p.By, tick.By)
			p.Person = p.By[0]
		}
		if tick.Answer != "" && !slices.Contains(p.Given, tick.Answer) {
			p.Given = append(p.Given, tick.Answer)
		}
	}
	switch {
	case !first[Done].IsZero():
		p.Standing, p.Begin, p.End = Finished, first[Begun], first[Done]
	case !first[Skipped].IsZero():
		p.Standing, p.End = LeftOut, first[Skipped]
	case !first[Begun].IsZero():
		p.Standing, p.Begin, p.End = UnderWay, first[Begun], later(first[Begun].Add(p.planned()), now)
	}
}

// stand says from the steps before it how one stands that nobody has touched. One that is left out still lets those behind it wait for those before it.
func (p *Progress) stand(earlier map[string]*Progress, start time.Time) {
	free := !slices.ContainsFunc(p.before, func(before *Progress) bool { return !before.over })
	ruledOut := slices.ContainsFunc(p.OnlyIf, func(c Condition) bool {
		decision := earlier[c.Decision]
		return decision != nil && !decision.Open() && !slices.Contains(decision.Given, c.Answer)
	})
	switch {
	case p.Standing != "":
	case ruledOut:
		p.Standing = LeftOut
	case free:
		p.Standing = Ready
	default:
		p.Standing = Waiting
	}
	p.over = p.Standing == Finished || p.Standing == LeftOut && free
	p.Ready = p.readyAt(start)
	if p.Standing == LeftOut {
		p.End = later(p.End, p.Ready)
	}
}

func (p *Progress) readyAt(start time.Time) time.Time {
	for _, before := range p.before {
		start = later(start, before.End)
	}
	return start
}

func (p *Progress) planned() time.Duration { return time.Duration(p.Minutes) * time.Minute }

// schedule gives every step its times, and the steps in the order in which they got them.
func (f *Forecast) schedule(now time.Time) (order []*Progress) {
	var due []*Progress
	for i := range f.Steps {
		p := &f.Steps[i]
		if p.Standing == UnderWay {
			f.occupy(p)
		}
		if len(p.before) == 0 {
			due = append(due, p)
		}
	}
	for len(due) > 0 {
		p := slices.MinFunc(due, func(a, b *Progress) int { return a.earliest(now).Compare(b.earliest(now)) })
		due = slices.DeleteFunc(due, func(other *Progress) bool { return other == p })
		f.fix(p, now)
		order = append(order, p)
		for _, next := range p.behind {
			if !next.timed && !slices.ContainsFunc(next.before, func(before *Progress) bool { return !before.timed }) {
				next.Ready = next.readyAt(f.Start)
				due = append(due, next)
			}
		}
	}
	last := map[record.ID]*Progress{}
	for _, p := range order { // whoever is late with one step is late with their next
		if !p.Open() || p.Person == (record.ID{}) {
			continue
		}
		if before := last[p.Person]; before != nil && !before.excludes(p.Step) {
			before.behind = append(before.behind, p)
		}
		last[p.Person] = p
	}
	return order
}

func (p *Progress) untouched() bool { return p.Standing == Waiting || p.Standing == Ready }

func (p *Progress) earliest(now time.Time) time.Time {
	if !p.untouched() {
		return time.Time{}
	}
	return later(later(p.Ready, now), p.turn)
}

// readingTime is how long a step may be ready before whoever has not begun it is called late.
const readingTime = 5 * time.Minute

// fix gives a step its times, once all before it have theirs.
func (f *Forecast) fix(p *Progress, now time.Time) {
	p.timed = true
	switch {
	case p.untouched():
		p.Begin = p.earliest(now)
		p.End = p.Begin.Add(p.planned())
		f.occupy(p)
	case p.Standing == LeftOut:
		p.End = later(p.End, p.Ready)
		p.Begin = p.End
	case p.Begin.IsZero():
		p.Begin = p.Ready
	}
	if p.Begin.After(p.End) {
		p.Begin = p.End
	}
	if !p.turn.After(later(p.Ready, now)) {
		p.Behind = nil
	}
	switch p.Standing {
	case Ready:
		if lying := now.Sub(p.Ready); lying >= readingTime {
			p.Delay = lying
		}
	case UnderWay, Finished:
		p.Delay = p.End.Sub(p.Ready) - p.planned()
	}
	f.End = later(f.End, p.End)
	for _, service := range p.Restores {
		f.Back[service] = later(f.Back[service], p.End)
	}
}

// occupy keeps a step's person from their other ones until it ends.
func (f *Forecast) occupy(p *Progress) {
	for i := range f.Steps {
		other := &f.Steps[i]
		theirs := p.Person != record.ID{} && (other.Person == p.Person || slices.Contains(p.By, other.Person))
		if theirs && other.untouched() && !other.timed && !other.excludes(p.Step) && p.End.After(other.turn) {
			other.turn, other.Behind = p.End, p
		}
	}
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
