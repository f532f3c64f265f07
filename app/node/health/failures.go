package health

// Failures remembers which checks are failing, so that a log needs only the changes. The zero value is ready for use.
type Failures struct {
	isFailing map[string]bool // by series
}

// Update returns the checks of a report that have begun to fail, or that pass again. An unknown result changes nothing, and advisory
// failures are ignored.
func (f *Failures) Update(report *Report) (changed []Check) {
	wasFailing := f.isFailing
	f.isFailing = map[string]bool{}
	for _, check := range report.Checks {
		series := check.Series()
		f.isFailing[series] = check.State == Failing
		if check.State == Unknown || check.IsAdvisory {
			f.isFailing[series] = wasFailing[series]
		}
		if f.isFailing[series] != wasFailing[series] {
			changed = append(changed, check)
		}
	}
	return changed
}
