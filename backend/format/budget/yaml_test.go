package budget

import (
	"fmt"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
)

func TestYAMLBeyondTheBudgetIsRefused(t *testing.T) {
	long := strings.Repeat("x", 20_000)
	for name, source := range map[string]string{
		"dashes":          strings.Repeat("- ", 300) + "a",
		"braces":          strings.Repeat("{a: ", 300),
		"long path":       long + ": [" + strings.Repeat("a, ", 5000) + "a]",
		"long alias":      "a: &a " + long + "\nb: [" + strings.Repeat("*a, ", 100) + "a]",
		"alias in itself": "a: &a [*a, *a]",
		"later anchor":    "a: &a x\nb: [*a, *a]\nc: &a " + long,
	} {
		if err := UnmarshalYAML([]byte(source), new(any)); !fault.Is(err, fault.Invalid) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestLongYAMLIsRead(t *testing.T) {
	source := "base: &base {size: 1}\nitems:\n"
	for n := range 1000 {
		source += fmt.Sprintf("- key: k%d\n  <<: *base\n  list: [a, {b: c}]\n  \"more\":\n  - d\n", n)
	}
	var read struct{ Items []struct{ Size int } }
	if err := UnmarshalYAML([]byte(source), &read); err != nil || len(read.Items) != 1000 || read.Items[999].Size != 1 {
		t.Errorf("got %v and %d items", err, len(read.Items))
	}
}
