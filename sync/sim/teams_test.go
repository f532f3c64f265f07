package sim

import (
	"flag"
	"fmt"
	"sync"
	"testing"
)

var teamSeeds = flag.Int("teams", 3, "how many seeds to run with a team whose members change")

// expectedTeamEvents must each occur in the default seeds, or the simulation no longer tests them.
var expectedTeamEvents = []string{
	"team: changed across a partition", "team: session outdated", "team: laptop to laptop", "team: handed over", "team: erased",
	"team: rejoined",
}

func TestMembershipChangesDuringPartitions(t *testing.T) {
	t.Parallel()
	var mu sync.Mutex
	total := Tally{}
	t.Run("seed", func(t *testing.T) {
		for seed := *first; seed < *first+uint64(*teamSeeds); seed++ {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				tally := run(t, Config{Seed: seed, Steps: 2 * *stepCount, Desktops: 4, Teams: true}).Tally
				mu.Lock()
				defer mu.Unlock()
				for what, times := range tally {
					total[what] += times
				}
			})
		}
	})
	for _, what := range expectedTeamEvents {
		if t.Log(what, total[what]); total[what] == 0 && *teamSeeds >= 3 && !t.Failed() {
			t.Errorf("no seed brought about: %s", what)
		}
	}
}
