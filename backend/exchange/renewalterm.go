package exchange

import (
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
)

// questionRenewal is the question for how many months the contracts renew whose rows do not say so. Without a term, they would expire.
const (
	questionRenewal = "renewal"
	renewalUnknown  = "no-term"
)

// lacksRenewalTerm reports whether a row has a contract that renews automatically, but does not say for how long.
func (t *Table) lacksRenewalTerm(cells []string) bool {
	if t.kind.Name != contract.Contract {
		return false
	}
	renewal, _ := t.choiceKey(contract.FieldRenewal, t.cellOf(cells, contract.FieldRenewal))
	return renewal == string(contract.ByMonths) && isBlank(t.cellOf(cells, contract.FieldRenewalMonths))
}

// askAboutRenewal suggests a year, which is the commonest term.
func (t *Table) askAboutRenewal() error {
	answers := []string{"1", "3", "6", "12", "24", "36", renewalUnknown}
	if t.termlessRenewals == 0 {
		return nil
	}
	if t.ask(questionRenewal, "12", plainChoices(answers...)...); t.renewalMonths() == 0 && t.Mapping.Renewal != renewalUnknown {
		return invalidAnswerError(questionRenewal, t.Mapping.Renewal, answers...)
	}
	return nil
}

// renewalMonths returns the answer to questionRenewal, or 0 if it is no term.
func (t *Table) renewalMonths() int64 {
	months, err := strconv.ParseUint(t.Mapping.Renewal, 10, 7)
	if err != nil {
		return 0
	}
	return int64(months)
}

// addRenewalTerm gives the answered term to a contract that has never had one.
func (b *rowBuilder) addRenewalTerm() (problem i18n.Text, err error) {
	if t := b.table; t.termlessRenewals > 0 && t.renewalMonths() > 0 && t.lacksRenewalTerm(b.cells) {
		var existing *record.State
		if b.update != nil {
			existing = b.update.existing
		}
		b.setDefault(contract.FieldRenewalMonths, record.Integer(t.renewalMonths()), existing)
	}
	return i18n.Text{}, nil
}
