package markdown

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

const noBreakSpace = "\u00a0"

var (
	newlines = strings.NewReplacer("\r\n", "\n", "\r", "\n")
	// Markdown drops the spaces that indent a line, or starts a code block at them. It keeps no-break spaces.
	indentation = strings.NewReplacer(" ", noBreakSpace, "\t", strings.Repeat(noBreakSpace, 4), "\v", "", "\f", "")
	// blockMarker matches the start of a heading, bullet, quote or task, and a line that would be a rule or underline a heading or table.
	blockMarker = regexp.MustCompile(`^(?:(?:#{1,6}|[-+])(?:[\s\v]|$)|>|\[[\sxX]\]|[|:\s\v]*[-=][-=|:\s\v]*$)`)
	listNumber  = regexp.MustCompile(`^(\d{1,9})([.)](?:[\s\v]|$))`)
	entity      = regexp.MustCompile(`^&#?[0-9A-Za-z]*;`)
	webAddress  = regexp.MustCompile(`https?://[^\x00-\x20\x7f\pZ<>\\"]*[\pL\d/=#-]`)
	destination = strings.NewReplacer(" ", "%20", "(", "%28", ")", "%29", "<", "%3C", ">", "%3E", `\`, "%5C", "\n", "", "\r", "", "\t", "")
)

// Escape converts plain text to Markdown that renders as the text was written, line by line. Web addresses still become links.
func Escape(text string) string {
	lines := strings.Split(newlines.Replace(text), "\n")
	for i, line := range lines {
		line = strings.TrimRightFunc(line, unicode.IsSpace)
		words := strings.TrimLeftFunc(line, unicode.IsSpace)
		indent := indentation.Replace(line[:len(line)-len(words)])
		// An indented line is escaped too, because a text may be trimmed later.
		if words = escapeAroundAddresses(words); blockMarker.MatchString(words) {
			words = `\` + words
		}
		lines[i] = indent + listNumber.ReplaceAllString(words, `$1\$2`)
	}
	return strings.Join(lines, "\n")
}

// Link returns the Markdown of a link whose label is one line of plain text.
func Link(label, address string) string {
	return "[" + escapeInline(label, true) + "](" + destination.Replace(address) + ")"
}

// escapeAroundAddresses escapes the inline Markdown characters of a line, but leaves web addresses intact, because a backslash would cut
// the link short. Where needed it makes them autolinks.
func escapeAroundAddresses(line string) string {
	var out strings.Builder
	done := 0
	for _, at := range webAddress.FindAllStringIndex(line, -1) {
		start, end := at[0], at[1]
		if strings.HasPrefix(line[end:], ")") && strings.Count(line[start:end], "(") > strings.Count(line[start:end], ")") {
			end++
		}
		address := line[start:end]
		if start > 0 && line[start-1] != ' ' || escapeInline(address, false) != address {
			out.WriteString(escapeInline(line[done:start], false) + "<" + address + ">")
			done = end
		}
	}
	return out.String() + escapeInline(line[done:], false)
}

// escapeInline escapes only what could be markup, so that the stored text stays readable: snake_case and C:\Temp are unchanged. inLabel
// says that the text is a link's label, in which square brackets must be escaped too.
func escapeInline(text string, inLabel bool) string {
	var out strings.Builder
	var before rune
	for i, char := range text {
		after, _ := utf8.DecodeRuneInString(text[min(i+1, len(text)):])
		var markup bool
		switch char {
		case '`', '~':
			markup = true
		case '*':
			markup = before != ' ' || after != ' '
		case '_':
			markup = !isAlphanumeric(before) || !isAlphanumeric(after)
		case '\\':
			markup = before == '\\' || !isAlphanumeric(after)
		case '<':
			markup = after != ' '
		case '&':
			markup = entity.MatchString(text[i:])
		case '(', ':':
			markup = before == ']'
		case '[', ']':
			markup = inLabel
		}
		if markup {
			out.WriteByte('\\')
		}
		out.WriteRune(char)
		before = char
	}
	return out.String()
}

func isAlphanumeric(char rune) bool { return unicode.IsLetter(char) || unicode.IsDigit(char) }

// escapeSequence also matches code, in which a backslash is an ordinary character.
var escapeSequence = regexp.MustCompile("(?ms)^```.*?^```|`[^`\n]+`|" + `(?:\\\\)+[\pL\d]?|\\[[:punct:]]|<https?://[^\s<>]*>|\x{a0}`)

// Unescape reverses Escape, for places that show Markdown without rendering it. All other markup stays as it was typed.
func Unescape(text string) string {
	if !strings.ContainsAny(text, `\<`) && !strings.Contains(text, noBreakSpace) {
		return text
	}
	return escapeSequence.ReplaceAllStringFunc(text, func(match string) string {
		rest := strings.TrimLeft(match, `\`)
		switch backslashes := len(match) - len(rest); {
		case match == noBreakSpace:
			return " "
		case match[0] == '<':
			return match[1 : len(match)-1]
		case backslashes == 2 && rest != "": // Escape never writes this, so somebody typed a path such as \\server\share
			return match
		default:
			return strings.Repeat(`\`, backslashes/2) + rest
		}
	})
}
