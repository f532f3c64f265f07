package document

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/text/unicode/norm"

	"holdfast/backend/format/markdown"
)

// These elements hold text that a reader of the source does not see, or sees only once.
const (
	unseenInHTML    = "head script style title template colgroup xml annotation"
	unseenInStorage = unseenInHTML + " parameter default-parameter placeholder adf-attribute adf-parameter task-id task-uuid task-status time"
	unseenInWord    = "Fallback del moveFrom"
)

const blockEnd = "\u2029"

// inventory finds text that a conversion has lost, whatever the cause. It is taken before the source is changed.
type inventory struct {
	pieces  []string // the visible texts in their order, with blockEnd between blocks
	omitted []string // what was left out on purpose
	site    []sitePart
}

// sitePart is prose that was left out because it seems to belong to the site around an article.
type sitePart struct {
	start string
	size  int
}

// expect adds the text of a source, apart from that in the unseen elements. With a holder, only the text of such elements counts.
func (v *inventory) expect(node *html.Node, unseen, holder string) {
	if isText(node) && (holder == "" || is(node.Parent, holder)) {
		v.pieces = append(v.pieces, node.Data)
	}
	for inner := range node.ChildNodes() {
		if !is(inner, unseen) {
			v.expect(inner, unseen, holder)
		}
	}
	if is(node, "br tab td th dt pre "+headings+" "+blocks) {
		v.pieces = append(v.pieces, blockEnd)
	}
}

// excuse accounts for the text of nodes that another warning reports, or that are not content.
func (v *inventory) excuse(nodes ...*html.Node) {
	for _, node := range nodes {
		v.omitted = append(v.omitted, textOf(node))
	}
}

// excuseAround excuses everything outside a node.
func (v *inventory) excuseAround(node *html.Node) {
	for ; node.Parent != nil; node = node.Parent {
		for other := range node.Parent.ChildNodes() {
			if other != node && !is(other, unseenInHTML) {
				v.excuse(other)
			}
		}
	}
}

// omit excuses nodes and removes them.
func (v *inventory) omit(nodes ...*html.Node) {
	v.excuse(nodes...)
	remove(nodes...)
}

// omitAsSite accounts for a node that is no part of the article. That can be a mistake, so reportMissing quotes its prose.
func (d *draft) omitAsSite(node *html.Node) {
	const passageBytes = 200
	switch size := prose(node); {
	case node.Type == html.CommentNode || showsNothing(node):
		return
	case size > passageBytes && child(node, "table tbody tr td ul ol "+blocks) != nil:
		for inner := range node.ChildNodes() {
			d.omitAsSite(inner)
		}
		return
	case size > 0 && !is(node, "a button") && !isHidden(node) && longWord.MatchString(startOf(node)) &&
		(size > passageBytes/2 || !matches(node, navigation)):
		d.site = append(d.site, sitePart{startOf(node), size})
	default:
		d.warn(navigationRemoved)
	}
	d.excuse(node)
}

// startOf returns a node's first words, with a space between those of neighbouring links.
func startOf(node *html.Node) string {
	const runesMax = 80
	var v inventory
	v.expect(node, unseenInHTML, "")
	text := []rune(oneLine(strings.Join(v.pieces, " ")))
	if len(text) > runesMax {
		text = append(text[:runesMax], '…')
	}
	return string(text)
}

// reportSite quotes the longest parts that were left out with the site, apart from the heading that has become the title.
func (d *draft) reportSite() {
	const quotesMax = 10
	slices.SortStableFunc(d.site, func(a, b sitePart) int { return b.size - a.size })
	var quotes []string
	for _, part := range d.site {
		if len(quotes) == quotesMax {
			quotes = append(quotes, "…")
			break
		} else if part.start != d.Title && !slices.Contains(quotes, part.start) {
			quotes = append(quotes, part.start)
		}
	}
	if quotes != nil {
		d.warn(siteRemoved(strings.Join(quotes, " | ")))
	}
}

var characterReference = regexp.MustCompile(`&(#?\w+;)+`)

// spelling reduces a text to its letters and digits, which markup, escapes and spacing leave as they are.
func spelling(text string) string {
	return strings.Map(func(char rune) rune {
		if unicode.IsLetter(char) || unicode.IsDigit(char) {
			return char
		}
		return -1
	}, norm.NFKD.String(characterReference.ReplaceAllString(text, "")))
}

// sampleSizes are in bytes. Samples are compared instead of words, because formatting splits words and some scripts do not separate them.
var sampleSizes = []int{16, 8, 5, 3}

// samplesOf cuts a piece of text into samples of the largest size that fits.
func samplesOf(piece string) (samples []string) {
	letters := spelling(piece)
	for _, size := range sampleSizes {
		if len(letters) >= size {
			for at := 0; at < len(letters); at += size {
				samples = append(samples, letters[min(at, len(letters)-size):][:size])
			}
			break
		}
	}
	return samples
}

// shortfall returns how much more often each sample is in the source than in the result and the excused text.
func (v *inventory) shortfall(result string) map[string]int {
	counts := map[string]int{}
	for _, piece := range v.pieces {
		for _, sample := range samplesOf(piece) {
			counts[sample]++
		}
	}
	letters := spelling(result + " " + strings.Join(v.omitted, " "))
	for _, size := range sampleSizes {
		for at := 0; at+size <= len(letters); at++ {
			if sample := letters[at : at+size]; counts[sample] > 0 {
				counts[sample]--
			}
		}
	}
	return counts
}

// missingFrom returns the start of each passage that the result lacks. A piece of text is missing if more than half of its samples are,
// so one that only shares a phrase with a lost passage is not blamed. It takes linear time.
func (v *inventory) missingFrom(result string) (starts []string) {
	shortfall := v.shortfall(result)
	var passage []string
	finish := func() {
		if passage != nil {
			starts, passage = append(starts, fmt.Sprintf("%.80s", oneLine(strings.Join(passage, "")))), nil
		}
	}
	for at, piece := range v.pieces {
		samples, lacking := samplesOf(piece), 0
		for _, sample := range samples {
			lacking += min(shortfall[sample], 1)
		}
		// A short piece can recur by chance, so it does not end a passage within a block.
		continues := passage != nil && (samples == nil || len(samples[0]) < sampleSizes[1] && v.pieces[at-1] != blockEnd)
		if 2*lacking > len(samples) || continues {
			passage = append(passage, piece)
		} else {
			finish()
		}
	}
	finish()
	return starts
}

var wordOrBlockEnd = regexp.MustCompile(`[\pL\pN]+|` + blockEnd)

// joinedIn returns the first word of the result that consists of the end of one line of the source and the start of the next, or "".
func (v *inventory) joinedIn(result string) string {
	source, isNew := wordOrBlockEnd.FindAllString(strings.Join(v.pieces, ""), -1), map[string]bool{}
	for _, word := range wordOrBlockEnd.FindAllString(result, -1) {
		isNew[word] = true
	}
	for _, word := range source {
		delete(isNew, word)
	}
	last := ""
	for at, word := range source {
		if word == blockEnd {
			continue
		}
		if last != "" && source[at-1] == blockEnd && len(last+word) > sampleSizes[2] && isNew[last+word] {
			return last + word
		}
		last = word
	}
	return ""
}

// reportMissing warns first that a written page is empty, or has lost passages or line breaks.
func (d *draft) reportMissing() {
	others := d.Warnings
	d.Warnings = nil
	text := markdown.WithoutCellBreaks(d.text)
	if strings.TrimSpace(text) == "" && len(d.Files) == 0 {
		d.warn(pageEmpty)
	}
	for _, start := range d.missingFrom(d.Title + " " + text) {
		d.warn(passageMissing(start))
	}
	d.reportSite()
	if word := d.joinedIn(text); word != "" {
		d.warn(linesJoined(word))
	}
	d.Warnings, d.inventory = append(d.Warnings, others...), inventory{}
}
