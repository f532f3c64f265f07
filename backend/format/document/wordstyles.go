package document

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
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
	defaultSize, defaultStyle  string
	defaultParagraph           *html.Node
	restarted                  map[*html.Node]bool // the overrides that have taken effect
}

func newWordStyles(styles, numbering *html.Node) wordStyles {
	index := func(parent *html.Node, name string) map[string]*html.Node {
		byID := map[string]*html.Node{}
		for node := range children(parent, name) {
			byID[attribute(node, name+"Id")] = node
		}
		return byID
	}
	defaultStyle := ""
	for style := range children(styles, "style") {
		if attribute(style, "type") == "paragraph" && among(attribute(style, "default"), "1 true") {
			defaultStyle = attribute(style, "styleId")
		}
	}
	return wordStyles{
		nestings: map[string]int{}, defaultStyle: defaultStyle, defaultSize: attribute(find(child(styles, "docDefaults"), "sz"), "val"),
		styles: index(styles, "style"), lists: index(numbering, "num"), definitions: index(numbering, "abstractNum"),
		defaultParagraph: find(child(styles, "docDefaults"), "pPr"),
		counters:         map[*html.Node]map[int]int{}, restarted: map[*html.Node]bool{},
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

// ofWords returns a property, or nil, for each run of a paragraph that has words.
func (s wordStyles) ofWords(paragraph *html.Node, style, name string) (found []*html.Node) {
	for _, run := range findAll(paragraph, "r") {
		if text := strings.TrimSpace(textOf(child(run, "t"))); text != "" && text != ":" {
			properties := child(run, "rPr")
			found = append(found, cmp.Or(child(properties, name), s.inherited(value(properties, "rStyle"), "rPr", name),
				s.inherited(style, "rPr", name)))
		}
	}
	return found
}

// halfPoints returns the smallest font size among a paragraph's words.
func (s wordStyles) halfPoints(paragraph *html.Node, style string) (smallest int) {
	const wordDefault = 20
	for _, set := range s.ofWords(paragraph, cmp.Or(style, s.defaultStyle), "sz") {
		size := number(cmp.Or(attribute(set, "val"), s.defaultSize), wordDefault)
		smallest = min(cmp.Or(smallest, size), size)
	}
	return smallest
}

// inkOf returns the colour that all the words of a paragraph have, or "" if they differ or are black.
func (s wordStyles) inkOf(paragraph *html.Node, style string) (common string) {
	const blackMax = 48
	for _, set := range s.ofWords(paragraph, style, "color") {
		own := attribute(set, "val")
		if c := hexColour(own); max(c.R, c.G, c.B) <= blackMax || common != "" && own != common {
			return ""
		}
		common = own
	}
	return common
}

func (s wordStyles) isDecorated(paragraph *html.Node, style string) bool {
	fill := attribute(cmp.Or(child(child(paragraph, "pPr"), "shd"), s.inherited(style, "pPr", "shd")), "fill")
	isOff := func(set *html.Node) bool { return !isOn(set) || attribute(set, "val") == "none" }
	return !among(strings.ToLower(cmp.Or(fill, "auto")), "auto ffffff") || child(paragraph, "hyperlink") == nil &&
		slices.ContainsFunc([]string{"u", "highlight", "caps", "smallCaps"}, func(name string) bool {
			return !slices.ContainsFunc(s.ofWords(paragraph, style, name), isOff)
		})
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
	s.alignHeadings(style, definition, level, counter[level])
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

// alignHeadings gives the list of a heading's style the number that the heading has in another list, so that its subheadings follow it.
func (s wordStyles) alignHeadings(style string, definition *html.Node, level, current int) {
	ofStyle := s.definitions[value(s.lists[attribute(s.inherited(style, "pPr", "numPr", "numId"), "val")], "abstractNumId")]
	if ofStyle == nil || ofStyle == definition || level > 0 || s.headingLevel(nil, style) != 1 ||
		value(atLevel(definition, "lvl", 0), "numFmt") == "bullet" {
		return
	}
	s.counters[ofStyle] = map[int]int{0: current}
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
