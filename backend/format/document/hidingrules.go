package document

import (
	"regexp"
	"slices"
	"strings"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
)

var (
	styleComment = regexp.MustCompile(`(?s)/\*.*?\*/|<!--|-->`)
	displayValue = regexp.MustCompile(`(?i)(?:^|[;\s])display\s*:\s*([\w-]+)\s*(!\s*important)?`)
	// plainSelector matches tags, classes and ids. Its group is the part that names the element itself, without those around it.
	plainSelector = regexp.MustCompile(`^(?:[\w.#\s>+~:-]{0,200}[\s>+~])?([\pL\w.#-]{1,200})$`)
	screenRules   = regexp.MustCompile(`(?i)^(@media\s*)?(screen|all)?$`)
)

// displayRule is a style rule that hides or shows elements.
type displayRule struct {
	selector      cascadia.Sel
	rank          []int // The rule with the highest wins.
	hides         bool
	isConditional bool // It depends on the screen or on other elements.
}

// displayRules returns the plain rules of a style element that hide elements, and those that may show them again.
func displayRules(style *html.Node) (rules []displayRule) {
	var open []string // what precedes each open brace
	for text := styleComment.ReplaceAllString(textOf(style), ""); strings.ContainsAny(text, "{}"); {
		at := strings.IndexAny(text, "{}")
		before, opens := text[:at], text[at] == '{'
		if text = text[at+1:]; opens {
			open = append(open, strings.TrimSpace(before[strings.LastIndex(before, ";")+1:]))
		} else if last := len(open) - 1; last >= 0 {
			isConditional := last > 1 || !screenRules.MatchString(attribute(style, "media")) ||
				last == 1 && !screenRules.MatchString(open[0])
			rules, open = append(rules, rulesOf(open[last], before, isConditional)...), open[:last]
		}
	}
	return rules
}

func rulesOf(selectors, declarations string, isConditional bool) (rules []displayRule) {
	display := displayValue.FindStringSubmatch(declarations)
	if display == nil {
		return nil
	}
	for selector := range strings.SplitSeq(selectors, ",") {
		parts := plainSelector.FindStringSubmatch(strings.TrimSpace(selector))
		if parts == nil {
			continue
		}
		whole, wholeErr := cascadia.Parse(parts[0])
		own, err := cascadia.Parse(parts[1])
		rule := displayRule{selector: own, hides: strings.EqualFold(display[1], "none")}
		rule.isConditional = isConditional || parts[0] != parts[1]
		if wholeErr == nil && err == nil && !(rule.hides && rule.isConditional) {
			specificity := whole.Specificity()
			rule.rank = append([]int{min(len(display[2]), 1)}, specificity[:]...)
			rules = append(rules, rule)
		}
	}
	return rules
}

// markHiddenByRules marks the elements that a page's own style elements hide. One that another rule may show stays, with a warning.
func (d *draft) markHiddenByRules(root *html.Node) {
	const comparisonsMax = 20_000_000
	var rules []displayRule
	for _, style := range findAll(root, "style") {
		rules = append(rules, displayRules(style)...)
	}
	if !slices.ContainsFunc(rules, func(rule displayRule) bool { return rule.hides }) {
		return
	}
	slices.SortStableFunc(rules, func(a, b displayRule) int { return slices.Compare(a.rank, b.rank) })
	comparisons := 0
	for node := range d.body.Descendants() {
		if node.Type != html.ElementNode || node.Namespace != "" || is(node, unseenInHTML) || styleValue(node, "display") != "" {
			continue
		}
		if comparisons += len(rules); comparisons > comparisonsMax {
			d.warn(interactive)
			return
		}
		isHidden, mayShow := false, false
		for _, rule := range rules {
			if rule.selector.Match(node) {
				isHidden, mayShow = rule.hides || isHidden && rule.isConditional, rule.isConditional
			}
		}
		if isHidden && !mayShow {
			setAttribute(node, "hidden", "")
		} else if isHidden && !isBlank(node) {
			d.warn(interactive)
		}
	}
}
