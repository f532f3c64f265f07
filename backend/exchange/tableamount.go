package exchange

import (
	"cmp"
	"regexp"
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

var loneMark = regexp.MustCompile(`^\D*[1-9]\d{0,2}[,.]\d{3}\D*$`)

// hasAmbiguousComma reports whether an amount such as 1,234 may have thousands or three decimals. In Tunisia it has decimals.
func hasAmbiguousComma(amount, currency string) bool {
	return money.Decimals(currency) == 3 && currency != "TND" && strings.Contains(amount, ",") && loneMark.MatchString(amount)
}

// askAboutComma asks once about a mark before three digits that may separate thousands or decimals.
func (t *Table) askAboutComma(cells []string) {
	for i, cell := range cells {
		if t.targets[i] == "" || !strings.ContainsAny(cell, ",.") {
			continue
		}
		if field, _ := t.kind.Field(t.targets[i]); field.Type != record.TypeMoney || !loneMark.MatchString(cell) || t.displayed[i] != "" ||
			t.hasAsked(questionAmounts) {
			continue
		}
		_, unit := splitAmountHeading(t.Headings[i])
		currency := cmp.Or(t.chosenCurrency(t.currencyEvidence(cells).possible), t.options.Currencies.Base)
		if hasAmbiguousComma(cell, currency) || centsPerUnit[cmp.Or(t.formatOf(i).Unit, unit)] > centsPerUnit[wholeUnits] {
			readAs := func(mark string) i18n.Text {
				return i18n.Verbatim(truncateSample(cell + " = " + strings.NewReplacer(",", mark, ".", mark).Replace(cell)))
			}
			t.ask(questionAmounts, commaThousands, QuestionChoice{commaThousands, readAs("")}, QuestionChoice{commaDecimals, readAs(".")})
		}
	}
}

// serialLike matches capitals that run into a long number, as in a serial number that has slipped into the column.
var serialLike = regexp.MustCompile(`^([A-Z]{2,}\d{5,}|[A-Z]\d{7,})$`)

// readAmount parses a cell's amount into cents, and warns of rounding and of words such as "per month".
func (t *Table) readAmount(column int, cell, currency string) (int64, bool) {
	if serialLike.MatchString(cell) && currencyMarks(cell) == nil {
		return 0, false
	}
	unit := centsPerUnit[cmp.Or(t.units[column], wholeUnits)]
	hasDecimals := t.displayed[column] != "" || t.hasThreeDecimals(column, cell) ||
		t.Mapping.Amounts == commaDecimals && (hasAmbiguousComma(cell, currency) || unit > centsPerUnit[wholeUnits])
	cents, ok, isExact := parseAmount(cell, currency, hasDecimals)
	if unit != centsPerUnit[wholeUnits] {
		cents, ok, isExact = parseScaledAmount(cell, unit, hasDecimals)
	}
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

// wholeUnits is the usual unit of amounts: euros, dollars and the like.
const wholeUnits = "ones"

var centsPerUnit = map[string]float64{"cents": 1, wholeUnits: 100, "thousands": 1e5, "millions": 1e8}

// amountUnits match what a heading says about the unit of its amounts. The first group is a currency, or what precedes the unit.
var amountUnits = []struct {
	unit    string
	pattern *regexp.Regexp
}{
	{"cents", regexp.MustCompile(`(?i)()(?:\b|_)(?:euro)?(?:cents?|ct|pence)(?:\b|_)`)},
	{"thousands", regexp.MustCompile(`(?i)(?:\b|_)[kt] ?([€$£]|(?:` + commonCodes + `)\b)|([€$£] ?)(?:k|'?000s?)\b|` +
		`(?:\b|_)(?:k|tsd|tausend|thousands?|000s?)(?:\b|_)`)},
	{"millions", regexp.MustCompile(`(?i)(?:\b|_)m ?([€$£]|(?:` + commonCodes + `)\b)|([€$£] ?)mn?\b|(?:\b|_)(?:mio|millions?|millionen)(?:\b|_)`)},
}

// splitAmountHeading returns a heading such as "Price (kEUR)" without its unit, and that unit or "".
func splitAmountHeading(heading string) (plain, unit string) {
	for _, known := range amountUnits {
		if known.pattern.MatchString(heading) {
			return known.pattern.ReplaceAllString(heading, " $1$2 "), known.unit
		}
	}
	return heading, ""
}
