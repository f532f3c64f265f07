package mail

// rtfDictionary is what the dictionary of compressed RTF holds at the start (MS-OXRTFCP).
const rtfDictionary = `{\rtf1\ansi\mac\deff0\deftab720{\fonttbl;}{\f0\fnil \froman \fswiss \fmodern \fscript \fdecor MS Sans Serif` +
	`SymbolArialTimes New RomanCourier{\colortbl\red0\green0\blue0` + "\r\n" + `\par \pard\plain\f0\fs20\b\i\u\tab\tx`

// decompressRTF returns at most bytesMax bytes of the RTF in a compressed body, and whether that is all of it.
func decompressRTF(compressed []byte, bytesMax int) (source []byte, whole bool) {
	const lzfu, stored, dictionaryBytes = 0x75465A4C, 0x414C454D, 4096
	c := &cursor{rest: compressed}
	c.take(4)
	size, method := c.readUint(4), c.readUint(4)
	c.take(4) // the checksum
	if method == stored && !c.short {
		return c.rest[:min(len(c.rest), bytesMax)], len(c.rest) <= bytesMax
	}
	if method != lzfu {
		return nil, false
	}
	var dictionary [dictionaryBytes]byte
	at := copy(dictionary[:], rtfDictionary)
	write := func(char byte) {
		source, dictionary[at], at = append(source, char), char, (at+1)%dictionaryBytes
	}
	// Each bit of a control byte announces a literal byte, or a reference of 12 bits offset and 4 bits length.
	for control := uint64(1); len(c.rest) > 0 && len(source) <= bytesMax; control >>= 1 {
		if control == 1 {
			control = c.readUint(1) | 0x100
		}
		token := c.take(1 + control&1)
		if c.short {
			break
		}
		if len(token) == 1 {
			write(token[0])
			continue
		}
		offset, length := int(token[0])<<4|int(token[1])>>4, int(token[1])&0xF+2
		if offset == at {
			return source, true
		}
		for i := range length {
			write(dictionary[(offset+i)%dictionaryBytes])
		}
	}
	return source[:min(len(source), bytesMax)], len(source) <= bytesMax && uint64(len(source)) >= size
}
