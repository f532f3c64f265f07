package configtest_test

import (
	"fmt"
	"testing"

	"holdfast/backend/itsm"
)

// The schema remembers recent versions, and must notice that a caller has gone on editing the same tree.
func TestLoadFollowsEditsOfALoadedTree(t *testing.T) {
	tree := starter(t)
	for _, round := range []int{0, 1, 2, 3, 4, 5, 0, 5, 4} {
		label := fmt.Sprint("Category ", round)
		tree["categories.yaml"] = "categories:\n  - {key: hardware, label: " + label + "}\n  - {key: software, label: Software}\n" +
			"  - {key: network, label: Network}\n  - {key: access, label: Access}\n"
		if got := load(t, tree).Categories[0].Label; got != label {
			t.Fatalf("the label is %q, want %q", got, label)
		}
	}
	tree["categories.yaml"] = "categories: ["
	if loaded, problems := itsm.ConfigSchema().Load(tree); loaded != nil || len(problems) == 0 {
		t.Error("an invalid edit of a loaded tree is accepted")
	}
}

func BenchmarkLoad(b *testing.B) {
	for name, isEdited := range map[string]bool{"edited": true, "unchanged": false} {
		b.Run(name, func(b *testing.B) {
			tree := starter(b)
			categories := tree["categories.yaml"]
			for round := 0; b.Loop(); round++ {
				if isEdited {
					tree["categories.yaml"] = fmt.Sprintf("%s# %d\n", categories, round)
				}
				load(b, tree)
			}
		})
	}
}
