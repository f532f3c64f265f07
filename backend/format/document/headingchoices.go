package document

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"golang.org/x/net/html"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
)

// OutlineLine is a heading, or a short line that may be meant as one.
type OutlineLine struct {
	Text    string
	Level   int  // 0 for a line that is no heading
	IsPlain bool // nothing suggests that it is one

	from    int    // where its line begins in the page's text, in bytes
	content string // its Markdown without the marks of a heading or of bold
	margin  int    // the indentation of what continues it within a list
}

var boldLine = regexp.MustCompile(`^(?:\*{2,3}(?:[^*\\]|\\.){1,120}\*{2,3} ?)+:?$`)

var boldMarks = regexp.MustCompile(`(\\.)|\*+`)

// lineKey leaves out a leading number, which Markdown may write in another way.
func lineKey(text string) string { return strings.TrimLeft(spelling(text), "0123456789") }

// noteMissedHeadings remembers the short lines that stand out or are numbered alike but have not become headings, because Markdown loses
// most of their look. One that is indented leaves the list item above it if a line outside the lists looks the same.
func (d *draft) noteMissedHeadings() {
	const itemWordsMax = 4
	type appearance struct {
		size float64
		bold bool
		ink  string
	}
	appearanceOf := func(l line) appearance { return appearance{l.size, l.bold, attribute(l.node, ink)} }
	lines, outside := withoutRemarks(linesOf(d.body)), map[appearance]bool{}
	d.distinct = map[string]bool{}
	series := map[string]int{}    // the short lines outside lists, by their numbering
	aboveText := map[string]int{} // the short numbered items that no other follows, by their level and numbering
	for at, l := range lines {
		if attribute(l.node, itemLabel) != "" && l.words() <= itemWordsMax && at+1 < len(lines) && lines[at+1].text != "" &&
			attribute(lines[at+1].node, itemLabel) == "" {
			aboveText[attribute(l.node, itemLevel)+l.numbering]++
		}
		if l.numbering != "" && !l.isItem() && hasHeadingWords(l.text) {
			series[l.numbering]++
		}
		if is(l.node, headings) || l.standsOut && !hasAttribute(l.node, itemLevel) {
			outside[appearanceOf(l)] = true
		}
	}
	for _, l := range lines {
		label := attribute(l.node, itemLabel)
		if l.standsOut && outside[appearanceOf(l)] {
			l.node.Attr = slices.DeleteFunc(l.node.Attr, func(a html.Attribute) bool { return a.Key == itemLevel })
		}
		isInSeries := series[l.numbering] > 1 && !l.isItem()
		isShort := hasHeadingWords(l.text) || (l.isStressed || isInSeries) && !l.isItem() && l.hasLongHeadingWords()
		headsText := label != "" && l.words() <= itemWordsMax && aboveText[attribute(l.node, itemLevel)+l.numbering] > 1 ||
			l.numbering == "一" // Chinese numerals count chapters.
		if is(l.node, "p") && (l.isDistinct || isInSeries || headsText) && isShort && !typedContentsEntry.MatchString(l.text) &&
			(!l.isItem() || label != "" || l.isLarge) {
			d.distinct[lineKey(label+l.text)] = true
		}
	}
}

// wholeLine matches a line of a paragraph that no format or link continues beyond.
var wholeLine = regexp.MustCompile(`^(?:[^*~\[\]\\\x60]|\\.|\*{1,3}(?:[^*\\]|\\.)+\*{1,3}|\x60[^\x60]+\x60)+$`)

// Outline returns the headings and all short lines outside tables, so that the user can settle what no rule can. It returns nil if
// the page does not come from Word and its own headings leave no doubt, which means that none was inferred and no line is bold.
func (p *Page) Outline() (lines []OutlineLine) {
	isDoubtful := p.distinct != nil ||
		slices.ContainsFunc(p.Warnings, func(warning i18n.Text) bool { return warning.ID() == headingsGuessed.ID() })
	var visit func(parent ast.Node)
	visit = func(parent ast.Node) {
		for node := parent.FirstChild(); node != nil; node = node.NextSibling() {
			heading, isHeading := node.(*ast.Heading)
			switch kind := node.Kind(); {
			case isHeading && parent.Kind() == ast.KindDocument && node.Lines().Len() == 1:
				line := p.outlineLine(node, 0)
				line.Level, line.IsPlain = heading.Level, false
				lines = append(lines, line)
			case kind == ast.KindParagraph || kind == ast.KindTextBlock:
				for at := range node.Lines().Len() {
					if line := p.outlineLine(node, at); line.mayBeHeading(node) {
						lines, isDoubtful = append(lines, line), isDoubtful || !line.IsPlain
					}
				}
			case parent.Kind() != ast.KindBlockquote:
				visit(node)
			}
		}
	}
	visit(markdown.CommonMark.Parse([]byte(p.text)))
	if !isDoubtful {
		return nil
	}
	return lines
}

// outlineLine returns one line of a heading or paragraph.
func (p *Page) outlineLine(node ast.Node, index int) OutlineLine {
	at := node.Lines().At(index)
	line := OutlineLine{from: strings.LastIndexByte(p.text[:at.Start], '\n') + 1, content: withoutBreak(p.text[at.Start:at.Stop])}
	isBold := node.Kind() != ast.KindHeading && boldLine.MatchString(line.content)
	if isBold {
		line.content = boldMarks.ReplaceAllString(line.content, "$1")
	}
	if marker, _, _ := strings.Cut(p.text[line.from:at.Start], ">"); node.Kind() != ast.KindHeading {
		line.margin = len(marker)
		line.content = strings.Replace(strings.TrimLeft(marker, "-0 "), ".", `\.`, 1) + line.content
	}
	if len(line.content) <= 4*headingBytesMax || node.Kind() == ast.KindHeading {
		line.Text = markdown.Words("# " + line.content + " #")
	}
	isAlone := node.Parent().Kind() == ast.KindDocument && node.Lines().Len() == 1
	line.IsPlain = !(isBold && isAlone) && !p.distinct[lineKey(line.Text)]
	return line
}

func (l OutlineLine) mayBeHeading(paragraph ast.Node) bool {
	const wordsMax = 18
	return l.Text != "" && (!l.IsPlain || len(strings.Fields(l.Text)) <= wordsMax && len(l.Text) <= 2*headingBytesMax) &&
		!strings.HasPrefix(l.content, "|") && !strings.Contains(l.content, "![") &&
		(paragraph.Lines().Len() == 1 || wholeLine.MatchString(l.content))
}

// withoutBreak removes the end of a line, with the backslash that breaks a paragraph there.
func withoutBreak(line string) string {
	line = strings.TrimSuffix(line, "\n")
	return line[:len(line)-(len(line)-len(strings.TrimRight(line, `\`)))%2]
}

// SetLevels rewrites the page's Outline with the levels that its lines now have. A new heading leaves its list or quote, and what
// was nested with it moves outwards.
func (p *Page) SetLevels(lines []OutlineLine) {
	var out []string
	from, margin := 0, 0
	for old := range strings.Lines(p.text) {
		var line *OutlineLine
		if len(lines) > 0 && lines[0].from == from {
			line, lines = &lines[0], lines[1:]
		}
		from += len(old)
		if marks, _, _ := strings.Cut(old, " "); line != nil && line.Level != len(marks)-len(strings.TrimLeft(marks, "#")) {
			if last := len(out) - 1; last >= 0 && out[last] != "\n" {
				out[last] = withoutBreak(out[last]) + "\n\n"
			}
			out, margin = append(out, line.markdown()+old[len(strings.TrimSuffix(old, "\n")):]), line.margin
			continue
		}
		if indent := len(old) - len(strings.TrimLeft(old, " ")); old != "\n" && indent < margin {
			if margin = indent; out[len(out)-1] != "\n" {
				out = append(out, "\n") // An item must not continue the paragraph above it.
			}
		}
		out = append(out, strings.TrimPrefix(old, strings.Repeat(" ", margin)))
	}
	p.text = strings.Join(out, "")
}

// markdown writes the line as a heading of its level, or in bold if it has none.
func (l OutlineLine) markdown() string {
	marks := strings.Repeat("#", l.Level)
	switch {
	case marks != "" && strings.HasSuffix(l.content, "#"): // It would be taken for the heading's closing mark.
		return marks + " " + l.content + " #"
	case marks != "":
		return marks + " " + l.content
	case strings.Contains(l.content, "*"):
		return l.content
	}
	return "**" + l.content + "**"
}
