//holdfast:serial

package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestAssetIDsAreStoredAsTags(t *testing.T) {
	p := apptest.New(t)
	if w := importSettled(t, p, "asset", "Computer Name,ID\nnb-1,AFPE-1034\nnb-2,BOAP-1308\n").Plan.Warnings; len(w) > 0 {
		t.Errorf("the warnings are %+v", w)
	}
	if plan := p.PlanImport(t, "Asset tag,Room\nAFPE-1034,Hall\nBOAP-1308,Hall\n").Plan; plan.Change != 2 {
		t.Errorf("the tags do not find the assets: %+v", plan)
	}
}
