package document

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

var (
	writingScript  = regexp.MustCompile(`document\.write|\.(innerHTML|outerHTML)\s*\+?=|insertAdjacent|\.(append|appendChild|html)\(`)
	textSetter     = regexp.MustCompile(`\.(innerHTML|innerText|textContent)\s*\+?=|\.(html|text)\([^)]`)
	quotedSentence = regexp.MustCompile("['\"`>]\\p{Lu}\\pL*,?( [\\pL\\d/-]+,?){5}")
	quotedWord     = regexp.MustCompile("['\"`][#.]?([\\w-]+)['\"` ]")
	loadingText    = regexp.MustCompile(`(?i)^\s*(loading( \w+)?|wird geladen|chargement|cargando) ?(\.\.\.|…)\s*$`)
	fixedHeight    = regexp.MustCompile(`(^|;)(min-)?height:([1-9]\d\d+px|\d\d+(vh|r?em))`)
)

// scriptNames holds the quoted words of a script, which include the ids and classes of the elements that it works on.
type scriptNames map[string]bool

// writesSentences is among the names of a script that puts text into elements and holds several sentences, as a slideshow does.
const writesSentences = " writes sentences"

func namesIn(script string) scriptNames {
	const sentencesMin = 4
	names := scriptNames{
		writesSentences: textSetter.MatchString(script) && len(quotedSentence.FindAllStringIndex(script, sentencesMin)) == sentencesMin,
	}
	for _, found := range quotedWord.FindAllStringSubmatch(script, -1) {
		names[found[1]] = true
	}
	return names
}

// scriptsOf returns the names in a page's scripts, and whether any script is not among the files.
func (f *folder) scriptsOf(d *draft, root *html.Node) (scripts []scriptNames, isPartial bool) {
	const filesMax, bytesMax = 50, 64 << 10 // A larger file is a library, which does not know the page.
	var own strings.Builder
	for _, script := range findAll(root, "script") {
		if address := attribute(script, "src"); address == "" {
			own.WriteString(textOf(script))
		} else if file := f.locate(d, address); file.Path == "" {
			isPartial = true
		} else if len(file.Content) <= bytesMax && len(scripts) < filesMax {
			if f.scripts[file.Path] == nil {
				f.scripts[file.Path] = namesIn(string(file.Content))
			}
			scripts = append(scripts, f.scripts[file.Path])
		}
	}
	return append(scripts, namesIn(own.String())), isPartial
}

// reportScripts warns if a script may add content, whatever the area for it is called: the text holds a script that writes, a notice that
// it is loading, an element that a script with sentences of its own names, or an empty one that a script names, that reserves space, or
// that has an id for a script which cannot be read.
func (d *draft) reportScripts(scripts []scriptNames, isPartial bool) {
	isNamed := func(name string) bool {
		return slices.ContainsFunc(scripts, func(names scriptNames) bool { return names[name] })
	}
	for _, node := range findAll(d.body, "script div section figure span p pre ul ol table tbody td") {
		id := attribute(node, "id")
		isArea := isNamed(id) || is(node, "div section figure") && (id != "" && isPartial || fixedHeight.MatchString(styleOf(node)) ||
			slices.ContainsFunc(strings.Fields(attribute(node, "class")), isNamed))
		isRewritten := id != "" && is(node, "p span div") && find(node, "p div") == nil &&
			slices.ContainsFunc(scripts, func(names scriptNames) bool { return names[id] && names[writesSentences] })
		if isRewritten || is(node, "script") && writingScript.MatchString(textOf(node)) ||
			is(node, "div p") && isText(node.FirstChild) && loadingText.MatchString(node.FirstChild.Data) ||
			isArea && !is(node, "script") && showsNothing(node) && !isScripted(node) {
			d.warn(scriptedContent)
			return
		}
	}
}
