package rota

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/sla"
)

// Shift is the period [From, To) in which one person is on call.
type Shift struct {
	Person   record.ID
	From, To time.Time
}

// DefaultEscalationMinutes is how long a page waits for an acknowledgement unless a rota says otherwise.
const DefaultEscalationMinutes = 15

// Rota is a schedule with its covers and escalation settings.
type Rota struct {
	Schedule        Schedule
	Covers          []Shift // a later cover overrides an earlier one
	Fallback        record.ID
	EscalationDelay time.Duration
}

// FromRecord builds a Rota from its record and its temporary overrides (covers). The schedule includes edits for which the leader has not
// stored a schedule version yet. No inactive person is on call from now on.
func FromRecord(state *record.State, covers []*record.State, person PersonLookup, now time.Time) Rota {
	minutes := clampOrDefault(state.Integer(FieldEscalationMinutes), DefaultEscalationMinutes, 24*60)
	r := Rota{
		Schedule:        ScheduleOf(state, person).WithEdits(state, person, lastEdited(state, person, now)),
		EscalationDelay: time.Duration(minutes) * time.Minute,
	}
	if fallback := state.Ref(FieldFallback); person.isActive(fallback) {
		r.Fallback = fallback
	}
	for _, cover := range covers {
		shift := Shift{cover.Ref(identity.FieldPerson), cover.Time(trait.FieldStart), cover.Time(trait.FieldEnd)}
		if who := person(shift.Person); who != nil && !identity.IsActive(who) {
			shift.To = clock.Earlier(shift.To, activityChanged(who, now))
		}
		r.Covers = append(r.Covers, shift)
	}
	return r
}

// lastEdited returns when a rota was last edited or one of its members was deactivated or reactivated, but no later than now. It returns
// now while the rota has tentative edits, so that they cannot alter past shifts.
func lastEdited(state *record.State, person PersonLookup, now time.Time) time.Time {
	if state.Pending > 0 {
		return now
	}
	last := clock.Earlier(state.Changed.At.Time(), now)
	for _, id := range state.Refs(identity.FieldMembers) {
		if member := person(id); member != nil {
			last = clock.Later(last, activityChanged(member, now))
		}
	}
	return last
}

// activityChanged returns when a person was last deactivated, archived or reactivated, but no later than now.
func activityChanged(person *record.State, now time.Time) time.Time {
	if person.Fields[identity.FieldActive].Pending || person.Fields[record.FieldArchived].Pending {
		return now
	}
	return clock.Earlier(max(person.Origin(identity.FieldActive).At, person.Origin(record.FieldArchived).At).Time(), now)
}

// Latest returns the newest version of the rota's schedule, which may take effect only at a future handover.
func (r *Rota) Latest() *Version { return &r.Schedule[len(r.Schedule)-1] }

// Shifts returns the shifts that overlap a period, in order and at their full length, with temporary overrides (covers) applied.
func (r *Rota) Shifts(from, to time.Time) []Shift {
	shifts := r.Schedule.Shifts(from, to)
	for _, cover := range r.Covers {
		shifts = overlapping(applyCover(shifts, cover), from, to)
	}
	return shifts
}

// applyCover applies a temporary override to ordered shifts. It becomes one shift for its whole period, even where nobody was on call, and
// the others keep what lies outside it.
func applyCover(shifts []Shift, cover Shift) []Shift {
	if !cover.From.Before(cover.To) {
		return shifts
	}
	var before, after []Shift
	for _, s := range shifts {
		if s.From.Before(cover.From) {
			before = append(before, Shift{s.Person, s.From, clock.Earlier(s.To, cover.From)})
		}
		if s.To.After(cover.To) {
			after = append(after, Shift{s.Person, clock.Later(s.From, cover.To), s.To})
		}
	}
	return slices.Concat(before, []Shift{cover}, after)
}

// EscalationChain returns whom to page, in order: the person on call, the following members and the fallback. It is nil between shifts.
func (r *Rota) EscalationChain(now time.Time) (chain []record.ID) {
	shifts := r.Shifts(now, now.Add(time.Nanosecond))
	if len(shifts) == 0 {
		return nil
	}
	version := r.Schedule.versionAt(now)
	members := slices.DeleteFunc(slices.Clone(version.Members), func(id record.ID) bool { return slices.Contains(version.Absent, id) })
	next := slices.Index(members, shifts[0].Person) + 1
	for _, person := range slices.Concat([]record.ID{shifts[0].Person}, members[next:], members[:next], []record.ID{r.Fallback}) {
		if person != (record.ID{}) && !slices.Contains(chain, person) {
			chain = append(chain, person)
		}
	}
	return chain
}

// GapsAndOverlaps returns the periods in which nobody is on call and those in which several people are.
func GapsAndOverlaps(shifts []Shift, from, to time.Time) (gaps, overlaps []sla.Span) {
	shifts = slices.SortedFunc(slices.Values(shifts), func(a, b Shift) int { return a.From.Compare(b.From) })
	reached := from
	for _, s := range append(shifts, Shift{From: to, To: to}) {
		if s.From.After(reached) {
			gaps = append(gaps, sla.Span{From: reached, To: s.From})
		} else if until := clock.Earlier(reached, s.To); until.After(s.From) && until.After(from) {
			overlaps = append(overlaps, sla.Span{From: s.From, To: until})
		}
		reached = clock.Later(reached, s.To)
	}
	return gaps, overlaps
}
