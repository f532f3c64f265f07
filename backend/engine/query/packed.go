package query

import (
	"encoding/binary"
	"math"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// packed is a row as the table keeps it, in one piece without pointers: a fixed head, then lengths and codes as varints, each before what it speaks of.
//
//	head    id, created, changed, edited, due
//	marks   tentative edits (0 or 1), conflicts, parked edits
//	names   codes of kind and space
//	texts   number, provisional number, title
//	moments a date for each field of the table that holds one; zero: none
//	facets  for each facet of the table how many keys the row has in it, and their codes
type packed string

// Places in the head.
const (
	idBytes   = len(record.ID{})
	createdAt = idBytes
	changedAt = createdAt + 8
	editedAt  = changedAt + 8
	dueAt     = editedAt + 8
	headBytes = dueAt + 8
)

func (p packed) id() record.ID { return record.ID([]byte(p[:idBytes])) }

func (p packed) stamp(at int) clock.Stamp {
	var n uint64
	for i := range 8 {
		n = n<<8 | uint64(p[at+i])
	}
	return clock.Stamp(n)
}

// pack puts a row into one piece. facets are the codes of its keys, facet after facet.
func pack(into []byte, row *Row, kind, space uint32, moments []clock.Stamp, facets [][]uint32) []byte {
	into = append(into, row.ID[:]...)
	for _, stamp := range []clock.Stamp{row.Created, row.Changed, row.Edited, row.Due} {
		into = binary.BigEndian.AppendUint64(into, uint64(stamp))
	}
	pending := byte(0)
	if row.Pending {
		pending = 1
	}
	into = append(into, pending)
	for _, n := range []int{row.Conflicts, row.Parked, int(kind), int(space)} {
		into = binary.AppendUvarint(into, uint64(n))
	}
	for _, text := range []string{row.Number, row.Provisional, row.Title} {
		into = binary.AppendUvarint(into, uint64(len(text)))
		into = append(into, text...)
	}
	for _, moment := range moments {
		into = binary.AppendUvarint(into, uint64(moment))
	}
	for _, codes := range facets {
		into = binary.AppendUvarint(into, uint64(len(codes)))
		for _, code := range codes {
			into = binary.AppendUvarint(into, uint64(code))
		}
	}
	return into
}

// unpacking reads a packed row from a place on. What does not fit sets broken: it can only be a row of a file.
type unpacking struct {
	from   string
	broken bool
}

func (u *unpacking) number() uint64 {
	var n uint64
	for i := 0; i < len(u.from) && i < binary.MaxVarintLen64; i++ {
		b := u.from[i]
		n |= uint64(b&0x7f) << (7 * i)
		if b < 0x80 {
			u.from = u.from[i+1:]
			return n
		}
	}
	u.from, u.broken = "", true
	return 0
}

// small is number for what is a count or a code.
func (u *unpacking) small() uint32 {
	n := u.number()
	if n > math.MaxInt32 {
		u.from, u.broken = "", true
		return 0
	}
	return uint32(n)
}

func (u *unpacking) text() string {
	length := u.number()
	if length > uint64(len(u.from)) {
		u.from, u.broken = "", true
		return ""
	}
	text := u.from[:length]
	u.from = u.from[length:]
	return text
}

// row gives the row as lists show it. Its texts are parts of the packed one: nothing is copied.
func (t *Table) row(p packed) Row {
	u := unpacking{from: string(p[headBytes:])}
	row := Row{
		ID: p.id(), Created: p.stamp(createdAt), Changed: p.stamp(changedAt), Edited: p.stamp(editedAt), Due: p.stamp(dueAt), Pending: u.number() > 0,
	}
	row.Conflicts, row.Parked = int(u.small()), int(u.small())
	row.Kind, row.Space = t.kinds.keys[u.small()], record.Space(t.spaces.keys[u.small()])
	row.Number, row.Provisional, row.Title = u.text(), u.text(), u.text()
	row.moments = u.from
	for range t.spec.Moments {
		u.number()
	}
	row.facets = u.from
	return row
}

// moment gives one of the dates of a row's own fields.
func (r *Row) moment(place int) clock.Stamp {
	u := unpacking{from: r.moments}
	for range place {
		u.number()
	}
	return clock.Stamp(u.number())
}

// eachCode hands on the codes of a row's facets, as row gives them, in order.
func eachCode(facets string, yield func(facet int, code uint32)) {
	u := unpacking{from: facets}
	for facet := 0; len(u.from) > 0; facet++ {
		for range u.small() {
			yield(facet, u.small())
		}
	}
}

// codesOf gives the codes of one facet.
func codesOf(facets string, wanted int) []uint32 {
	u := unpacking{from: facets}
	for range wanted {
		for range u.small() {
			u.small()
		}
	}
	codes := make([]uint32, u.small())
	for i := range codes {
		codes[i] = u.small()
	}
	return codes
}
