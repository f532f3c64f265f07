package release

import "testing"

func TestOnlyReleasesBeforeTheOldestAreOutdated(t *testing.T) {
	for _, c := range []struct {
		peer, stated    string
		isCurrent, want bool
	}{
		{"the first release", "", false, true},
		{"0.2", "0.2.0+95f1380a", false, true},
		{"0.3", "0.3.0+9839c04b", false, true},
		{"a build between 0.3 and 0.4", "0.3.0+1a2b3c4", true, true},
		{"an old program with a wrong version", "9.0.0", false, true},
		{"a release candidate of 0.4", "0.4.0-rc1", true, false},
		{"0.4", "0.4.0+6fe17941", true, false},
		{"a later release", "0.10.0", true, false},
		{"a development build", "", true, false},
	} {
		if got := IsOutdated(OfPeer(c.stated, c.isCurrent)); got != c.want {
			t.Errorf("%s: outdated is %v", c.peer, got)
		}
	}
}
