package configtest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
)

// Every file can refer to a custom field by its key alone, whichever file defines it.
func TestCustomFieldsAreReferencedByKey(t *testing.T) {
	kinds := itsm.ConfigSchema().KindNames()
	tree := starter(t)
	in := "kinds: [" + strings.Join(kinds, ", ") + "]\nfields:\n"
	tree["fields/a.yaml"] = in + "  - {key: shelf, label: Shelf, type: text, shown_when: {floor: [cellar]}}\n"
	tree["fields/b.yaml"] = in + "  - {key: floor, label: Floor, type: choice, choices: [{key: cellar, label: Cellar}, {key: roof, label: Roof}]}\n"
	tree["templates/kinds/damp.yaml"] = "label: Damp\nkind: problem\nfields: {title: Damp, floor: cellar}\n"
	tree["replies/damp.yaml"] = "label: Damp\ntext: We dry it.\nkind: problem\nfields: {floor: roof}\n"
	tree["workflows/incident.yaml"] = strings.Replace(
		tree["workflows/incident.yaml"], "required: [hold_reason]", "required: [hold_reason, floor]", 1,
	)
	made := load(t, tree)
	if len(made.Notices) > 0 {
		t.Errorf("notices %+v", made.Notices)
	}
	for _, name := range kinds {
		kind, _ := made.Kinds().Kind(name)
		shelf, _ := kind.Field("own_shelf")
		in := func(floor string) func(string) record.Value {
			return func(field string) record.Value {
				if field == "own_floor" {
					return record.Text(floor)
				}
				return record.Value{}
			}
		}
		if !shelf.Shown(in("cellar")) || shelf.Shown(in("roof")) {
			t.Errorf("%s: %+v", name, shelf.ShownWhen)
		}
	}
	for _, template := range made.Templates {
		if template.Key == "damp" && template.Fields["own_floor"] != "cellar" {
			t.Errorf("the template fills in %v", template.Fields)
		}
	}
	for _, reply := range made.Replies {
		if reply.Key == "damp" && reply.Fields["own_floor"] != "roof" {
			t.Errorf("the reply fills in %v", reply.Fields)
		}
	}
	if asked := made.Workflows["incident"].Required("in_progress", "on_hold"); !slices.Contains(asked, "own_floor") {
		t.Errorf("on hold asks for %v", asked)
	}
}

func TestFieldThatIsNeverShownIsANotice(t *testing.T) {
	tree := starter(t)
	tree["fields/a.yaml"] = "kinds: [incident, asset]\nfields:\n  - {key: shelf, label: Shelf, type: text, shown_when: {category: [hardware]}}\n"
	made := load(t, tree)
	if len(made.Notices) != 1 || made.Notices[0].Line != 3 ||
		made.Notices[0].What.String() != `The record type “Asset” has no field “category”, so “Shelf” is never shown there.` {
		t.Errorf("notices %+v", made.Notices)
	}
}

// A condition on a value that a field can never have would silently hide the dependent field forever.
func TestAConditionThatNeverHoldsIsANotice(t *testing.T) {
	tree := starter(t)
	tree["fields/a.yaml"] = `kinds: [problem]
fields:
  - {key: area, label: Area, type: choice, choices: [{key: net, label: Network}, {key: srv, label: Servers}]}
  - {key: vendor, label: Vendor, type: text, shown_when: {area: [net, nett]}}
  - {key: case, label: Case, type: text, shown_when: {status: [analysys, fixing]}}
`
	var told []string
	for _, notice := range load(t, tree).Notices {
		told = append(told, fmt.Sprintf("%d: %s (%s)", notice.Line, notice.What.String(), strings.Join(notice.Allowed, " ")))
	}
	if want := []string{
		`4: The field “area” of the record type “Problem” is never “nett”, so this value never shows “Vendor”. (net srv)`,
		`5: The field “status” of the record type “Problem” is never “analysys”, so this value never shows “Case”. (new assess analysis fixing resolved closed duplicate cancelled)`,
	}; !slices.Equal(told, want) {
		t.Errorf("told %q, want %q", told, want)
	}
}

// A misspelt action is reported in the rights file where it is written, not in the roles file that it extends.
func TestUnknownActionIsReportedInItsOwnFile(t *testing.T) {
	tree := starter(t)
	tree["rights/problems.yaml"] = "rights:\n  - role: technician\n    may: [problem.edit, problm.edit]\n"
	made := load(t, tree)
	if len(made.Notices) != 1 || made.Notices[0].File != "rights/problems.yaml" || made.Notices[0].Line != 3 {
		t.Errorf("notices %+v", made.Notices)
	}
	if !made.Policy.May([]string{"technician"}, "problem.edit").Allowed {
		t.Error("what stands beside it is not granted")
	}
}
