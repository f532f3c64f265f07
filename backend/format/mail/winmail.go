package mail

import (
	"cmp"
	"encoding/binary"
	"mime"
	"path"
	"slices"

	"golang.org/x/text/encoding/unicode"
)

// What is read of MS-OXTNEF: attributes, and properties within two of them.
const (
	winmailSignature        = 0x223E9F78
	attributeBody           = 0x800C
	attributeFileContent    = 0x800F
	attributeFileName       = 0x8010
	attributeNextFile       = 0x9002
	attributeProperties     = 0x9003
	attributeFileProperties = 0x9005
	propertyText            = 0x1000
	propertyRichText        = 0x1009
	propertyPage            = 0x1013
	propertyLongName        = 0x3707
)

// winmail is what Outlook packed into winmail.dat.
type winmail struct {
	text, page string
	richText   bool // it has a body in RTF, which is not read
	files      []File
}

// cursor takes bytes off a file. Behind its end it gives nothing, and is short.
type cursor struct {
	rest  []byte
	short bool
}

func (c *cursor) take(size uint64) (taken []byte) {
	if c.short = c.short || size > uint64(len(c.rest)); !c.short {
		taken, c.rest = c.rest[:size], c.rest[size:]
	}
	return taken
}

func (c *cursor) number(size uint64) uint64 {
	var whole [8]byte
	copy(whole[:], c.take(size))
	return binary.LittleEndian.Uint64(whole[:])
}

// padded takes what stands behind its length, and what fills it up to four bytes.
func (c *cursor) padded() []byte {
	size := c.number(4)
	defer c.take(-size % 4)
	return c.take(size)
}

// readWinmail is false where anything in the file would be lost.
func readWinmail(raw []byte) (w winmail, whole bool) {
	c := &cursor{rest: raw}
	if c.number(4) != winmailSignature {
		return w, false
	}
	c.take(2)
	file := &File{}
	for len(c.rest) > 2 && !c.short && len(w.files) <= filesMax {
		c.take(1)
		attribute := c.number(4) & 0xFFFF
		content := c.take(c.number(4))
		c.take(2)
		switch attribute {
		case attributeBody:
			w.text = repaired(string(content))
		case attributeProperties:
			w.text, w.page = cmp.Or(propertyIn(content, propertyText), w.text), propertyIn(content, propertyPage)
			w.richText = propertyIn(content, propertyRichText) != ""
		case attributeNextFile:
			w.files = append(w.files, File{})
			file = &w.files[len(w.files)-1]
		case attributeFileName:
			file.Name = cmp.Or(file.Name, repaired(string(content)))
		case attributeFileProperties:
			file.Name = cmp.Or(propertyIn(content, propertyLongName), file.Name)
		case attributeFileContent:
			file.Content = content
		}
		file.Media = mime.TypeByExtension(path.Ext(file.Name))
	}
	return w, !c.short && !slices.ContainsFunc(w.files, func(f File) bool { return f.Content == nil })
}

// propertyIn gives a text of a list of MAPI properties; "" where it is not there.
func propertyIn(list []byte, wanted uint64) string {
	const several, named, wide = 0x1000, 0x8000, 0x1F
	fixed := map[uint64]uint64{2: 4, 3: 4, 4: 4, 0xA: 4, 0xB: 4, 5: 8, 6: 8, 7: 8, 0x14: 8, 0x40: 8, 0x48: 16}
	c := &cursor{rest: list}
	for c.take(4); !c.short; {
		sort, id := c.number(2), c.number(2)
		if id >= named {
			if c.take(16); c.number(4) == 0 {
				c.take(4)
			} else {
				c.padded()
			}
		}
		count, size := uint64(1), fixed[sort&^several]
		if size == 0 || sort&several != 0 {
			count = c.number(4)
		}
		c.take(count * size)
		for ; size == 0 && count > 0 && !c.short; count-- {
			value := c.padded()
			if id == wanted && sort == wide {
				value, _ = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder().Bytes(value) // it replaces what it cannot read
			}
			if id == wanted {
				return repaired(string(value))
			}
		}
	}
	return ""
}
