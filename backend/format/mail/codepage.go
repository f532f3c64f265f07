package mail

import (
	"strconv"

	"golang.org/x/text/encoding/htmlindex"
)

// codePageCharsets names the Windows code pages that are neither "windows-N" nor a part of ISO 8859.
var codePageCharsets = map[int]string{
	866: "ibm866", 932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5", 1200: "utf-16le", 10000: "macintosh", 20866: "koi8-r",
	21866: "koi8-u", 50220: "iso-2022-jp", 50221: "iso-2022-jp", 50222: "iso-2022-jp", 51932: "euc-jp", 51949: "euc-kr", 54936: "gb18030",
}

// decodeCodePage converts text in a Windows code page to UTF-8. An unknown code page is read as UTF-8 or else as Windows-1252.
func decodeCodePage(text []byte, codePage int) string {
	const iso8859 = 28590
	name, known := codePageCharsets[codePage]
	switch {
	case known:
	case codePage > iso8859 && codePage <= iso8859+16:
		name = "iso-8859-" + strconv.Itoa(codePage-iso8859)
	default:
		name = "windows-" + strconv.Itoa(codePage)
	}
	if charset, err := htmlindex.Get(name); err == nil {
		text, _ = charset.NewDecoder().Bytes(text) // the decoders replace invalid input
	}
	return toUTF8(string(text))
}
