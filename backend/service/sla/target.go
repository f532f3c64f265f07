package sla

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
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

// Text returns the target as people read it.
func (t Target) Text() i18n.Text {
	switch {
	case t.IsZero():
		return i18n.T("sla.noTarget", "No target")
	case t.Unit == Minutes:
		return i18n.N("sla.minutes", t.Amount, "{{.count}} minute", "{{.count}} minutes")
	case t.Unit == Hours:
		return i18n.N("sla.hours", t.Amount, "{{.count}} hour", "{{.count}} hours")
	case t.Unit == WorkingDays:
		return i18n.N("sla.businessDays", t.Amount, "{{.count}} business day", "{{.count}} business days")
	}
	return i18n.N("sla.businessDaysEnd", t.Amount, "{{.count}} business day, end of day", "{{.count}} business days, end of day")
}

// ParseTarget parses "30 minutes", "4 hours", "2 working days" or "1 working day, end of day". A number without a unit is rejected.
func ParseTarget(text string) (Target, error) {
	const op = "sla.ParseTarget"
	number, rest, _ := strings.Cut(strings.TrimSpace(text), " ")
	amount, err := strconv.Atoi(number)
	if err != nil || amount < 1 || amount > maxTargetAmount {
		return Target{}, fault.New(
			fault.Invalid, op, i18n.T("sla.invalidTarget", "“{{.text}}” is not a target like “4 hours”.", "text", text),
		)
	}
	unit := strings.Join(strings.Fields(rest), " ")
	if unit == "" {
		return Target{}, fault.New(fault.Invalid, op, i18n.T("sla.targetWithoutUnit", "The target “{{.text}}” has no unit.", "text", text))
	}
	for _, known := range Units() {
		target := Target{amount, Unit(known)}
		if unit == known || text == target.String() {
			return target, nil
		}
	}
	return Target{}, fault.New(fault.Invalid, op, i18n.T(
		"sla.unknownUnit", "The target “{{.text}}” has an unknown unit. Write it like “4 hours” or “2 working days”.", "text", text,
	))
}

// validate rejects a target whose amount is out of range or whose unit is unknown.
func (t Target) validate() error {
	if t.Amount < 1 || t.Amount > maxTargetAmount || !slices.Contains(Units(), string(t.Unit)) {
		return fault.New(
			fault.Invalid, "sla.Due",
			i18n.T("sla.targetOutOfRange", "“{{.amount}} {{.unit}}” is not a valid target.", "amount", t.Amount, "unit", t.Unit),
		)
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
