package mail

import (
	"cmp"
	"strconv"

	"holdfast/backend/format/charset"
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
	return toUTF8(charset.From(name, text))
}

// ansiCodePages gives the Windows code page of the systems that send mail in another character set.
var ansiCodePages = map[int]int{
	20866: 1251, 21866: 1251, 28592: 1250, 28595: 1251, 28596: 1256, 28597: 1253, 28598: 1255, 28599: 1254, 38598: 1255, 50220: 932,
	50221: 932, 50222: 932, 51932: 932, 51949: 949, 52936: 936, 54936: 936,
}

// languageCodePages gives the Windows code page of the languages that do not use 1252, by primary language id or whole locale id (MS-LCID).
var languageCodePages = map[int]int{
	0x01: 1256, 0x02: 1251, 0x04: 936, 0x05: 1250, 0x08: 1253, 0x0D: 1255, 0x0E: 1250, 0x11: 932, 0x12: 949, 0x15: 1250, 0x18: 1250,
	0x19: 1251, 0x1A: 1250, 0x1B: 1250, 0x1E: 874, 0x1F: 1254, 0x22: 1251, 0x23: 1251, 0x24: 1250, 0x25: 1257, 0x26: 1257, 0x27: 1257,
	0x29: 1256, 0x2A: 1258, 0x0404: 950, 0x0C04: 950, 0x1404: 950, 0x0C1A: 1251,
}

// ansiCodePage returns the code page of the texts of an Outlook message that are not Unicode, or 0 if nothing indicates it.
func ansiCodePage(message properties) int {
	const propertyLocale, propertyCodePage, primaryLanguage, western, firstNonWindows = 0x3FF1, 0x3FFD, 0x3FF, 1252, 1259
	sent, locale := message.number(propertyPageCodePage), message.number(propertyLocale)
	indicated := sent
	if locale != 0 {
		indicated = cmp.Or(languageCodePages[locale], languageCodePages[locale&primaryLanguage], western)
	} else if sent >= firstNonWindows {
		indicated = ansiCodePages[sent]
	}
	return cmp.Or(message.number(propertyCodePage), indicated)
}
