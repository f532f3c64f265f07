package query

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func placedAtRandom(count int, number func() int64) []placed {
	rows := make([]placed, count)
	for i := range rows {
		rows[i] = placed{Key{Number: number()}, uint32(i)}
	}
	return rows
}

func byComparing(rows []placed) []placed {
	slices.SortFunc(rows, func(a, b placed) int { return a.compare(&b) })
	return rows
}

func TestSortingByDigitsGivesWhatComparingDoes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for name, number := range map[string]func() int64{
		"any":      func() int64 { return int64(random.Uint64()) },
		"few":      func() int64 { return random.Int64N(7) - 3 },
		"extremes": func() int64 { return []int64{math.MinInt64, -1, 0, math.MaxInt64}[random.IntN(4)] },
	} {
		rows := placedAtRandom(3*sparseRows, number)
		if !slices.Equal(sortPlaced(slices.Clone(rows)), byComparing(rows)) {
			t.Errorf("%s numbers are in another order", name)
		}
	}
}

// BenchmarkSorting sorts a million rows by instants of three years, both ways.
func BenchmarkSorting(b *testing.B) {
	rows := placedAtRandom(1_000_000, func() int64 { return rand.Int64N(1e11) << 16 })
	for name, sort := range map[string]func([]placed) []placed{"digits": sortPlaced, "comparing": byComparing} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				sort(slices.Clone(rows))
			}
		})
	}
}
