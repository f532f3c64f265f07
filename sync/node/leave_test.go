package node

import (
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

func TestADamagedMemberStopsOnlyIfTheOthersCanCommitItsRemoval(t *testing.T) {
	voter := func(id byte) Member { return Member{Device: record.DeviceID{id}, Voter: true, Healthy: true} }
	damaged, silent, learner := voter(1), Member{Device: record.DeviceID{8}, Voter: true}, Member{Device: record.DeviceID{9}, Healthy: true}
	for name, c := range map[string]struct {
		others  []Member
		leaving record.DeviceID
		want    i18n.Text
	}{
		"three voters":              {others: []Member{voter(2), voter(3)}},
		"a repeated request":        {others: []Member{voter(2), voter(3)}, leaving: damaged.Device},
		"one of five is silent":     {others: []Member{voter(2), voter(3), voter(4), silent}},
		"two voters":                {others: []Member{voter(2)}, want: voteNeededMessage},
		"one of three is silent":    {others: []Member{voter(2), silent}, want: voteNeededMessage},
		"one of four is silent":     {others: []Member{voter(2), voter(3), silent}, want: voteNeededMessage},
		"another is catching up":    {others: []Member{voter(2), voter(3), learner}, want: otherRebuildingMessage},
		"another is about to leave": {others: []Member{voter(2), voter(3)}, leaving: record.DeviceID{3}, want: otherRebuildingMessage},
	} {
		if got := reasonToKeepVoting(append(c.others, damaged), damaged.Device, c.leaving); got.String() != c.want.String() {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
