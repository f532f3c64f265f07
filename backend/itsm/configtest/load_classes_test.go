package configtest_test

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
)

// shownAttributes returns the attributes that are shown for an asset of a class.
func shownAttributes(t *testing.T, made *config.Configuration, class string) []string {
	t.Helper()
	kind, _ := made.Kinds().Kind(asset.Asset)
	var names []string
	for _, field := range kind.Fields {
		value := func(name string) record.Value {
			if name == asset.FieldClass {
				return record.Text(class)
			}
			return nil
		}
		if key, own := strings.CutPrefix(field.Name, record.CustomFieldPrefix); own && field.Shown(value) {
			names = append(names, key)
		}
	}
	slices.Sort(names)
	return names
}

func labels(made *config.Configuration) []string {
	var all []string
	for _, choice := range made.Choices(asset.Asset, asset.FieldClass) {
		all = append(all, choice.Label)
	}
	return all
}

func TestClassInheritsAttributes(t *testing.T) {
	tree := starter(t)
	tree["classes/drone.yaml"] = "label: Drone\nparent: tablet\nattributes:\n  - {key: range, label: Range, type: number, unit: km}\n"
	made := load(t, tree)
	if got := shownAttributes(t, made, "drone"); !slices.Equal(
		got,
		[]string{
			"disk", "disk_encrypted", "ip_address", "mac_address", "memory", "operating_system", "processor", "range",
			"virus_guard_current",
		},
	) {
		t.Errorf("a drone has %v", got)
	}
	if got := shownAttributes(t, made, "printer"); !slices.Equal(got, []string{"ip_address", "mac_address"}) {
		t.Errorf("a printer has %v", got)
	}
	if got := asset.RelationsOf(assetconfig.Classes(made), "drone"); !slices.Contains(got, "hosts") || slices.Contains(got, "runs_on") {
		t.Errorf("a drone can be %v", got)
	}
	kind, _ := made.Kinds().Kind(asset.Asset)
	if field, _ := kind.Field("own_range"); field.Label != "Range (km)" {
		t.Errorf("the range is called %q", field.Label)
	}
}

// A site that predates classes has the built-in ones. A file can replace one or mark it as unused.
func TestBuiltInClassesNeedNoFile(t *testing.T) {
	tree := starter(t)
	for file := range tree {
		if strings.HasPrefix(file, "classes/") {
			delete(tree, file)
		}
	}
	all := labels(load(t, tree))
	if len(all) != 22 || !slices.IsSorted(all[:5]) || !slices.Contains(all, "Access point") {
		t.Errorf("%v", all)
	}
	tree["classes/laptop.yaml"] = "label: Notebook\nparent: computer\n"
	tree["classes/ups.yaml"] = "label: UPS\nunused: true\n"
	some := labels(load(t, tree))
	if len(some) != 21 || slices.Contains(some, "UPS") || slices.Contains(some, "Laptop") || !slices.Contains(some, "Notebook") {
		t.Errorf("%v", some)
	}
}

func TestInvalidClassesAreReported(t *testing.T) {
	for file, want := range map[string]string{
		"label: Drone\nparent: plane\n": `There is no class “plane”.`,
		"label: Drone\nparent: drone\n": `“drone” cannot be the parent class, because it is a subclass of “drone”.`,
		"label: Drone\nicon: bird\n":    "“icon” must be one of",
		"label: Drone\nattributes:\n  - {key: memory, label: Memory, type: text}\n":                           `“memory” is defined differently elsewhere.`,
		"label: Drone\nattributes:\n  - {key: Range!, label: Range, type: text}\n":                            "is not a valid key",
		"label: Drone\nattributes:\n  - {key: a, label: A, type: text}\n  - {key: a, label: B, type: text}\n": `“a” is defined differently elsewhere.`,
	} {
		tree := starter(t)
		tree["classes/drone.yaml"] = file
		if _, problems := itsm.ConfigSchema().Load(tree); len(problems) != 1 || problems[0].File != "classes/drone.yaml" ||
			!strings.Contains(problems[0].What.String(), want) {
			t.Errorf("%s\ngives %+v", file, problems)
		}
	}
	tree := starter(t)
	tree["classes/drone.yaml"] = "label: Drone\nrelations: [lands_on]\n"
	if made := load(t, tree); len(made.Notices) != 1 || !strings.Contains(made.Notices[0].What.String(), "lands_on") {
		t.Errorf("%+v", made.Notices)
	}
}
