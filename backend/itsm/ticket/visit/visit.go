package visit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/markdown"
)

// Times are when a technician departed, arrived and left. Each may be zero; a technician who is already on site has no departure.
type Times struct {
	SetOff, Arrived, Left clock.Stamp
	Logged                int64 // the minutes of a time entry
}

// IsTimeEntry reports whether the work was logged as a duration, and not timed on site.
func (t Times) IsTimeEntry() bool { return t.Logged > 0 && t.SetOff == 0 && t.Arrived == 0 }

// TravelMinutes returns the minutes from departure to arrival, or 0 if either is missing or they are out of order.
func (t Times) TravelMinutes() int64 { return minutesBetween(t.SetOff, t.Arrived) }

// WorkMinutes returns the minutes of a time entry, or else those from arrival to leaving: 0 if either is missing or they are out of order.
func (t Times) WorkMinutes() int64 {
	if t.IsTimeEntry() {
		return t.Logged
	}
	return minutesBetween(t.Arrived, t.Left)
}

// minutesBetween truncates both times to the minute before subtracting, as a person reading a clock would.
func minutesBetween(from, to clock.Stamp) int64 {
	if from == 0 || to == 0 || to < from {
		return 0
	}
	return int64(to.Time().Truncate(time.Minute).Sub(from.Time().Truncate(time.Minute)) / time.Minute)
}

// IsOutOfOrder reports whether a time is earlier than one that it must follow.
func (t Times) IsOutOfOrder() bool {
	var last clock.Stamp
	for _, at := range []clock.Stamp{t.SetOff, t.Arrived, t.Left} {
		if at == 0 {
			continue
		}
		if at < last {
			return true
		}
		last = at
	}
	return false
}

// Begin returns the first of the times that is set, or zero.
func (t Times) Begin() clock.Stamp { return cmp.Or(t.SetOff, t.Arrived, t.Left) }

// Report is the content of one visit record.
type Report struct {
	ID         record.ID
	Technician record.ID
	Times
	Parts []string
	Done  string
}

// Read returns the report that a visit record holds.
func Read(state *record.State) Report {
	r := Report{
		ID: state.ID, Technician: state.Shown(FieldTechnician).AsRef(), Done: state.Shown(FieldWorkDone).AsText(),
		Times: Times{
			SetOff: state.Shown(FieldDeparted).AsInstant(), Arrived: state.Shown(FieldArrived).AsInstant(),
			Left: state.Shown(FieldLeft).AsInstant(), Logged: state.Shown(FieldLogged).AsInteger(),
		},
	}
	r.Parts = append(r.Parts, state.Texts(FieldParts)...)
	slices.Sort(r.Parts)
	return r
}

// IsStockIssue reports whether a record only holds parts that were issued from stock to a ticket, without anybody travelling or working.
// Stored as a finished visit, they are priced and restricted like other parts.
func IsStockIssue(state *record.State) bool {
	r := Read(state)
	return r.Technician == record.ID{} && r.Left != 0 && r.Times == Times{Left: r.Left} && len(state.Refs(FieldFromStock)) > 0
}

// TotalMinutes returns the travel and work time of all the visits and time entries.
func TotalMinutes(reports []Report) (total int64) {
	for _, r := range reports {
		total += r.TravelMinutes() + r.WorkMinutes()
	}
	return total
}

// Sort orders visits by their start. Visits that have not started come last.
func Sort(reports []Report) {
	key := func(r Report) uint64 { return uint64(r.Begin()) - 1 } // zero wraps around to the largest value
	slices.SortStableFunc(reports, func(a, b Report) int {
		return cmp.Or(cmp.Compare(key(a), key(b)), slices.Compare(a.ID[:], b.ID[:]))
	})
}

// Summary describes a visit's time, parts and work for a site that does not hold the record. site is the code of the site that made the
// visit.
func (r Report) Summary(locale i18n.Locale, site string) string {
	if r.IsTimeEntry() {
		return r.withDetails(locale.Text(i18n.T(
			"visit.entrySummary", "Time logged by site {{.site}}: {{.work}} min.", "site", site, "work", r.WorkMinutes(),
		)))
	}
	return r.withDetails(locale.Text(i18n.T(
		"visit.summary", "Field visit by site {{.site}}. Travel time: {{.travel}} min, work time: {{.work}} min.", "site", site, "travel",
		r.TravelMinutes(), "work", r.WorkMinutes(),
	)))
}

// SummarySeed returns the bytes that determine the id of the note which summarises this visit on a ticket that moved away from site. Their
// format must not change, or tickets that already have the note would get a second one.
func (r Report) SummarySeed(site string) []byte {
	return []byte(r.withDetails(fmt.Sprintf("Visit from %s: %d min on the way, %d min of work.", site, r.TravelMinutes(), r.WorkMinutes())))
}

// withDetails returns a heading followed by the visit's parts and the work done.
func (r Report) withDetails(heading string) string {
	lines := []string{heading}
	for _, part := range r.Parts {
		lines = append(lines, "- "+markdown.Escape(part))
	}
	return strings.TrimSpace(strings.Join(lines, "\n") + "\n\n" + r.Done)
}
