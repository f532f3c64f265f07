package lostcommit

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

func TestOneWitnessStopsTheLeaderForALimitedTime(t *testing.T) {
	t.Parallel()
	now := time.Unix(1_800_000_000, 0)
	fresh, old := now.Add(-time.Minute).Unix(), now.Add(-2*time.Hour).Unix()
	a, b := record.DeviceID{1}, record.DeviceID{2}
	for name, c := range map[string]struct {
		all  []*evidence
		want bool
	}{
		"no evidence":                    {nil, false},
		"not confirmed yet":              {[]*evidence{{Witness: a}}, true},
		"fresh":                          {[]*evidence{{Witness: a, Confirmed: fresh}}, true},
		"one witness in two spaces, old": {[]*evidence{{Witness: a, Confirmed: old}, {Witness: a, Confirmed: old}}, false},
		"two witnesses, old":             {[]*evidence{{Witness: a, Confirmed: old}, {Witness: b, Confirmed: old}}, true},
		"two that only have to hand over": {
			[]*evidence{{Witness: a, Confirmed: old, Superseded: true}, {Witness: b, Confirmed: old, Superseded: true}}, false,
		},
	} {
		if got := mustStop(c.all, now, stopSingleNode); got != c.want {
			t.Errorf("%s: stops is %t", name, got)
		}
	}
}
