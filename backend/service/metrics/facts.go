package metrics

import (
	"encoding/binary"
	"iter"
	"strings"

	"holdfast/backend/engine/record"
)

// Facts are those of many records, packed into a quarter of their size: a million tickets have to fit a laptop. The zero value is empty. Any number may read
// them while nobody puts one.
type Facts struct {
	Packed []Packed
	Words  []string // keys and clocks, each once; Packed has their places
	codes  map[string]uint64
}

// Packed is one fact among Facts, and means nothing without their Words.
type Packed struct {
	First, Last int64
	Tells       uint32
	ID          record.ID
	// Bytes are the length of the keys, the keys, and each point behind its happening and its length, so that a question skips what it is not about.
	Bytes []byte
}

// FactsOf packs some.
func FactsOf(all ...Fact) *Facts {
	facts := &Facts{}
	for i := range all {
		facts.Packed = append(facts.Packed, facts.Pack(&all[i]))
	}
	return facts
}

// Pack gives a fact as it is to stand in Packed, and takes its words in.
func (s *Facts) Pack(f *Fact) Packed {
	packed := make([]byte, 1, 256)
	for _, key := range f.Keys {
		packed = binary.AppendUvarint(packed, s.code(key))
	}
	packed[0] = byte(len(packed))
	for _, p := range f.Points {
		begins := len(packed)
		if p.What == Open { // both are instants near its own
			p.Value, p.Weight = p.Value-p.At, p.Weight-p.At
		}
		packed = append(packed, byte(p.What), 0)
		for _, number := range [...]int64{p.At - f.First, p.Value, p.Weight} {
			packed = binary.AppendVarint(packed, number)
		}
		if p.Clock != "" {
			packed = binary.AppendUvarint(packed, s.code(p.Clock))
		}
		packed[begins+1] = byte(len(packed) - begins)
	}
	return Packed{First: f.First, Last: f.Last, Tells: f.Tells, ID: f.ID, Bytes: append(make([]byte, 0, len(packed)), packed...)}
}

func (s *Facts) code(word string) uint64 {
	if s.codes == nil {
		s.codes = make(map[string]uint64, len(s.Words))
		for code, known := range s.Words {
			s.codes[known] = uint64(code)
		}
	}
	code, known := s.codes[word]
	if !known {
		word = strings.Clone(word) // it may be part of a whole record's bytes
		code = uint64(len(s.Words))
		s.codes[word], s.Words = code, append(s.Words, word)
	}
	return code
}

// Key gives what a fact has in one of the dimensions before Customer.
func (s *Facts) Key(f *Packed, d Dimension) string {
	at := 1
	for ; d > 0; at++ {
		if f.Bytes[at] < 0x80 { // the last byte of a number
			d--
		}
	}
	code, _ := binary.Uvarint(f.Bytes[at:])
	return s.Words[code]
}

// Points goes through those of a fact that tell of one happening.
func (s *Facts) Points(f *Packed, of Happening) iter.Seq[Point] {
	return func(yield func(Point) bool) {
		for rest := f.Bytes[f.Bytes[0]:]; len(rest) > 0; rest = rest[rest[1]:] {
			if Happening(rest[0]) == of && !yield(s.point(f, rest[:rest[1]])) {
				return
			}
		}
	}
}

func (s *Facts) point(f *Packed, packed []byte) Point {
	var numbers [3]int64
	rest := packed[2:]
	for i := range numbers {
		number, length := binary.Varint(rest)
		numbers[i], rest = number, rest[length:]
	}
	p := Point{What: Happening(packed[0]), At: f.First + numbers[0], Value: numbers[1], Weight: numbers[2]}
	if p.What == Open {
		p.Value, p.Weight = p.Value+p.At, p.Weight+p.At
	}
	if code, length := binary.Uvarint(rest); length > 0 {
		p.Clock = s.Words[code]
	}
	return p
}
