package cluster

import "testing"

func TestWhichVersionsPrecedeARelease(t *testing.T) {
	for _, c := range []struct {
		version, own string
		want         bool
	}{
		{"0.2.0+95f1380a", "0.3.0", true}, {"0.2.0", "dev", true}, {"", "0.3.0+abc", true},
		{"", "dev", false}, {"0.3.0-rc1", "0.3.0", false}, {"0.3.0+abc", "0.4.0", false},
	} {
		if got := isBeforeRelease(c.version, "0.3.0", c.own); got != c.want {
			t.Errorf("version %q seen from %q is earlier: %v, want %v", c.version, c.own, got, c.want)
		}
	}
}
