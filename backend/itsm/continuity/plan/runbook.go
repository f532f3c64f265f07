package plan

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
)

// Section is a heading of a runbook with what stands below it, in Markdown.
type Section struct{ Title, Text string }

var (
	numbering = regexp.MustCompile(`^(?i:(?:step|schritt)\s+\d+[.):]?|\d+[.):])\s+`)
	unmarked  = strings.NewReplacer("**", "", "`", "")
	fileHead  = regexp.MustCompile(`(?s)\A---\n.*?\n---\n`)
	underline = regexp.MustCompile(`\A(?:=+|-+) *(?:\n|\z)`)
)

// Outline reads a runbook as a plan, under its own title or else the one given. Its steps are its numbered headings, or else the items of its numbered lists, or
// else its headings; a page with none of these is one step. All other text describes the plan.
func Outline(title, markdown string) (whole Section, steps []Section) {
	markdown = strings.NewReplacer("\ufeff", "", "\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(markdown)
	markdown = fileHead.ReplaceAllString(markdown, "")
	marks := marksIn(markdown)
	isStep := stepsAmong(marks)
	level := 0 // of the step that is being read; 0: none is
	lead := "" // what stands under a heading above the next step, such as a warning
	for i, m := range marks {
		end := len(markdown)
		if i+1 < len(marks) {
			end = marks[i+1].at
		}
		_, below, _ := strings.Cut(markdown[m.at:end], "\n")
		below = underline.ReplaceAllString(below, "")
		switch {
		case isStep(m):
			level = m.level
			steps = append(steps, Section{Title: numbering.ReplaceAllString(m.title, ""), Text: lead + below})
			lead = ""
		case level > 0 && m.level > level:
			steps[len(steps)-1].Text += markdown[m.at:end]
		case m.level == 1 && whole.Title == "":
			level = 0
			whole.Title = m.title
			whole.Text += below
		case m.level > 0 && i+1 < len(marks) && marks[i+1].level > m.level && isStep(marks[i+1]):
			lead = markdown[m.at:end]
		default:
			level = 0
			whole.Text += markdown[m.at:end]
		}
	}
	whole = Section{Title: cmp.Or(whole.Title, title), Text: strings.TrimSpace(whole.Text)}
	if len(steps) == 0 && whole.Text != "" {
		return Section{Title: whole.Title}, []Section{whole}
	}
	for i := range steps {
		steps[i].Text = strings.Trim(steps[i].Text, "\n")
	}
	return whole, steps
}

// mark is a line at which a step may begin.
type mark struct {
	at, level int
	title     string
}

// itemLevel puts the items of lists below all headings.
const itemLevel = 7

// marksIn gives the beginning of a text, its headings and its numbered items.
func marksIn(markdown string) []mark {
	marks := []mark{{}}
	add := func(node ast.Node, level int) {
		if node == nil || node.Lines().Len() == 0 {
			return
		}
		line := node.Lines().At(0)
		if title := strings.TrimSpace(unmarked.Replace(markdown[line.Start:line.Stop])); title != "" {
			marks = append(marks, mark{at: strings.LastIndex(markdown[:line.Start], "\n") + 1, level: level, title: title})
		}
	}
	for node := goldmark.DefaultParser().Parse(text.NewReader([]byte(markdown))).FirstChild(); node != nil; node = node.NextSibling() {
		switch node := node.(type) {
		case *ast.Heading:
			add(node, node.Level)
		case *ast.List:
			for item := node.FirstChild(); item != nil && node.IsOrdered(); item = item.NextSibling() {
				add(item.FirstChild(), itemLevel)
			}
		}
	}
	return marks
}

func stepsAmong(marks []mark) func(mark) bool {
	for _, isStep := range []func(mark) bool{
		func(m mark) bool { return m.level < itemLevel && numbering.MatchString(m.title) },
		func(m mark) bool { return m.level == itemLevel },
		func(m mark) bool { return m.level == 2 },
	} {
		if first := slices.IndexFunc(marks, isStep); first >= 0 && slices.ContainsFunc(marks[first+1:], isStep) {
			return isStep
		}
	}
	return func(mark) bool { return false }
}
