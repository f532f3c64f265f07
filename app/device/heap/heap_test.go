package heap

import "testing"

func TestGarbageIsBoundedAndLessTightlyInHeavyWork(t *testing.T) {
	const megabyte = 1 << 20
	for _, c := range []struct {
		live, allocated uint64
		want            int
	}{{0, 0, 100}, {100, 1, 100}, {256, 1, 50}, {640, 99, 20}, {256, 101, 100}, {640, 101, 40}, {9000, 1, 10}} {
		if got := gcPercent(c.live*megabyte, c.allocated*megabyte); got != c.want {
			t.Errorf("with %d MB in use and %d MB allocated: %d %%, want %d", c.live, c.allocated, got, c.want)
		}
	}
}
