package document

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/html"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
)

// OutlineLine is a heading, or a short line that stands out and may be meant as one.
type OutlineLine struct {
	Text  string
	Level int // 0 for a line that is no heading

	from, to int    // its bytes in the page's text
	content  string // its Markdown without the marks of a heading or of bold
	margin   string // the indentation of what continues it, if it is a list item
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
		headsText := label != "" && l.words() <= itemWordsMax && aboveText[attribute(l.node, itemLevel)+l.numbering] > 1
		if is(l.node, "p") && (l.isDistinct || isInSeries || headsText) && isShort && !typedContentsEntry.MatchString(l.text) &&
			(!l.isItem() || label != "" || l.isLarge) {
			d.distinct[lineKey(label+l.text)] = true
		}
	}
}

// DoubtfulOutline returns the lines outside tables, quotes and inner lists that are or may be headings. It returns nil if the document's
// own headings leave no doubt, which means that none was inferred and no other line stands out.
func (p *Page) DoubtfulOutline() (lines []OutlineLine) {
	isDoubtful := slices.ContainsFunc(p.Warnings, func(warning i18n.Text) bool { return warning.ID() == headingsGuessed.ID() })
	offer := func(node ast.Node, isItem bool) {
		if node == nil || node.Lines().Len() != 1 {
			return
		}
		at := node.Lines().At(0)
		line := OutlineLine{from: strings.LastIndexByte(p.text[:at.Start], '\n') + 1, content: p.text[at.Start:at.Stop]}
		whole, _, _ := strings.Cut(p.text[line.from:], "\n")
		heading, isHeading := node.(*ast.Heading)
		isProse := node.Kind() == ast.KindParagraph || node.Kind() == ast.KindTextBlock
		isBold := isProse && boldLine.MatchString(line.content)
		if isBold {
			line.content = boldMarks.ReplaceAllString(line.content, "$1")
		}
		if marker := p.text[line.from:at.Start]; isItem {
			line.margin = strings.Repeat(" ", len(marker))
			line.content = strings.Replace(strings.TrimLeft(marker, "-0 "), ".", `\.`, 1) + line.content
		}
		line.to, line.Text = line.from+len(whole), oneLine(markdown.PlainText("# "+line.content+" #"))
		if isHeading && !isItem {
			line.Level = heading.Level
		} else if isBold && !isItem || isProse && p.distinct[lineKey(line.Text)] {
			isDoubtful = true
		} else {
			return
		}
		lines = append(lines, line)
	}
	for node := goldmark.DefaultParser().Parse(text.NewReader([]byte(p.text))).FirstChild(); node != nil; node = node.NextSibling() {
		offer(node, false)
		for item := node.FirstChild(); item != nil && node.Kind() == ast.KindList; item = item.NextSibling() {
			offer(item.FirstChild(), true)
		}
	}
	if !isDoubtful {
		return nil
	}
	return lines
}

// SetLevels rewrites the page's DoubtfulOutline with the levels that its lines now have.
func (p *Page) SetLevels(lines []OutlineLine) {
	var out strings.Builder
	at := 0
	for _, line := range lines {
		marks := strings.Repeat("#", line.Level)
		if old, _, _ := strings.Cut(p.text[line.from:line.to], " "); old == marks || marks == "" && old[0] != '#' {
			continue
		}
		out.WriteString(p.text[at:line.from])
		switch at = line.to; {
		case marks != "" && strings.HasSuffix(line.content, "#"): // It would be taken for the heading's closing mark.
			out.WriteString(marks + " " + line.content + " #")
		case marks != "":
			out.WriteString(marks + " " + line.content)
		case strings.Contains(line.content, "*"):
			out.WriteString(line.content)
		default:
			out.WriteString("**" + line.content + "**")
		}
		for rest := range strings.Lines(p.text[at:]) { // What a list item held now follows the heading.
			if line.margin == "" || rest != "\n" && !strings.HasPrefix(rest, line.margin) {
				break
			}
			out.WriteString(strings.TrimPrefix(rest, line.margin))
			at += len(rest)
		}
	}
	p.text = out.String() + p.text[at:]
}
