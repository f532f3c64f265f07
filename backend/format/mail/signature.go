package mail

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// signatureLinesMax is the length above which text below "--" or a closing is taken for content.
const signatureLinesMax = 12

const (
	deviceNames = `(?:iPhone|iPad|Android|BlackBerry|Galaxy|Samsung|Huawei|Xiaomi|Pixel|Outlook|Mail|Gmail|Yahoo|Proton|TypeApp|BlueMail|` +
		`Windows|Smartphone|smartphone|Mobile|mobile|Handy|Tablet|tablet|phone)`
	// A product name has capitals and digits, and a few small words such as "for". Any other word makes the line a sentence.
	productWords = `(?:[\p{Lu}\d][\pL\d+®™.-]*|iOS|iPhone|iPad|for|für|pour|para|per|voor|on|app|device|mobile)`
	product      = `(?:` + productWords + ` ){0,4}` + deviceNames + `(?:[ -]` + productWords + `){0,4}`
	sentFrom     = `Sent (?:from|with|via|using)(?: my| the)?|Gesendet (?:von|mit)(?: meinem| der)?|Envoyé (?:de|depuis|à partir de)(?: mon)?|` +
		`Enviado (?:desde|de|do)(?: mi| meu| o meu)?|Inviato da(?:l mio)?|` +
		`(?:Verzonden|Verstuurd) (?:vanaf|met|vanuit)(?: mijn)?|Sendt fra(?: min)?|Skickat från(?: min)?|Wysłane z(?: mojego)?|` +
		`Lähetetty|Odesláno z|Отправлено (?:с|из)`
)

var (
	deviceSignature = regexp.MustCompile(`^\[?(?:(?:` + sentFrom + `) \[?` + product + `|Sent from my (?:` + productWords + ` ?){1,5}|` +
		`(?:Von meinem|Diese Nachricht wurde von meinem) [\pL\d -]{1,40} gesendet|iPhoneから送信|发自我的 ?\w+|` +
		`(?:(?:Get|Obtenir|Télécharger|Obtener|Obter|Scarica|Ottieni) (?:o )?\[?)?Outlook \pL{2,4} (?:iOS|Android|Mac)(?: herunterladen)?)` +
		`\.?(?: ?<+https?://\S+ ?>|\]\(https?://\S+\))?$`)
	closing = regexp.MustCompile(`(?i)^(((with )?(best|kind|warm|warmest) )?regards|best( wishes)?|cheers|(yours )?(sincerely|faithfully)|` +
		`(mit )?(freundliche|beste|viele|liebe|herzliche|schöne)n? grü(ß|ss)en?|gru(ß|ss)|mfg|(bien )?cordialement|(un )?saludos?|` +
		`atentamente|atenciosamente|cordiali saluti|met vriendelijke groet(en)?|med v[eä]nlig h(ilsen|älsning)|` +
		`pozdrawiam|с уважением)[^\pL\d]*$`)
	personName     = regexp.MustCompile(`^\p{Lu}[\pL'.-]*( (\p{Lu}[\pL'.-]*|von|van|de[rn]?)){0,3}$`)
	contactDetails = regexp.MustCompile(`\S+@\S+\.\pL+\S*|(https?://|www\.)\S+|(\+\d|\(?\b0\d)[\d ()/.-]{6,}\d`)
	postalAddress  = regexp.MustCompile(`(?i:stra(ß|ss)e|str\.|weg|platz|allee|gasse) \d|^\d+,? .*\b(Street|Road|Avenue|Lane|rue)\b|` +
		`^\d{4,5} \p{Lu}\pL+$`)
	horizontalRule = regexp.MustCompile(`^[-_=—–─]+$`)
	listFooter     = regexp.MustCompile(`(?i)^\S+ mailing list( -- \S+)?$|^You received this message because you are subscribed`)
	postscript     = regexp.MustCompile(`^(P\.? ?){1,2}S\b`)
)

// signatureStart returns the first line of the signature that closes lines[:end], or end if there is none. history marks the lines that
// belong to a quoted earlier mail; the search stops at them.
func signatureStart(lines []textLine, history []bool, end int) int {
	if end > 0 && !lines[end-1].code && deviceSignature.MatchString(lines[end-1].plain) {
		end = endOfAnswer(lines, history, end-1)
	}
	if start := delimiterStart(lines, history, end); start < end {
		return start
	}
	return closingStart(lines, history, end)
}

// delimiterStart returns the line "--" that starts the signature at the end of lines[:end], or end.
func delimiterStart(lines []textLine, history []bool, end int) int {
	start, length, delimiters := end, 0, 0
	for at := end - 1; at >= 0 && !history[at]; at-- {
		if lines[at].plain == "--" && !lines[at].code && !lines[at].quoted {
			// Several such lines frame something, and one below a colon introduces something.
			above := endOfAnswer(lines, history, at)
			if delimiters++; delimiters > 1 || length > signatureLinesMax || above > 0 && strings.HasSuffix(lines[above-1].plain, ":") {
				return end
			}
			start = at
		} else if delimiters == 0 && postscript.MatchString(lines[at].plain) {
			return end
		} else if lines[at].plain != "" {
			length++
		}
	}
	return start
}

// closingStart returns the line with a closing such as "Kind regards", if only a name and a business card follow it, or else end.
func closingStart(lines []textLine, history []bool, end int) int {
	length := 0
	for at := end - 1; at >= 0 && length <= signatureLinesMax && !history[at] && !lines[at].code && !lines[at].quoted; at-- {
		switch text := lines[at].plain; {
		case text == "":
		case closing.MatchString(text) && length > 1 && personName.MatchString(lines[nextText(lines, at+1)].plain):
			return at
		case isBusinessCardLine(text):
			length++
		default:
			return end
		}
	}
	return end
}

// isBusinessCardLine reports whether a line has only a name, a title, a company or contact details. A picture may be a screenshot, and
// any other number may be an answer.
func isBusinessCardLine(text string) bool {
	const wordsMax = 7
	rest := contactDetails.ReplaceAllString(text, "")
	words := strings.FieldsFunc(rest, func(char rune) bool { return !unicode.IsLetter(char) })
	if len(words) > wordsMax || strings.Contains(text, "![") || strings.Contains(rest, "?") || postscript.MatchString(text) {
		return false
	}
	if postalAddress.MatchString(text) {
		return true
	}
	small := slices.DeleteFunc(words, func(word string) bool {
		return word != strings.ToLower(word) || slices.Contains([]string{"of", "at", "and", "für", "und", "von", "van", "de", "der"}, word)
	})
	return len(small) == 0 && !strings.ContainsFunc(rest, unicode.IsDigit) && (rest != text || !strings.Contains(text, ":"))
}

// listFooterStart returns the first line of the footer that a mailing list appended, or len(lines).
func listFooterStart(lines []textLine) int {
	const footerLinesMax = 6
	isOtherText := func(line textLine) bool { return line.plain != "" && !contactDetails.MatchString(line.plain) }
	for at := max(len(lines)-footerLinesMax, 0); at < len(lines)-1; at++ {
		if !lines[at].quoted && !lines[at].code && horizontalRule.MatchString(lines[at].plain) &&
			listFooter.MatchString(lines[at+1].plain) && !slices.ContainsFunc(lines[at+2:], isOtherText) {
			return at
		}
	}
	return len(lines)
}
