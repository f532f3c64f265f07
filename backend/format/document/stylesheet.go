package document

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	styleComment = regexp.MustCompile(`(?s)/\*.*?\*/|<!--|-->|@(?:import|charset)[^;]*;`)
	// styleRule matches a rule, or a block such as @media with its rules.
	styleRule    = regexp.MustCompile(`([^{}]+)\{((?:[^{}]|\{[^{}]*\})*)\}`)
	selectorName = regexp.MustCompile(`[.#][\w-]+`)
	lastName     = regexp.MustCompile(`[.#][\w-]+$`)
	textStyle    = regexp.MustCompile(`font-weight:(bold|[6-9]00)|font-style:italic|text-decoration:line-through|font-family:[^;]*`)
	labelStyle   = regexp.MustCompile(`content:\s*["']([^"'\\]*\pL\pL[^"'\\]*)["']\s*(;|$)`)
	lineStyle    = regexp.MustCompile(keepsLines + `(-\w+)?|monospace`)
	boxStyle     = regexp.MustCompile(`display:(inline-)?(block|flex|grid)`)
	shownStyle   = regexp.MustCompile(`display:[^n]|visibility:visible`)
)

// boxed is the attribute of an element that its style sets apart from its neighbours.
const boxed = "data-boxed"

// classStyle is what a style sheet says about a class or id. It is no cascade: only a rule for that name alone is certain to apply.
type classStyle struct {
	text, list, lines, gap, fill                string // declarations
	label                                       string // the words that it puts before an element's own
	hidden, mayHide, mayShow, isBox, holdsBoxes bool
	rules                                       []cascadeRule
}

// styleSheet holds the styles by ".class" and "#id".
type styleSheet map[string]classStyle

func parseStyleSheet(source string) styleSheet {
	sheet := styleSheet{}
	for order, rule := range styleRule.FindAllStringSubmatch(styleComment.ReplaceAllString(source, ""), ElementsMax) {
		declared := strings.Join(strings.Fields(strings.ToLower(rule[2])), "")
		if shownStyle.MatchString(declared) {
			for _, name := range selectorName.FindAllString(rule[0], -1) {
				style := sheet[name]
				style.mayShow = true
				sheet[name] = style
			}
		}
		hides, list := hiddenStyle.MatchString(declared), listStyle.FindString(declared)
		text := strings.Join(textStyle.FindAllString(declared, 4), ";")
		lines, box := strings.Join(lineStyle.FindAllString(declared, 3), ";"), boxStyle.FindString(declared)
		own := parseAppearance(declared)
		for selector := range strings.SplitSeq(rule[1], ",") {
			selector = strings.TrimSpace(selector)
			sheet.addRule(selector, order, own)
			if owner, isBefore := strings.CutSuffix(strings.Replace(selector, "::", ":", 1), ":before"); isBefore {
				sheet.addRule(owner, order, numberedAppearance(rule[2], own))
				if found, style := labelStyle.FindStringSubmatch(strings.TrimSpace(rule[2])), sheet[owner]; found != nil {
					style.label = found[1]
					sheet[owner] = style
				}
			}
			name := lastName.FindString(selector)
			style, isAlone := sheet[name], name == selector || among(strings.TrimSuffix(selector, name), "span ol")
			style.hidden, style.mayHide = style.hidden || hides && name == selector, style.mayHide || hides
			style.lines, style.isBox = cmp.Or(lines, style.lines), style.isBox || box != ""
			style.holdsBoxes = style.holdsBoxes || box != "" && !strings.HasSuffix(box, "block")
			if gap := gapStyle.FindString(declared); gap != "" {
				style.gap = gap
			}
			style.fill = cmp.Or(own["background"], style.fill)
			if isAlone && text+list != "" {
				style.text, style.list = text, list
			}
			sheet[name] = style
		}
	}
	return sheet
}

// styleSheetsOf returns a page's own styles and those of the given files that it links to.
func (f *folder) styleSheetsOf(d *draft, root *html.Node) []styleSheet {
	const sheetsMax, bytesMax = 20, 1 << 20
	var own strings.Builder
	var sheets []styleSheet
	for _, node := range findAll(root, "style link") {
		if attribute(node, "media") == "print" {
			continue
		}
		own.WriteString(textOf(node))
		if attribute(node, "rel") == "stylesheet" && len(sheets) < sheetsMax {
			file := f.locate(d, attribute(node, "href"))
			if f.used[file.Path] = true; f.styleSheets[file.Path] == nil {
				f.styleSheets[file.Path] = parseStyleSheet(string(file.Content[:min(len(file.Content), bytesMax)]))
			}
			sheets = append(sheets, f.styleSheets[file.Path])
			d.drawings.sheets = append(d.drawings.sheets, file.Content[:min(len(file.Content), bytesMax)])
		}
	}
	d.drawings.sheets = append(d.drawings.sheets, []byte(own.String()))
	return append(sheets, parseStyleSheet(own.String()[:min(own.Len(), bytesMax)]))
}

// applyStyles carries over what changes the meaning. Hidden text stays, with a warning, if a script or another rule may show it.
func (d *draft) applyStyles(sheets []styleSheet, hasScript bool) {
	for node := range d.body.Descendants() {
		if len(node.Attr) == 0 {
			continue
		}
		names := selectorNamesOf(node)
		hidden, mayHide, mayShow := false, matches(node, tabPanes+" .hidden .d-none .hide"), hasScript
		declared := []string{attribute(node, "style")}
		for _, sheet := range sheets {
			for _, name := range names {
				style := sheet[name]
				hidden, mayHide, mayShow = hidden || style.hidden, mayHide || style.mayHide, mayShow || style.mayShow
				if is(node, "span ol") && style.text+style.list != "" {
					declared = append(declared, style.text, style.list)
				}
				if style.markBoxes(node); style.lines+style.gap != "" {
					declared = append(declared, style.lines, style.gap)
				}
				if style.fill != "" && name != "#" && (is(node, "td th") || is(node.Parent, "td") && node.FirstChild == nil) {
					setAttribute(node, "bgcolor", style.fill)
				}
				if style.label != "" && is(node, "p div blockquote") && !isBlank(node) {
					node.InsertBefore(textNode(style.label+" "), node.FirstChild)
				}
			}
		}
		setAttribute(node, "style", strings.Join(declared, ";"))
		if hidden && !mayShow && !shownStyle.MatchString(styleOf(node)) {
			setAttribute(node, "hidden", "")
		} else if mayHide && !isHidden(node) && !isBlank(node) {
			d.warn(interactive)
		}
	}
	d.separateLabels(d.body, sheets)
}

func (s classStyle) markBoxes(node *html.Node) {
	if s.isBox && is(node, "span") && !is(node.Parent, "code") {
		setAttribute(node, boxed, "")
	}
	if s.holdsBoxes {
		for item := range children(node, "span a b strong small") {
			setAttribute(item, boxed, "")
		}
	}
}

// screenName matches a class or id that selects an element for a screen size or colour scheme.
var screenName = regexp.MustCompile(`(?i)\S*(responsive|mobile?|desktop|tablet|\b(dark|light)\b|\b(hidden|visible|d)-(xs|sm|md|lg|xl)\b|` +
	`\b(sm|md|lg|xl):(hidden|block))\S*`)

// removeScreenVariants keeps the first of two neighbouring copies of a picture that are named for different screens.
func removeScreenVariants(body *html.Node) {
	screens := func(picture *html.Node) (names string) {
		for _, node := range []*html.Node{picture, picture.Parent} {
			names += " " + attribute(node, "id") + " " + attribute(node, "class") + " "
		}
		names = strings.ReplaceAll(names, " img-responsive ", " ") // Bootstrap's class only scales a picture.
		return strings.Join(screenName.FindAllString(names, -1), " ")
	}
	var last *html.Node
	for _, picture := range findAll(body, "img") {
		around := slices.Collect(picture.Ancestors())
		if isHidden(picture) || slices.ContainsFunc(around, isHidden) {
			continue
		}
		if last != nil && pictureAddress(last) == pictureAddress(picture) && screens(last) != screens(picture) &&
			(slices.Contains(around, last.Parent) || slices.Contains(around, last.Parent.Parent)) {
			remove(picture)
		} else {
			last = picture
		}
	}
}
