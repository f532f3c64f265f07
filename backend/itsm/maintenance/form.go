package maintenance

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The types of items.
const (
	Check   = "check"   // answered with Pass or Fail
	Reading = "reading" // a decimal number, which fails outside its limits
	Photo   = "photo"   // answered with the number of photos
	Text    = "text"
	Meter   = "meter" // a whole number; the form of a plan with a meter interval begins with it
)

// The answers to a Check.
const (
	Pass = "pass"
	Fail = "fail"
)

// MaxItems limits a form, whose results are saved in one edit.
const MaxItems = 200

// InspectionItem is one question of an inspection form.
type InspectionItem struct {
	Key      string `json:"key" minLength:"1" maxLength:"36" doc:"the id of its record, unless it is built in"`
	Label    string `json:"label" minLength:"1"`
	Type     string `json:"type" enum:"check,reading,photo,text,meter"`
	Unit     string `json:"unit,omitempty"`
	Min      string `json:"min,omitempty" doc:"with a decimal point"`
	Max      string `json:"max,omitempty" doc:"with a decimal point"`
	Optional bool   `json:"optional,omitempty"`
}

// InspectionAnswer is what a technician enters for one item.
type InspectionAnswer struct {
	Value string `json:"value,omitempty" maxLength:"30" doc:"pass or fail, a number with a decimal point, or the number of photos"`
	Note  string `json:"note,omitempty" maxLength:"2000" doc:"a remark, or the answer to a text item"`
}

// InspectionResult is an answer together with the item as it was asked, so that editing the form never alters it.
type InspectionResult struct {
	InspectionItem
	InspectionAnswer
	Failed   bool `json:"failed"`
	Position int  `json:"-"`
}

// FormOf returns the inspection form of a plan, which may be nil, from the records of its items, oldest first. It is never empty.
func FormOf(plan *record.State, items []*record.State) (form []InspectionItem) {
	if plan != nil && plan.Integer(FieldMeterInterval) > 0 {
		form = append(form, InspectionItem{Key: Meter, Label: "Meter reading", Type: Meter})
	}
	if len(items) == 0 {
		return append(form, InspectionItem{Key: Check, Label: "Overall condition", Type: Check})
	}
	position := func(item *record.State) int64 { return cmp.Or(item.Integer(FieldPosition), 1<<62) }
	for _, state := range slices.SortedStableFunc(slices.Values(items), func(a, b *record.State) int {
		return cmp.Compare(position(a), position(b))
	}) {
		item := InspectionItem{
			Key: state.ID.String(), Label: state.Text(trait.FieldTitle), Type: cmp.Or(state.Text(FieldType), Check),
			Optional: state.Shown(FieldOptional).AsFlag(),
		}
		if item.Type == Reading {
			item.Unit, item.Min, item.Max = state.Text(FieldUnit), withPoint(state.Text(FieldMin)), withPoint(state.Text(FieldMax))
		}
		form = append(form, item)
	}
	return form[:min(len(form), MaxItems)]
}

var (
	decimal        = regexp.MustCompile(`^-?\d{1,15}([.,]\d{1,9})?$`)
	mayBeThousands = regexp.MustCompile(`^-?[1-9]\d{0,2},\d{3}$`)
	ambiguous      = regexp.MustCompile(`^(-?[1-9]\d*)[.,](\d{3})$`)
)

func withPoint(number string) string { return strings.Replace(number, ",", ".", 1) }

// ParseDecimal reads a number with a decimal point or comma. It refuses a comma that could separate thousands.
func ParseDecimal(text string) (float64, bool) {
	number, err := strconv.ParseFloat(withPoint(text), 64)
	return number, err == nil && decimal.MatchString(text) && !mayBeThousands.MatchString(text)
}

// Ambiguity returns the two numbers that a person may mean by one separator with three digits after it, each written beyond doubt.
func Ambiguity(typed string) (whole, fraction string, isAmbiguous bool) {
	parts := ambiguous.FindStringSubmatch(typed)
	if parts == nil {
		return "", "", false
	}
	return parts[1] + parts[2], typed + "0", true
}

// Judge returns the results of a filled form, without the optional items that were left out, or says which answer is not acceptable.
func Judge(form []InspectionItem, answers map[string]InspectionAnswer) (results []InspectionResult, problem i18n.Text) {
	for position, item := range form {
		answer := answers[item.Key]
		answer.Value, answer.Note = strings.TrimSpace(answer.Value), strings.TrimSpace(answer.Note)
		if item.Type == Text {
			answer.Value = ""
		}
		isAnswered := answer.Value != "" || item.Type == Text && answer.Note != ""
		if !isAnswered && !item.Optional {
			return nil, i18n.T("maintenance.unanswered", "“{{.item}}” has no answer. Complete the form.", "item", i18n.Term(item.Label))
		}
		failed, isValid := item.fails(answer.Value)
		if isAnswered && !isValid {
			return nil, i18n.T(
				"maintenance.invalidAnswer", "“{{.value}}” is not a valid answer to “{{.item}}”. Correct it.",
				"value", answer.Value, "item", i18n.Term(item.Label),
			)
		}
		if isAnswered || answer.Note != "" {
			results = append(results, InspectionResult{item, answer, isAnswered && failed, position})
		}
	}
	if len(results) == 0 {
		return nil, i18n.T("maintenance.noAnswers", "The form is empty. Answer at least one item.")
	}
	return results, i18n.Text{}
}

// fails judges a value. The limits of a reading are within the range that passes.
func (item *InspectionItem) fails(value string) (failed, isValid bool) {
	switch item.Type {
	case Check:
		return value == Fail, value == Pass || value == Fail
	case Reading:
		number, isValid := ParseDecimal(value)
		lower, hasLower := ParseDecimal(item.Min)
		upper, hasUpper := ParseDecimal(item.Max)
		return hasLower && number < lower || hasUpper && number > upper, isValid
	case Meter, Photo:
		number, err := strconv.ParseInt(value, 10, 50)
		return false, err == nil && (number > 0 || number == 0 && item.Type == Meter)
	}
	return false, true
}

// Entry returns the value that FieldResults stores. Its text is what the history shows: a line with the answer, and then the note.
func (r *InspectionResult) Entry() record.Value {
	answer := cmp.Or(map[string]string{Pass: "✓", Fail: "✗"}[r.Value], r.Value)
	line := strings.Join(strings.Fields(r.Label+": "+answer+" "+r.Unit), " ")
	entry := map[string]record.Value{"failed": record.Flag(r.Failed), "position": record.Integer(int64(r.Position))}
	for key, text := range map[string]string{
		trait.ItemText: strings.TrimSpace(line + "\n" + r.Note), "key": r.Key, "label": r.Label, "type": r.Type, "unit": r.Unit,
		"min": r.Min, "max": r.Max, "value": withPoint(r.Value),
	} {
		if text != "" {
			entry[key] = record.Text(text)
		}
	}
	return record.Named(entry)
}

// RecordedResult is a result with who recorded it, and when.
type RecordedResult struct {
	InspectionResult
	record.Origin
}

// ResultsOf returns an inspection's results, oldest first. There are several for an item if people inspected the asset while apart.
func ResultsOf(state *record.State) (results []RecordedResult) {
	for _, item := range state.Fields[FieldResults].Items {
		entry := item.Value.AsNamed()
		text := func(key string) string { return entry[key].AsText() }
		if text("key") == "" { // it was erased
			continue
		}
		_, note, _ := strings.Cut(text(trait.ItemText), "\n")
		results = append(results, RecordedResult{InspectionResult{
			InspectionItem{
				Key: text("key"), Label: text("label"), Type: text("type"), Unit: text("unit"), Min: text("min"), Max: text("max"),
			},
			InspectionAnswer{text("value"), note}, entry["failed"].AsFlag(), int(entry["position"].AsInteger()),
		}, item.Origin})
	}
	slices.SortStableFunc(results, func(a, b RecordedResult) int {
		return cmp.Or(cmp.Compare(a.When(), b.When()), cmp.Compare(a.Position, b.Position))
	})
	return results
}

// IsSuperseded reports whether an inspection has been reopened since the result was recorded, so that its form is filled in anew.
func (r *RecordedResult) IsSuperseded(state *record.State) bool {
	return len(state.Shown(trait.FieldReopenReason)) > 0 && r.When() < state.Origin(trait.FieldReopenReason).When()
}

// ValidResults is ResultsOf without the superseded ones.
func ValidResults(state *record.State) []RecordedResult {
	return slices.DeleteFunc(ResultsOf(state), func(r RecordedResult) bool { return r.IsSuperseded(state) })
}
