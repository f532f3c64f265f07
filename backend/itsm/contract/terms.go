package contract

import (
	"time"

	"holdfast/backend/service/sla"
)

// Renewal says what becomes of a contract that nobody gives notice on.
type Renewal string

// The renewals. Records hold these keys, so they are only ever added.
const (
	Ends         Renewal = "ends"      // with its last day
	ByMonths     Renewal = "by_months" // it goes on for so many months, again and again
	ToQuarter    Renewal = "quarter"   // it goes on, and can be ended with each quarter
	ToHalfYear   Renewal = "half_year"
	ToYear       Renewal = "year"
	ToMonth      Renewal = "month"
	monthsOfYear         = 12
)

// Unit is what a notice period is counted in.
type Unit string

// The units. Records hold these keys, so they are only ever added.
const (
	Days   Unit = "days"
	Weeks  Unit = "weeks"
	Months Unit = "months"
)

const daysOfWeek = 7

// Terms are how long a contract runs, and by when one has to say that it is to end.
type Terms struct {
	End     sla.Date // the last day of the term; zero: none is agreed
	Notice  int      // how long before the end of the term notice has to be given
	Unit    Unit     // of Notice; "": months
	Renewal Renewal
	Months  int // ByMonths: for how many it goes on
}

// NoticeUntil gives the last day on which notice can be given for the end of the term; zero where it has no end.
func (t Terms) NoticeUntil() sla.Date {
	if t.End.IsZero() {
		return sla.Date{}
	}
	after := t.End.Add(1) // a period of months is reckoned from the first day after the term: from its last one, February would lose days
	switch t.Unit {
	case Days:
		after = after.Add(-t.Notice)
	case Weeks:
		after = after.Add(-t.Notice * daysOfWeek)
	default:
		after = after.AddMonths(-t.Notice)
	}
	return after.Add(-1)
}

// GoesOn reports whether the contract goes on by itself when nobody gives notice.
func (t Terms) GoesOn() bool { return !t.End.IsZero() && t.term() > 0 }

// term is for how many months it goes on.
func (t Terms) term() int {
	switch t.Renewal {
	case ByMonths:
		return t.Months
	case ToMonth:
		return 1
	case ToQuarter:
		return 3
	case ToHalfYear:
		return 6
	case ToYear:
		return monthsOfYear
	}
	return 0
}

// Renewed gives the terms after the present one.
func (t Terms) Renewed() Terms {
	t.End = t.End.Add(1).AddMonths(t.term()).Add(-1)
	return t
}

// On gives the terms as they are on a day, if nobody ever gave notice: each time that it was too late for that, the contract went on.
func (t Terms) On(day sla.Date) Terms {
	for t.GoesOn() && t.NoticeUntil().Before(day) {
		t = t.Renewed()
	}
	return t
}

// FirstEnd gives the last day of the first term of a contract that can be ended with each month, quarter or year; zero for any other.
func FirstEnd(start sla.Date, renewal Renewal) sla.Date {
	months := Terms{Renewal: renewal}.term()
	if start.IsZero() || months == 0 {
		return sla.Date{}
	}
	last := (int(start.Month)-1)/months*months + months
	return sla.Date{Year: start.Year, Month: time.January, Day: 1}.AddMonths(last).Add(-1)
}

// SendBy gives the last working day on or before a day: on any later one nobody would send the letter. A nil calendar is always open.
func SendBy(day sla.Date, calendar *sla.Calendar) sla.Date {
	const longestClosure = 366
	for back := range longestClosure {
		if by := day.Add(-back); calendar.OpensOn(by) {
			return by
		}
	}
	return day
}

// Steps are how many days before the last day for notice the owner of a contract is reminded.
func Steps() []int { return []int{90, 30, 7} }

// StepOn gives the newest step that has come by a day, in days before the last day for notice; false: it is not time yet, or too late.
func StepOn(noticeUntil, day sla.Date) (step int, due bool) {
	left := day.DaysUntil(noticeUntil)
	if noticeUntil.IsZero() || left < 0 {
		return 0, false
	}
	for _, one := range Steps() {
		if left <= one {
			step, due = one, true
		}
	}
	return step, due
}

// Period is what a price is for.
type Period string

// The periods. Records hold these keys, so they are only ever added.
const (
	PerMonth    Period = "month"
	PerQuarter  Period = "quarter"
	PerHalfYear Period = "half_year"
	PerYear     Period = "year"
	Once        Period = "once" // for all of the term
)

// Yearly gives what a price comes to in a year; 0 where it is paid once and nobody knows for how long.
func Yearly(price int64, period Period, start, end sla.Date) int64 {
	switch period {
	case PerMonth:
		return price * monthsOfYear
	case PerQuarter:
		return price * 4
	case PerHalfYear:
		return price * 2
	case PerYear:
		return price
	}
	if start.IsZero() || end.IsZero() || !start.Before(end) {
		return 0
	}
	after := end.Add(1)
	months := int64((after.Year-start.Year)*monthsOfYear + int(after.Month) - int(start.Month))
	if months <= monthsOfYear {
		return price
	}
	return (2*price*monthsOfYear + months) / (2 * months)
}
