package document

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

const (
	listLevels     = 9
	levelStep      = 1000 // more than any indentation in units of indentStep
	indentStep     = 180  // in twentieths of a point; lists that differ by less are not nested
	inheritanceMax = 20   // of styles, which can form a cycle
)

var headingStyle = regexp.MustCompile(`^(?:heading|ü?berschrift|titre|t[ií]?tulo|titolo|kop|rubrik|overskrift|nagłówek|nadpis|заголовок) ?([1-9])$`)

// boxBullets are the bullets that make a list a checklist, in Unicode and in Wingdings.
var boxBullets = map[string]string{
	"☐": "☐", "□": "☐", "❏": "☐", "\uf06f": "☐", "\uf071": "☐", "\uf072": "☐", "☑": "☑", "\uf0fe": "☑", "☒": "☒", "\uf0fd": "☒",
}

// wordStyles holds a document's styles and list definitions by id, and counts the items of its lists.
type wordStyles struct {
	styles, lists, definitions map[string]*html.Node
	counters                   map[*html.Node]map[int]int // by definition and level; the lists of one definition continue each other
	nestings                   map[string]int             // of the last item, by list and level
	restarted                  map[*html.Node]bool        // the overrides that have taken effect
}

func newWordStyles(styles, numbering *html.Node) wordStyles {
	index := func(parent *html.Node, name string) map[string]*html.Node {
		byID := map[string]*html.Node{}
		for node := range children(parent, name) {
			byID[attribute(node, name+"Id")] = node
		}
		return byID
	}
	return wordStyles{
		nestings: map[string]int{},
		styles:   index(styles, "style"), lists: index(numbering, "num"), definitions: index(numbering, "abstractNum"),
		counters: map[*html.Node]map[int]int{}, restarted: map[*html.Node]bool{},
	}
}

// value returns the value of one of an element's properties.
func value(properties *html.Node, name string) string {
	return attribute(child(properties, name), "val")
}

func isOn(property *html.Node) bool {
	return property != nil && !among(attribute(property, "val"), "0 false off")
}

// nameOf returns a style's name in lower case. Unlike the id, Word keeps it English for its own styles.
func (s wordStyles) nameOf(style string) string {
	return strings.ToLower(cmp.Or(value(s.styles[style], "name"), style))
}

// inherited returns the property at a path in a style, or in the nearest one that it is based on.
func (s wordStyles) inherited(style string, names ...string) *html.Node {
	for depth := 0; depth < inheritanceMax && s.styles[style] != nil; depth++ {
		node := s.styles[style]
		for _, name := range names {
			node = child(node, name)
		}
		if node != nil {
			return node
		}
		style = value(s.styles[style], "basedOn")
	}
	return nil
}

// headingLevel returns 1 to 9 for a heading, and otherwise 0.
func (s wordStyles) headingLevel(properties *html.Node, style string) int {
	const bodyText = 9
	outline, own := value(properties, "outlineLvl"), style
	for depth := 0; depth < inheritanceMax && outline == "" && style != ""; depth++ {
		if found := headingStyle.FindStringSubmatch(s.nameOf(style)); found != nil {
			if depth > 0 { // A style for "1.1" is often based on that for "1".
				numbered := min(number(attribute(s.inherited(own, "pPr", "numPr", "ilvl"), "val"), 0)+1, listLevels)
				return max(number(found[1], 0), numbered)
			}
			return number(found[1], 0)
		}
		outline, style = value(child(s.styles[style], "pPr"), "outlineLvl"), value(s.styles[style], "basedOn")
	}
	if level := number(outline, bodyText); level >= 0 && level < bodyText {
		return level + 1
	}
	return 0
}

// indentOfParagraph returns the left margin that an ind element sets, in units of indentStep.
func indentOfParagraph(indent *html.Node) int {
	return (number(cmp.Or(attribute(indent, "left"), attribute(indent, "start")), 0) + indentStep/2) / indentStep
}

func atLevel(parent *html.Node, name string, level int) *html.Node {
	for node := range children(parent, name) {
		if number(attribute(node, "ilvl"), 0) == level {
			return node
		}
	}
	return nil
}

// nextLabel counts a paragraph in its list, and returns its values for itemLabel and itemLevel.
func (s wordStyles) nextLabel(properties *html.Node, style string) (label string, nesting int, isItem bool) {
	setting := func(name string) string {
		return attribute(cmp.Or(child(child(properties, "numPr"), name), s.inherited(style, "pPr", "numPr", name)), "val")
	}
	if number(setting("numId"), 0) == 0 {
		return "", 0, false
	}
	list, level := s.lists[setting("numId")], min(max(number(setting("ilvl"), 0), 0), listLevels-1)
	definition := s.definitions[value(list, "abstractNumId")]
	if linked := s.inherited(value(definition, "numStyleLink"), "pPr", "numPr", "numId"); linked != nil {
		definition = s.definitions[value(s.lists[attribute(linked, "val")], "abstractNumId")]
	}
	rules := func(level int) *html.Node {
		return cmp.Or(child(atLevel(list, "lvlOverride", level), "lvl"), atLevel(definition, "lvl", level))
	}
	counter, own := s.count(list, definition, level, rules), rules(level)
	isBullet, key := own == nil || value(own, "numFmt") == "bullet", setting("numId")+" "+strconv.Itoa(level)
	nesting = level*levelStep + cmp.Or(indentOfParagraph(child(properties, "ind")), indentOfParagraph(child(child(own, "pPr"), "ind")))
	// Items stay on one level if they count on, or if their indentation differs only slightly.
	if last, isKnown := s.nestings[key]; isKnown && (!isBullet || max(nesting-last, last-nesting) < 2) {
		nesting = last
	}
	if s.nestings[key] = nesting; isBullet {
		return boxBullets[value(own, "lvlText")], nesting, value(own, "lvlText") != " "
	}
	label = "%" + strconv.Itoa(level+1) + "."
	if child(own, "lvlText") != nil {
		label = fmt.Sprintf("%.100s", value(own, "lvlText"))
	}
	for at := range level + 1 {
		format := value(rules(at), "numFmt")
		if isOn(child(own, "isLgl")) {
			format = "decimal"
		}
		label = strings.ReplaceAll(label, "%"+strconv.Itoa(at+1), numeral(counter[at], format))
	}
	return strings.TrimSpace(label), nesting, strings.TrimSpace(label) != ""
}

// count advances a level of a list, restarts the deeper ones, and returns the current number of each.
func (s wordStyles) count(list, definition *html.Node, level int, rules func(level int) *html.Node) map[int]int {
	if s.counters[definition] == nil {
		s.counters[definition] = map[int]int{}
	}
	counter := s.counters[definition]
	for at := range listLevels {
		override := child(atLevel(list, "lvlOverride", at), "startOverride")
		switch _, started := counter[at]; {
		case at > level:
			if level < number(value(rules(at), "lvlRestart"), at) {
				delete(counter, at)
			}
		case !started || at == level && override != nil && !s.restarted[override]:
			counter[at], s.restarted[override] = number(cmp.Or(attribute(override, "val"), value(rules(at), "start")), 1), true
		case at == level:
			counter[at]++
		}
	}
	return counter
}
