package search

import "errors"

// How well a word stands in a document. The order is that of what a hit counts.
const (
	inText    = iota // once
	oftenText        // several times
	inTitle
	inNames
)

const (
	classBits = 2
	classMask = 1<<classBits - 1
)

var errDamaged = errors.New("the search index is damaged")

// postings says where one word stands. docs has a number for each document: how far it is from the one before, and the class. places has one for each time that
// it stands there: how far from the time before in the same document, with the lowest bit for the first time in a document. Both as base-128 numbers, the low
// bits first.
type postings struct{ docs, places []byte }

func appendNumber(to []byte, n uint32) []byte {
	for n >= 0x80 {
		to = append(to, byte(n)|0x80)
		n >>= 7
	}
	return append(to, byte(n))
}

// number reads one; size 0: there is none.
func number(from []byte) (n uint32, size int) {
	for shift := 0; size < len(from) && shift < 35; shift += 7 {
		b := from[size]
		size++
		n |= uint32(b&0x7f) << shift
		if b < 0x80 {
			return n, size
		}
	}
	return 0, 0
}

// decodeDocs gives a document's number and class for each posting, the class in the lowest bits.
func decodeDocs(into []uint32, raw []byte, documents int) ([]uint32, error) {
	doc := uint32(0)
	for at := 0; at < len(raw); {
		n := uint32(raw[at])
		if n < 0x80 {
			at++
		} else {
			var size int
			if n, size = number(raw[at:]); size == 0 {
				return nil, errDamaged
			}
			at += size
		}
		if doc += n >> classBits; doc >= uint32(documents) {
			return nil, errDamaged
		}
		into = append(into, doc<<classBits|n&classMask)
	}
	return into, nil
}

// placesOfNext gives how many bytes the places of the next document take.
func placesOfNext(raw []byte) int {
	for at := 0; at < len(raw); {
		n, size := number(raw[at:])
		if size == 0 || n&1 == 1 && at > 0 {
			return at
		}
		at += size
	}
	return len(raw)
}

// decodePlaces gives the places of one document.
func decodePlaces(into []uint32, raw []byte) []uint32 {
	place := uint32(0)
	for len(raw) > 0 {
		n, size := number(raw)
		if size == 0 {
			return into
		}
		place += n >> 1
		into, raw = append(into, place), raw[size:]
	}
	return into
}
