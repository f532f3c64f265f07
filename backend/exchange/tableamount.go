package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/contract"
)

// The question about a comma before three digits, and its answers.
const (
	questionAmounts = "amounts"
	commaThousands  = "thousands"
	commaDecimals   = "decimals"
)

var loneComma = regexp.MustCompile(`^\D*[1-9]\d{0,2},\d{3}\D*$`)

// hasAmbiguousComma reports whether an amount such as 1,234 may have thousands or three decimals. In Tunisia it has decimals.
func hasAmbiguousComma(amount, currency string) bool {
	return money.Decimals(currency) == 3 && currency != "TND" && loneComma.MatchString(amount)
}

// askAboutComma adds the question about an ambiguous amount, once for the whole table.
func (t *Table) askAboutComma(cells []string) {
	for i, cell := range cells {
		if t.targets[i] == "" || !strings.Contains(cell, ",") {
			continue
		}
		if field, _ := t.kind.Field(t.targets[i]); field.Type != record.TypeMoney || !loneComma.MatchString(cell) ||
			slices.ContainsFunc(t.Questions, func(q Question) bool { return q.About == questionAmounts }) {
			continue
		}
		code, _ := t.chosenCurrency(t.currencyEvidence(cells).possible)
		if hasAmbiguousComma(cell, cmp.Or(code, t.options.Currencies.Base)) {
			readAs := func(mark string) i18n.Text {
				return i18n.Verbatim(truncateSample(cell + " = " + strings.Replace(cell, ",", mark, 1)))
			}
			t.addQuestion(
				questionAmounts, cmp.Or(t.Mapping.Amounts, commaThousands),
				QuestionChoice{commaThousands, readAs("")}, QuestionChoice{commaDecimals, readAs(".")},
			)
		}
	}
}

// serialLike matches capitals that run into a long number, as in a serial number that has slipped into the column.
var serialLike = regexp.MustCompile(`^([A-Z]{2,}\d{5,}|[A-Z]\d{7,})$`)

// readAmount parses a cell's amount into cents, and warns of a guess, of rounding and of words such as "per month".
func (t *Table) readAmount(column int, cell, currency string) (int64, bool) {
	if serialLike.MatchString(cell) && currencyMarks(cell) == nil {
		return 0, false
	}
	hasDecimals := t.displayed[column] != "" || t.hasThreeDecimals(column, cell)
	if !hasDecimals && hasAmbiguousComma(cell, currency) {
		if hasDecimals = t.Mapping.Amounts == commaDecimals; !hasDecimals && t.Mapping.Amounts != commaThousands {
			t.warn(WarnGuessedComma, column, cell)
		}
	}
	cents, ok, isExact := parseAmount(cell, currency, hasDecimals)
	if ok && !isExact {
		t.warn(WarnThirdDecimal, column, cell)
	}
	amount := cell
	if t.kind.Name == contract.Contract && t.targets[column] == contract.FieldPrice {
		amount = periodSuffix.ReplaceAllString(cell, "") // It becomes the billing period.
	}
	words := strings.FieldsFunc(amount, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.Is(unicode.Sc, r) })
	if ok && (len(words) > 0 && len(words) > len(currencyMarks(cell)) || strings.ContainsAny(cell, "%<>~")) {
		t.warnOfPart(partAmountOnly(currency), column, cell)
	}
	return cents, ok
}
