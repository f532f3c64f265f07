package document

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// Word has no lists, only paragraphs, which its reader marks with these attributes.
const (
	itemLevel   = "data-item-level"  // greater for an item that is indented further
	itemLabel   = "data-item-label"  // such as "3." or "b)"; empty for a bullet, and missing if the paragraph continues an item
	indentation = "data-indentation" // the left margin, in units of indentStep
)

var (
	decimalLabel  = regexp.MustCompile(`^\(?(\d{1,8})[-.)、．]?$`)
	leadingNumber = regexp.MustCompile(`^\d+(\.\d+)*`)
	listStyle     = regexp.MustCompile(`(lower|upper)-(alpha|latin|roman)`)
	// listFormats gives Word's names for the numerals of HTML and CSS.
	listFormats = map[string]string{
		"a": "lowerLetter", "lower-alpha": "lowerLetter", "lower-latin": "lowerLetter", "i": "lowerRoman", "lower-roman": "lowerRoman",
		"A": "upperLetter", "upper-alpha": "upperLetter", "upper-latin": "upperLetter", "I": "upperRoman", "upper-roman": "upperRoman",
	}
	numeralSigns = map[string][]rune{
		"ideographTraditional": []rune("甲乙丙丁戊己庚辛壬癸"), "ganada": []rune("가나다라마바사아자차카타파하"),
		"russianLower": []rune("абвгдежзиклмнопрстуфхцчшщыэюя"),
		"russianUpper": []rune("АБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЫЭЮЯ"),
	}
)

// numeral writes a number in one of Word's formats, or else in digits.
func numeral(n int, style string) (text string) {
	const letters, largest = 26, 3999
	switch {
	case style == "none":
	case style == "decimalZero" && n < 10:
		return "0" + strconv.Itoa(n)
	case n > 0 && n <= len(numeralSigns[style]):
		return string(numeralSigns[style][n-1])
	case n > 0 && n < 100 && strings.Contains(style, "eseCounting"):
		digits := strings.Split(",一,二,三,四,五,六,七,八,九", ",")
		if text = digits[n%10]; n >= 10 {
			text = strings.TrimPrefix(digits[n/10], "一") + "十" + text
		}
	case n < 1 || n > largest || !among(style, "lowerLetter upperLetter lowerRoman upperRoman"):
		return strconv.Itoa(n)
	case strings.HasSuffix(style, "Letter"):
		text = strings.Repeat(string(rune('a'+(n-1)%letters)), 1+(n-1)/letters)
	default:
		signs := strings.Fields("m cm d cd c xc l xl x ix v iv i")
		for at, value := range []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1} {
			text, n = text+strings.Repeat(signs[at], n/value), n%value
		}
	}
	if strings.HasPrefix(style, "upper") {
		return strings.ToUpper(text)
	}
	return text
}

func (d *draft) copyList(into, list *html.Node, f format) {
	next, step := 1, 1
	if hasAttribute(list, "reversed") {
		next, step = len(slices.Collect(children(list, "li"))), -1
	}
	next = number(attribute(list, "start"), next)
	style := listFormats[cmp.Or(listStyle.FindString(styleOf(list)), attribute(list, "type"), d.nestedNumerals(list))]
	item := into
	var loose *html.Node // holds the text that stands in the list without an item, which a browser shows on a line of its own
	for node := range list.ChildNodes() {
		if loose == nil && !isBlank(node) && !is(node, "li ul ol table pre blockquote "+headings+" "+blocks) {
			loose = add(item, "div")
		} else if is(node, "li ul ol") {
			loose = nil
		}
		if !is(node, "li") {
			d.copy(cmp.Or(loose, item), node, f)
			continue
		}
		label := ""
		if is(list, "ol") {
			next = number(attribute(node, "value"), next)
			label, next = numeral(next, style)+".", next+step
		}
		if onlyIndents(node) {
			if item == into && is(into.LastChild, "ul ol") {
				item = into.LastChild.LastChild
			}
			d.copyChildren(item, node, f)
			continue
		}
		item = cmp.Or(d.copyItem(into, node, f, label), item)
	}
}

// nestedNumerals returns the numerals that Confluence gives a list for its depth, by which its text refers to steps such as "2b".
func (d *draft) nestedNumerals(list *html.Node) string {
	if !d.fromConfluence && !d.isStorage {
		return ""
	}
	numerals, depth := []string{"1", "a", "i"}, 0
	for outer := range list.Ancestors() {
		if is(outer, "ol") {
			depth++
		}
	}
	return numerals[depth%len(numerals)]
}

// onlyIndents reports whether an item shows no bullet and begins with a list. Editors write one where the author indents a list.
func onlyIndents(item *html.Node) bool {
	first := item.FirstChild
	for isText(first) && isBlank(first) {
		first = first.NextSibling
	}
	return is(first, "ul ol") && strings.Contains(styleOf(item), "list-style-type:none")
}

// copyListParagraph puts one of Word's list paragraphs below the nearest item that is indented less.
func (d *draft) copyListParagraph(into, node *html.Node, f format) {
	const levelsMax = 20
	level := number(attribute(node, itemLevel), 0)
	for range levelsMax {
		if !is(into.LastChild, "ul ol") || number(attribute(into.LastChild.LastChild, itemLevel), level) >= level ||
			isOtherSection(attribute(node, itemLabel), attribute(into.LastChild.LastChild, itemLabel)) {
			break
		}
		into = into.LastChild.LastChild
	}
	if !hasAttribute(node, itemLabel) {
		d.copyElement(into, node, f)
	} else if item := d.copyItem(into, node, f, attribute(node, itemLabel)); item != nil {
		setAttribute(item, itemLevel, strconv.Itoa(level))
		setAttribute(item, itemLabel, attribute(node, itemLabel))
	}
}

// isOtherSection reports whether a label such as "4.8.2" cannot be part of an item such as "17.", however far Word indents it.
func isOtherSection(label, outer string) bool {
	label, outer = leadingNumber.FindString(label), leadingNumber.FindString(outer)
	return strings.Contains(label, ".") && outer != "" && !strings.HasPrefix(label, outer+".")
}

// continueItems keeps a list together across what belongs to an item: indented paragraphs, and pictures or code before the next item.
func continueItems(body *html.Node) {
	var items, pending []*html.Node // the last item and those that it is nested in; what may continue it
	level := func(node *html.Node) int { return number(attribute(node, itemLevel), 0) }
	held := map[string]bool{} // If earlier items hold code or pictures, those after the last one belong to it too.
	adopt := func() {
		for _, between := range pending {
			if last := items[len(items)-1]; between.Parent == last.Parent {
				setAttribute(between, itemLevel, strconv.Itoa(level(last)+1))
				held[between.Data] = true
			}
		}
	}
	end := func() {
		if pending != nil && (held[pending[0].Data] ||
			is(pending[0], "pre") && strings.HasSuffix(oneLine(textOf(items[len(items)-1])), ":")) {
			adopt()
		}
		items, pending = nil, nil
		clear(held)
	}
	defer end()
	for _, node := range findAll(body, "p pre table blockquote "+headings) {
		indent := number(attribute(node, indentation), 0)
		switch {
		case items != nil && node.Parent != items[0].Parent && !hasAttribute(node, itemLabel), isBlank(node):
		case hasAttribute(node, itemLabel):
			if items != nil && node.Parent == items[len(items)-1].Parent {
				adopt()
			}
			items = slices.DeleteFunc(items, func(item *html.Node) bool { return level(item) >= level(node) || item.Parent != node.Parent })
			items, pending = append(items, node), nil
		case items == nil || hasAttribute(node, itemLevel):
		case is(node, "p pre") && pending == nil && indent > 0 && indent >= level(items[0])%levelStep:
			for _, item := range items {
				if indent >= level(item)%levelStep {
					setAttribute(node, itemLevel, strconv.Itoa(level(item)+1))
				}
			}
		case is(node, "pre") || is(node, "p") && oneLine(textOf(node)) == "":
			pending = append(pending, node)
		default:
			end()
		}
	}
}

// copyItem appends a list item, in a new list unless it continues the last one. Markdown only counts in digits, so a label such as "b)"
// or "2.1" is written after a bullet. It returns nil for an empty item.
func (d *draft) copyItem(into, node *html.Node, f format, label string) *html.Node {
	item := element("li")
	if d.copyChildren(item, node, f.within(node)); isBlank(item) {
		return nil
	}
	name, value := "ul", 0
	if found := decimalLabel.FindStringSubmatch(label); found != nil {
		name, value = "ol", number(found[1], 0)
	} else if label != "" {
		first := item
		for is(first.FirstChild, "div") {
			first = first.FirstChild
		}
		first.InsertBefore(textNode(printable(label)+" "), first.FirstChild)
	}
	list := into.LastChild
	if !is(list, name) || name == "ol" && number(attribute(list, "data-next"), 0) != value {
		list = add(into, name, "start", strconv.Itoa(value))
	}
	setAttribute(list, "data-next", strconv.Itoa(value+1))
	list.AppendChild(item)
	return item
}

// listDepth returns how deeply lists and quotes are nested in a node.
func listDepth(node *html.Node) (depth int) {
	for inner := range node.ChildNodes() {
		depth = max(depth, listDepth(inner))
	}
	if is(node, "li blockquote") {
		depth++
	}
	return depth
}

const listSeparator = "&nbsp;"

// separateLists puts an empty paragraph between numbered lists that meet, because Markdown would count on.
func separateLists(body *html.Node) {
	for _, list := range findAll(body, "ol") {
		outer := list
		for outer.PrevSibling == nil && is(outer.Parent, "div") {
			outer = outer.Parent
		}
		above := outer.PrevSibling
		for is(above, "div") {
			above = above.LastChild
		}
		if is(above, "ol") && attribute(above, "data-next") != attribute(list, "start") {
			list.Parent.InsertBefore(element("p"), list)
			addText(add(list.PrevSibling, verbatim), listSeparator)
		}
	}
}

// addCheckbox makes a list item a task, or writes a box elsewhere.
func addCheckbox(into *html.Node, checked bool) {
	task, box := "[ ] ", "☐ "
	if checked {
		task, box = "[x] ", "☒ "
	}
	if into.FirstChild == nil && (is(into, "li") || is(into.Parent, "li") && into.PrevSibling == nil) {
		addText(add(into, verbatim), task)
	} else {
		addText(into, box)
	}
}

func checkbox(checked bool) *html.Node {
	if checked {
		return element("input", "type", "checkbox", "checked", "")
	}
	return element("input", "type", "checkbox")
}
