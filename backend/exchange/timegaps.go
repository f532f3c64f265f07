package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
)

// timeGaps counts the rows for which the import must assume a time.
type timeGaps struct {
	start int
	end   map[choiceWord]int // by status, whose meaning is only certain after the survey
}

// countTimeGaps counts a row that lacks its creation time, or a time at which it ended.
func (t *Table) countTimeGaps(cells []string) {
	if !t.hasField(trait.FieldClosedAt) {
		return
	}
	lacks := func(target string) bool {
		cell := t.cellOf(cells, target)
		return isBlank(cell) || !strings.ContainsAny(cell, "0123456789")
	}
	if lacks(vocabulary.CreatedAt) {
		t.gaps.start++
	}
	if lacks(trait.FieldResolvedAt) && lacks(trait.FieldClosedAt) && len(t.gaps.end) < choiceCacheMax {
		t.gaps.end[choiceWord{t.kind, trait.FieldStatus, t.cellOf(cells, trait.FieldStatus)}]++
	}
}

// countUndatedEnds returns how many rows have ended without saying when. It needs the survey.
func (t *Table) countUndatedEnds() (count int) {
	defer func(kind *record.Kind) { t.kind = kind }(t.kind)
	for status, rows := range t.gaps.end {
		if t.kind = status.kind; t.hasEnded(status.word) {
			count += rows
		}
	}
	return count
}

// describeTimes says which times are assumed, and which of several columns supplies one. It needs the survey.
func (t *Table) describeTimes() (texts []i18n.Text) {
	if t.gaps.start > 0 && len(t.timeColumns) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedStart",
			"Some rows have no creation time ({{.count}}). New records get the earliest of their other times, or else today’s date.",
			"count", t.gaps.start,
		))
	}
	if count := t.countUndatedEnds(); count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedEnd",
			"Some finished records have no resolution or closing time ({{.count}}). They get the time of their last update or comment, or else of their creation, so reports will not show their real time to resolution.",
			"count", count,
		))
	}
	if heading := t.headingOf(vocabulary.ChangedAt); heading != "" && (t.hasSeveralSources() || !t.kind.Has(trait.Imported)) {
		texts = append(texts, i18n.T(
			"exchange.assumedNoChangeTime",
			"These records do not keep the time of an update in another tool. The column “{{.column}}” only replaces a missing creation time.",
			"column", heading,
		))
	}
	winners := map[string]int{}
	for _, i := range t.timeColumns {
		target := t.targets[i]
		_, hasClock := t.clocks[i]
		switch winner, isTaken := winners[target]; {
		case t.filledRows[i] == 0:
			continue
		case isTaken:
			texts = append(texts, i18n.T(
				"exchange.assumedTimeColumn", "The column “{{.column}}” is used only in rows where “{{.winner}}” is empty.",
				"column", t.Headings[i], "winner", t.Headings[winner],
			))
			continue
		case (target == trait.FieldResolvedAt || target == trait.FieldClosedAt) && !hasClock &&
			slices.ContainsFunc(t.sample.columns[i], dates.IsDay) && !hasOtherHours(t.sample.columns[i]):
			texts = append(texts, i18n.T(
				"exchange.assumedTimeOfDay",
				"The column “{{.column}}” has dates without a time of day. They count as midnight, but never as earlier than a creation on the same day, so times to resolution are approximate.",
				"column", t.Headings[i],
			))
		}
		winners[target] = i
	}
	return texts
}

// hasOtherHours reports whether all values have a time of day, of which only some are midnight.
func hasOtherHours(values shape.Column) bool {
	return values.All(func(value string) bool { return strings.Contains(value, ":") }) && !values.Most(dates.IsDay)
}
