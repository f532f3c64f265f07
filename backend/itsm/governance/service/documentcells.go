package service

import (
	"cmp"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

var EvidenceHeading = i18n.T("governance.documentEvidence", "Evidence")

// countRow returns a row of a summary.
func countRow(label string, counts ...int) []tabular.Cell {
	cells := tabular.TextCells(label)
	for _, count := range counts {
		cells = append(cells, tabular.Cell{Text: strconv.Itoa(count), Number: true})
	}
	return cells
}

func orDash(text string) string { return cmp.Or(strings.TrimSpace(text), "–") }

// joinLines puts each text that is not empty on a line of its own.
func joinLines(texts ...string) string { return site.JoinNonEmpty("\n", texts...) }

// recordName returns a record's number and title.
func recordName(summary site.RecordSummary) string {
	return site.JoinNonEmpty(" ", cmp.Or(summary.Number, summary.Provisional), summary.Title)
}

// withRating adds a traffic light to a text, in words.
func withRating(text string, light governance.Light, localizer site.Localizer) string {
	return withDetail(text, localizer.Text(auditorRating(light)))
}

// withDetail adds a detail in brackets, unless it is empty.
func withDetail(text, detail string) string {
	if detail == "" {
		return text
	}
	return text + " (" + detail + ")"
}

// controlLines names each control with its current rating.
func controlLines(controls []ControlView, localizer site.Localizer) (text string) {
	for _, control := range controls {
		text = joinLines(text, withRating(recordName(control.Record), control.Light, localizer))
	}
	return text
}

// evidenceLines puts each piece of evidence on a line of its own.
func evidenceLines(evidence []SoAEvidence) (text string) {
	for _, item := range evidence {
		text = joinLines(text, item.Text)
	}
	return text
}

// fieldText returns the value of a record's field in the reader's language, or "" if it has none.
func fieldText(r *site.ReadContext, state *record.State, name string, localizer site.Localizer) string {
	return valueText(r, state.Kind, name, state.Shown(name), localizer)
}

// valueText returns a value of a kind's field in the reader's language.
func valueText(r *site.ReadContext, kindName, name string, value record.Value, localizer site.Localizer) string {
	kind, _ := r.Kinds.Kind(kindName)
	field, _ := kind.Field(name)
	return strings.TrimSpace(passageText(r, kind, &governance.Passage{Field: &field, Value: value}, localizer))
}
