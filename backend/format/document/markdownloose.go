package document

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/yuin/goldmark-emoji/definition"
	"golang.org/x/net/html"
)

var (
	tightSubheading = regexp.MustCompile(`(?m)^#{2,6}[\pL\d*]`)
	tightHeading    = regexp.MustCompile(`^(#{2,6})([\pL\d*])|^(#)(\p{Lu})`)
	tightClosing    = regexp.MustCompile(`^(#{2,6} .*[^\s#])(#{2,6}\s*)$`)
	// spacedAddress matches a code span, or the address of a file that may have spaces.
	spacedAddress = regexp.MustCompile("`[^`]*`" + `|\]\((?:[^()<>"\n]|\(\d+\))+\.[A-Za-z]{2,4}(?:#[\w-]+)?(?:\)| ")`)
	listMarker    = regexp.MustCompile(`[^\s>]`)
	tagLine       = regexp.MustCompile(`^ *<[/a-zA-Z].*>\s*$`)
	blockStart    = regexp.MustCompile("^ *(#{1,6} |[-*] |\\d+\\. |```|\\||\\*\\*|!?\\[[^\\]]*\\]\\()")
	delimiterRow  = regexp.MustCompile(`^ *(\| *:?-+:? *)+\|?\s*$`)
	// withinCell matches code and wiki links, whose bars do not end a cell.
	withinCell = regexp.MustCompile("`[^`\\s](?:[^`]*[^`\\s|])?`" + `|\[\[[^\[\]]+\]\]`)
	cellBars   = strings.NewReplacer(`\|`, `\|`, "|", `\|`)
	// codeOptions matches a language, followed by settings such as {1,3}, hl_lines="2" or showLineNumbers.
	codeOptions = regexp.MustCompile(`^(?:[\w+#.-]*|[A-Z]\w+ [A-Z]\w+)(?:[ ,:]*(?:\{.*\}|\[.*\]|[\w-]+=(?:"[^"]*"|'[^']*'|\S*)|` +
		`(?i:(?:show|no)?-?line-?n\w+|copy|wrap|live|fold|ignore)))*$`)
	codeTitle = regexp.MustCompile("\\b(?:title|filename)=[\"']([^\"'`]+)[\"']")
)

// loosen rewrites a line that MkDocs, Typora and older wikis accept, but CommonMark does not: a heading without a space after its signs,
// a bar within a cell, and an address with spaces.
func loosen(line string, tightHeadings bool) string {
	if tightHeadings {
		line = tightClosing.ReplaceAllString(tightHeading.ReplaceAllString(line, "$1$3 $2$4"), "$1 $2")
	}
	if strings.HasPrefix(line, "|") {
		line = withinCell.ReplaceAllStringFunc(line, cellBars.Replace)
	}
	if !strings.Contains(line, "](") || strings.Contains(line, ";base64,") {
		return line
	}
	return spacedAddress.ReplaceAllStringFunc(line, func(found string) string {
		address := strings.TrimRight(found, `) "`)
		if found[0] == '`' || !among(extension(strings.Split(address, "#")[0]), linkedExtensions) {
			return found
		}
		return "](" + strings.ReplaceAll(strings.TrimSpace(address[2:]), " ", "%20") + found[len(address):]
	})
}

const linkedExtensions = ".md .html .png .jpg .jpeg .gif .svg .webp .bmp .pdf .docx .xlsx .zip .txt"

// openCode keeps what the opening line of a code block holds besides a language and its options, which the parser would drop. A title,
// usually a file's name, goes above the block. Anything else is the first line of the code.
func openCode(line, fence string) string {
	before, options, _ := strings.Cut(line, fence)
	indent := listMarker.ReplaceAllString(before, " ")
	if found := codeTitle.FindStringSubmatch(options); found != nil {
		return before + "`" + found[1] + "`\n" + indent + fence + options
	}
	if !codeOptions.MatchString(strings.TrimSpace(options)) {
		return before + fence + "\n" + indent + strings.TrimLeft(options, " ")
	}
	return line
}

// fenceIndent moves a code block to the left if it is indented so far below a line of text that it would continue that text.
type fenceIndent struct{ from, to string }

var textStart = regexp.MustCompile(`^[ \t]*(?:(?:[-*+:]|\d+[.)]) +)*`)

// fenceIndentOf returns the move for the block that a line opens, which is none for most.
func fenceIndentOf(line, above string) fenceIndent {
	const indentMax = 3
	width := func(start string) int { return len(start) + indentMax*strings.Count(start, "\t") }
	from, limit := line[:len(line)-len(strings.TrimLeft(line, " \t"))], width(textStart.FindString(above))+indentMax
	if strings.TrimSpace(above) == "" || width(from) <= limit || !strings.HasPrefix(line[len(from):], "```") ||
		admonition.MatchString(strings.TrimLeft(above, " \t")) {
		return fenceIndent{}
	}
	return fenceIndent{from, strings.Repeat(" ", limit)}
}

func (i fenceIndent) apply(line string) string {
	if rest, isIndented := strings.CutPrefix(line, i.from); isIndented {
		return i.to + rest
	}
	return line
}

// fitDelimiterRow gives the dashes below a table's headings a cell for each heading. With fewer, the table would be one paragraph.
func fitDelimiterRow(line, above string) string {
	cells := func(row string) int {
		return 1 + strings.Count(strings.Trim(row, "| \t\n"), "|") - strings.Count(row, `\|`)
	}
	if !delimiterRow.MatchString(line) || !strings.Contains(line, "--") || cells(line) >= cells(loosen(above, false)) {
		return line
	}
	return line[:indentOf(line)] + strings.Repeat("|---", cells(loosen(above, false))) + "|\n"
}

var (
	shorthand = regexp.MustCompile(`\B:(?:[a-z][a-z\d_-]*|[-+]1):\B|\*\*\pL[^*\n]*[ :：)）。，！？”」]\*\*|` +
		`\B==\pL(?:[^=\n]*[^=\s])?==\B|\B\+\+\w+(?:[-+]\w+)*\+\+\B`)
	iconCode = regexp.MustCompile(`^(?:fontawesome-\w+|fa|material|octicons|simple|lucide)-(.+?)(?:-(?:outline|bold|fill|16|24))*$`)
	// iconNames are the names that icon sets have besides those of GitHub's emoji.
	iconNames = map[string]string{
		"check": "✓", "close": "✗", "xmark": "✗", "alert": "⚠", "information": "ℹ", "cog": "⚙", "trash_can": "🗑",
	}
)

// lastBreak matches a backslash after a sentence or a space, but not at the end of a path.
var lastBreak = regexp.MustCompile(`(^|\s|(?:^|\s)[^\s\\]{2,}[.!?:)。])\\\s*$`)

// removeLastBreaks removes the backslash with which GitBook writes a line break at the end of a block. Markdown would show it there.
func removeLastBreaks(body *html.Node) {
	for _, block := range findAll(body, "p li") {
		if last := block.LastChild; isText(last) && strings.Contains(last.Data, `\`) && !backslashNamed.MatchString(last.Data) {
			last.Data = lastBreak.ReplaceAllString(last.Data, "$1")
		}
	}
}

// backslashNamed matches the sentences that are about the character itself.
var backslashNamed = regexp.MustCompile(`(?i)slash|\b(with|mit|character|zeichen|separator|root):? \\\s*$`)

// symbol returns the character for the code of an emoji or icon. An unknown icon is named, because a step may ask to click it.
func (d *draft) symbol(code string) string {
	name := strings.Trim(code, ":")
	icon := iconCode.FindStringSubmatch(name)
	if icon != nil {
		name = strings.ReplaceAll(icon[1], "-", "_")
	}
	if known := iconNames[name]; known != "" {
		return known
	}
	if known, isKnown := definition.Github().Get(name); isKnown && known.IsUnicode() {
		return strings.TrimSuffix(string(known.Unicode), "\ufe0f")
	}
	d.warn(syntaxKept(fmt.Sprintf("%.80s", code)))
	if icon != nil {
		return "[" + strings.ReplaceAll(name, "_", " ") + "]"
	}
	return code
}

// readShorthands converts :emoji:, ==highlights== and ++keys++ outside code and addresses. It also converts the bold text that
// CommonMark refuses because it ends with a space or with punctuation, as it often does in Chinese.
func (d *draft) readShorthands(parent *html.Node) {
	for node := range parent.ChildNodes() {
		if !isText(node) {
			if !is(node, "pre code "+unseenInHTML) && (!is(node, "a") || !strings.Contains(attribute(node, "href"), textOf(node))) {
				d.readShorthands(node)
			}
			continue
		}
		end := 0
		for _, at := range shorthand.FindAllStringIndex(node.Data, -1) {
			found, piece := node.Data[at[0]:at[1]], element("span")
			addText(piece, node.Data[end:at[0]])
			switch inner := strings.Trim(found, found[:1]); found[0] {
			case ':':
				addText(piece, d.symbol(found))
			case '=', '*':
				addText(add(piece, "b"), inner)
			default:
				addText(add(piece, "kbd"), inner)
			}
			parent.InsertBefore(piece, node)
			end = at[1]
		}
		node.Data = node.Data[end:]
	}
}
