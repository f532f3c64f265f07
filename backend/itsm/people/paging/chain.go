package paging

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/rota"
)

// Directory tells an escalation about the people who could be paged for its incident.
type Directory interface {
	// Obstacle returns why a person cannot be relied on to take the incident at a time, or "".
	Obstacle(person record.ID, at time.Time) Cause
	// Fallbacks returns whom to page, in order, if the schedules provide nobody.
	Fallbacks() []record.ID
}

// chain is whom an escalation pages in turn at some time.
type chain struct {
	people []record.ID
	// absent are those of people who are away. They may have kept their duty on purpose, so they are paged, but nobody waits for them.
	absent  []record.ID
	rota    record.ID // zero unless a schedule provides somebody who is present
	delay   time.Duration
	failure Failure
}

// chainAt returns whom to page at a time: the people of the first schedule that provides somebody who can take the incident, or else the
// schedules' final escalation contacts, followed by the directory's fallbacks.
func (e *Escalation) chainAt(at time.Time) chain {
	c := chain{delay: rota.DefaultEscalationMinutes * time.Minute, failure: Failure{Cause: NoSchedule}}
	if len(e.Schedules) > 0 {
		c.delay, c.failure.Cause = e.Schedules[0].EscalationDelay, NobodyOnCall
	}
	obstacle := func(person record.ID) Cause {
		if e.Directory == nil {
			return ""
		}
		return e.Directory.Obstacle(person, at)
	}
	for _, schedule := range e.Schedules {
		people := schedule.EscalationChain(at)
		if len(people) > 0 && c.failure.Cause == NobodyOnCall {
			c.failure = Failure{}
			if cause := obstacle(people[0]); cause != "" {
				c.failure = Failure{cause, people[0]}
			}
		}
		if c.add(obstacle, people...); c.isAnybodyPresent() {
			c.rota, c.delay = schedule.ID, schedule.EscalationDelay
			return c
		}
	}
	for _, schedule := range e.Schedules {
		c.add(obstacle, schedule.Fallback)
	}
	if e.Directory != nil {
		c.add(obstacle, e.Directory.Fallbacks()...)
	}
	return c
}

// add appends those people who may be paged and are not in the chain yet.
func (c *chain) add(obstacle func(record.ID) Cause, people ...record.ID) {
	for _, person := range people {
		if person == (record.ID{}) || slices.Contains(c.people, person) {
			continue
		}
		switch obstacle(person) {
		case "":
			c.people = append(c.people, person)
		case Absent:
			c.people, c.absent = append(c.people, person), append(c.absent, person)
		}
	}
}

func (c *chain) isAnybodyPresent() bool { return len(c.people) > len(c.absent) }

// quickRounds is how many times the whole chain is paged before paging slows to once an hour.
const quickRounds = 3

// next returns whom to page after the given pages, or zero for nobody, and the earliest time for it. Whenever a failure begins or ends,
// the chain starts at once with its first person. Without a schedule nobody has agreed to be on call, so each person is paged only once.
func (c *chain) next(pages []Page) (person record.ID, due time.Time) {
	step := 0
	for step < len(pages) && pages[len(pages)-1-step].Failure == c.failure {
		step++
	}
	if len(c.people) == 0 || c.failure.Cause == NoSchedule && step >= len(c.people) {
		return record.ID{}, time.Time{}
	}
	person = c.people[step%len(c.people)]
	if step == 0 {
		return person, time.Time{}
	}
	last := &pages[len(pages)-1]
	switch {
	case slices.Contains(c.absent, last.Person) && c.isAnybodyPresent():
		return person, last.Due
	case step >= quickRounds*len(c.people):
		return person, last.Due.Add(max(c.delay, time.Hour))
	}
	return person, last.Due.Add(c.delay)
}
