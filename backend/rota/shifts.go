package rota

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/people"
	"holdfast/backend/record"
	"holdfast/backend/sla"
	"holdfast/backend/trait"
)

// Shift is a time in which one person is on call; To is no longer in it.
type Shift struct {
	Person   record.ID
	From, To time.Time
}

// Rota has its members take turns by the clock on the wall.
type Rota struct {
	Members  []record.ID
	First    time.Time // in the rota's zone
	Days     int       // of a turn, 1 or more
	Hours    int       // of each day, 1 to 24
	Covers   []Shift   // a later one goes before an earlier one
	Fallback record.ID
	Patience time.Duration
}

// Of reads a rota. Those of its members who still work take turns by the alphabet. An unknown zone is UTC.
func Of(state *record.State, covers []*record.State, person func(record.ID) *record.State) Rota {
	number := func(field string, usual, most int64) int {
		return int(min(cmp.Or(max(state.Integer(field), 0), usual), most))
	}
	zone, _ := time.LoadLocation(state.Text(people.FieldZone))
	r := Rota{
		First: state.Time(FieldFirst).In(cmp.Or(zone, time.UTC)), Days: number(FieldDays, 7, 366), Hours: number(FieldHours, 24, 24),
		Fallback: state.Ref(FieldFallback), Patience: time.Duration(number(FieldMinutes, 15, 24*60)) * time.Minute,
	}
	r.Members = slices.DeleteFunc(state.Refs(people.FieldMembers), func(id record.ID) bool { return person(id) == nil || !people.Works(person(id)) })
	slices.SortStableFunc(r.Members, func(a, b record.ID) int {
		return cmp.Compare(person(a).Text(people.FieldTitle), person(b).Text(people.FieldTitle))
	})
	for _, cover := range covers {
		r.Covers = append(r.Covers, Shift{cover.Ref(people.FieldPerson), cover.Time(trait.FieldStart), cover.Time(trait.FieldEnd)})
	}
	return r
}

// Shifts gives those that touch a time, whole and in order.
func (r *Rota) Shifts(from, to time.Time) (shifts []Shift) {
	first, wall := sla.DateOf(r.First), sla.Always(r.First.Location())
	at := func(day, hours int) time.Time {
		hours += r.First.Hour()
		return wall.At(first.Add(day+hours/24), hours%24*3600+r.First.Minute()*60)
	}
	days := 1
	if r.Hours == 24 {
		days = r.Days
	}
	before := max(first.DaysUntil(sla.DateOf(from.In(r.First.Location())))-1, 0)
	for day := before - before%days; len(r.Members) > 0 && at(day, 0).Before(to); day += days {
		shifts = append(shifts, Shift{r.Members[day/r.Days%len(r.Members)], at(day, 0), at(day+days-1, r.Hours)})
	}
	for _, cover := range r.Covers {
		shifts = covered(shifts, cover)
	}
	return slices.DeleteFunc(shifts, func(s Shift) bool { return !s.To.After(from) || !s.From.Before(to) })
}

func covered(shifts []Shift, cover Shift) (after []Shift) {
	for _, s := range shifts {
		from, to := slices.MaxFunc([]time.Time{s.From, cover.From}, time.Time.Compare), slices.MinFunc([]time.Time{s.To, cover.To}, time.Time.Compare)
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
	next := slices.Index(r.Members, shifts[0].Person) + 1
	for _, person := range slices.Concat([]record.ID{shifts[0].Person}, r.Members[next:], r.Members[:next], []record.ID{r.Fallback}) {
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
		} else if until := slices.MinFunc([]time.Time{reached, s.To}, time.Time.Compare); until.After(s.From) && until.After(from) {
			several = append(several, sla.Span{From: s.From, To: until})
		}
		reached = slices.MaxFunc([]time.Time{reached, s.To}, time.Time.Compare)
	}
	return nobody, several
}
