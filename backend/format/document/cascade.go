package document

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// properties are those that decide whether a reader sees a line, a title, a note or code.
const properties = "display flex-direction grid-template-columns float position font-family font-size font-weight white-space " +
	"text-transform background border-left overflow margin-right text-align counter-reset counter-increment list-style"

var synonyms = map[string]string{"background-color": "background", "overflow-x": "overflow", "list-style-type": "list-style"}

// appearance holds the values of an element's own properties. It does not include inherited ones.
type appearance map[string]string

// parseAppearance takes declarations in lower case and without spaces.
func parseAppearance(declarations string) (a appearance) {
	for declaration := range strings.SplitSeq(declarations, ";") {
		name, value, _ := strings.Cut(declaration, ":")
		if name = cmp.Or(synonyms[name], name); among(name, properties) {
			a = a.with(appearance{name: strings.TrimSuffix(value, "!important")})
		}
	}
	return a
}

func (a appearance) with(later appearance) appearance {
	for name, value := range later {
		if a == nil {
			a = appearance{}
		}
		a[name] = value
	}
	return a
}

func (a appearance) has(property string) bool {
	return a[property] != "" && !among(a[property], "none 0 transparent inherit initial unset normal hidden visible static relative")
}

// isMonospaced also accepts a variable that is named for code.
func (a appearance) isMonospaced() bool {
	return monospace.MatchString(a["font-family"]) || strings.Contains(a["font-family"], "-code")
}

func (a appearance) isBold() bool { return boldStyle.MatchString("font-weight:" + a["font-weight"]) }

func (a appearance) arrangesChildren() bool { return rowStyle.MatchString("display:" + a["display"]) }

func (a appearance) stacksChildren() bool {
	return a["display"] == "flex" && a["flex-direction"] == "column" || a["display"] == "grid" && a["grid-template-columns"] == ""
}

// utilities are the classes of Tailwind and Bootstrap, whose style sheets are usually on a web server.
var utilities = parseStyleSheet(`.block,.d-block{display:block}.inline-block,.d-inline-block{display:inline-block}
.flex,.d-flex{display:flex}.inline-flex,.d-inline-flex{display:inline-flex}.flex-col,.flex-column{flex-direction:column}
.font-mono,.font-monospace{font-family:monospace}
.font-semibold,.font-bold,.font-extrabold,.fw-bold,.fw-semibold{font-weight:bold}.whitespace-pre,.whitespace-pre-wrap{white-space:pre}
.overflow-auto,.overflow-x-auto{overflow:auto}.uppercase{text-transform:uppercase}.absolute{position:absolute}.border-l-4{border-left:4px}
.text-center{text-align:center}`)

var backgroundClass = regexp.MustCompile(`(^| )bg-`)

// cascadeRule is a rule with one selector. Rules for certain screens are ignored.
type cascadeRule struct {
	selector           selector
	specificity, order int
	appearance
}

// addRule files a rule under the last type, class or id of the element that it styles.
func (s styleSheet) addRule(text string, order int, declared appearance) {
	if declared == nil {
		return
	}
	parsed := parseSelector(text)
	if parsed == nil {
		return
	}
	for _, key := range slices.Backward(parsed.subject().names) {
		if !strings.ContainsAny(key[:1], "*:[") {
			if !strings.ContainsAny(key[:1], ".#") {
				key = strings.ToLower(key)
			}
			style := s[key]
			style.rules = append(style.rules, cascadeRule{parsed, parsed.specificity(), order, declared})
			s[key] = style
			return
		}
	}
}

// cascade finds the appearance of elements. Its budget keeps the work proportional to their number, whatever the size of the style sheets.
type cascade struct {
	matcher
	sheets []styleSheet
	budget int // of comparisons
}

func (c *cascade) appearanceOf(node *html.Node) (a appearance) {
	const stepsPerElement = 500
	c.budget += stepsPerElement
	var rules []cascadeRule
	names := append(selectorNamesOf(node), node.Data)
	for _, sheet := range c.sheets {
		earlier := len(rules)
		for _, name := range names {
			for _, rule := range sheet[name].rules {
				if c.comparisons >= c.budget {
					break
				} else if c.selects(rule.selector, node) {
					rules = append(rules, rule)
				}
			}
		}
		slices.SortFunc(rules[earlier:], func(a, b cascadeRule) int { return a.order - b.order })
	}
	slices.SortStableFunc(rules, func(a, b cascadeRule) int { return a.specificity - b.specificity })
	if backgroundClass.MatchString(attribute(node, "class")) {
		a = appearance{"background": "colour"}
	}
	for _, rule := range rules {
		a = a.with(rule.appearance)
	}
	return a.with(parseAppearance(styleOf(node)))
}

// appearances holds the elements that have any of the properties.
type appearances map[*html.Node]appearance

func appearancesIn(body *html.Node, sheets []styleSheet) appearances {
	const initialSteps = 100_000
	c, all := cascade{sheets: append([]styleSheet{utilities}, sheets...), budget: initialSteps}, appearances{}
	for _, node := range append(findAll(body, "code label ul ol li "+labelElements+" "+blocks+" "+headings), body) {
		if a := c.appearanceOf(node); a != nil {
			all[node] = a
		}
	}
	return all
}
