package mail

import (
	"encoding/binary"
	"time"
)

// cursor reads from a byte slice. Reading past the end returns nothing and sets short.
type cursor struct {
	rest  []byte
	short bool
}

// take consumes and returns the next size bytes. If fewer remain, it sets short and returns nil from then on.
func (c *cursor) take(size uint64) (taken []byte) {
	if c.short = c.short || size > uint64(len(c.rest)); !c.short {
		taken, c.rest = c.rest[:size], c.rest[size:]
	}
	return taken
}

// readUint reads a little-endian integer of size bytes.
func (c *cursor) readUint(size uint64) uint64 {
	var whole [8]byte
	copy(whole[:], c.take(size))
	return binary.LittleEndian.Uint64(whole[:])
}

// readPadded reads a length-prefixed value and skips its padding to a multiple of four bytes.
func (c *cursor) readPadded() []byte {
	size := c.readUint(4)
	defer c.take(-size % 4)
	return c.take(size)
}

// The MAPI properties that are read (MS-OXPROPS).
const (
	propertyClass         = 0x001A
	propertySubject       = 0x0037
	propertySubmitTime    = 0x0039
	propertySenderName    = 0x0C1A
	propertySenderAddress = 0x0C1F
	propertyText          = 0x1000
	propertyRichText      = 0x1009
	propertyPage          = 0x1013
	propertyDisplayName   = 0x3001
	propertyFileContent   = 0x3701
	propertyShortName     = 0x3704
	propertyLongName      = 0x3707
	propertyMedia         = 0x370E
	propertyContentID     = 0x3712
	propertyPageCodePage  = 0x3FDE
	propertySenderSMTP    = 0x5D01
)

// Property types (MS-OXCDATA).
const (
	typeObject   = 0x000D
	typeUnicode  = 0x001F
	typeMultiple = 0x1000
)

// fixedSizes has the padded size of each type whose values carry no length.
var fixedSizes = map[uint64]uint64{1: 4, 2: 4, 3: 4, 4: 4, 0xA: 4, 0xB: 4, 5: 8, 6: 8, 7: 8, 0x14: 8, 0x40: 8, 0x48: 16}

// property is the value of a MAPI property, or the first of several. It shares the memory of the list that it was read from.
type property struct {
	dataType uint64
	value    []byte
}

// properties holds the properties of a message or an attachment by their id.
type properties map[uint64]property

// read adds the properties of an encoded list, except named ones, and reports whether the list was intact.
func (p properties) read(list []byte) bool {
	const firstNamed, guidBytes = 0x8000, 16
	c := &cursor{rest: list}
	for left := c.readUint(4); left > 0 && !c.short; left-- {
		dataType, id := c.readUint(2), c.readUint(2)
		if id >= firstNamed {
			if c.take(guidBytes); c.readUint(4) == 0 {
				c.take(4)
			} else {
				c.readPadded()
			}
		}
		count, size := uint64(1), fixedSizes[dataType&^typeMultiple]
		if size == 0 || dataType&typeMultiple != 0 {
			count = c.readUint(4)
		}
		for i := uint64(0); i < count && !c.short; i++ {
			value := c.take(size)
			if size == 0 {
				value = c.readPadded()
			}
			if i == 0 && id < firstNamed && value != nil {
				p[id] = property{dataType, value}
			}
		}
	}
	return !c.short
}

// text returns the first of the given properties that has any text. codePage applies to those that are not Unicode.
func (p properties) text(codePage int, ids ...uint64) string {
	const utf16 = 1200
	for _, id := range ids {
		page := codePage
		if p[id].dataType == typeUnicode {
			page = utf16
		}
		if text := decodeCodePage(p[id].value, page); text != "" {
			return text
		}
	}
	return ""
}

// number returns a property of four bytes, or 0.
func (p properties) number(id uint64) int { return int((&cursor{rest: p[id].value}).readUint(4)) }

// time returns a property that counts tenths of microseconds since 1601, or the zero time.
func (p properties) time(id uint64) time.Time {
	const ticksPerSecond, secondsBefore1970 = 10_000_000, 11_644_473_600
	ticks := (&cursor{rest: p[id].value}).readUint(8)
	if ticks == 0 {
		return time.Time{}
	}
	return time.Unix(int64(ticks/ticksPerSecond)-secondsBefore1970, 0).UTC()
}
