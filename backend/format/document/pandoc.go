package document

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

var (
	// pandocSign matches what hardly any other program writes. Without it, ^, ~, -- and "a." keep their usual meaning.
	pandocSign = regexp.MustCompile(`(?m)\]\{(\.underline|\.ul|\.mark|\.smallcaps|#\S+ \.anchor)\}|\{width="[\d.]+in"|\{=html\}|` +
		`\.unnumbered\}|^-   \S.*\n    > \S|\\\n *(> )?\*\*$|\pL\\'s\b|\d\^(st|nd|rd|th)\^|` +
		`^  -{3,}( -{2,})+$|^\+[=:]{3,}\+|^ *(a\.|i\.|\(a\)|a\))  \S`)
	itemStart    = regexp.MustCompile(`^ {0,3}(?:[-*+:]|\d{1,9}[.)])( {1,4})\S`)
	letteredItem = regexp.MustCompile(`^( {0,3})(\(?([a-z]|[ivx]{2,5}|[IVX]{2,5}|\d{1,3})[.)] {1,3}|\(?([A-Z])(?:\) {1,2}|\.  ))\S`)
	quoteStart   = regexp.MustCompile(`^ {0,3}> ?`)
	headingLine  = regexp.MustCompile(`^ {0,3}#{1,6}( |$)`)
	setextRule   = regexp.MustCompile(`^ {0,3}(-+|=+) *$`)
	verbatimTag  = regexp.MustCompile(`^ *<(pre|script|style|textarea)\b|^ *(<!--)|^ *\{[{<% -]+(highlight|mermaid)\b`)
	divFence     = regexp.MustCompile(`^ {0,3}:{3,} *(?:(\{ *(?:[.#]|[\w-]+=).*\})|(\S.*?))?[ :]*$`)
	divTitle     = regexp.MustCompile(`\btitle="([^"]*)"`)
	pandocInline = regexp.MustCompile("(?s)``.*?``|`[^`]*`(?:\\{(?:=html|\\.[^}]*)\\})?" + `|\B:+[a-z]+\[[^\]]*\]\{|` +
		`\\-+|\\.|<[a-z][^<>]*>|https?://[^\s\[\]]+|\[|` +
		`\](?:\{(?:[.#]|[\w-]+=)[^{}]*\}|\([^\s)]*)?|\^(?:[^\s^\[\]\\]|\\.)+\^|\*+|~~|~(?:[^\s~\[\]\\]|\\.)+~|-{2,}`)
	spanID = regexp.MustCompile(`\{#([^\s}"]+)`)
)

// pandocText rewrites pandoc's Markdown as CommonMark and HTML, and leaves all other lines as they are.
type pandocText struct {
	isCertain bool
	depth     int
}

func rewritePandoc(text string) (rewritten string, isFromPandoc bool) {
	p := pandocText{isCertain: pandocSign.MatchString(text)}
	return strings.Join(p.blocks(strings.Split(text, "\n")), "\n"), p.isCertain
}

// paragraphEnd returns the number of lines before the first empty one.
func paragraphEnd(lines []string) int {
	if at := slices.IndexFunc(lines, isEmptyLine); at >= 0 {
		return at
	}
	return len(lines)
}

// blocks rewrites the lines of a page, list item, quote or cell.
func (p pandocText) blocks(lines []string) (out []string) {
	if p.depth++; p.depth > ListNestingMax {
		return lines
	}
	var closings []string // of the open divs
	for len(lines) > 0 {
		var block []string
		size := 1
		switch div := divFence.FindStringSubmatch(lines[0]); {
		case div == nil:
			block, size = p.block(lines)
		case div[1]+div[2] != "" && len(closings) < ListNestingMax:
			opening, closing := p.div(div, len(closings))
			block, closings = opening, append(closings, closing)
		case len(closings) > 0:
			block, closings = []string{cmp.Or(closings[len(closings)-1], lines[0])}, closings[:len(closings)-1]
		default:
			block = lines[:1]
		}
		out, lines = append(out, block...), lines[size:]
	}
	return out
}

// div returns the start and end of a fenced div. A note becomes a box, and anything else only groups its content.
func (p pandocText) div(fence []string, depth int) (opening []string, closing string) {
	if fence[1] == "" && (!p.isCertain || strings.Contains(fence[2], " ")) {
		return fence[:1], ""
	}
	kind, title := "", ""
	if found := divTitle.FindStringSubmatch(fence[1]); found != nil {
		kind, title = untitledKind, found[1]
	}
	for word := range strings.FieldsFuncSeq(fence[1]+fence[2], func(char rune) bool { return strings.ContainsRune(`{.-" }`, char) }) {
		if among(word, noteTags) {
			kind = word
		}
	}
	if kind == "" {
		return []string{""}, " "
	}
	closing = strings.Repeat(":", 30+depth) // It differs from the fences around and within it.
	return []string{closing + kind + " " + title}, closing
}

// block rewrites the block with which the lines begin, and returns how many of them it has.
func (p pandocText) block(lines []string) (block []string, size int) {
	first := lines[0]
	if isEmptyLine(first) {
		return lines[:1], 1
	}
	if size = verbatimSize(lines); size > 0 && !itemStart.MatchString(first) && !quoteStart.MatchString(first) {
		if strings.HasSuffix(first, "```{=html}") && size > 1 {
			return slices.Concat([]string{""}, lines[1:size-1], []string{""}), size
		}
		return lines[:size], size
	}
	if block, size = p.table(lines); block != nil {
		return block, size
	}
	if marker := itemStart.FindStringSubmatchIndex(first); marker != nil {
		return p.item(lines, first[:marker[3]], "")
	}
	if found := letteredItem.FindStringSubmatch(first); found != nil && p.isCertain {
		marker := found[1] + "1." + strings.Repeat(" ", min(len(found[2])-2, 4))
		return p.item(lines, marker, `<span `+typedNumber+`="`+found[3]+found[4]+`"></span>`)
	}
	switch {
	case quoteStart.MatchString(first):
		var inner []string
		for ; size < len(lines) && quoteStart.MatchString(lines[size]); size++ {
			inner = append(inner, lines[size][len(quoteStart.FindString(lines[size])):])
		}
		return p.nested(lines[:size], inner, "> ", "> "), size
	case indentOf(first) > 3 || first[indentOf(first)] == '\t':
		return lines[:1], 1
	case headingLine.MatchString(first):
		return p.inline(lines[:1]), 1
	}
	if len(lines) > 1 && setextRule.MatchString(lines[1]) {
		return append(p.inline(lines[:1]), lines[1]), 2
	}
	for size = 1; size < len(lines) && !endsParagraph(lines[size]); {
		size++
	}
	if block = keepLayout(lines[:size]); len(block) == size {
		block = p.inline(block)
	}
	return block, size
}

func endsParagraph(line string) bool {
	return isEmptyLine(line) || itemStart.MatchString(line) || quoteStart.MatchString(line) || headingLine.MatchString(line) ||
		codeFence.MatchString(line) || verbatimTag.MatchString(line) || divFence.MatchString(line)
}

// verbatimSize returns the number of lines of the code or comment with which the lines begin, or 0.
func verbatimSize(lines []string) int {
	end := -1
	if fence := codeFence.FindStringSubmatch(lines[0]); fence != nil {
		end = slices.IndexFunc(lines[1:], func(line string) bool {
			return strings.Contains(line, fence[1]) && strings.Trim(line, " \t>`~") == ""
		})
		if end >= 0 {
			end++
		}
	} else if tag := verbatimTag.FindStringSubmatch(lines[0]); tag != nil {
		end = slices.IndexFunc(lines, func(line string) bool {
			name := tag[1] + tag[3]
			return name == "" && strings.Contains(line, "-->") ||
				name != "" && (strings.Contains(line, "/"+name) || strings.Contains(line, "end"+name))
		})
	} else {
		return 0
	}
	if end < 0 {
		return len(lines)
	}
	return end + 1
}

// table rewrites a table and the caption below it.
func (p pandocText) table(lines []string) (block []string, size int) {
	table, size := readGridTable(lines)
	if table == nil {
		table, size = readDashedTable(lines)
	}
	if size == 0 {
		return nil, 0
	} else if table == nil {
		return fenced(lines[:size]), size
	}
	block = table.markup(p.blocks)
	if size+1 < len(lines) && isEmptyLine(lines[size]) && tableNote.MatchString(lines[size+1]) {
		caption := slices.Clone(lines[size+1:][:paragraphEnd(lines[size+1:])])
		caption[0] = tableNote.ReplaceAllString(caption[0], "")
		block, size = append(block, p.inline(caption)...), size+1+len(caption)
	}
	return block, size
}

// item rewrites a list item. marker replaces as many bytes of its first line, and label follows it.
func (p pandocText) item(lines []string, marker, label string) (block []string, size int) {
	inner := []string{lines[0][len(marker):]}
	for size = 1; size < len(lines) && (isEmptyLine(lines[size]) || indentOf(lines[size]) >= len(marker)); size++ {
		inner = append(inner, lines[size][min(len(marker), len(lines[size])):])
	}
	if end := verbatimSize(lines); end > size { // The author did not indent the code.
		return lines[:end], end
	}
	if p.isCertain && len(inner) > 1 && !quoteStart.MatchString(inner[0]) {
		// Pandoc 2 marks the wrapped lines of an indented item as a quote.
		for at := 1; at < len(inner) && quoteStart.MatchString(inner[at]); at++ {
			inner[at] = quoteStart.ReplaceAllString(inner[at], "")
		}
	}
	if p.isCertain {
		signs := quoteStart.FindString(inner[0])
		inner[0] = signs + label + inner[0][len(signs):]
		return prefixed(p.blocks(inner), marker, strings.Repeat(" ", len(marker))), size
	}
	return p.nested(lines[:size], inner, marker, strings.Repeat(" ", len(marker))), size
}

// nested rewrites the inner lines of a list item or quote. If nothing changes, it returns the source.
func (p pandocText) nested(source, inner []string, first, others string) []string {
	if rewritten := p.blocks(inner); !slices.Equal(rewritten, inner) {
		return prefixed(rewritten, first, others)
	}
	return source
}

func prefixed(lines []string, first, others string) (out []string) {
	for _, line := range lines {
		out, first = append(out, first+line), others
	}
	return out
}

// inline rewrites spans such as [text]{.underline}, and what only pandoc means by ^, ~, dashes and an escaped space.
func (p pandocText) inline(lines []string) []string {
	text := strings.Join(lines, "\n")
	if !p.isCertain && !strings.Contains(text, "]{") {
		return lines
	}
	var pieces []string
	var brackets, stars []int // the pieces that are open brackets, and those that are signs of bold text
	end := 0
	for _, at := range pandocInline.FindAllStringIndex(text, -1) {
		token := text[at[0]:at[1]]
		pieces = append(pieces, text[end:at[0]])
		switch last := len(brackets) - 1; {
		case token == "[":
			brackets = append(brackets, len(pieces))
		case strings.HasPrefix(token, "**"):
			stars = append(stars, len(pieces))
		case token[0] == ']' && last >= 0:
			if strings.HasPrefix(token, "]{") && (p.isCertain || !strings.HasSuffix(pieces[max(brackets[last]-2, 0)], "]")) {
				pieces[brackets[last]] = "<span>"
				if id := spanID.FindStringSubmatch(token); id != nil {
					pieces[brackets[last]] = `<span id="` + html.EscapeString(id[1]) + `">`
				}
				token = "</span>"
			}
			brackets = brackets[:last]
		case p.isCertain:
			token = pandocToken(token, text[:at[0]], text[at[1]:])
		}
		pieces, end = append(pieces, token), at[1]
	}
	if p.isCertain && len(stars)%2 == 0 && !slices.ContainsFunc(stars, func(at int) bool { return pieces[at] != "**" }) {
		for count, at := range stars { // Unlike CommonMark, pandoc accepts them beside spaces and punctuation.
			pieces[at] = []string{"<b>", "</b>"}[count%2]
		}
	}
	return strings.Split(strings.Join(pieces, "")+text[end:], "\n")
}

var (
	beforeDash = regexp.MustCompile(`[^\s|:!-]\s?$`)
	afterDash  = regexp.MustCompile(`^\s?[^\s|:>-]`)
)

func pandocToken(token, before, after string) string {
	const lookBehind = 5
	inner := strings.ReplaceAll(strings.Trim(token, token[:1]), `\ `, " ")
	isOption := strings.HasSuffix(before, " ") && strings.TrimLeft(after, " \n") == after
	switch {
	case token == `\ `:
		return " "
	case token[0] == '`' && strings.HasSuffix(token, "{=html}"):
		return strings.TrimSuffix(inner, "`{=html}")
	case token[0] == '`':
		return token[:strings.LastIndex(token, "`")+1]
	case token[0] == '^':
		return "<sup>" + inner + "</sup>"
	case token[0] == '~' && inner != "":
		return "<sub>" + inner + "</sub>"
	case among(token, "-- ---") && !isOption &&
		beforeDash.MatchString(before[max(len(before)-lookBehind, 0):]) && afterDash.MatchString(after):
		return map[string]string{"--": "–", "---": "—"}[token]
	}
	return token
}

// typedNumber is the attribute that carries the letter or number of a list item through the parser, which only knows digits.
const typedNumber = "data-typed-number"

// readLetteredLists gives each list the kind and start of its first item's number.
func readLetteredLists(body *html.Node) {
	romans := strings.Fields("i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx")
	for _, list := range findAll(body, "ol") {
		mark := find(child(list, "li"), "span ol")
		label := attribute(mark, typedNumber)
		if label == "" {
			continue
		}
		lower := strings.ToLower(label)
		kind, start := "1", number(label, 0)
		if at := slices.Index(romans, lower); at == 0 || at > 0 && len(label) > 1 {
			kind, start = "i", at+1
		} else if start == 0 && lower[0] >= 'a' {
			kind, start = "a", int(lower[0]-'a')+1
		}
		if lower != label {
			kind = strings.ToUpper(kind)
		}
		setAttribute(list, "type", kind)
		setAttribute(list, "start", strconv.Itoa(start))
	}
}
