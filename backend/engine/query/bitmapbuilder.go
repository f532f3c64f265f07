package query

import "github.com/RoaringBitmap/roaring/v2"

// frequentKeyDivisor decides when a facet key counts as frequent: once it has more than all rows divided by this.
const frequentKeyDivisor = 128

// bitmapBuilder fills the bitmap of one facet key while a snapshot is restored. A few keys hold most rows, and setting a bit in a plain
// bit set is many times faster than adding to a compressed bitmap. Rare keys get no bit set, because there may be one key for each row.
type bitmapBuilder struct {
	bitmap *roaring.Bitmap
	added  int      // rows in bitmap
	bits   []uint64 // the further rows of a frequent key
}

// add includes the row with the number at, in a table with rowCount rows.
func (b *bitmapBuilder) add(at uint32, rowCount int) {
	if b.bits != nil {
		b.bits[at/64] |= 1 << (at % 64)
		return
	}
	b.bitmap.Add(at)
	if b.added++; b.added > rowCount/frequentKeyDivisor {
		b.bits = make([]uint64, rowCount/64+1)
	}
}

// finish moves the rows of the bit set into the bitmap.
func (b *bitmapBuilder) finish() {
	if b.bits != nil {
		b.bitmap.Or(roaring.FromDense(b.bits, true))
	}
}
