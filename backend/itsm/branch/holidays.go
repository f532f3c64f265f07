// Package branch holds what a site means for daily work: its business hours and public holidays, and the tree of its locations.
//
// It is the root of the branch area. Views and jobs are in service, routes in httpapi, and module registers the area.
package branch

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/sla"
)

// FindRegion returns the region with a code in any letter case, or nil.
func FindRegion(code string) *Region {
	if at := slices.IndexFunc(Regions, func(r Region) bool { return strings.EqualFold(r.Code, code) }); at >= 0 {
		return &Regions[at]
	}
	return nil
}

// CheckRegion fails with fault.Invalid unless a code is empty or that of a known region.
func CheckRegion(code string) error {
	if code == "" || FindRegion(code) != nil {
		return nil
	}
	return fault.New(fault.Invalid, "branch.CheckRegion", i18n.T(
		"branch.unknownRegion",
		"Holdfast has no public holidays for “{{.region}}”. Use a code such as FR or DE-BY, or import an .ics file into the site's business calendar.",
		"region", code,
	))
}

// Holidays returns the days of a year on which the region does not work, in order. A holiday that falls on a weekend closes that day
// as well as the one on which it is observed, which may lie in another year.
func (r *Region) Holidays(year int) (days []sla.Exception) {
	add := func(at time.Time, name string) {
		day := sla.DateOf(at)
		if day.Year == year && !slices.ContainsFunc(days, func(known sla.Exception) bool { return known.Date == day }) {
			days = append(days, sla.Exception{Date: day, Name: name})
		}
	}
	for _, holiday := range r.holidays {
		for near := year - 1; near <= year+1; near++ {
			actual, observed := holiday.Calc(near)
			if add(observed, holiday.Name); actual.Weekday() == time.Saturday || actual.Weekday() == time.Sunday {
				add(actual, holiday.Name)
			}
		}
	}
	slices.SortFunc(days, func(a, b sla.Exception) int { return strings.Compare(a.Date.String(), b.Date.String()) })
	return days
}
