package rota

import (
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// Shift is a time in which one person is on call; To is no longer in it.
type Shift struct {
	Person   record.ID
	From, To time.Time
}

// Rota is a schedule with its covers and its escalation.
type Rota struct {
	Schedule Schedule
	Covers   []Shift // a later one goes before an earlier one
	Fallback record.ID
	Patience time.Duration
}

// Of reads a rota, including the edits that its recorded schedule does not have yet. Nobody who is inactive is on call at now or later.
func Of(state *record.State, covers []*record.State, person People, now time.Time) Rota {
	r := Rota{
		Schedule: ScheduleOf(state, person).Following(state, person, lastEdited(state, person, now)),
		Patience: time.Duration(bounded(state.Integer(FieldMinutes), 15, 24*60)) * time.Minute,
	}
	if fallback := state.Ref(FieldFallback); person.active(fallback) {
		r.Fallback = fallback
	}
	for _, cover := range covers {
		shift := Shift{cover.Ref(identity.FieldPerson), cover.Time(trait.FieldStart), cover.Time(trait.FieldEnd)}
		if who := person(shift.Person); who != nil && !identity.Works(who) {
			shift.To = earlier(shift.To, activityChanged(who, now))
		}
		r.Covers = append(r.Covers, shift)
	}
	return r
}

// lastEdited gives the instant from which unrecorded edits count. One that is not committed yet can take effect now at the earliest.
func lastEdited(state *record.State, person People, now time.Time) time.Time {
	if state.Pending > 0 {
		return now
	}
	last := earlier(state.Changed.At.Time(), now)
	for _, id := range state.Refs(identity.FieldMembers) {
		if member := person(id); member != nil {
			last = later(last, activityChanged(member, now))
		}
	}
	return last
}

// activityChanged gives when a person was last deactivated, archived or reactivated; never later than now.
func activityChanged(person *record.State, now time.Time) time.Time {
	if person.Fields[identity.FieldActive].Pending || person.Fields[record.FieldArchived].Pending {
		return now
	}
	return earlier(max(person.Origin(identity.FieldActive).At, person.Origin(record.FieldArchived).At).Time(), now)
}

// Latest gives the version that applies once all edits have taken effect.
func (r *Rota) Latest() *Version { return &r.Schedule[len(r.Schedule)-1] }

// Shifts gives those that touch a time, whole and in order.
func (r *Rota) Shifts(from, to time.Time) []Shift {
	shifts := r.Schedule.Shifts(from, to)
	for _, cover := range r.Covers {
		shifts = covered(shifts, cover)
	}
	return touching(shifts, from, to)
}

func covered(shifts []Shift, cover Shift) (after []Shift) {
	for _, s := range shifts {
		from, to := later(s.From, cover.From), earlier(s.To, cover.To)
		if from.Before(to) {
			after = append(after, Shift{s.Person, s.From, from}, Shift{cover.Person, from, to}, Shift{s.Person, to, s.To})
		} else {
			after = append(after, s)
		}
	}
	return slices.DeleteFunc(after, func(s Shift) bool { return s.From.Equal(s.To) })
}

// Chain gives who is called at an instant, one after the other: who is on call, those whose turns follow, and the fallback. Between shifts, nobody.
func (r *Rota) Chain(now time.Time) (chain []record.ID) {
	shifts := r.Shifts(now, now.Add(time.Nanosecond))
	if len(shifts) == 0 {
		return nil
	}
	version := r.Schedule.at(now)
	members := slices.DeleteFunc(slices.Clone(version.Members), func(id record.ID) bool { return slices.Contains(version.Absent, id) })
	next := slices.Index(members, shifts[0].Person) + 1
	for _, person := range slices.Concat([]record.ID{shifts[0].Person}, members[next:], members[:next], []record.ID{r.Fallback}) {
		if person != (record.ID{}) && !slices.Contains(chain, person) {
			chain = append(chain, person)
		}
	}
	return chain
}

// quickRounds is how often all are called before the calls come once an hour.
const quickRounds = 3

// Next gives whom to call after so many calls, of which the last was at an instant; zero: nobody yet.
func (r *Rota) Next(calls int, last, now time.Time) record.ID {
	chain, patience := r.Chain(now), r.Patience
	if calls >= quickRounds*len(chain) {
		patience = max(patience, time.Hour)
	}
	if len(chain) == 0 || calls > 0 && now.Sub(last) < patience {
		return record.ID{}
	}
	return chain[calls%len(chain)]
}

// Coverage gives the times in which nobody is on call, and those in which several are.
func Coverage(shifts []Shift, from, to time.Time) (nobody, several []sla.Span) {
	shifts = slices.SortedFunc(slices.Values(shifts), func(a, b Shift) int { return a.From.Compare(b.From) })
	reached := from
	for _, s := range append(shifts, Shift{From: to, To: to}) {
		if s.From.After(reached) {
			nobody = append(nobody, sla.Span{From: reached, To: s.From})
		} else if until := earlier(reached, s.To); until.After(s.From) && until.After(from) {
			several = append(several, sla.Span{From: s.From, To: until})
		}
		reached = later(reached, s.To)
	}
	return nobody, several
}
