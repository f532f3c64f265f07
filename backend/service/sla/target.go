package sla

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
)

// Unit is the unit of a target. It is always explicit, because "1 day" means different things to different people.
type Unit string

// Units of a target.
const (
	Minutes         Unit = "minutes"                  // of open time
	Hours           Unit = "hours"                    // of open time
	WorkingDays     Unit = "working days"             // until the same time of day
	WorkingDayEnds  Unit = "working days, end of day" // until closing
	maxTargetAmount      = 100_000
)

// Units returns all units as written in configuration files.
func Units() []string {
	return []string{string(Minutes), string(Hours), string(WorkingDays), string(WorkingDayEnds)}
}

// Target is an SLA target: how long something may take. The zero value means no target.
type Target struct {
	Amount int
	Unit   Unit
}

// IsZero reports whether there is no target.
func (t Target) IsZero() bool { return t.Amount == 0 }

// String formats the target in the form that ParseTarget accepts.
func (t Target) String() string {
	if t.IsZero() {
		return "none"
	}
	unit := string(t.Unit)
	if t.Amount == 1 {
		unit = strings.Replace(unit, "minutes", "minute", 1)
		unit = strings.Replace(unit, "hours", "hour", 1)
		unit = strings.Replace(unit, "days", "day", 1)
	}
	return strconv.Itoa(t.Amount) + " " + unit
}

// ParseTarget parses "30 minutes", "4 hours", "2 working days" or "1 working day, end of day". A number without a unit is rejected.
func ParseTarget(text string) (Target, error) {
	const op = "sla.ParseTarget"
	number, rest, _ := strings.Cut(strings.TrimSpace(text), " ")
	amount, err := strconv.Atoi(number)
	if err != nil || amount < 1 || amount > maxTargetAmount {
		return Target{}, fault.Newf(fault.Invalid, op, "%q is not a target like \"4 hours\".", text)
	}
	unit := strings.Join(strings.Fields(rest), " ")
	if unit == "" {
		return Target{}, fault.Newf(fault.Invalid, op, "The target %q has no unit.", text)
	}
	for _, known := range Units() {
		target := Target{amount, Unit(known)}
		if unit == known || text == target.String() {
			return target, nil
		}
	}
	return Target{}, fault.Newf(fault.Invalid, op, "The target %q has an unknown unit.", text)
}

// validate rejects a target whose amount is out of range or whose unit is unknown.
func (t Target) validate() error {
	if t.Amount < 1 || t.Amount > maxTargetAmount || !slices.Contains(Units(), string(t.Unit)) {
		return fault.Newf(fault.Invalid, "sla.Due", "%d %q is not a target.", t.Amount, t.Unit)
	}
	return nil
}

// openTime returns the target as a duration of open time, or false if it counts working days.
func (t Target) openTime() (time.Duration, bool) {
	switch t.Unit {
	case Minutes:
		return time.Duration(t.Amount) * time.Minute, true
	case Hours:
		return time.Duration(t.Amount) * time.Hour, true
	default:
		return 0, false
	}
}
