package plan

import (
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Retention says which backups to keep, like the --keep flags of restic: the Last ones, and the newest of each of the most recent days,
// ISO weeks and months that have a backup. A rule that finds too few also keeps the oldest. The zero value keeps everything.
type Retention struct{ Last, Daily, Weekly, Monthly int }

// Validate refuses counts that are out of range.
func (r Retention) Validate() error {
	if min(r.Last, r.Daily, r.Weekly, r.Monthly) < 0 || max(r.Last, r.Daily, r.Weekly, r.Monthly) > 999 {
		return fault.New(fault.Invalid, "plan.Retention", i18n.T(
			"backup.invalidRetention", "Each number of backups to keep must be between 0 and 999.",
		))
	}
	return nil
}

// KeepsAll reports whether no backup ever expires.
func (r Retention) KeepsAll() bool { return r == Retention{} }

// Stored is a backup in a target.
type Stored struct {
	Name     Name
	Bytes    int64
	Verified bool
}

// NewestFirst orders backups by the time at which they were made.
func NewestFirst(a, b Stored) int { return b.Name.At.Compare(a.Name.At) }

// Expired returns the backups that may be deleted now that latest has been verified. They are all older backups of the same device. An
// unverified backup never takes the place of a verified one.
func (r Retention) Expired(all []Stored, latest Name, zone *time.Location) []Stored {
	if r.KeepsAll() {
		return nil
	}
	own := []Stored{{Name: latest, Verified: true}}
	for _, backup := range all {
		if backup.Name.Device == latest.Device && backup.Name.At.Before(latest.At) {
			own = append(own, backup)
		}
	}
	slices.SortFunc(own, NewestFirst)
	verified := slices.DeleteFunc(slices.Clone(own), func(backup Stored) bool { return !backup.Verified })
	amongAll, amongVerified := r.kept(own, zone), r.kept(verified, zone)
	return slices.DeleteFunc(own, func(backup Stored) bool { return amongAll[backup.Name] || amongVerified[backup.Name] })
}

// kept applies the rules to backups that are ordered newest first.
func (r Retention) kept(backups []Stored, zone *time.Location) map[Name]bool {
	kept := map[Name]bool{}
	keep := func(count int, periodOf func(time.Time) int) {
		previous := -1
		for i, backup := range backups {
			if period := periodOf(backup.Name.At.In(zone)); count > 0 && (period != previous || i == len(backups)-1) {
				kept[backup.Name], previous = true, period
				count--
			}
		}
	}
	keep(r.Last, func(at time.Time) int { return int(at.Unix()) })
	keep(r.Daily, func(at time.Time) int { return at.Year()*1000 + at.YearDay() })
	keep(r.Weekly, func(at time.Time) int {
		year, week := at.ISOWeek()
		return year*100 + week
	})
	keep(r.Monthly, func(at time.Time) int { return at.Year()*100 + int(at.Month()) })
	return kept
}
