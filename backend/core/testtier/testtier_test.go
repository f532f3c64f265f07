package testtier

import (
	"os"
	"strconv"
	"testing"
)

func TestAChildProcessIsInTheTierOfItsParent(t *testing.T) {
	const variable = "HOLDFAST_TEST_PARENT_IS_EXTENDED"
	tier := strconv.FormatBool(IsExtended())
	if parent := os.Getenv(variable); parent == "" {
		RunInChild(t, variable+"="+tier)
	} else if tier != parent {
		t.Errorf("extended is %s in the child and %s in its parent", tier, parent)
	}
}
