package exchange

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
)

const fieldMemory = "own_memory"

// unitScale lists the spellings of related units, each of which is step times the one before.
type unitScale struct {
	step  float64
	units []string
}

var unitScales = []unitScale{
	{1000, []string{"b bytes", "kb kib ko kio", "mb mib mo mio", "gb gib go gio g", "tb tib to tio t", "pb pib"}},
	{1000, []string{"kbit/s kbps", "mbit/s mbps mbit", "gbit/s gbps gbit"}},
	{1000, []string{"va", "kva"}},
	{12, []string{"months month monate monat mois", "years year yrs yr jahre jahr ans an"}},
	{1, []string{`in inch inches zoll " ”`}},
	{1, []string{"pcs pc pieces units stk stück"}},
}

// storageMedia stand where people leave out the unit, as in "512 SSD".
var storageMedia = []string{"ssd", "hdd", "nvme", "emmc", "sata", "ram", "ddr"}

// namedTerms gives the months of the terms that have a name.
var namedTerms = map[string]int64{
	"monthly": 1, "month-to-month": 1, "monatlich": 1, "quarterly": 3, "vierteljährlich": 3, "semi-annual": 6, "halbjährlich": 6,
	"annual": 12, "annually": 12, "yearly": 12, "jährlich": 12,
}

func (s unitScale) index(unit string) int {
	return slices.IndexFunc(s.units, func(spellings string) bool { return slices.Contains(strings.Fields(spellings), unit) })
}

// quantityPattern splits "2 x 1.5 TB SSD" into a count, a whole number, its decimals, a unit and the rest.
var quantityPattern = regexp.MustCompile(`(?s)^(?:(\d{1,3}) ?[x×] ?)?` + groupedDigits + `(?:[.,](\d+))?[\p{Zs}-]*([\pL/"”]*)(.*)$`)

var longFraction = regexp.MustCompile(`^\d{1,3}[.,]\d{4}`)

// unitOf returns the unit of a field's numbers, in lower case.
func unitOf(field record.Definition) string {
	switch field.Name {
	case asset.FieldWarrantyUntil, asset.FieldUsefulLifeMonths, contract.FieldRenewalMonths:
		return "months"
	}
	return strings.ToLower(cmp.Or(field.Unit, "pcs"))
}

// unitFactor returns what converts a unit into that of a field, or 0 if nothing does. Memory counts in steps of 1,024.
func unitFactor(unit string, field record.Definition) float64 {
	if unit == unitOf(field) {
		return 1
	}
	for _, scale := range unitScales {
		if from, to := scale.index(unit), scale.index(unitOf(field)); from >= 0 && to >= 0 {
			if field.Name == fieldMemory || strings.HasSuffix(unit, "ib") || strings.HasSuffix(unit, "io") {
				scale.step = 1024
			}
			return math.Pow(scale.step, float64(from-to))
		}
	}
	return 0
}

const sizeWithUnit = `\d[\d.,]* ?(?:[x×] ?\d[\d.,]* ?)?[mgt]i?[bo]\b`

var (
	sizePattern = regexp.MustCompile(sizeWithUnit)
	// wordsBeforeSize splits "ssd 119gb" and "ddr4 8 gb" before the size. Only the name of a medium makes a bare number a size.
	wordsBeforeSize = regexp.MustCompile(`^(?:(\pL.*?[\s:(])(` + sizeWithUnit + `.*)|(ssd|hdd|nvme|emmc|ram)[\s:-]*(\d+(?: ?[mgt]b?)?))$`)
	diskWords       = regexp.MustCompile(`\b(ssd|hdd|nvme|emmc)\b`)
	memoryWords     = regexp.MustCompile(`\b(ram\b|(lp)?ddr)`)
)

// withSizeFirst moves the words before a size behind it. It leaves a text alone that may be about another part of the device.
func withSizeFirst(text string, field record.Definition) string {
	m := wordsBeforeSize.FindStringSubmatch(text)
	if m == nil {
		return text
	}
	words, size, otherPart := m[1]+m[3], m[2]+m[4], memoryWords
	if field.Name == fieldMemory {
		otherPart = diskWords
	}
	if first, _, _ := strings.Cut(size, "+"); otherPart.MatchString(words+" "+first) || len(sizePattern.FindAllString(first, 2)) > 1 {
		return text
	}
	return size + " " + cmp.Or(m[3], "("+words+")")
}

// parseQuantity converts a number into the unit of a field. implied is the unit of a bare number, or "" for the field's own. detail says
// why the result is not all of the text, and is zero if it is.
func parseQuantity(text, implied string, field record.Definition) (n int64, ok bool, detail i18n.Text) {
	if n, ok = parseInteger(text); ok && implied == "" {
		return n, true, detail
	}
	if n = namedTerms[strings.ToLower(text)]; n > 0 && unitOf(field) == "months" {
		return n, true, detail
	}
	if text = strings.ToLower(text); unitOf(field) == "gb" {
		text = withSizeFirst(text, field)
	}
	if longFraction.MatchString(text) {
		text = "000" + text // Its first digits would otherwise pass for groups of thousands.
	}
	m := quantityPattern.FindStringSubmatch(text)
	if m == nil || m[4] == "" && (m[5] != "" || field.Unit == "" && implied == "") {
		return 0, false, detail
	}
	if unitOf(field) == "gb" && slices.Contains(storageMedia, m[4]) {
		m[4], m[5] = "", m[4]
	}
	factor := unitFactor(cmp.Or(m[4], implied, unitOf(field)), field)
	digits := nonDigit.ReplaceAllString(m[2], "") + "." + m[3]
	if factor > 1 && m[3] == "" { // 1.024 TB has decimals, because nobody writes thousands of the larger unit.
		digits = strings.Replace(m[2], ",", ".", 1)
	}
	count, _ := strconv.ParseFloat(cmp.Or(m[1], "1"), 64)
	value, err := strconv.ParseFloat(digits, 64)
	if value *= count * factor; err != nil || factor == 0 || value > 1e15 {
		return 0, false, detail
	}
	if math.Abs(value-math.Round(value)) >= 1e-9 {
		detail = partRounded
	} else if m[5] != "" {
		detail = partNumberOnly
	}
	return int64(math.Round(value)), true, detail
}

// unitInHeading returns the last word of a heading that is a unit for the field, or "".
func unitInHeading(field record.Definition, heading string) string {
	for _, word := range slices.Backward(vocabulary.Words(strings.ReplaceAll(heading, "iB", "ib"))) {
		if unitFactor(word, field) != 0 {
			return word
		}
	}
	return ""
}

// unitBySize suggests a unit if some bare numbers are too large for their field's own, and otherwise returns "".
func (t *Table) unitBySize(field record.Definition, column int) string {
	var sizes []int64
	for _, value := range t.sample.columns[column] {
		if n, isBare := parseInteger(t.withEvidentFraction(column, value)); isBare {
			sizes = append(sizes, n)
		}
	}
	if len(sizes) == 0 || field.Name != fieldMemory && field.Name != "own_disk" {
		return ""
	}
	unitFor := func(size int64) string {
		switch {
		case size >= 1<<29:
			return "b"
		case field.Name == fieldMemory && size >= 4_000_000:
			return "kb"
		case field.Name == fieldMemory && size >= 2000, size >= 30_000:
			return "mb"
		}
		return ""
	}
	if slices.Sort(sizes); unitFor(sizes[len(sizes)-1]) == "" {
		return ""
	}
	return cmp.Or(unitFor(sizes[(len(sizes)-1)/2]), unitOf(field))
}

// unitsFor returns the units that convert into that of a field.
func unitsFor(field record.Definition) (units []string) {
	for _, scale := range unitScales {
		for i := 0; i < len(scale.units) && scale.index(unitOf(field)) >= 0; i++ {
			units = append(units, strings.Fields(scale.units[i])[0])
		}
	}
	return units
}

// readQuantity parses a cell's number in the unit of a field, and warns if some of the cell is lost.
func (t *Table) readQuantity(field record.Definition, column int, cell string) (int64, bool) {
	unit := t.units[column]
	if unitFactor(unit, field) == 1 || field.Name == contract.FieldNotice {
		unit = ""
	}
	n, ok, detail := parseQuantity(t.withEvidentFraction(column, cell), unit, field)
	if !detail.IsZero() && n != 0 {
		t.warnOfPart(detail, column, cell)
	}
	return n, ok
}

// The longest periods that a bare number gives in months. Notice periods of 30, 60 and 90 are days.
const noticeMonthsMax, renewalMonthsMax = 24, 120

func countsDays(notice string) bool {
	n, isBare := parseInteger(notice)
	return isBare && n > noticeMonthsMax
}

// splitNotice sets the unit of a notice period such as "30 days" from its cell or format, unless that has a column. It returns
// the number.
func (b *rowBuilder) splitNotice(column int, cell string) string {
	t := b.table
	number, unit, key := t.cutNotice(cell)
	if unit == "" {
		key = t.units[column]
	}
	if key == "" || t.headingOf(contract.FieldNoticeUnit) != "" {
		return cell
	}
	b.setDefault(contract.FieldNoticeUnit, record.Text(key), nil)
	return number
}

// addNoticeOfDeadline gives a contract the notice period that leads to the row's deadline, which Holdfast derives from that period.
func (b *rowBuilder) addNoticeOfDeadline() (problem i18n.Text, err error) {
	end, deadline := b.indexOf(contract.FieldEnd), b.indexOf(contract.FieldNoticeDeadline)
	if b.table.kind.Name != contract.Contract || end < 0 || deadline < 0 || b.table.headingOf(contract.FieldNotice) != "" ||
		b.table.headingOf(contract.FieldNoticeUnit) != "" || !b.table.isFreeForm(b.table.kind) {
		return i18n.Text{}, nil
	}
	span := b.item.Mutations[end].Value.AsInstant().Time().Sub(b.item.Mutations[deadline].Value.AsInstant().Time())
	if days := int64(math.Round(span.Hours() / 24)); days > 0 {
		b.setDefault(contract.FieldNotice, record.Integer(days), nil)
		b.setDefault(contract.FieldNoticeUnit, record.Text(string(contract.Days)), nil)
	}
	return i18n.Text{}, nil
}

// cutNotice returns the number of a notice period, the words after it, and the key of the unit that these name, or "".
func (t *Table) cutNotice(cell string) (number, unit, key string) {
	number, unit, _ = strings.Cut(strings.TrimSuffix(cell, " notice"), " ")
	key, _ = t.choiceKey(contract.FieldNoticeUnit, unit)
	return number, unit, key
}

// noticeUnitIn returns the key of the unit with which a heading ends, or "".
func (t *Table) noticeUnitIn(heading string) (key string) {
	if words := vocabulary.Words(heading); len(words) > 0 {
		key, _ = t.choiceKey(contract.FieldNoticeUnit, words[len(words)-1])
	}
	return key
}
