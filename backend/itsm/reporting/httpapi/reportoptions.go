package httpapi

import (
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/service/metrics"
)

// checkReportOptions refuses options that would have no effect on a report, so that nobody takes its result for what they asked for.
func checkReportOptions(known metrics.Catalogue, name string, asking Asking, tracing Tracing) error {
	refuse := func(sentence string) error { return fault.New(fault.Invalid, opReport, sentence) }
	named, dated := asking.Period != "" && asking.Period != "all", asking.From+asking.To != ""
	switch {
	case named && dated:
		return refuse("Give either a period, or from and to, but not both.")
	case !tracing.Explain && (tracing.Row != "" || tracing.Offset > 0 || tracing.Limit > 0):
		return refuse("Row, offset and limit select the records behind a report. Add explain, or leave them out.")
	case name == serviceReport && asking.By != "":
		return refuse("The service report has its own grouping. Leave out the grouping, or ask for a single metric.")
	case name == serviceReport:
		return nil
	}
	f, err := known.Called(name)
	switch {
	case err != nil:
		return err
	case asking.Statistic != "" && !f.Timed():
		return refuse("Only times have a median, mean or p90. Leave out the statistic.")
	case f.Ahead() && (dated || asking.Period != "" && asking.Period != "today"):
		return refuse("This metric always covers the rest of today. Leave out the period.")
	}
	return nil
}

// checkRow refuses a row key that means nothing. A valid key may have no row just now, as when a team has resolved its last ticket.
func (k *reckoning) checkRow(facts *metrics.Facts, rows []metrics.Row, key string) error {
	if key == "" || slices.ContainsFunc(rows, func(row metrics.Row) bool { return row.Key == key }) {
		return nil
	}
	if k.q.By != nil {
		if keys, err := k.keysMeant(facts, *k.q.By, key); err == nil && slices.Contains(keys, key) {
			return nil
		}
	}
	return fault.Newf(fault.Invalid, opReport, "This report has no row with the key %q.", key)
}

// knownMetrics returns the standard metrics and those that areas have added.
func knownMetrics(r *api.Reading) metrics.Catalogue {
	return r.Config.Words().Configuration().Metrics()
}
