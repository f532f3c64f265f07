//holdfast:serial

package configtest_test

import (
	"reflect"
	"testing"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/ticket"
)

// Someone who customises a built-in workflow starts from its exact definition.
func TestInitialTextOfWorkflowFileIsTheBuiltInWorkflow(t *testing.T) {
	for _, builtIn := range itsm.Workflows() {
		file := "workflows/" + builtIn.Kind + ".yaml"
		if ticket.IsTicket(builtIn.Kind) {
			continue // ticket workflows are in the starter configuration
		}
		tree, err := config.Starter()
		if err != nil {
			t.Fatal(err)
		}
		delete(tree, "rights/roles.yaml") // it adds change managers to the approvers
		tree[itsm.ConfigSchema().StoredPath(file)] = itsm.ConfigSchema().InitialText(file)
		loaded, problems := itsm.ConfigSchema().Load(tree)
		if len(problems) > 0 {
			t.Errorf("%s begins with %s\n%v", file, itsm.ConfigSchema().InitialText(file), problems)
			continue
		}
		if want, err := workflow.New(builtIn); err != nil || !reflect.DeepEqual(loaded.Workflows[builtIn.Kind], want) {
			t.Errorf("%s says\n%+v\nand built in is\n%+v, %v", file, loaded.Workflows[builtIn.Kind], want, err)
		}
	}
	if text := itsm.ConfigSchema().InitialText("replies/hello.yaml"); text != "" {
		t.Errorf("a canned response begins with %q", text)
	}
}
