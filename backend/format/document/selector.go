package document

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// selector is a CSS selector. Its last step describes the element that it selects.
type selector []selectorStep

// selectorStep describes one element of a selector.
type selectorStep struct {
	combinator string   // ">", "+" or "~" before it, or "" for any descendant
	names      []string // the simple selectors that the element must fit, such as "rect", ".box" or "[data-theme=dark]"
}

var (
	selectorPart   = regexp.MustCompile(`[>+~]|[^\s>+~]+`)
	simpleSelector = regexp.MustCompile(`\[[^\]]*\]|[.#:]*[\w-]+|.`)
	selectorQuotes = strings.NewReplacer(`"`, "", "'", "")
)

// parseSelector returns nil for a selector that is incomplete or too long. Syntax that it does not know becomes a name that nothing fits.
func parseSelector(text string) (s selector) {
	const bytesMax, stepsMax, namesMax = 1000, 8, 6
	if len(text) > bytesMax {
		return nil
	}
	combinator := ""
	for _, part := range selectorPart.FindAllString(selectorQuotes.Replace(text), -1) {
		if among(part, "> + ~") {
			combinator = part
			continue
		}
		names := simpleSelector.FindAllString(part, -1)
		if len(s) == stepsMax || len(names) > namesMax {
			return nil
		}
		s, combinator = append(s, selectorStep{combinator, names}), ""
	}
	if combinator != "" {
		return nil
	}
	return s
}

func (s selector) subject() selectorStep { return s[len(s)-1] }

func (s selector) specificity() (weight int) {
	for _, step := range s {
		for _, name := range step.names {
			switch name[0] {
			case '#':
				weight += 10_000
			case '.', ':', '[':
				weight += 100
			case '*':
			default:
				weight++
			}
		}
	}
	return weight
}

func (s selector) String() string {
	var parts []string
	for at, step := range s {
		if at > 0 && step.combinator != "" {
			parts = append(parts, step.combinator)
		}
		parts = append(parts, strings.Join(step.names, ""))
	}
	return strings.Join(parts, " ")
}

// matcher compares selectors with elements. It remembers the names of each element, so that a comparison takes constant time.
type matcher struct {
	names       map[*html.Node]selectorNames
	comparisons int
}

// selectorNames is the set of simple selectors that some elements fit. It has none for states such as :hover.
type selectorNames map[string]bool

func selectorNamesIn(nodes ...*html.Node) selectorNames {
	names := selectorNames{}
	for _, node := range nodes {
		if node.Type != html.ElementNode {
			continue
		}
		names["*"], names[node.Data], names[strings.ToUpper(node.Data)] = true, true, true
		for _, name := range selectorNamesOf(node) {
			names[name] = true
		}
		for _, a := range node.Attr {
			names["["+a.Key+"]"], names["["+a.Key+"="+a.Val+"]"] = true, true
		}
		if is(node, "html") {
			names[":root"] = true
		} else if previousElement(node) == nil {
			names[":first-child"], names[":first-of-type"] = true, true
		}
	}
	return names
}

// selectorNamesOf returns an element's id and classes.
func selectorNamesOf(node *html.Node) []string {
	names := []string{"#" + attribute(node, "id")}
	for class := range strings.FieldsSeq(attribute(node, "class")) {
		names = append(names, "."+class)
	}
	return names
}

func (n selectorNames) fit(step selectorStep) bool {
	return !slices.ContainsFunc(step.names, func(name string) bool { return !n[name] })
}

func (m *matcher) fits(node *html.Node, step selectorStep) bool {
	const rememberedMax = 10_000
	if m.comparisons++; m.names[node] == nil {
		if m.names == nil || len(m.names) > rememberedMax {
			m.names = map[*html.Node]selectorNames{}
		}
		m.names[node] = selectorNamesIn(node)
	}
	return m.names[node].fit(step)
}

// selects takes the nearest ancestor that fits each step and tries no others, which would take exponential time. It ignores selectors
// that name siblings.
func (m *matcher) selects(s selector, node *html.Node) bool {
	isFixed := true
	for _, step := range slices.Backward(s) {
		for ; node != nil && !m.fits(node, step); node = node.Parent {
			if isFixed {
				return false
			}
		}
		if node == nil || among(step.combinator, "+ ~") {
			return false
		}
		node, isFixed = node.Parent, step.combinator == ">"
	}
	return true
}

// below returns what is left of a selector when its leading steps have been matched with ancestors, the outermost first.
func (m *matcher) below(s selector, ancestors []*html.Node) selector {
	for _, ancestor := range ancestors {
		if len(s) > 1 && !among(s[1].combinator, "+ ~") && m.fits(ancestor, s[0]) {
			s = s[1:]
		}
	}
	return s
}
