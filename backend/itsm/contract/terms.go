package contract

import (
	"time"

	"holdfast/backend/service/sla"
)

// Renewal defines what happens to a contract if no notice is given.
type Renewal string

// Renewal modes. The values are stored in records and must not change.
const (
	Ends          Renewal = "ends"      // the contract ends on its last day
	ByMonths      Renewal = "by_months" // it renews repeatedly for a fixed number of months
	ToQuarter     Renewal = "quarter"   // it continues and can be terminated at the end of each quarter
	ToHalfYear    Renewal = "half_year"
	ToYear        Renewal = "year"
	ToMonth       Renewal = "month"
	monthsPerYear         = 12
)

// Unit is the unit of a notice period.
type Unit string

// Units. The values are stored in records and must not change.
const (
	Days   Unit = "days"
	Weeks  Unit = "weeks"
	Months Unit = "months"
)

const daysPerWeek = 7

// Terms are a contract's end date, notice period and renewal mode.
type Terms struct {
	End     sla.Date // the last day of the term; zero if it is open-ended
	Notice  int      // the notice period
	Unit    Unit     // the unit of Notice; empty means months
	Renewal Renewal
	Months  int // the length of a renewal, for ByMonths
}

// NoticeDeadline returns the last day on which notice can be given for the end of the term, or zero if there is no end.
func (t Terms) NoticeDeadline() sla.Date {
	if t.End.IsZero() {
		return sla.Date{}
	}
	after := t.End.Add(1) // count back from the day after the term; counting from its last day would lose days in February
	switch t.Unit {
	case Days:
		after = after.Add(-t.Notice)
	case Weeks:
		after = after.Add(-t.Notice * daysPerWeek)
	default:
		after = after.AddMonths(-t.Notice)
	}
	return after.Add(-1)
}

// RenewsAutomatically reports whether the contract renews if no notice is given.
func (t Terms) RenewsAutomatically() bool { return !t.End.IsZero() && t.renewalMonths() > 0 }

// renewalMonths returns the length of one renewal, or 0 if the contract does not renew.
func (t Terms) renewalMonths() int {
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
		return monthsPerYear
	}
	return 0
}

// Renewed returns the terms after one renewal. A rolling contract runs to the end of a calendar period, whenever its first term ends.
func (t Terms) Renewed() Terms {
	if end := FirstTermEnd(t.End.Add(1), t.Renewal); !end.IsZero() {
		t.End = end
	} else {
		t.End = t.End.Add(1).AddMonths(t.renewalMonths()).Add(-1)
	}
	return t
}

// AsOf returns the terms on a day if no notice was given before it: each missed notice deadline renews the contract.
func (t Terms) AsOf(day sla.Date) Terms {
	for t.RenewsAutomatically() && t.NoticeDeadline().Before(day) {
		t = t.Renewed()
	}
	return t
}

// FirstTermEnd returns the last day of the first term of a contract that renews by calendar month, quarter, half year or year. It is
// zero for other contracts.
func FirstTermEnd(start sla.Date, renewal Renewal) sla.Date {
	months := Terms{Renewal: renewal}.renewalMonths()
	if start.IsZero() || months == 0 {
		return sla.Date{}
	}
	last := (int(start.Month)-1)/months*months + months
	return sla.Date{Year: start.Year, Month: time.January, Day: 1}.AddMonths(last).Add(-1)
}

// SendBy returns the last working day on or before day, which is the last chance to send a notice. A nil calendar is always open.
func SendBy(day sla.Date, calendar *sla.Calendar) sla.Date {
	const longestClosure = 366
	for back := range longestClosure {
		if by := day.Add(-back); calendar.OpensOn(by) {
			return by
		}
	}
	return day
}

// ReminderDays returns how many days before the notice deadline the contract's owner is reminded.
func ReminderDays() []int { return []int{90, 30, 7} }

// DueReminder returns the latest reminder that has been reached on day, as its number of days before the notice deadline (one of
// ReminderDays). It returns false before the first reminder and after the deadline.
func DueReminder(deadline, day sla.Date) (step int, due bool) {
	left := day.DaysUntil(deadline)
	if deadline.IsZero() || left < 0 {
		return 0, false
	}
	for _, days := range ReminderDays() {
		if left <= days {
			step, due = days, true
		}
	}
	return step, due
}

// Period is the billing period that a price covers.
type Period string

// Billing periods. The values are stored in records and must not change.
const (
	PerMonth    Period = "month"
	PerQuarter  Period = "quarter"
	PerHalfYear Period = "half_year"
	PerYear     Period = "year"
	Once        Period = "once" // the price covers the whole term
)

// AnnualCost converts the price per billing period to a cost per year. A one-off price counts in full for a term (start to end) of up to a
// year, is spread over a longer one, and yields 0 if the term is unknown.
func AnnualCost(price int64, period Period, start, end sla.Date) int64 {
	switch period {
	case PerMonth:
		return price * monthsPerYear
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
	months := int64((after.Year-start.Year)*monthsPerYear + int(after.Month) - int(start.Month))
	if months <= monthsPerYear {
		return price
	}
	return (2*price*monthsPerYear + months) / (2 * months)
}
