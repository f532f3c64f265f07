package command

import (
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
)

// A command that edits a record must find the intended one, or none.
func TestRecordIsFoundByShortNumber(t *testing.T) {
	hit := func(id, kind, number, title string, formerly ...string) site.SearchHit {
		return site.SearchHit{ID: id, Kind: kind, Number: &number, Title: title, Formerly: formerly}
	}
	hits := []site.SearchHit{
		hit("own", "incident", "INC-LYO-00057", "Printer"),
		hit("article", "article", "KB-LYO-00057", "Passwords"),
		hit("former", "incident", "INC-LYO-00003", "Scanner", "INC0000057"),
		hit("later", "incident", "INC-LYO-00004", "Beamer", "INC0010003"),
		hit("text", "incident", "INC-LYO-00005", "99 balloons"),
	}
	hits[0].Provisional = "INC-LYO-~ABBC"
	for word, want := range map[string]string{
		"57": "own", "00057": "own", "INC-57": "own", "KB57": "article", "inc0000057": "former", "10003": "later", "INC10003": "later",
		"99 balloons": "text", "99": "", "inc-lyo-~abbc": "own",
	} {
		got := ""
		for _, found := range bestMatches(hits, word) {
			got += found.ID
		}
		if got != want {
			t.Errorf("%q takes %q, want %q", word, got, want)
		}
	}
}

func TestUnknownFieldSuggestsTheNearest(t *testing.T) {
	kind := &site.KindDetail{}
	kind.Label = "Incident"
	for _, name := range []string{"title", "channel", "resolution_text"} {
		kind.Fields = append(kind.Fields, site.FieldMeta{Name: name, Label: map[string]string{"resolution_text": "Resolution"}[name]})
	}
	for typed, want := range map[string]string{
		"chanel=phone":    `no field called “chanel”. Did you mean channel?`,
		"resolutoin=Done": `no field called “resolutoin”. Did you mean resolution_text?`,
		"colour=red":      `no field called “colour”. Available fields: title, channel, resolution_text.`,
		"title":           `“title” is not an assignment. Write it as field=value`,
	} {
		if _, err := parseAssignment(kind, typed); err == nil || !strings.Contains(fault.SentenceOf(err), want) {
			t.Errorf("%s is refused with %v, want %q", typed, err, want)
		}
	}
}

func TestRefusedTransitionExplainsWhatToDo(t *testing.T) {
	found := &api.RecordDetail{}
	found.Fields = []site.FieldView{{Name: "status", Value: "new", Display: "New"}, {Name: "resolution_code"}}
	found.Next = []site.Transition{
		{
			To:       "in_progress",
			Label:    "Start work",
			Allowed:  true,
			Required: []site.FormField{{Name: "resolution_code", Choices: []site.Choice{{Key: "solved"}, {Key: "explained"}}}},
		},
	}
	step := func(to string) site.MutationRequest {
		return site.MutationRequest{Op: "transition", Field: "status", To: to}
	}
	if want, err := "There is no transition from “New” to approved. Available transitions: in_progress (Start work).",
		unreachableStateError(found, step("approved")); fault.SentenceOf(
		err,
	) != want {
		t.Errorf("it says %v, want %q", err, want)
	}
	missing := withTransitionFieldsHint(
		fault.New(workflow.FieldMissing, "", i18n.Verbatim("It needs more.")), found, []site.MutationRequest{step("in_progress")},
	)
	if want := "resolution_code=solved|explained"; !strings.Contains(fault.SentenceOf(missing), want) {
		t.Errorf("it asks for %q, want %q", fault.SentenceOf(missing), want)
	}
}

// Some kinds have a title and others a name. Users should not need to know which.
func TestTitleAndNameAreUnderstoodForEveryKind(t *testing.T) {
	for title, label := range map[string]string{"title": "Title", "name": "Name"} {
		kind := &site.KindDetail{}
		kind.Title, kind.Fields = title, []site.FieldMeta{{Name: "class", Label: "Class"}, {Name: title, Label: label}}
		for _, word := range []string{"title", "name", "Name", "Title"} {
			if a, err := parseAssignment(kind, word+"=x"); err != nil || a.field.Name != title {
				t.Errorf("%s= sets %q, %v, want %s", word, a.field.Name, err, title)
			}
			if columns, err := selectColumns(kind, []string{word}); err != nil || columns[0].name != title {
				t.Errorf("--columns %s gives %v, %v, want %s", word, columns, err, title)
			}
		}
	}
}

// Like the API, commands accept a custom field by its key in the configuration file.
func TestCustomFieldIsFoundByItsKey(t *testing.T) {
	kind := &site.KindDetail{}
	kind.Fields = []site.FieldMeta{{Name: "title"}, {Name: "own_vendor_case", Label: "Case at the vendor"}}
	for _, word := range []string{"vendor_case", "own_vendor_case", "Case at the vendor"} {
		if a, err := parseAssignment(kind, word+"=C-77"); err != nil || a.field.Name != "own_vendor_case" {
			t.Errorf("%s= sets %q, %v", word, a.field.Name, err)
		}
	}
}

func TestLinkTypeIsParsedOrDefaulted(t *testing.T) {
	for typed, want := range map[string][2]string{
		"INC-LYO-00042":             {"", "INC-LYO-00042"},
		"explained_in:KB-00003":     {"explained_in", "KB-00003"},
		"is caused by: PRB-LYO-7":   {"caused_by", "PRB-LYO-7"},
		"VPN: closes after an hour": {"", "VPN: closes after an hour"},
	} {
		if as, word := splitLinkType(typed); as != want[0] || word != want[1] {
			t.Errorf("%q is read as %q %q, want %q", typed, as, word, want)
		}
	}
	ofProblem := []site.LinkType{{As: "relates_to"}, {As: "causes", UsualWith: []string{"incident"}}}
	for kind, want := range map[string]string{"incident": "caused_by", "asset": "relates_to"} {
		typed := &site.KindDetail{}
		typed.Name = kind
		if got := defaultLinkType(typed, ofProblem); got != want {
			t.Errorf("a problem mostly is %q to an %s, want %q", got, kind, want)
		}
	}
}

func TestStructuredValueIsFormatted(t *testing.T) {
	opened := time.Date(2025, 4, 23, 9, 5, 0, 0, time.UTC).UTC().Format(time.RFC3339)
	value := map[string]any{"system": "glpi", "number": "3421", "made_sla": true, "steps": float64(12_000_000), "opened": opened}
	if got, want := formatValue(value, i18n.Locale{}, time.UTC),
		"made sla yes, number 3421, opened 2025-04-23 09:05, steps 12000000, system glpi"; got != want {
		t.Errorf("it reads %q, want %q", got, want)
	}
}

func TestADayIsWrittenWithoutATime(t *testing.T) {
	day, moment := time.Date(2025, 4, 23, 0, 0, 0, 0, time.UTC), time.Date(2025, 4, 23, 9, 5, 0, 0, time.UTC)
	for want, at := range map[string]time.Time{"2025-04-23": day, "2025-04-23 09:05": moment} {
		if got := formatDateOrMinute(at.Format(time.RFC3339), i18n.Locale{}, time.UTC); got != want {
			t.Errorf("it reads %q, want %q", got, want)
		}
	}
}

func TestRefusedNewRecordListsMissingFields(t *testing.T) {
	kind := &site.KindDetail{Asked: []string{"caller", "channel"}}
	kind.Fields = []site.FieldMeta{
		{Name: "title", Required: true},
		{Name: "caller"},
		{Name: "channel", Choices: []site.Choice{{Key: "phone"}, {Key: "email"}}},
		{Name: "own_floor", Required: true, ShownWhen: []site.ShownWhen{{Field: "category", Values: []string{"hardware"}}}},
	}
	err := withRequiredFieldsHint(
		fault.New(workflow.FieldMissing, "", i18n.Verbatim("It needs more.")), kind, map[string]any{"caller_name": "Mia"},
	)
	if want := "It needs more. Add to the command: title=… channel=phone|email"; fault.SentenceOf(err) != want {
		t.Errorf("it says %q, want %q", fault.SentenceOf(err), want)
	}
}

func TestValuesAreRemovedOnlyFromSetsOfExistingRecords(t *testing.T) {
	kind := &site.KindDetail{}
	kind.Fields = []site.FieldMeta{
		{Name: "title", Label: "Title", Rule: string(record.RuleRegister)},
		{Name: "notes", Label: "Notes", Rule: string(record.RuleList)},
		{Name: "tags", Label: "Tags", Rule: string(record.RuleSet)},
	}
	for _, typed := range []string{"title-=x", "notes-=x"} {
		if _, err := parseAssignment(kind, typed); err == nil || !strings.Contains(fault.SentenceOf(err), "-= cannot be used with") {
			t.Errorf("%s is refused with %v", typed, err)
		}
	}
	for _, typed := range []string{"tags-=x", "notes+=x", "title=a-=b"} {
		if _, err := parseAssignment(kind, typed); err != nil {
			t.Errorf("%s is refused with %v", typed, err)
		}
	}
	if fields, err := parseInitialFields(t.Context(), nil, kind, []string{"tags-=x"}); !fault.Is(err, fault.Invalid) {
		t.Errorf("a new record gets %v (%v)", fields, err)
	}
}

func TestANoteOnANewRecordIsRefusedWithAdvice(t *testing.T) {
	kind := &site.KindDetail{}
	kind.Fields = []site.FieldMeta{{Name: "notes", Label: "Notes", Rule: string(record.RuleList), Type: string(record.TypeEntry)}}
	_, err := parseInitialFields(t.Context(), nil, kind, []string{"notes+=Called back"})
	if err == nil || !strings.Contains(fault.SentenceOf(err), "holdfast change") {
		t.Errorf("the error is %v", err)
	}
}

func TestUnknownReferenceSuggestsOnlyACompleteCommand(t *testing.T) {
	for target, want := range map[string]string{"team": `holdfast new team title="HR"`, "": "Enter the number or the title"} {
		got := fault.SentenceOf(unknownReferenceError(&site.FieldMeta{Label: "For", Target: target}, "HR"))
		if !strings.Contains(got, want) {
			t.Errorf("for the record type %q it says %q, want %q", target, got, want)
		}
	}
}

func TestAnEmptyValueClearsASet(t *testing.T) {
	kind, found := &site.KindDetail{}, &api.RecordDetail{}
	kind.Fields = []site.FieldMeta{{Name: "tags", Label: "Tags", Rule: string(record.RuleSet)}}
	found.Fields = []site.FieldView{{Name: "tags", Value: []any{"a", "b"}}}
	got, err := buildOperations(t.Context(), nil, kind, found, []string{"tags=", "tags+="})
	if err != nil || len(got) != 2 || got[0].Op != "remove" || got[1].Op != "remove" || got[1].Value != "b" {
		t.Errorf("the operations are %+v (%v)", got, err)
	}
}
