package document

import (
	"regexp"
	"slices"
	"strings"
)

// unfinished matches the end of a title that continues on the next line.
var unfinished = regexp.MustCompile(`(?i) (and|&|of|for|the|to|und|für|der|de|del|para|et|pour)$`)

// readTitle takes the title from the first lines of a document that declares none, and returns the lines after it.
func (d *draft) readTitle(lines []line) []line {
	if d.Title != "" || d.windowTitle != "" {
		return lines
	}
	title, isFound := d.titleOnCover(lines)
	if !isFound {
		d.Title = d.plainTitle(lines)
		return lines
	}
	d.Title = title.text
	lines = lines[slices.IndexFunc(lines, func(l line) bool { return l.node == title.node || l.node == title.node.Parent })+1:]
	if len(lines) > 0 && unfinished.MatchString(d.Title) && is(lines[0].node, "p") && find(lines[0].node, "img a") == nil &&
		!lines[0].isItem() && mayBeTitle(lines[0].text) {
		d.Title += " " + lines[0].text
		addText(title.node, " "+lines[0].text)
		remove(lines[0].node)
		lines = lines[1:]
	}
	if promote(title.node, 1); find(title.node, "a") == nil {
		d.omit(title.node)
	}
	return lines
}

// coverOf returns the lines with words before the first heading, list or prose, including those in text boxes.
func coverOf(lines []line) (cover []line) {
	const linesMax = 12
	for _, l := range lines {
		if is(l.node, headings) || l.isText() || len(cover) >= linesMax {
			break
		}
		if matches(l.node, ".text-box") {
			for p := range children(l.node, "p") {
				cover = append(cover, line{look: lookOf(p, 0, format{}), node: p, text: oneLine(textOf(p))})
			}
		} else if is(l.node, "p") {
			cover = append(cover, l)
		}
		cover = slices.DeleteFunc(cover, func(l line) bool { return l.text == "" })
	}
	return cover
}

// isProse reports whether a line is a sentence rather than a long title.
func (l line) isProse() bool {
	return len(l.text) > 2*headingBytesMax || !l.isLarge && sentence.MatchString(l.text) && !(l.bold && !sentenceEnd.MatchString(l.text))
}

// titleOnCover returns the line that a reader would call the title. The most prominent one can also be the name of a company, so the file's
// name must agree with it or say next to nothing, unless it stands alone above the text.
func (d *draft) titleOnCover(lines []line) (line, bool) {
	const phraseWordsMin = 4
	cover, name := coverOf(lines), titleOfFile(d.Path)
	var best, named line
	for _, l := range cover {
		if spelling(fold(l.text)) == spelling(fold(name)) && hasHeadingWords(l.text) && !l.hasColon() && named.node == nil {
			if named = l; strings.ToUpper(l.text) == l.text && strings.ToLower(name) != name {
				named.text = name // It shows the case.
			}
		}
		if l.mayBeTitle() && (best.node == nil || l.rank() > best.rank()) {
			best = l
		}
	}
	if best.node == nil {
		return named, named.node != nil
	}
	at := slices.IndexFunc(lines, func(l line) bool { return l.node == best.node || l.node == best.node.Parent })
	isFirst, rest := best.node == cover[0].node, lines[at+1:]
	isUnique := !slices.ContainsFunc(slices.Concat(cover, rest), func(l line) bool {
		return l.node != best.node && l.rank() >= best.rank() && (l.standsOut || l.mayBeTitle())
	})
	opensNothing := len(rest) > 0 && len(cover) <= 2 && rest[0].standsOut && rest[0].rank() == best.rank()
	isAlone := best.isStressed && !slices.ContainsFunc(cover[1:max(len(cover)-1, 1)], func(l line) bool { return l.isStressed })
	shared, all := sharedWords(name, best.text)
	switch {
	case named.node != nil && (named.node == best.node || shared < all || all == 0):
		return named, true
	case (isFirst || isUnique) && all > 0 && shared == all, isUnique && 2*shared >= all && best.rank() >= cover[0].rank():
		return best, true
	case isFirst && (isUnique || opensNothing) && (all <= 1 || shared > 0 || isAlone && best.words() >= phraseWordsMin):
		return best, true
	}
	for _, l := range cover { // It may stand below a larger name.
		if shared, all := sharedWords(name, l.text); l.mayBeTitle() && all > 1 && shared == all && l.node != cover[len(cover)-1].node {
			return l, true
		}
	}
	return best, false
}

// mayBeTitle is false for a line that introduces what follows, and for a date or version.
func (l line) mayBeTitle() bool {
	const boxPointsMin = 15
	isProminent := l.isStressed && !l.isItem() || is(l.node.Parent, "blockquote") && l.size >= boxPointsMin
	return isProminent && l.hasLongHeadingWords() && !sentenceEnd.MatchString(l.text) &&
		!contentsTitle.MatchString(l.text) && !prefaceHeading.MatchString(l.text) && !sectionName.MatchString(l.text) &&
		!strings.HasSuffix(l.text, ":") && !dateOrVersion.MatchString(l.text) && !strings.HasPrefix(l.numbering, "0")
}

var dateOrVersion = regexp.MustCompile(`(?i)^(\d\d?\.? (de )?)?\pL+,? (de |\d\d?, )?(19|20)\d\d$|^versi[oó]n\W+v?\d`)

// readStyledTitle makes the first words of a page its title if they are large, and neither a heading nor the window names the page.
func (d *draft) readStyledTitle() {
	const pointsMin, bytesMax = 18, 120
	if d.Title != "" || !placeholderTitle.MatchString(d.windowTitle) || find(d.body, "h1") != nil {
		return
	}
	for first := range d.body.Descendants() {
		if !isText(first) || isBlank(first) || is(first.Parent, unseenInHTML) {
			continue
		}
		for node := first.Parent; is(node, "p div span font b strong") && len(oneLine(textOf(node))) <= bytesMax; node = node.Parent {
			if lookOf(node, 0, format{}).size >= pointsMin || matches(node, ".title .page-title #title") {
				promote(node, 1)
				break
			}
		}
		return
	}
}

var capitalWord = regexp.MustCompile(`\p{Lu}{3,}`)

// titleField does not match a line that ends in a colon, because the next label has then run into the title.
var titleField = regexp.MustCompile(`(?i)^(?:(?:document|project) title|(?:dokument|projekt)?titel|` +
	`(?:title|títol|t[ií]tulo|titre|titolo)(?: (?:of|de|del|do|du) [\pL ]{1,20})?) ?: +(\S+ .*[^:])$`)

// plainTitle returns a title that no format marks, or "": a first line such as "Title: Backup plan", or a line on the cover that is
// mostly in capitals and extends the file's name.
func (d *draft) plainTitle(lines []line) string {
	const coverLines, bytesMax = 4, 120
	for at, l := range lines[:min(len(lines), coverLines)] {
		if !is(l.node, "p") || hasAttribute(l.node, itemLevel) || len(l.text) > bytesMax || sentence.MatchString(l.text) && at > 0 {
			break
		}
		if found := titleField.FindStringSubmatch(l.text); found != nil && at == 0 {
			return found[1]
		}
		shared, all := sharedWords(titleOfFile(d.Path), l.text)
		words := longWord.FindAllString(l.text, -1)
		capitals := capitalWord.FindAllString(l.text, -1)
		if all > 0 && shared == all && len(capitals) > all && 2*len(capitals) > len(words) && hasHeadingWords(l.text) &&
			!strings.Contains(l.text, ":") {
			return l.text
		}
	}
	return ""
}
