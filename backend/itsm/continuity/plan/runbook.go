package plan

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"holdfast/backend/format/markdown"
)

// Section is a heading of a runbook and the Markdown below it.
type Section struct {
	Title, Text string
	Procedure   string // the heading above a step, if the runbook has several separately numbered procedures
}

var (
	numbering   = regexp.MustCompile(`^(?i:(?:step|schritt)\s+\d+[.):]?|\d+ ?[.):])\s+`)
	digits      = regexp.MustCompile(`\d+`)
	frontMatter = regexp.MustCompile(`(?s)\A---\n.*?\n---\n`)
	picture     = regexp.MustCompile(`!\[[^\]]*\]\([^)]*\)`)
	boldLine    = regexp.MustCompile(`^\*\*[^*]{0,80}[^*.!]\*\*:?$`)
	underline   = regexp.MustCompile(`\A(?:=+|-+) *(?:\n|\z)`)
)

// ParseRunbook converts a Markdown runbook into a plan, using title if the runbook has none. stepPredicate chooses the steps, and all
// other text becomes the plan's description. A page without any structure becomes one step.
func ParseRunbook(title, source string) (overview Section, steps []Section) {
	source = strings.NewReplacer("\ufeff", "", "\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(source)
	source = frontMatter.ReplaceAllString(source, "")
	boundaries := findBoundaries(source)
	isStep := stepPredicate(boundaries)
	level := 0 // the level of the current step; 0 outside a step
	lead := "" // text under a heading that precedes the next step, such as a warning
	for i, m := range boundaries {
		_, below, _ := strings.Cut(source[m.at:m.end], "\n")
		below = underline.ReplaceAllString(below, "")
		switch {
		case isStep(m):
			level = m.level
			steps = append(steps, Section{Title: numbering.ReplaceAllString(m.title, ""), Text: lead + m.linked + below})
			lead = ""
		case level > 0 && m.level > level:
			steps[len(steps)-1].Text += source[m.at:m.end]
		case m.level == 1 && overview.Title == "":
			level = 0
			overview.Title = m.title
			overview.Text += below
		case m.level > 0 && i+1 < len(boundaries) && boundaries[i+1].level > m.level && isStep(boundaries[i+1]):
			lead = source[m.at:m.end]
		default:
			level = 0
			overview.Text += source[m.at:m.end]
		}
	}
	overview = Section{Title: cmp.Or(overview.Title, title), Text: strings.TrimSpace(overview.Text)}
	if len(steps) == 0 && overview.Text != "" {
		return Section{Title: overview.Title}, []Section{overview}
	}
	for i := range steps {
		steps[i].Text = strings.Trim(steps[i].Text, "\n")
	}
	nameProcedures(steps, boundaries, isStep, overview.Title)
	return overview, steps
}

// boundary is a line at which a step may begin.
type boundary struct {
	at, end, level int
	number         int // as the author counted; 0 without one
	title          string
	isBold         bool   // it is a bold line, and no real heading
	isAnnounced    bool   // it is the first item of a list that a sentence such as "To restart:" introduces
	linked         string // the line itself if it has links or pictures, which a title cannot hold
}

// itemLevel ranks list items below all heading levels.
const itemLevel = 7

// findBoundaries returns the places at which a Markdown runbook could be split into steps: its start, its headings and the items of its
// top-level numbered lists.
func findBoundaries(source string) []boundary {
	boundaries := []boundary{{}}
	add := func(node ast.Node, level, number int) {
		if node == nil || node.Lines().Len() == 0 {
			return
		}
		line := node.Lines().At(0)
		written := strings.TrimSpace(source[line.Start:line.Stop])
		found := boundary{at: strings.LastIndex(source[:line.Start], "\n") + 1, level: level, title: plainTitle(written)}
		if found.number = number; level != itemLevel {
			found.number, _ = strconv.Atoi(digits.FindString(numbering.FindString(found.title)))
		}
		if strings.Contains(written, "](") {
			found.linked = written + "\n"
		}
		found.isBold = node.Kind() != ast.KindHeading && node.Lines().Len() == 1 && boldLine.MatchString(written) &&
			(level != itemLevel || node.Parent().Parent().ChildCount() == 1)
		if found.title != "" && (level > 0 || found.isBold) {
			boundaries = append(boundaries, found)
		}
	}
	for node := markdown.CommonMark.Parse([]byte(source)).FirstChild(); node != nil; node = node.NextSibling() {
		switch node := node.(type) {
		case *ast.Heading:
			add(node, node.Level, 0)
		case *ast.Paragraph:
			add(node, 0, 0)
		case *ast.List:
			first, number := len(boundaries), node.Start
			for item := node.FirstChild(); item != nil && node.IsOrdered(); item = item.NextSibling() {
				add(item.FirstChild(), itemLevel, number)
				number++
			}
			if before := node.PreviousSibling(); first < len(boundaries) && before != nil && before.Kind() == ast.KindParagraph {
				boundaries[first].isAnnounced = procedure.MatchString(plainTitle(string(before.Lines().Value([]byte(source)))))
			}
			continues := node.Start > 1 && first < len(boundaries) && !boundaries[first].isBold
			for ; continues && first > 1 && boundaries[first-1].level == 0; first-- {
				boundaries = slices.Delete(boundaries, first-1, first) // The list continues, so the bold line is part of an item.
			}
		}
	}
	boundaries = settleLevels(boundaries)
	end := len(source)
	for i := range slices.Backward(boundaries) {
		boundaries[i].end, end = end, boundaries[i].at
	}
	return boundaries
}

// settleLevels repairs the outline of a document from a word processor. Bold lines are its headings if it has only a title, and a
// heading such as "2.1" lies below "2." whatever its style.
func settleLevels(boundaries []boundary) []boundary {
	const boldLevel, boldLinesMin = 5, 3
	headings, boldLines, numberedLevel := 0, 0, 0
	for _, m := range boundaries[1:] {
		if m.level == 0 {
			boldLines++
		} else if m.level < itemLevel {
			headings++
		}
	}
	for i := range boundaries {
		m := &boundaries[i]
		if m.isBold && headings < 2 && boldLines >= boldLinesMin {
			if m.level == itemLevel {
				m.title = "1. " + m.title // It is a numbered heading, and no step shows its number.
			}
			m.level = boldLevel
		}
		switch {
		case m.level == 0 || m.level >= itemLevel-1:
		case numbering.MatchString(m.title):
			numberedLevel = m.level
		case subsection.MatchString(m.title) || m.isBold:
			m.level = max(m.level, numberedLevel+1)
		}
	}
	return slices.DeleteFunc(boundaries, func(m boundary) bool { return m.isBold && m.level == 0 })
}

// plainTitle removes a line's markup. The line is read as a heading, so that a leading number stays.
func plainTitle(line string) string { return markdown.Words("# " + picture.ReplaceAllString(line, "")) }
