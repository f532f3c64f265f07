package budget

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// formatting lists the elements that the HTML standard opens again in every following paragraph if they were not closed.
const formatting = "a|b|big|code|em|font|i|nobr|s|small|strike|strong|tt|u"

// inertPrefix makes a formatting element an unknown one, which ends with its paragraph.
const inertPrefix = "holdfast-"

var (
	formattingNames = strings.Split(formatting, "|")
	formattingTag   = regexp.MustCompile(`(?i)<(/?)((?:` + formatting + `)[\s/>])`)
	voidNames       = strings.Fields("area base br col embed hr img input link meta source track wbr")
	// Within these, the parser can take for text what a tokenizer alone takes for an end tag.
	opaqueNames = strings.Fields("svg math select noscript template")
)

// ParseHTML parses a page into a tree whose size is in proportion to the page's. If unclosed formatting would be copied too often, it
// ends with its paragraph instead. It fails only for nesting that is too deep for the parser.
func ParseHTML(page string, options ...html.ParseOption) (*html.Node, error) {
	isInert := copiesTooMuch(page)
	if isInert {
		page = formattingTag.ReplaceAllString(page, "<${1}"+inertPrefix+"${2}")
	}
	root, err := html.ParseWithOptions(strings.NewReader(page), options...)
	if err != nil {
		return nil, ErrNesting
	}
	if isInert {
		for node := range root.Descendants() {
			if node.Data = strings.ReplaceAll(node.Data, inertPrefix, ""); node.Type == html.ElementNode {
				node.DataAtom = atom.Lookup([]byte(node.Data))
			}
		}
	}
	return root, nil
}

// copiesTooMuch overestimates the copies of formatting elements: each other tag copies all that have not been closed in the right order.
func copiesTooMuch(page string) bool {
	const bytesPerElement, equalMax = 64, 3 // The parser forgets all but the last three equal tags.
	type element struct {
		name, tag string
		weight    int
	}
	var open []element
	equal, weight, copies := map[string]int{}, 0, Elements(len(page))
	for tokens := html.NewTokenizer(strings.NewReader(page)); ; {
		kind := tokens.Next()
		if kind == html.ErrorToken {
			return false
		}
		raw := string(tokens.Raw())
		written, _ := tokens.TagName()
		name, tags := string(written), strings.Count(raw, "<")
		if len(open) > 0 && slices.Contains(opaqueNames, name) {
			open = append(open, element{})
		}
		if kind == html.TextToken && tags > 0 || tags > 1 { // The parser may find tags in here.
			weight += len(formattingTag.FindAllStringIndex(raw, -1))
		}
		isFormatting, last := slices.Contains(formattingNames, name), len(open)-1
		switch {
		case name == "" || slices.Contains(voidNames, name) && name != "hr":
			if tags <= 1 && kind != html.TextToken {
				continue
			}
		case kind == html.EndTagToken && last >= 0 && open[last].name == name:
			equal[open[last].tag]--
			if weight, open = weight-open[last].weight, open[:last]; isFormatting {
				continue
			}
		case kind == html.EndTagToken || name == "hr":
		case isFormatting:
			added := element{name: name, tag: raw}
			if equal[raw]++; equal[raw] <= equalMax {
				added.weight = 1 + len(raw)/bytesPerElement
			}
			open, weight = append(open, added), weight+added.weight
			if name != "a" && name != "nobr" { // These two close an earlier one.
				continue
			}
		case last >= 0:
			open = append(open, element{name: name})
		}
		if copies.Spend(weight*tags) != nil {
			return true
		}
	}
}
