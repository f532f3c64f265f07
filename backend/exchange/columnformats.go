package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
)

// The questions about how the values of a column are written. The first two can be answered for the whole table too.
const (
	questionDates    = "dates"
	questionZone     = "zone"
	questionUnit     = "unit"
	questionCurrency = "currency"
)

var (
	zoneName = regexp.MustCompile(`\b(?:[A-Z][A-Za-z]+(?:/[A-Z][A-Za-z_+-]+)+|UTC)\b`)
	// unclearZone matches an offset, and the abbreviations that stand for several zones or for only half of the year.
	unclearZone = regexp.MustCompile(`(?i)(utc|gmt) ?[+−-] ?\d|(^|[^\pL])([ecmp][sd]?t|[cwe]es?t|mes?z|[bijk]st|ae[sd]t|sgt|brt|msk)($|[^\pL])`)
	datePattern = regexp.MustCompile(`(?i)\b(?:(dd?|tt?)[./-]mm?|mm?[./-]dd?)[./-](?:yy|jj)`)
)

// zoneIn returns the zone that a heading or a line beside the table names, or "".
func zoneIn(text string) string {
	name := zoneName.FindString(text)
	if words := vocabulary.Words(text); name == "" && (slices.Contains(words, "utc") || slices.Contains(words, "gmt")) {
		name = "UTC"
	}
	if _, err := time.LoadLocation(name); err != nil || name == "UTC" && unclearZone.MatchString(text) {
		return ""
	}
	return name
}

// onlyQualifies reports whether a word of a column's heading adds nothing to the name of a field, or only states a format that is read.
func (t *Table) onlyQualifies(kind *record.Kind, name string, column int, word string) bool {
	field, _ := kind.Field(name)
	heading := t.Headings[column]
	isIn := func(text string) bool { return slices.Contains(vocabulary.Words(text), word) }
	switch {
	case vocabulary.IsFiller("", word):
		return true
	case field.Type == record.TypeInstant || isLifecycleTime(name):
		return vocabulary.IsFiller("time", word) || zoneIn(heading) != "" && (word == "gmt" || isIn(zoneIn(heading))) ||
			isIn(unclearZone.FindString(heading))
	case field.Type == record.TypeMoney:
		plain, _ := splitAmountHeading(heading)
		isPeriod := kind.Name == contract.Contract && periodOfHeading(word) != ""
		return !isIn(plain) || commonCode.MatchString(word) || vocabulary.IsFiller("money", word) || isPeriod
	case slices.Contains(ratingFields, name):
		return vocabulary.IsFiller("choice", word) || isDigits(word) && scaleInHeading(heading).top > 0
	case field.Type == record.TypeInteger:
		return unitFactor(word, field) != 0 || name == contract.FieldNotice && t.isChoiceOf(kind, contract.FieldNoticeUnit)(word)
	case holdsPerson(kind, field) && field.Target != "", name == vocabulary.CallerAddress:
		return vocabulary.IsFiller("person", word)
	}
	return word == "name" || field.Type == record.TypeChoice && vocabulary.IsFiller("choice", word)
}

// formatOf returns the format that the mapping gives a column.
func (t *Table) formatOf(column int) ColumnFormat { return t.Mapping.Formats[t.Headings[column]] }

// settleFormat lists a question about a column's format, and returns the answer: the mapping's, or else known, or else suggested.
func (t *Table) settleFormat(about string, column int, known, suggested string, choices ...QuestionChoice) string {
	format, heading := t.formatOf(column), t.Headings[column]
	question := Question{About: about, Column: heading, Answer: cmp.Or(*format.answerTo(about), known), Choices: choices}
	if question.Answer == "" && suggested != "" {
		question.Suggested = suggested
		t.Mapping.SetAnswer(about+":"+heading, suggested)
	}
	if !slices.ContainsFunc(t.Questions, func(q Question) bool { return q.About == about && q.Column == heading }) {
		t.Questions = append(t.Questions, question)
	}
	return cmp.Or(question.Answer, suggested)
}

// settleDateOrders decides whether day or month comes first, from each column and then from the others. It asks if none shows the order,
// or if one has both.
func (s *surveyor) settleDateOrders() {
	t := s.table
	t.dateOrders = make([]dates.Order, len(s.evidence))
	var common, likeliest dates.Order
	var open string
	for i := range s.evidence {
		order := cmp.Or(dates.Order(t.formatOf(i).Dates), s.evidence[i].Order())
		if m := datePattern.FindStringSubmatch(t.Headings[i]); m != nil && order == dates.Unknown {
			if order = dates.DayFirst; m[1] == "" {
				order = dates.MonthFirst
			}
		}
		if t.isTrusted(t.kind) { // A tool writes one order, so the rows with the other one are rejected.
			order = cmp.Or(order, s.evidence[i].Majority())
		}
		t.dateOrders[i], common, likeliest = order, cmp.Or(common, order), cmp.Or(likeliest, s.evidence[i].Majority())
	}
	for i, order := range t.dateOrders {
		isMixed := s.evidence[i].Majority() != dates.Unknown
		if order == dates.Unknown && (common == dates.Unknown || isMixed || t.Mapping.Dates != "") {
			open = cmp.Or(open, s.evidence[i].Ambiguous)
		}
	}
	// A spreadsheet program with the other order leaves the dates after the 12th as text, and exchanges day and month in the rest.
	swapped := slices.IndexFunc(s.evidence, func(e dates.Evidence) bool { return t.rows.Sheet != "" && e.SwappedSample() != "" })
	if swapped >= 0 {
		open = s.evidence[swapped].SwappedSample()
	}
	if open != "" {
		t.ask(questionDates, string(likeliest), dateChoices(open)...)
	}
	for i, order := range t.dateOrders {
		if swapped >= 0 && s.evidence[i].MayBeSwapped() && dates.Order(t.Mapping.Dates) == s.evidence[swapped].Order() {
			t.dateOrders[i] = dates.Swapped
			continue
		}
		t.dateOrders[i] = cmp.Or(order, dates.Order(t.Mapping.Dates), s.evidence[i].Majority(), common)
		if sample := s.evidence[i].Ambiguous; sample != "" && t.dateOrders[i] != dates.Unknown && t.isTimeField(t.targets[i]) {
			t.settleFormat(questionDates, i, string(t.dateOrders[i]), "", dateChoices(sample)...)
		}
	}
}

func dateChoices(sample string) (choices []QuestionChoice) {
	for _, order := range []dates.Order{dates.DayFirst, dates.MonthFirst} {
		at, _ := dates.Read(sample, order, time.UTC)
		choices = append(choices, QuestionChoice{
			string(order), i18n.T("exchange.dateSample", "{{.cell}} = {{.date}}", "cell", sample, "date", i18n.Date(at)),
		})
	}
	return choices
}

// settleZones chooses the zone of the times that have none: that of the column's heading, or else the table's. That is the mapping's, the
// file's or the site's.
func (s *surveyor) settleZones() {
	t := s.table
	load := func(name string, otherwise *time.Location) *time.Location {
		if zone, err := time.LoadLocation(name); name != "" && err == nil {
			return zone
		}
		return otherwise
	}
	t.zone = load(cmp.Or(t.Mapping.Zone, s.zone), t.options.Zone)
	t.zones = slices.Repeat([]*time.Location{t.zone}, len(t.Headings))
	for i, heading := range t.Headings {
		if !s.evidence[i].NeedsZone {
			continue
		}
		if !t.hasAsked(questionZone) {
			t.addQuestion(questionZone, t.zone.String())
		}
		if field, _ := t.kind.Field(t.targets[i]); t.isTimeField(t.targets[i]) && !field.Day {
			known := cmp.Or(zoneIn(heading), t.zone.String())
			if unclearZone.MatchString(heading) {
				known = t.Mapping.Zone
			}
			t.zones[i] = load(t.settleFormat(questionZone, i, known, ""), t.zone)
		}
	}
}

// settleUnits chooses the unit of each column's bare numbers and amounts. It returns an error for an answer that is no unit of the field.
func (t *Table) settleUnits() error {
	t.units = make([]string, len(t.Headings))
	for i, heading := range t.Headings {
		field, _ := t.kind.Field(t.targets[i])
		var known, suggested string
		var units []string
		switch values := t.sample.columns[i]; {
		case t.snipe != nil || t.filledRows[i] == 0 || t.isClockColumn(i):
			continue
		case field.Type == record.TypeMoney:
			_, unit := splitAmountHeading(heading)
			known, units = cmp.Or(unit, wholeUnits), []string{wholeUnits, "cents", "thousands", "millions"}
			if t.plainAmounts > 0 || len(currencyMarks(t.amountHeading(i))) > 0 {
				t.offerCurrency(i)
			}
		case field.Name == contract.FieldNotice && t.headingOf(contract.FieldNoticeUnit) == "" && slices.ContainsFunc(values, isDigits):
			known, suggested, units = t.noticeUnitIn(heading), "months", []string{"days", "weeks", "months"}
			if slices.ContainsFunc(values, countsDays) {
				suggested = "days"
			}
		case field.Type == record.TypeInteger && len(unitsFor(field)) > 1, field.Name == asset.FieldWarrantyUntil && values.Most(isDigits):
			units, suggested = unitsFor(field), t.unitBySize(field, i)
			if known = cmp.Or(unitInHeading(field, heading), t.preset.Unit(heading)); known == "" &&
				(suggested == "" || t.isTrusted(t.kind)) {
				known = cmp.Or(suggested, unitOf(field))
			}
			if known != "" && !slices.Contains(units, known) {
				units = append(units, known)
			}
		default:
			continue
		}
		if t.units[i] = t.settleFormat(questionUnit, i, known, suggested, plainChoices(units...)...); !slices.Contains(units, t.units[i]) {
			return invalidAnswerError(questionUnit+":"+heading, t.units[i], units...)
		}
	}
	return nil
}

// offerCurrency lets the user name the currency of a column's bare amounts.
func (t *Table) offerCurrency(column int) {
	code := t.options.Currencies.Base
	if marks := currencyMarks(t.amountHeading(column)); len(marks) > 0 {
		code = t.chosenCurrency(marks[0])
	}
	if code != "" {
		t.settleFormat(questionCurrency, column, code, "")
	}
}
