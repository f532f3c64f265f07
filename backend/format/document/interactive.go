package document

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

const tabPanes = "@tabpanel .tabbed-block .tab-pane .tabs-pane"

var (
	quotedName    = regexp.MustCompile(`['"]#?([\w-]+)['"]`)
	accordionName = regexp.MustCompile(`(?i)accordion|collaps|faq|question|\bacc[-_]`)
	panelHead     = regexp.MustCompile(`(?i)(^| )[\w-]*(accordion|acc|collaps[a-z]+|faq|card|panel)[-_]*(item[-_]+)?` +
		`(title|head(er|ing)?|summary|question|trigger|toggle)( |$)`)
	plainHead = regexp.MustCompile(`(^| )(title|head(er|ing)?|summary)( |$)`)
)

// unfold shows what a page reveals on a click. Each tab or variant gets the text of the control that selects it as its title.
func (d *draft) unfold() {
	for _, bar := range findAll(d.body, "@tablist .tabbed-labels .tabs-menu") {
		tabs := slices.Collect(children(bar, "li label button a"))
		if bar.Parent == nil || len(tabs) < 2 || find(bar, tabPanes) != nil {
			continue
		}
		if panes := panesAfter(bar); len(panes) == len(tabs) {
			for at, pane := range panes {
				d.entitle(pane, tabs[at])
			}
		}
	}
	named := map[string][]*html.Node{} // by id and by class
	for _, node := range findAll(d.body, "div section article p ul ol table pre") {
		for name := range strings.FieldsSeq(attribute(node, "id") + " " + attribute(node, "class")) {
			if !slices.Contains(named[name][max(len(named[name])-1, 0):], node) {
				named[name] = append(named[name], node)
			}
		}
	}
	for _, control := range findAll(d.body, "option a button input label li div span "+headings) {
		name := controlledName(control)
		if name != "" && named[name] == nil && isTab(control) {
			name = completedName(name, named)
		}
		for _, pane := range named[name] {
			if is(control, "option") || isTab(control) {
				d.entitle(pane, control)
			} else {
				reveal(pane)
			}
		}
		delete(named, name)
	}
	for _, bar := range findAll(d.body, "div ul nav") { // Only their order, or a name that a script composes, connects the remaining tabs.
		if tabs := tabsIn(bar); bar.Parent != nil && len(tabs) > 1 {
			if panes := lookalikesAfter(bar); len(panes) == len(tabs) {
				for at, pane := range panes {
					d.entitle(pane, tabs[at])
				}
			}
		}
	}
	for _, pane := range findAll(d.body, "div section dd ul") { // An accordion hides each answer below its question.
		if above := previousElement(pane); above != nil && isHidden(pane) && !isBlank(pane) &&
			(is(above, "button dt "+headings) || hasAttribute(above, "onclick")) {
			reveal(pane)
			d.warn(interactive)
		}
	}
	for _, panel := range findAll(d.body, "div section p ul ol") {
		if title := previousElement(panel); title != nil && !isBlank(panel) && isPanelTitle(title, panel) {
			title.Data = "summary"
			for _, part := range findAll(title, "div") { // An icon, a label and the title share the line.
				part.Data = "label"
			}
		}
	}
	for _, choice := range findAll(d.body, "select") {
		var options []string
		for _, option := range findAll(choice, "option") {
			options = append(options, oneLine(textOf(option)))
		}
		if setText(choice, ""); options != nil {
			addText(choice, "["+strings.Join(options, " / ")+"]")
			d.warn(interactive)
		}
	}
	for _, set := range findAll(d.body, ".tabbed-set .sd-tab-set .book-tabs") {
		remove(slices.Collect(children(set, "input"))...)
	}
}

// isPanelTitle recognises the line above the content of an accordion or card: by its class, or because it is a button that opens it.
func isPanelTitle(title, panel *html.Node) bool {
	const bytesMax = 160
	if !is(title, "button div span p label header") || !isAlone(title) {
		return false
	}
	class, around := attribute(title, "class"), attribute(title.Parent, "class")
	opens := hasAttribute(title, "aria-expanded") || hasAttribute(title.Parent, "aria-expanded") ||
		controlledName(title) != "" && controlledName(title) == attribute(panel, "id")
	if is(title, "button") && (opens || accordionName.MatchString(class+" "+attribute(title, "onclick")+" "+attribute(panel, "class"))) {
		return find(title, headings) == nil
	}
	isNamed := panelHead.MatchString(class) ||
		plainHead.MatchString(class) && (accordionName.MatchString(around) || strings.Contains(around, "card"))
	if !isNamed || find(title, "p ul ol table pre img input button "+headings) != nil || len(oneLine(textOf(title))) > bytesMax {
		return false
	}
	lines := slices.DeleteFunc(strings.Split(textOf(title), "\n"), func(line string) bool { return !longWord.MatchString(line) })
	return len(lines) == 1 || find(title, "div") == nil // A header with a subtitle keeps its lines.
}

// completedName returns the name of a pane to which a script adds a usual word, or else the name itself.
func completedName(name string, named map[string][]*html.Node) string {
	for _, whole := range []string{"tab-" + name, name + "-tab", name + "Tab", "panel-" + name, name + "-panel", name + "-content"} {
		if named[whole] != nil {
			return whole
		}
	}
	return name
}

// panesAfter returns the panes that follow a bar of tabs, directly or in one wrapper.
func panesAfter(bar *html.Node) (panes []*html.Node) {
	for node := bar.NextSibling; node != nil; {
		switch {
		case matches(node, tabPanes):
			panes = append(panes, node)
		case node.Type == html.ElementNode && panes == nil:
			node = node.FirstChild
			continue
		case node.Type == html.ElementNode:
			return panes
		}
		node = node.NextSibling
	}
	return panes
}

// tabsIn returns the children of a bar if all of them are tabs.
func tabsIn(bar *html.Node) (tabs []*html.Node) {
	for node := range bar.ChildNodes() {
		if isBlank(node) {
			continue
		}
		if !is(node, "button a li label div span") || !isTab(node) && !(is(node, "button") && isTab(bar)) ||
			find(node, "pre table "+blocks) != nil {
			return nil
		}
		tabs = append(tabs, node)
	}
	return tabs
}

var paneName = regexp.MustCompile(`(?i)tab|pane|content|section`)

// lookalikesAfter returns the blocks that follow a bar of tabs, directly or in one wrapper, and have the same name for a pane.
func lookalikesAfter(bar *html.Node) []*html.Node {
	panes := lookalikesFrom(bar.NextSibling)
	if len(panes) == 1 {
		return lookalikesFrom(panes[0].FirstChild)
	}
	return panes
}

func lookalikesFrom(node *html.Node) (panes []*html.Node) {
	const panesMax = 50
	kindOf := func(node *html.Node) string {
		kind, _, _ := strings.Cut(attribute(node, "class"), " ")
		return kind
	}
	for ; node != nil && len(panes) < panesMax; node = node.NextSibling {
		if node.Type != html.ElementNode {
			continue
		}
		if !is(node, "div section pre") || !paneName.MatchString(kindOf(node)) || panes != nil && kindOf(node) != kindOf(panes[0]) {
			break
		}
		panes = append(panes, node)
	}
	return panes
}

var tabWord = regexp.MustCompile(`(?i)\b(tab|pill)(s?\b|link|btn|button)|(open|show|switch)tab\b`)

func isTab(control *html.Node) bool {
	return slices.ContainsFunc(control.Attr, func(a html.Attribute) bool {
		return tabWord.MatchString(a.Key+" "+a.Val) && !webAddress.MatchString(a.Val)
	})
}

// controlledName returns the id or class of what a control shows, or "".
func controlledName(control *html.Node) string {
	keys := "aria-controls data-target data-bs-target data-tab"
	if is(control, "option") {
		keys = "value"
	} else if hasAttribute(control, "data-toggle") || hasAttribute(control, "data-bs-toggle") {
		keys += " href"
	}
	for key := range strings.FieldsSeq(keys) {
		if name := strings.TrimLeft(attribute(control, key), "#."); name != "" {
			return name
		}
	}
	if found := quotedName.FindStringSubmatch(attribute(control, "onclick")); found != nil {
		return found[1]
	}
	return ""
}

// entitle moves a control's text to the top of its pane. An element with more than a short label is content, and stays.
func (d *draft) entitle(pane, control *html.Node) {
	const labelBytesMax = 100
	reveal(pane)
	d.warn(interactive)
	label := oneLine(textOf(control))
	if pane.Parent == nil || pane == control || len(label) > labelBytesMax || find(control, "img pre p ul ol") != nil {
		return
	}
	pane.Parent.InsertBefore(element("summary"), pane)
	addText(pane.PrevSibling, label)
	remove(control)
}

// revealContent shows a hidden element that holds most of the text, which a script shows once the page has loaded.
func (d *draft) revealContent() {
	var largest *html.Node
	most, all := 0, 0
	for node := range d.body.ChildNodes() {
		if size := len(oneLine(textOf(node))); !is(node, unseenInHTML) {
			if all += size; size > most {
				largest, most = node, size
			}
		}
	}
	if 2*most > all && is(largest, "div main article section") && isHidden(largest) {
		reveal(largest)
	}
}

func reveal(pane *html.Node) { setAttribute(pane, "role", "tabpanel") }
