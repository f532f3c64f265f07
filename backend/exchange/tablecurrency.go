package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/finance"
)

// symbolQuestions names the question about each symbol that several currencies use, by the most common of those.
var symbolQuestions = map[string]string{"USD": "dollar", "JPY": "yen", "SEK": "krone", "INR": "rupee"}

// currencyMarks returns what each currency sign, code or name in a text can mean. Next to other words only capitals count as a code, so
// that "12 all in" is not in lek. An unknown sign stands for itself.
func currencyMarks(text string) (marks [][]string) {
	isSign := func(r rune) bool { return unicode.Is(unicode.Sc, r) }
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !isSign(r) })
	for _, word := range words {
		meanings, hasSign := money.Meanings(word), strings.ContainsFunc(word, isSign)
		if len(meanings) == 0 && hasSign {
			meanings = []string{money.Code(cmp.Or(strings.TrimFunc(word, isSign), word))}
		}
		if len(meanings) > 0 && (hasSign || len(words) == 1 || money.IsCode(word)) {
			marks = append(marks, meanings)
		}
	}
	return marks
}

// commonCodes are the currency codes that are no words, so that they count in a heading such as "cost_usd" too.
const commonCodes = `usd|eur|gbp|inr|chf|aed|sar|cad|aud|nzd|sgd|hkd|zar|brl|mxn|jpy|cny|sek|nok|dkk|pln|czk|ngn|kes|pkr|idr|myr|` +
	`cop|clp|ars|uyu|huf|uah|thb|vnd|krw|twd|egp|qar|kwd|bdt|lkr`

var lowerCaseCode = regexp.MustCompile(`(?i)(?:^|[\W_]|cost|price|value|amount|spend|fees?)(?:` + commonCodes + `)(?:$|[\W_])`)

var commonCode = regexp.MustCompile(`^(?:` + commonCodes + `)$`)

// asCode turns a match of lowerCaseCode into a separate code in capitals.
func asCode(match string) string {
	letters := strings.TrimRightFunc(match, func(r rune) bool { return !unicode.IsLetter(r) || r > unicode.MaxASCII })
	return " " + strings.ToUpper(letters[max(0, len(letters)-len("USD")):]) + " "
}

// currencyEvidence is what a row says about its currency.
type currencyEvidence struct {
	possible []string // the most common first; none if the row names no currency
	sample   string
	dissent  []int // the columns that name another currency

	hasAmounts bool
}

// currencyEvidence reads a row's currency column, and then the marks in its amounts or else in their formats or headings.
func (t *Table) currencyEvidence(cells []string) (e currencyEvidence) {
	if t.kind.CurrencyField() == "" {
		return e
	}
	narrow := func(column int, text string, marks ...[]string) {
		for _, meanings := range marks {
			if len(e.possible) > 0 {
				meanings = slices.DeleteFunc(meanings, func(code string) bool { return !slices.Contains(e.possible, code) })
			}
			if len(meanings) == 0 {
				e.dissent = append(e.dissent, column)
			} else {
				e.possible, e.sample = meanings, text
			}
		}
	}
	var amounts []int
	for i, target := range t.targets {
		switch field, _ := t.kind.Field(target); {
		case !field.Denominates && field.Type != record.TypeMoney || isBlank(strings.TrimSpace(cells[i])):
		case field.Denominates && len(money.Meanings(cells[i])) == 0:
			narrow(i, cells[i], []string{money.Code(cells[i])})
		case field.Denominates:
			narrow(i, cells[i], money.Meanings(cells[i]))
		default:
			amounts, e.hasAmounts = append(amounts, i), e.hasAmounts || shape.HasDigit(cells[i])
		}
	}
	for _, i := range amounts {
		marks := currencyMarks(cells[i])
		if len(marks) > 0 && !money.IsCode(marks[0][0]) {
			if _, isAmount, _ := parseAmount(cells[i], "", false); !isAmount { // Such as "1,5 T€", whose sign names no currency.
				continue
			}
		}
		narrow(i, cells[i], marks...)
	}
	if len(e.possible) == 0 {
		for _, i := range amounts {
			narrow(i, t.Headings[i], currencyMarks(t.amountHeading(i))...)
			narrow(i, t.displayed[i], currencyMarks(t.displayed[i])...)
		}
	}
	return e
}

// amountHeading returns a column's chosen currency, or else its heading with the currency codes in capitals. Every row asks for it.
func (t *Table) amountHeading(column int) string {
	if _, isCached := t.amountHeadings[column]; !isCached {
		plain, _ := splitAmountHeading(t.Headings[column])
		t.amountHeadings[column] = cmp.Or(t.formatOf(column).Currency, lowerCaseCode.ReplaceAllStringFunc(plain, asCode))
	}
	return t.amountHeadings[column]
}

// countCurrency notes for describeAssumedCurrency whether a row's amounts name a currency.
func (t *Table) countCurrency(evidence currencyEvidence) {
	if code := t.chosenCurrency(evidence.possible); code == "" && evidence.hasAmounts {
		t.plainAmounts++
	} else if code != t.options.Currencies.Base && money.IsCode(code) {
		t.namedCurrency = cmp.Or(t.namedCurrency, code)
	}
}

// askAboutCurrency adds the question about a row's ambiguous symbol, once for the whole table. The base currency is always a choice,
// because spreadsheets show their default currency format with a dollar sign.
func (t *Table) askAboutCurrency(evidence currencyEvidence) {
	possible, sample := evidence.possible, evidence.sample
	if len(possible) < 2 || t.hasAsked(symbolQuestions[possible[0]]) {
		return
	}
	about, answer := symbolQuestions[possible[0]], t.chosenCurrency(possible)
	isBase := answer == t.options.Currencies.Base
	for _, code := range []string{t.options.Currencies.Base, answer} {
		if code != "" && !slices.Contains(possible, code) {
			possible = append(possible, code)
		}
	}
	var choices []QuestionChoice
	for _, code := range possible {
		choices = append(choices, QuestionChoice{code, i18n.Verbatim(truncateSample(sample))})
	}
	if isBase {
		t.addQuestion(about, answer, choices...)
	} else {
		t.ask(about, answer, choices...)
	}
}

// chosenCurrency returns the only possible currency, or "" if there is none. Of several it takes the answer about their symbol, or else
// the base currency, or else the most common.
func (t *Table) chosenCurrency(possible []string) string {
	if len(possible) < 2 {
		return cmp.Or(possible...)
	}
	if answer := money.Code(*t.Mapping.answerTo(symbolQuestions[possible[0]])); money.IsCode(answer) {
		return answer
	}
	if base := t.options.Currencies.Base; slices.Contains(possible, base) {
		return base
	}
	return possible[0]
}

// rowCurrency returns the currency that a row names, or "", and warns of amounts that name another.
func (t *Table) rowCurrency(cells []string) string {
	evidence := t.currencyEvidence(cells)
	code := t.chosenCurrency(evidence.possible)
	for _, column := range evidence.dissent {
		t.addWarning(Warning{Cause: WarnMixedCurrencies, Currency: code}, column, cells[column])
	}
	return code
}

// addCurrency gives a new record the row's currency, unless its amounts have that anyway.
func (b *rowBuilder) addCurrency() (i18n.Text, error) {
	field := b.table.kind.CurrencyField()
	switch at := b.indexOf(field); {
	case b.currency == "":
	case at >= 0:
		b.item.Mutations[at].Value = record.Text(b.currency)
	case !b.table.options.Currencies.IsImplied(b.currency):
		b.add(record.Mutation{Op: record.OpSet, Field: field, Value: record.Text(b.currency)})
	}
	return i18n.Text{}, nil
}

// amountCurrency returns the currency that the row's amounts will have.
func (b *rowBuilder) amountCurrency() string {
	if b.currency == "" && b.update != nil {
		return b.table.options.Currencies.Resolve(b.update.existing.Text(record.FieldCurrency))
	}
	return cmp.Or(b.currency, b.table.options.Currencies.Base)
}

// alignCurrency applies currencyUpdate to the update of a record. row holds all mutations of the row, including those that change nothing.
func (b *rowBuilder) alignCurrency(row []record.Mutation) {
	t, existing := b.table, b.update.existing
	value := func(field string) record.Value {
		if at := slices.IndexFunc(row, func(m record.Mutation) bool { return m.Field == field }); at >= 0 {
			return row[at].Value
		}
		return nil
	}
	currencyUpdate{t.kind, t.options.Currencies, existing, b.update.on}.apply(b.item, b.currency, func(field string) bool {
		isMeant := !t.kind.NeedsCurrency(value) || value(field).Equal(existing.Shown(field))
		return isMeant && b.update.mayReplace(field) && b.update.mayReplace(t.kind.CurrencyField())
	})
}

// currencyUpdate changes the currency of an existing record only together with all its amounts.
type currencyUpdate struct {
	kind       *record.Kind
	currencies money.Currencies
	existing   *record.State
	on         clock.Stamp
}

// apply makes an item's mutations set the currency code, which is "" if the source names none. If that would relabel an amount which
// they leave as it is, the record keeps its amounts and the item says so. mayRelabel names the exceptions, and may be nil.
func (u currencyUpdate) apply(item *Item, code string, mayRelabel func(field string) bool) {
	name := u.kind.CurrencyField()
	if name == "" {
		return
	}
	item.currency = code
	item.Mutations = slices.DeleteFunc(item.Mutations, func(m record.Mutation) bool { return m.Field == name })
	stored := u.existing.Text(name)
	staysSo := stored != "" || u.kind.IsDenominated(u.existing) || code == u.currencies.Base
	if code == "" || code == u.currencies.Resolve(stored) && staysSo {
		return
	}
	for _, field := range u.kind.Fields {
		follows := field.Name == contract.FieldAnnualCost ||
			slices.ContainsFunc(item.Mutations, func(m record.Mutation) bool { return m.Field == field.Name })
		isAmount := field.Type == record.TypeMoney || field.Name == finance.FieldRate
		if isAmount && len(u.existing.Shown(field.Name)) > 0 && !follows && (mayRelabel == nil || !mayRelabel(field.Name)) {
			item.Mutations = slices.DeleteFunc(item.Mutations, func(m record.Mutation) bool {
				changed, _ := u.kind.Field(m.Field)
				return changed.Type == record.TypeMoney
			})
			item.addKept(strings.ToLower(field.Label))
			return
		}
	}
	set := u.existing.SetMutation(name, record.Text(code))
	set.On = u.on
	item.Mutations = append(item.Mutations, set)
}
