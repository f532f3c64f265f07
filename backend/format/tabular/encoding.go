package tabular

import (
	"bytes"
	"errors"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// encodings are those that a table may be written in, by the key that Options name them with.
var encodings = map[string]encoding.Encoding{
	"utf-8":        unicode.UTF8BOM,
	"utf-16le":     unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	"utf-16be":     unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	"windows-1252": charmap.Windows1252,
	"windows-1250": charmap.Windows1250,
	"windows-1251": charmap.Windows1251,
	"windows-1253": charmap.Windows1253,
	"windows-1254": charmap.Windows1254,
	"ibm850":       charmap.CodePage850,
	"macintosh":    charmap.Macintosh,
	"shift_jis":    japanese.ShiftJIS,
	"euc-jp":       japanese.EUCJP,
	"gb18030":      simplifiedchinese.GB18030,
	"big5":         traditionalchinese.Big5,
	"euc-kr":       korean.EUCKR,
}

// codePages are the encodings that nothing in a file tells apart, the most frequent first.
var codePages = []string{"windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1254", "ibm850", "macintosh"}

// letters tells what the bytes of a file look like.
type letters struct {
	even, odd  int    // zero bytes at even and odd places
	total      int    // bytes that were looked at for these
	utf8       bool   // all of it is UTF-8
	runes      int    // letters beyond ASCII that are UTF-8
	high       []byte // the first lines with bytes beyond ASCII
	doubtful   bool   // a byte beyond ASCII that western texts hardly have
	partOfRune []byte
	run        int // how many bytes beyond ASCII stand in a row
}

// survey reads the whole file once: one letter at its end may tell the encoding.
func survey(from io.Reader) (*letters, error) {
	l := &letters{utf8: true}
	buffer := make([]byte, 64<<10)
	for {
		n, err := io.ReadFull(from, buffer)
		l.take(buffer[:n])
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			l.utf8 = l.utf8 && len(l.partOfRune) == 0
			return l, nil
		}
		if err != nil {
			return nil, err
		}
	}
}

func (l *letters) take(chunk []byte) {
	if l.total == 0 {
		for i, b := range chunk {
			switch {
			case b != 0:
			case i%2 == 0:
				l.even++
			default:
				l.odd++
			}
		}
		l.total = len(chunk)
	}
	l.checkUTF8(chunk)
	for _, b := range chunk {
		l.weigh(b)
	}
	l.keep(chunk)
}

func (l *letters) checkUTF8(chunk []byte) {
	rest := append(l.partOfRune, chunk...)
	for len(rest) > 0 {
		_, size := utf8.DecodeRune(rest)
		if size == 1 && rest[0] >= utf8.RuneSelf {
			if !utf8.FullRune(rest) {
				break
			}
			l.utf8 = false
		} else if size > 1 {
			l.runes++
		}
		rest = rest[size:]
	}
	l.partOfRune = bytes.Clone(rest)
}

// western are the letters and signs beyond ASCII that English, French, German, Italian, Spanish, Dutch and Portuguese texts have in Windows-1252. Those of
// Polish, Czech or Hungarian texts are read as others, and Greek and Cyrillic ones stand in long rows.
var western = func() (is [256]bool) {
	for _, r := range "€…’‘“”„‚–—•™œŒ\u00a0§©«»°®´·²½¿¡ÀÂÄÇÈÉÊËÎÏÔÖÙÛÜßàáâäçèéêëíîïñóôöùúûüãÁÍÑÓÚ" {
		if b, ok := charmap.Windows1252.EncodeRune(r); ok {
			is[b] = true
		}
	}
	return is
}()

// lettersInARow is how many letters beyond ASCII no western word has one after the other.
const lettersInARow = 4

func (l *letters) weigh(b byte) {
	if b < utf8.RuneSelf {
		l.run = 0
		return
	}
	l.run++
	l.doubtful = l.doubtful || !western[b] || l.run >= lettersInARow
}

// sampleBytes is how much of the lines with such letters is kept to be shown.
const sampleBytes = 240

func (l *letters) keep(chunk []byte) {
	for line := range bytes.Lines(chunk) {
		if len(l.high) >= sampleBytes {
			return
		}
		at := bytes.IndexFunc(line, func(r rune) bool { return r >= utf8.RuneSelf })
		if at >= 0 {
			begin := max(0, at-sampleBytes/6)
			l.high = append(l.high, bytes.TrimRight(line[begin:endOfSample(line, at+sampleBytes/6)], "\r\n")...)
			l.high = append(l.high, ' ')
		}
	}
}

// endOfSample gives where to cut a line from a place on: at a space or a sign, which no letter of several bytes has in it.
func endOfSample(line []byte, from int) int {
	for end := from; end < min(len(line), from+sampleBytes); end++ {
		if line[end] < '0' {
			return end
		}
	}
	return min(len(line), from+sampleBytes)
}

// encodingOf gives the key of the encoding, or the question which one it is.
func encodingOf(start []byte, l *letters) (string, *Question) {
	const mostly = 4 // a quarter of all bytes are zero: half of the text has one in each letter
	switch {
	case bytes.HasPrefix(start, []byte("\xff\xfe")):
		return "utf-16le", nil
	case bytes.HasPrefix(start, []byte("\xfe\xff")):
		return "utf-16be", nil
	case l.odd*mostly > l.total && l.odd > l.even:
		return "utf-16le", nil
	case l.even*mostly > l.total:
		return "utf-16be", nil
	case l.utf8:
		return "utf-8", nil
	case !l.doubtful && l.runes == 0:
		return "windows-1252", nil
	}
	question := &Question{About: "encoding", Choices: eastAsianChoices(l.high)}
	pages := codePages
	if l.runes > 0 { // no code page makes such letters by chance: a program damaged some on the way
		pages = append([]string{"utf-8"}, codePages...)
	}
	for _, key := range pages {
		sample, err := encodings[key].NewDecoder().Bytes(l.high)
		if err == nil {
			question.Choices = append(question.Choices, Choice{Key: key, Sample: string(sample)})
		}
	}
	return "", question
}

// decoded gives the text of a file in UTF-8, each line ended by one line feed.
func decoded(from io.Reader, key string) io.Reader {
	return &lineEnds{from: transform.NewReader(from, encodings[key].NewDecoder())}
}

// lineEnds makes one line feed of each line end, of old Macs too.
type lineEnds struct {
	from io.Reader
	cr   bool // the last byte was a carriage return
}

func (e *lineEnds) Read(into []byte) (int, error) {
	for {
		n, err := e.from.Read(into)
		kept := 0
		for _, b := range into[:n] {
			after := e.cr
			e.cr = b == '\r'
			if b == '\n' && after {
				continue
			}
			if b == '\r' {
				b = '\n'
			}
			into[kept] = b
			kept++
		}
		if kept > 0 || err != nil || len(into) == 0 {
			return kept, err
		}
	}
}
