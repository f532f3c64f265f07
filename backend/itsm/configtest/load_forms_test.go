package configtest_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/itsm"
)

func TestInvalidFormsAreReported(t *testing.T) {
	tree, err := config.Starter()
	if err != nil {
		t.Fatal(err)
	}
	for written, said := range map[string]string{
		"over: \"1000\"": "Enter a price", "after: [order]": "No earlier task", "[replacement]}\ndone": "is not a valid answer",
		"owner: true": "has no approvers", `price: "900"`: "Enter a price", "model: [strong]": "is not a valid answer",
		"label: Finance": "“most” is not a valid",
	} {
		wrong := maps.Clone(tree)
		become := map[string]string{
			"over: \"1000\"": "over: a lot", "after: [order]": "after: [buy]", "[replacement]}\ndone": "[broken]}\ndone",
			"owner: true": "advisory: true", `price: "900"`: `price: "9,00"`, "model: [strong]": "model: [heavy]",
			"label: Finance": "label: Finance\n      quorum: most",
		}[written]
		content := strings.Replace(tree["forms/laptop.yaml"], written, become, 1)
		wrong["forms/laptop.yaml"] = content
		_, problems := itsm.ConfigSchema().Load(wrong)
		if !slices.ContainsFunc(problems, func(m config.Problem) bool {
			return strings.Contains(m.What.String(), said) && m.File == "forms/laptop.yaml"
		}) {
			t.Errorf("%s: %v", written, problems)
		}
	}
}
