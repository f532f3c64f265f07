package query

import (
	"testing"

	"github.com/RoaringBitmap/roaring/v2"
)

func TestBuiltBitmapsHoldTheRowsOfFrequentAndRareKeys(t *testing.T) {
	const rowCount = 140_001 // three of a bitmap's containers
	for _, step := range []uint32{1, 2, 50, frequentKeyDivisor, 70_000} {
		want, builder := roaring.New(), bitmapBuilder{bitmap: roaring.New()}
		for at := uint32(0); at < rowCount; at += step {
			want.Add(at)
			builder.add(at, rowCount)
		}
		if builder.finish(); !builder.bitmap.Equals(want) {
			t.Errorf("every %d rows: got %d rows, want %d", step, builder.bitmap.GetCardinality(), want.GetCardinality())
		}
	}
}
