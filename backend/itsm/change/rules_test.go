package change_test

import (
	"slices"
	"testing"

	"holdfast/backend/itsm/change"
	"holdfast/backend/service/approval"
)

// A change with no approver group is approved automatically, so every change needs one, even while its risk is unknown.
func TestEveryChangeHasAnApprover(t *testing.T) {
	for _, kind := range []string{change.Normal, change.Standard, change.Emergency} {
		for _, risk := range []change.Risk{"", change.Low, change.Moderate, change.High, change.VeryHigh} {
			fields := map[string]string{change.FieldType: kind, change.FieldRisk: string(risk)}
			asked := func(group approval.GroupRule) bool {
				return group.AppliesTo(func(field string) string { return fields[field] })
			}
			if !slices.ContainsFunc(change.DefaultApproval().Groups, asked) {
				t.Errorf("nobody decides on a change that is %s, with the risk %q", kind, risk)
			}
		}
	}
}
