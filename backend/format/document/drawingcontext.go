package document

import (
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// drawingContext is what the svg elements of a page take from it, and what their files therefore need a copy of.
type drawingContext struct {
	matcher
	sheets      [][]byte              // the page's style sheets, in their order
	rules       []paintRule           // nil until a drawing needs them
	definitions map[string]*html.Node // the elements of all drawings by id; nil until a drawing needs them
	copiedBytes int
}

// isExhausted keeps a page with very many rules and drawings from taking quadratic time and memory.
func (c *drawingContext) isExhausted() bool {
	const comparisonsMax, bytesMax = 20_000_000, 8 << 20
	return c.comparisons > comparisonsMax || c.copiedBytes > bytesMax
}

// paintRule is one selector of a style sheet with the declarations that affect how a drawing looks.
type paintRule struct {
	selector     selector
	declarations []declaration
}

type declaration struct{ name, value string }

var (
	paintProperty = regexp.MustCompile(`^(--|(fill|stroke|stop|marker|font|text|background)\b|` +
		`(color|opacity|(dominant|alignment)-baseline|letter-spacing|paint-order|r[xy]?)$)`)
	inheritedProperty = regexp.MustCompile(`^(--|font\b|color$)`)
	variable          = regexp.MustCompile(`var\(\s*(--[\w-]+)\s*(?:,((?:[^()]|\([^()]*\))*))?\)`)
	colourValue       = regexp.MustCompile(`#[[:xdigit:]]{3,8}\b|\b(rgb|hsl|hwb|(ok)?l(ab|ch))a?\([^()]*\)|^[a-zA-Z]+$`)
	idReference       = regexp.MustCompile(`(?:^|url\(["']?)#([\w.:-]+)`)
)

// paintDeclarations leaves out layout, anything that loads a file, and full transparency, from which an animation would start.
func paintDeclarations(block string) (all []declaration) {
	for text := range strings.SplitSeq(block, ";") {
		name, value, _ := strings.Cut(text, ":")
		name, value = strings.TrimSpace(name), oneLine(strings.TrimSuffix(strings.TrimSpace(value), "!important"))
		loads := strings.Contains(value, "url(") && !idReference.MatchString(value)
		if paintProperty.MatchString(name) && !loads && value != "" && value != "inherit" && name+value != "opacity0" {
			all = append(all, declaration{name, value})
		}
	}
	return all
}

// paintRules returns the rules that apply on every screen, the more specific ones last.
func (c *drawingContext) paintRules() []paintRule {
	const bytesMax = 1 << 20
	if c.rules != nil {
		return c.rules
	}
	c.rules = []paintRule{}
	source := slices.Concat(c.sheets...)
	source = source[max(len(source)-bytesMax, 0):] // The page's own rules come last.
	for _, rule := range styleRule.FindAllStringSubmatch(styleComment.ReplaceAllString(string(source), ""), ElementsMax) {
		if declarations := paintDeclarations(rule[2]); declarations != nil && !strings.ContainsAny(rule[0][len(rule[1])+1:], "{") {
			for text := range strings.SplitSeq(rule[1], ",") {
				if parsed := parseSelector(text); parsed != nil {
					c.rules = append(c.rules, paintRule{parsed, declarations})
				}
			}
		}
	}
	slices.SortStableFunc(c.rules, func(a, b paintRule) int { return a.selector.specificity() - b.selector.specificity() })
	return c.rules
}

func (r paintRule) String() string {
	var text strings.Builder
	text.WriteString(r.selector.String() + " {")
	for _, each := range r.declarations {
		text.WriteString(each.String())
	}
	return text.String() + "}\n"
}

// addStyles copies the page's rules for a drawing into its file, together with the colour, font and variables that it inherits, and the
// background that it stands on. It then looks as it did on its page, in any theme.
func (c *drawingContext) addStyles(file, drawing *html.Node) {
	chain := append([]*html.Node{drawing}, slices.Collect(drawing.Ancestors())...)
	var ancestors []*html.Node
	inherited, variables, background := paintRule{selector: parseSelector(":where(:root)")}, map[string]string{}, "#fff"
	for _, node := range slices.Backward(chain) {
		if node.Type != html.ElementNode {
			continue
		}
		fill := ""
		for _, each := range append(c.declarationsFor(node), paintDeclarations(attribute(node, "style"))...) {
			if among(each.name, "background background-color") {
				fill = each.value
			} else if inheritedProperty.MatchString(each.name) && !hasAttribute(drawing, each.name) {
				variables[each.name], inherited.declarations = each.value, append(inherited.declarations, each)
			}
		}
		if colour := colourIn(fill, variables); colour != "" { // The colours are layers, because they may be translucent.
			background = "linear-gradient(" + colour + "," + colour + ")," + background
		}
		if node != drawing {
			ancestors = append(ancestors, node)
		}
	}
	style := &html.Node{Type: html.ElementNode, Data: "style", Namespace: "svg"}
	copyRule := func(rule paintRule) {
		addText(style, printable(rule.String()))
		c.copiedBytes += len(style.LastChild.Data)
	}
	copyRule(inherited)
	inner := selectorNamesIn(append(slices.Collect(file.Descendants()), file)...)
	for rule := range c.rulesEndingIn(inner) {
		copyRule(paintRule{c.below(rule.selector, ancestors), rule.declarations})
	}
	file.InsertBefore(style, file.FirstChild)
	setAttribute(file, "style", attribute(file, "style")+";background:"+background)
}

// rulesEndingIn yields the rules whose selector's last part fits.
func (c *drawingContext) rulesEndingIn(names selectorNames) iter.Seq[paintRule] {
	return func(yield func(paintRule) bool) {
		for _, rule := range c.paintRules() {
			if c.comparisons++; c.isExhausted() || names.fit(rule.selector.subject()) && !yield(rule) {
				return
			}
		}
	}
}

// declarationsFor returns what the rules say about one element. Later declarations override earlier ones.
func (c *drawingContext) declarationsFor(node *html.Node) (all []declaration) {
	for rule := range c.rulesEndingIn(selectorNamesIn(node)) {
		if c.selects(rule.selector, node) {
			all = append(all, rule.declarations...)
			c.copiedBytes += len(rule.String())
		}
	}
	return all
}

func (d declaration) String() string { return d.name + ":" + d.value + ";" }

// colourIn returns the first colour in the value of a background, or "".
func colourIn(value string, variables map[string]string) string {
	const nestingMax, bytesMax = 5, 300
	for range nestingMax {
		value = variable.ReplaceAllStringFunc(value[:min(len(value), bytesMax)], func(use string) string {
			found := variable.FindStringSubmatch(use)
			return cmp.Or(variables[found[1]], strings.TrimSpace(found[2]))
		})
	}
	if among(value, "none transparent initial unset revert") {
		return ""
	}
	return colourValue.FindString(value)
}

// addDefinitions copies the arrowheads, gradients and symbols into a drawing's file that it uses from another svg element of the page.
func (c *drawingContext) addDefinitions(file, drawing *html.Node) {
	if c.definitions == nil {
		c.definitions = map[string]*html.Node{}
		page := drawing
		for page.Parent != nil {
			page = page.Parent
		}
		for node := range page.Descendants() {
			if id := attribute(node, "id"); node.Namespace == "svg" && id != "" && c.definitions[id] == nil {
				c.definitions[id] = node
			}
		}
	}
	known := selectorNamesIn(append(slices.Collect(file.Descendants()), file)...)
	for node := range file.Descendants() { // It also visits what is added.
		for _, a := range node.Attr {
			for _, found := range idReference.FindAllStringSubmatch(a.Val, -1) {
				if source := c.definitions[found[1]]; source != nil && !known["#"+found[1]] && !c.isExhausted() {
					known["#"+found[1]] = true
					add(file, "defs").AppendChild(cloneAsXML(source))
					c.copiedBytes += markupSize(source)
				}
			}
		}
	}
}

// markupSize estimates the bytes of a node's markup.
func markupSize(node *html.Node) int {
	const tagBytes = 20
	size := tagBytes + len(node.Data)
	for _, a := range node.Attr {
		size += len(a.Key) + len(a.Val)
	}
	for inner := range node.ChildNodes() {
		size += markupSize(inner)
	}
	return size
}
