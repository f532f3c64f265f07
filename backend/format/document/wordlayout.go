package document

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

var (
	typedLabel    = regexp.MustCompile(`^\s*(?:[-•·●▪–]|([1-9]\d?[.)]))[ \t\x{a0}]+`)
	calloutLabel  = regexp.MustCompile(`^\(?(\d\d?|[A-Za-z])[.)]?$`)
	numberedLine  = regexp.MustCompile(`(?m)^\s*\d+[.)]\s`)
	stepWords     = regexp.MustCompile(`^\p{Lu}\p{Ll}+ `)
	contentsTitle = regexp.MustCompile(`(?i)^[^\pL\d]*((table of )?contents?|(on|in) this (page|article)|inhalt(sverzeichnis)?|sommaire|[ií]ndice|` +
		`[ií]ndex|sum[aá]rio|inhoud(sopgave)?|table des matières|(tabla de )?contenidos?):?$`)
)

// readTypedItems finds the list items among a document's paragraphs, and the steps that were typed in the font of their code.
func readTypedItems(body *html.Node) {
	last, level := 0, "" // of the latest numbered item
	for node := range children(body, "p pre") {
		if is(node, "pre") && last > 0 {
			node = takeStep(node, last+1)
		}
		isTyped := is(node, "p") && !hasAttribute(node, itemLabel)
		if isTyped {
			readTypedItem(node)
		}
		if digits := decimalLabel.FindStringSubmatch(attribute(node, itemLabel)); digits != nil {
			if isTyped && last > 0 && number(digits[1], 0) == last+1 {
				setAttribute(node, itemLevel, level)
			}
			last, level = number(digits[1], 0), attribute(node, itemLevel)
		}
	}
}

// takeStep moves the first line of a code block into a paragraph above it and returns that, if it is the only numbered line, has the
// given number and reads as prose. Otherwise it returns the block.
func takeStep(code *html.Node, next int) *html.Node {
	const wordsMin = 4 // with the number
	first, rest, _ := strings.Cut(textOf(code), "\n")
	found := typedLabel.FindStringSubmatch(first)
	if found == nil || number(strings.TrimRight(found[1], ".)"), 0) != next || len(strings.Fields(first)) < wordsMin ||
		!stepWords.MatchString(first[len(found[0]):]) || !hasHeadingWords(strings.TrimRight(first, ". ")) ||
		numberedLine.MatchString(rest) || find(code, "a") != nil {
		return code
	}
	step := element("p")
	addText(step, first)
	code.Parent.InsertBefore(step, code)
	setText(code, rest)
	return step
}

// readTypedItem makes a list item of a paragraph whose bullet or number was typed. A bold number usually begins a heading, and stays.
func readTypedItem(p *html.Node) {
	const usualIndent = 4 // half an inch, in units of indentStep
	text := textOf(p)
	isPlain := isText(p.FirstChild) || is(p.FirstChild, "code") && decimalLabel.MatchString(oneLine(textOf(p.FirstChild)))
	if found := typedLabel.FindStringSubmatch(text); found != nil && isPlain && !hasAttribute(p, itemLevel) &&
		found[0] != text && !strings.Contains(strings.TrimSpace(text), "\n") {
		trimText(p, found[0])
		typedIndent := indentOf(strings.NewReplacer("\t", "    ", "\u00a0", " ").Replace(text)) &^ 1 // One space is a slip.
		setAttribute(p, itemLevel, strconv.Itoa(usualIndent+typedIndent))
		setAttribute(p, itemLabel, found[1])
	}
}

var typedContentsEntry = regexp.MustCompile(`(\.{6}|…{3})[.… ]*\d+$`)

// isHeadingText is false for a picture, a paragraph of prose or an entry of the contents, which have a heading's style only for its look
// or its number.
func isHeadingText(p *html.Node) bool {
	const wordsMax = 20
	text := oneLine(textOf(p))
	words := len(strings.Fields(text))
	return text != "" && !typedContentsEntry.MatchString(text) &&
		(words <= wordsMax || words <= 2*wordsMax && !strings.ContainsAny(text[len(text)-1:], ".:;"))
}

// withoutContentsTitle drops the last line of a title if it only heads the table of contents on the next page.
func withoutContentsTitle(title string) string {
	if at := strings.LastIndexByte(strings.TrimSpace(title), '\n'); at > 0 && contentsTitle.MatchString(oneLine(title[at:])) {
		return title[:at]
	}
	return title
}

// removeCallouts leaves out the text boxes with only a number or letter, which mean nothing away from their place on a picture.
func (d *draft) removeCallouts() {
	var labels []string
	for _, box := range findAll(d.body, ".text-box") {
		if label := oneLine(textOf(box)); calloutLabel.MatchString(label) && find(box, "img") == nil {
			labels = append(labels, label)
			remove(box)
		}
	}
	if labels != nil {
		d.warn(calloutsRemoved(strings.Join(labels[:min(len(labels), warningsMax)], ", ")))
	}
}

const titleStyles = "title titel"

var proseFont = regexp.MustCompile(`(?i)^(times|arial|calibri|cambria|aptos|segoe|verdana|tahoma|georgia|helvetica|garamond|century|` +
	`trebuchet|palatino|book|lato|roboto$|.* (sans|serif)$)`)

// setsProseFont reports whether a run overrides its style with a proportional font. Text pasted from the web often has a style for code.
func setsProseFont(run *html.Node) bool {
	fonts := child(child(run, "rPr"), "rFonts")
	name := attribute(fonts, "ascii")
	return attribute(fonts, "asciiTheme") != "" || proseFont.MatchString(name) && !monospace.MatchString(name)
}

// hasProseFont reports whether most of a paragraph is set in a proportional font.
func hasProseFont(paragraph *html.Node) bool {
	balance := 0
	for _, run := range findAll(paragraph, "r") {
		if size := len(textOf(run)); setsProseFont(run) {
			balance += size
		} else {
			balance -= size
		}
	}
	return balance > 0
}

// dropPastedLevels removes the outline levels of plain paragraphs if a third of the document has one. They then came with
// a pasted heading, whose format the author has gone on typing in.
func dropPastedLevels(body *html.Node) {
	const levelsMin = 10
	var levels []*html.Node
	others := 0
	for paragraph := range children(body, "p") {
		switch level := child(child(paragraph, "pPr"), "outlineLvl"); {
		case find(paragraph, "t") == nil:
		case level != nil && among(cmp.Or(value(level.Parent, "pStyle"), "Normal"), "Normal NormalWeb ListParagraph") &&
			find(child(paragraph, "r"), "b") == nil:
			levels = append(levels, level)
		default:
			others++
		}
	}
	if len(levels) >= levelsMin && 2*len(levels) > others {
		remove(levels...)
	}
}

var sentence = regexp.MustCompile(`(\pL+,? ){4}\pL+[.:?!](\s|$)`)

// survey finds out how the author uses styles: that of the title can head every section, and a monospaced font can be that of the prose.
func (w *word) survey(body *html.Node) {
	const sentencesMin = 3
	typed, others, followsTitle, isSplit := 0, 0, false, false
	for _, paragraph := range findAll(body, "p") {
		style, text := value(child(paragraph, "pPr"), "pStyle"), textOf(paragraph)
		if strings.TrimSpace(text) != "" && paragraph.Parent.Data != "txbxContent" {
			isTitle := among(w.nameOf(style), titleStyles)
			if isTitle {
				w.titles, isSplit = w.titles+1, followsTitle
			}
			followsTitle = isTitle
		}
		if !sentence.MatchString(text) || strings.ContainsAny(text[:1], "#/;") {
			continue
		}
		if monospace.MatchString(attribute(cmp.Or(find(child(paragraph, "r"), "rFonts"), w.inherited(style, "rPr", "rFonts")), "ascii")) {
			typed++
		} else {
			others++
		}
	}
	if w.titles == 2 && isSplit {
		w.titles = 1
	}
	w.isTypewritten = typed >= sentencesMin*(others+1)
}

// followsContent reports whether more text precedes a paragraph than a cover has, or any text precedes one that introduces the next.
func followsContent(p *html.Node) bool {
	const coverBytes = 1000
	size := 0
	for above := p.PrevSibling; above != nil && size <= coverBytes; above = above.PrevSibling {
		size += len(oneLine(textOf(above)))
	}
	return size > coverBytes || size > 0 && strings.HasSuffix(oneLine(textOf(p)), ":")
}

// isUnderlinedLine reports whether a paragraph is short and underlined throughout, as some authors mark headings. It is kept as bold.
func isUnderlinedLine(paragraph *html.Node) bool {
	var text strings.Builder
	for run := range children(paragraph, "r") {
		words := textOf(child(run, "t"))
		if strings.Trim(words, " :\u00a0") != "" && cmp.Or(value(child(run, "rPr"), "u"), "none") == "none" {
			return false
		}
		text.WriteString(words)
	}
	return child(paragraph, "hyperlink") == nil && find(paragraph, "fldChar") == nil && hasHeadingWords(oneLine(text.String()))
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
