package document

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// clause is a paragraph that Word numbers.
type clause struct {
	node        *html.Node
	list, label string
	level       int // as in itemLevel
	heading     int // the level that its style has, or 0
}

func (c clause) isSentence() bool { return strings.HasSuffix(oneLine(textOf(c.node)), ".") }

// alignClauses gives the same form to the clauses that are numbered side by side, because authors choose their styles by the look.
func alignClauses(clauses []clause) {
	open := map[string]*[listLevels][]clause{} // by list and depth
	var groups [][]clause
	for _, c := range clauses {
		if open[c.list] == nil {
			open[c.list] = new([listLevels][]clause)
		}
		siblings, depth := open[c.list], min(max(c.level/levelStep, 0), listLevels-1)
		for deeper := depth + 1; deeper < listLevels; deeper++ {
			if siblings[deeper] != nil {
				groups, siblings[deeper] = append(groups, siblings[deeper]), nil
			}
		}
		siblings[depth] = append(siblings[depth], c)
	}
	for _, siblings := range open {
		groups = append(groups, siblings[:]...)
	}
	for _, group := range groups {
		alignSiblings(group)
	}
}

// alignSiblings makes list items of all sentences if one is too long for a heading. Otherwise a short line among headings becomes one.
func alignSiblings(siblings []clause) {
	isProse := slices.ContainsFunc(siblings, func(c clause) bool { return c.heading > 0 && c.isSentence() && !is(c.node, headings) })
	counts, usual := map[string]int{}, "" // by the name of the element
	for _, c := range siblings {
		if counts[c.node.Data]++; counts[c.node.Data] > counts[usual] || counts[c.node.Data] == counts[usual] && usual == "p" {
			usual = c.node.Data
		}
	}
	plain := slices.IndexFunc(siblings, func(c clause) bool { return c.heading == 0 && !lookOf(c.node, 0, format{}).bold })
	style := func(c clause) string { return attribute(c.node, "style") + attribute(c.node, ink) }
	isStep := func(c clause) bool { // Its author has undone the look of its style.
		return plain >= 0 && !hasHeadingWords(oneLine(textOf(c.node))) && !lookOf(c.node, 0, format{}).bold &&
			style(c) == style(siblings[plain])
	}
	for _, c := range siblings {
		switch isHeading := is(c.node, headings); {
		case isHeading && (isProse && c.isSentence() || isStep(c)):
			c.node.Data = "p"
			remove(c.node.FirstChild) // It is the label.
			setAttribute(c.node, itemLevel, strconv.Itoa(c.level))
			setAttribute(c.node, itemLabel, c.label)
		case isProse || !among(usual, headings):
		case isHeading && c.level >= levelStep:
			c.node.Data = usual
		case !isHeading && (counts[usual] > counts["p"] || lookOf(c.node, 0, format{}).bold) && hasHeadingWords(oneLine(textOf(c.node))):
			promote(c.node, number(usual[1:], 0))
		}
	}
}
