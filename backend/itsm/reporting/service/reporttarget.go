package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/metrics"
)

// applyTarget parses the request's target, if any. It fails with fault.Invalid if the target is not in the report's unit.
func (b *reportBuilder) applyTarget() error {
	if strings.TrimSpace(b.params.Target) == "" {
		return nil
	}
	target, ok := b.q.ParseTarget(b.params.Target)
	if !ok {
		return InvalidReport(invalidTargetText(b.q.Unit))
	}
	b.target = &target
	return nil
}

// exampleTarget returns a valid target in a unit.
func exampleTarget(unit string) string {
	return cmp.Or(map[string]string{metrics.Percent: "95 %", metrics.Minutes: "4 h", metrics.Milliseconds: "500 ms"}[unit], "20")
}

func invalidTargetText(unit string) i18n.Text {
	return i18n.T(
		"reporting.invalidTarget", "Enter the target in the unit of its metric, such as {{.example}}.", "example", exampleTarget(unit),
	)
}

// hasTargetFor reports whether a cell is compared with a target. The target of a count or a sum, such as 20 tickets a week, applies only
// to the rows, because their totals are larger by nature.
func (b *reportBuilder) hasTargetFor(cell metrics.Cell) bool {
	return b.target != nil && b.rowUnit(cell) == b.q.Unit && !(b.q.IsAdditive() && slices.Contains(cell[:len(b.groupings)], ""))
}

// describeTarget says whether the total meets the target or, if the target applies only to the rows, whether all of them do.
func (b *reportBuilder) describeTarget() {
	if b.target == nil {
		return
	}
	r := &b.report
	r.Target = &ReportTarget{Value: b.target.Value, Text: b.target.Operator + " " + b.formatValue(&b.target.Value, r.Unit)}
	if b.hasTargetFor(metrics.Cell{}) {
		r.Target.Met = b.cellValues(metrics.Cell{}).Met
		return
	}
	r.Target.Text = b.localizer.Text(i18n.T("reporting.targetForEach", "{{.target}} each", "target", r.Target.Text))
	if len(r.Rows) > 0 {
		r.Target.Met = new(!slices.ContainsFunc(r.Rows, func(row ReportRow) bool { return !*row.Met }))
	}
}
