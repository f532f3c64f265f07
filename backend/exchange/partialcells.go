package exchange

import (
	"slices"

	"holdfast/backend/core/i18n"
)

// These say what becomes of a cell that has the warning WarnPartial.
var (
	partOutranked  = i18n.T("exchange.partOutranked", "Another column has a different value for the same field, which is used instead.")
	partFirstOnly  = i18n.T("exchange.partFirstOnly", "The field holds one value, so only the first is used.")
	partNameOnly   = i18n.T("exchange.partNameOnly", "Only the name is used, without the other properties.")
	partNumberOnly = i18n.T("exchange.partNumberOnly", "Only the number is used, without the words or signs beside it.")
	partRounded    = i18n.T("exchange.partRounded", "The field holds whole numbers, so the value is rounded.")
	partNoPictures = i18n.T("exchange.partNoPictures", "The text is used without its pictures.")
	partNoLinks    = i18n.T("exchange.partNoLinks", "The text is used without the addresses of its links.")
	partNoClock    = i18n.T("exchange.partNoClock", "The time of day cannot be joined to the date in its row, and is not used.")
	partStillOpen  = i18n.T("exchange.partStillOpen", "The status says that the work has not ended, so this time is not used.")
	partAfterClose = i18n.T("exchange.partAfterClose", "The resolution is later than the closing time, which replaces it.")
	partNoPeriod   = i18n.T("exchange.partNoPeriod", "This record type has no billing period, so only the amount is used.")
	partNoSigns    = i18n.T("exchange.partNoSigns", "The signs *, # and ^ between the parts of a name become spaces.")
	partNoSeats    = i18n.T("exchange.partNoSeats", "The price of all seats cannot be calculated without their number.")

	partOutrankedKept = i18n.T(
		"exchange.partOutrankedKept",
		"Another column takes precedence for the same field. This value is kept in the additional details or in a note.",
	)
	partPeriodOfPrice = i18n.T("exchange.partPeriodOfPrice", "The price names another period, which is used instead.")
	partEndedLater    = i18n.T("exchange.partEndedLater", "The work ended later than this, and its end counts as the last update.")
	partCreatedOnce   = i18n.T(
		"exchange.partCreatedOnce", "An existing ticket keeps its creation time. To correct that, undo the earlier import first.",
	)
	partSpeltName = i18n.T(
		"exchange.partSpeltName",
		"The address becomes a new person, although it spells another person’s name. If they are the same, merge them after the import.",
	)
	partOnePerson = i18n.T(
		"exchange.partOnePerson",
		"Rows with this name have different employee numbers, but get one person. Add email addresses to tell the people apart.",
	)
)

func partRescaled(scale ratingScale) i18n.Text {
	return i18n.T("exchange.partRescaled", "The rating is converted to five steps from the scale {{.scale}}.", "scale", scale.name())
}

func partAmountOnly(currency string) i18n.Text {
	return i18n.T("exchange.partAmountOnly", "Only the number is used, as an amount in {{.currency}}.", "currency", currency)
}

// warnOfPart warns that only a part of a cell is used. detail says which. That none of it is used replaces any such warning.
func (t *Table) warnOfPart(detail i18n.Text, column int, cell string) {
	if detail.ID() == partOutranked.ID() {
		t.warnings = slices.DeleteFunc(t.warnings, func(w Warning) bool { return w.Cause == WarnPartial && w.Column == t.Headings[column] })
	}
	t.addWarning(Warning{Cause: WarnPartial, Detail: detail}, column, cell)
}

// isOutranked reports whether the warning is about a mapped cell whose field another column has filled.
func (w Warning) isOutranked() bool { return w.Detail.ID() == partOutranked.ID() }
