package mail

import (
	"mime"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/jhillyerd/enmime/v2"
)

// isText reports whether a part is displayed as a piece of the mail's text.
func isText(part *enmime.Part) bool {
	text := part.ContentType == "text/plain" || part.ContentType == "text/html" || part.ContentType == "" && part.FirstChild == nil
	return text && part.Disposition != "attachment"
}

// textOf returns the text of a MIME part as Markdown, joining the pieces into which clients split it around a file or a picture. Of plain
// and HTML alternatives it takes the preferredAlternative. placeholders holds the temporary addresses to write for embedded pictures.
func textOf(part *enmime.Part, placeholders map[string]string) string {
	switch {
	case isText(part) && part.ContentType == "text/html":
		return fromHTML(contentOf(part), placeholders)
	case isText(part):
		return fromPlain(unwrapFlowed(part))
	}
	var texts []string
	for child := part.FirstChild; child != nil; child = child.NextSibling {
		if text := textOf(child, placeholders); text != "" {
			texts = append(texts, text)
		}
	}
	if part.ContentType != "multipart/alternative" || len(texts) < 2 {
		return strings.Join(texts, "\n\n")
	}
	if part.FirstChild.ContentType == "text/html" { // some scripts put the plain version last
		slices.Reverse(texts)
	}
	return preferredAlternative(texts[0], texts[len(texts)-1])
}

// preferredAlternative returns the plain version of a text, unless it lacks the pictures or tables, or is a stub.
func preferredAlternative(plain, rich string) string {
	const objectMark = "\ufffc" // Apple Mail writes it in place of a file
	if rich != "" && (inlinePicture.MatchString(rich) || tableRule.MatchString(rich) || strings.Contains(plain, objectMark) ||
		isStub(plain, rich)) {
		return rich
	}
	return plain
}

var (
	namesHTML   = regexp.MustCompile(`(?i)\bhtml\b`)
	namesViewer = regexp.MustCompile(`(?i)browser|navigateur|navegador|client|viewer|reader|online|plain.?text|mime|mail ?program`)
)

// isStub reports whether the plain version of a text only stands in for the rich one, like "Open this mail as HTML".
func isStub(plain, rich string) bool {
	const stubWordsMax = 25
	if count := len(strings.Fields(plain)); count <= stubWordsMax && len(strings.Fields(rich)) > 2*count {
		return true
	}
	own, words := wordsOf(plain), wordsOf(truncate(rich, 2*textBytesMax))
	missing, opening := countMissing(words, own), strings.Join(own[:min(len(own), stubWordsMax)], " ")
	return 2*missing > len(words) && (len(words) > len(own) || namesViewer.MatchString(opening)) ||
		namesHTML.MatchString(opening) && len(words) > 0 && !slices.ContainsFunc(words, namesHTML.MatchString)
}

// wordsOf returns the words of Markdown without pictures and addresses, in which two versions of the same text differ.
func wordsOf(text string) []string {
	for _, pattern := range []*regexp.Regexp{inlinePicture, linkTarget, webAddress} {
		text = pattern.ReplaceAllString(text, " ")
	}
	return strings.FieldsFunc(text, func(char rune) bool { return !unicode.IsLetter(char) })
}

// countMissing returns how many of the words are not among the others.
func countMissing(words, others []string) (missing int) {
	known := map[string]bool{}
	for _, word := range others {
		known[word] = true
	}
	for _, word := range words {
		if !known[word] {
			missing++
		}
	}
	return missing
}

// withPackedText combines a mail's text with that of its winmail.dat. Outlook usually sends the same text in both, but the outer one may
// also be missing, or be a gateway's notice.
func withPackedText(outer, packed string) string {
	if outer == "" || packed == "" {
		return outer + packed
	}
	const wordsPerDifference = 20
	if words := wordsOf(packed); len(words) == 0 && !strings.Contains(outer, packed) ||
		countMissing(words, wordsOf(outer))*wordsPerDifference > len(words) {
		return outer + "\n\n" + packed
	}
	return preferredAlternative(outer, packed)
}

var linkTarget = regexp.MustCompile(`\]\([^)]*\)`)

// contentOf returns the text of a part as valid UTF-8.
func contentOf(part *enmime.Part) string { return toUTF8(string(part.Content)) }

// fromPlain converts plain text to Markdown that displays it as written, cut to twice textBytesMax.
func fromPlain(text string) string {
	return escapeAroundTables(withoutPGPSignature(truncate(toUTF8(text), 2*textBytesMax)))
}

// unwrapFlowed joins the lines that only the sender's client wrapped (RFC 3676).
func unwrapFlowed(part *enmime.Part) string {
	_, parameters, _ := mime.ParseMediaType(part.Header.Get("Content-Type")) // a malformed one has no parameters
	if !strings.EqualFold(parameters["format"], "flowed") {
		return contentOf(part)
	}
	var out strings.Builder
	continues, depth := false, 0
	for source := range strings.Lines(contentOf(part)) {
		source = strings.TrimRight(source, "\r\n")
		words := strings.TrimLeft(source, ">")
		marks := source[:len(source)-len(words)]
		words = strings.TrimPrefix(words, " ")
		if !continues || len(marks) != depth || words == "-- " {
			out.WriteString("\n" + marks + " "[:min(len(marks), 1)])
		}
		continues, depth = strings.HasSuffix(words, " ") && words != "-- ", len(marks)
		if continues && strings.EqualFold(parameters["delsp"], "yes") {
			words = words[:len(words)-1]
		}
		out.WriteString(words)
	}
	return out.String()
}
