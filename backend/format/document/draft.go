package document

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/core/i18n"
)

// warningsMax is the number of warnings with one message after which one more says that there are others.
const warningsMax = 20

// draft is a page during its conversion.
type draft struct {
	Page
	inventory
	body           *html.Node
	windowTitle    string                // of an HTML page, where it often includes the name of the site
	isStorage      bool                  // it is a Confluence page outside an export, which refers to others only by name
	origin         *url.URL              // of an HTML page that was saved from a site
	server         string                // the scheme and host of the Confluence that exported it
	isOriginStale  bool                  // see readOrigin
	logo           string                // the words of the site's logo
	banner         string                // the spelling of the text in the site's header, menus and footer
	permalink      string                // its address on the published site, if it declares one
	isSitePage     bool                  // it has front matter, so a site generator would replace its variables
	aliases        []string              // other names by which wiki links find the page
	parentAddress  string                // a link to the parent
	redirect       string                // the result of redirectOf
	menuParent     *draft                // the page above it in the menu of its wiki
	breadcrumbs    []string              // links to the pages above it, the nearest last
	fromConfluence bool                  // its folder says nothing about its parent
	isSpaceIndex   bool                  // it is the list of pages that Confluence adds to an export
	embedded       map[string]File       // the files within the document, by the address that it uses for them
	attachments    []*html.Node          // links to files that belong to the page, whether or not its text mentions them
	obsolete       []string              // the addresses of earlier versions and automatic backups of attachments
	crops          map[string]placedCrop // by the address in embedded
	isBelowRoot    bool                  // the result of linksToRoot
	firstRemote    string                // the address of the first picture on a web server, which stands for all in one warning
	properties     []string              // of the front matter, for the end of the text
	remotePictures int                   // how many pictures on web servers have become links
	counts         map[string]int        // of the warnings, by message
	attached       map[string]bool       // the paths in Files
	warned         map[string]bool
	ordinals       map[[32]byte]int       // see ordinalOf
	anchors        map[string]anchorPlace // the result of anchorsOf
	sections       *sectionIndex          // the result of indexSections
}

// summaries replace all but the first few warnings of a message that a page can have for every link or picture.
var summaries = map[string]i18n.Text{missingFile("").ID(): moreFilesMissing, targetGuessed("", "").ID(): moreTargetsGuessed}

// warn adds a warning, unless the page already has it. Each message has a limit, so that it cannot bury the others.
func (d *draft) warn(warning i18n.Text) {
	const summarisedAfter = 3
	if d.warned[warning.String()] {
		return
	}
	d.counts[warning.ID()]++
	if summary, has := summaries[warning.ID()]; has && d.counts[warning.ID()] > summarisedAfter {
		warning = summary
	} else if d.counts[warning.ID()] > warningsMax {
		warning = moreWarnings
	}
	if key := warning.String(); !d.warned[key] {
		d.warned[key], d.Warnings = true, append(d.Warnings, warning)
	}
}

func newDraft(name string) *draft {
	return &draft{
		Page: Page{Path: name}, embedded: map[string]File{}, attached: map[string]bool{}, warned: map[string]bool{},
		crops: map[string]placedCrop{}, counts: map[string]int{}, ordinals: map[[32]byte]int{},
	}
}

func (d *draft) attach(file File) {
	if !d.attached[file.Path] {
		d.attached[file.Path], d.Files = true, append(d.Files, file)
	}
}

// isFromNotion recognises the id that Notion appends to the name of each exported page.
func (d *draft) isFromNotion() bool { return notionID.MatchString(stem(d.Path)) }

// chooseTitle takes the declared title, the leading heading, the window's title or the file's name. A heading that repeats it is removed,
// unless it begins one of several numbered sections.
func (d *draft) chooseTitle() {
	var heading *html.Node
	for node := range d.body.Descendants() {
		if is(node, "h1 h2 h3") {
			heading = node
		}
		if heading != nil || isText(node) && spelling(node.Data) != "" && !is(node.Parent, "a") { // Links to other pages may come first.
			break
		}
	}
	heading = d.mainHeadingAfter(d.headingAfterPath(heading))
	words := oneLine(textOf(heading))
	if d.isFromNotion() && is(heading, "h1") {
		d.Title = words
	}
	name, declared := titleOfFile(d.Path), oneLine(d.Title)
	hasPeers := heading != nil && hasPeersIn(d.body, heading)
	shared, all := sharedWords(name, words)
	if hasPeers && shared > 0 && opensNoSection(heading) {
		hasPeers = false
	}
	if hasPeers && is(heading, "h1") && !sectionNumber.MatchString(words) && precedesIntroduction(d.body, heading) {
		hasPeers = false
	}
	if (sectionName.MatchString(words) || strings.HasSuffix(words, ":")) && shared == 0 && all > 0 && !placeholderTitle.MatchString(name) {
		hasPeers = true // The heading would suit any document.
	}
	if d.Title == "" && (is(heading, "h1") && (!hasPeers || strings.Contains(d.windowTitle, words)) ||
		d.windowTitle == "" && shared > 0 && (!hasPeers || 2*shared > all && is(heading, "h1"))) {
		d.Title = words
	}
	if d.Title == "" && among(extension(d.Path), markdownExtensions) && is(heading, "h2") && heading == find(d.body, "div "+headings) &&
		!hasPeers && mayBeTitle(words) && oneLine(textOf(d.body)) != words {
		d.Title = words
	}
	if only := findAll(d.body, "h1"); d.Title == "" && d.windowTitle == "" && heading == nil && len(only) == 1 {
		// The title follows a preamble.
		if shared, all := sharedWords(name, textOf(only[0])); shared > 0 && shared == all || placeholderTitle.MatchString(name) {
			d.Title = oneLine(textOf(only[0]))
		}
	}
	if placeholderTitle.MatchString(d.windowTitle) {
		d.windowTitle = cmp.Or(oneLine(textOf(find(d.body, "h1"))), words)
	}
	for _, part := range titleSeparator.Split(d.windowTitle, 5) { // The other parts name the site.
		if letters := spelling(part); letters != "" && letters == spelling(cmp.Or(words, textOf(find(d.body, "h1")))) {
			d.windowTitle = part
		}
	}
	if inWindow, _ := sharedWords(name, d.windowTitle); d.windowTitle != "" && inWindow == 0 && all > 0 && shared == all && !hasPeers {
		d.windowTitle = words // The window shows only the name of the site.
	}
	if placeholderTitle.MatchString(name) && (!hasPeers || readsAsTitle(words)) {
		name = cmp.Or(words, name)
	}
	d.Title = cmp.Or(emptyBrackets.ReplaceAllString(cmp.Or(oneLine(d.Title), d.windowTitle), ""), capitalised(name), path.Base(d.Path))
	isSection := hasPeers && words != declared && sectionNumber.MatchString(words)
	if only := findAll(d.body, "h1"); heading == nil && len(only) == 1 {
		heading, words = only[0], oneLine(textOf(only[0]))
	}
	if strings.EqualFold(emptyBrackets.ReplaceAllString(words, ""), d.Title) && find(heading, "img a") == nil && !isSection {
		if declared == "" && d.windowTitle == "" && strings.ToUpper(words) != words && strings.ToLower(words) != words {
			d.Title = emptyBrackets.ReplaceAllString(words, "") // The file's name does not show the capitals.
		}
		d.omit(heading)
	}
	if d.windowTitle != "" || d.fromConfluence {
		d.omitRepeatedTitle()
	}
}

// hasPeersIn reports whether a page has another heading of the same or a higher level.
func hasPeersIn(body, heading *html.Node) bool {
	return slices.ContainsFunc(findAll(body, headings), func(other *html.Node) bool {
		return other != heading && other.Data <= heading.Data
	})
}

// mayBeTitle is false for the words of a heading that only open a section or a notice.
func mayBeTitle(words string) bool {
	label, _, _ := strings.Cut(fold(words), ":")
	return words != "" && !among(label, "note tip info warning caution danger important") &&
		!sectionName.MatchString(words) && !sectionNumber.MatchString(words) && !strings.HasSuffix(words, ":")
}

// sectionNumber matches the start of a heading such as "2.1 Keys" or "Step 3".
var sectionNumber = regexp.MustCompile(`^(\d\d?(\.\d\d?)*(\.?\s|\.\p{Lu})|` +
	`(?i:step|schritt|phase|part|teil|section|abschnitt|chapter|kapitel) (\d|[IVX]+\b))`)

// readsAsTitle reports whether a text is short and no sentence, as a title is.
func readsAsTitle(text string) bool {
	const wordsMax, bytesMax = 12, 200
	return text != "" && len(text) <= bytesMax && len(strings.Fields(text)) <= wordsMax && !strings.ContainsAny(text[len(text)-1:], ".,;!")
}

// sectionName matches the headings that only name the first section.
var sectionName = regexp.MustCompile(`(?i)^(\d[\d.]* )?(overview|introduction|purpose|scope|(executive )?summary|definitions|background|` +
	`description|objectives?|prerequisites|symptoms|(table of )?contents|überblick|übersicht|einleitung|ziel|zweck|` +
	`beschreibung|geltungsbereich|objetivos?|objectifs?|introducción|introdução|descripción|descrição|resumen|resumo)[.:]?$`)

// headingAfterPath makes a first heading that only states the path of its file a paragraph. It returns the heading that may be the title
// instead, which is the main one right after it, or nil. Any other heading is returned unchanged.
func (d *draft) headingAfterPath(first *html.Node) *html.Node {
	const linesMax = 2
	words := oneLine(textOf(first))
	if first == nil || extension(words) != extension(d.Path) ||
		!strings.HasPrefix(words, "/") && !strings.EqualFold(path.Base(words), path.Base(d.Path)) || extension(words) == "" {
		return first
	}
	first.Data = "p"
	for next, lines := first.NextSibling, 0; next != nil && lines <= linesMax; next = next.NextSibling {
		if is(next, "h1") {
			return next
		}
		if !isBlank(next) {
			lines++
		}
	}
	return nil
}

// mainHeadingAfter returns the only main heading if nothing but notices in lesser headings precedes it, and it agrees with the file's
// name as well as the first of them does. Otherwise it returns the first heading, which may be nil.
func (d *draft) mainHeadingAfter(first *html.Node) *html.Node {
	main := first
	for main != nil && (is(main, "h2 h3") || isBlank(main)) {
		main = main.NextSibling
	}
	if !is(main, "h1") || d.Title != "" || d.windowTitle != "" || len(findAll(d.body, "h1")) > 1 {
		return first
	}
	inFirst, _ := sharedWords(titleOfFile(d.Path), textOf(first))
	if inMain, _ := sharedWords(titleOfFile(d.Path), textOf(main)); inMain < max(inFirst, 1) {
		return first
	}
	return main
}

// plainFirstWord does not match names whose spelling matters, such as "iPhone", "srv01" or "example.org".
var plainFirstWord = regexp.MustCompile(`^(\p{Ll})\p{Ll}+([ -]|$)`)

func capitalised(name string) string {
	if first, _, _ := strings.Cut(name, " "); among(first, "api aws dhcp dns faq ldap mfa sql ssh ssl sso tls usb vpn") {
		return strings.ToUpper(first) + name[len(first):]
	}
	if found := plainFirstWord.FindStringSubmatch(name); found != nil {
		return strings.ToUpper(found[1]) + name[len(found[1]):]
	}
	return name
}

var introduction = regexp.MustCompile(`(?i)^(\d\.? )?(introdu[a-zçãó]+|overview|preface|foreword|vorwort|einleitung|einführung):?$`)

// precedesIntroduction reports whether the next heading is that of an introduction, before which no section stands.
func precedesIntroduction(body, heading *html.Node) bool {
	all := findAll(body, headings)
	next := slices.Index(all, heading) + 1
	return next < len(all) && introduction.MatchString(oneLine(textOf(all[next])))
}

// opensNoSection reports whether a heading is followed at once by another that is not below it.
func opensNoSection(heading *html.Node) bool {
	next := heading.NextSibling
	for next != nil && isBlank(next) {
		next = next.NextSibling
	}
	return is(next, headings) && next.Data <= heading.Data
}

// sharedWords counts the words of a file's name that a heading contains, and all of them.
func sharedWords(name, heading string) (shared, all int) {
	for _, word := range longWord.FindAllString(fold(wordStart.ReplaceAllString(name, "$1 $2")), -1) {
		if all++; strings.Contains(fold(heading), word) {
			shared++
		}
	}
	return shared, all
}

var (
	longWord  = regexp.MustCompile(`\pL{3,}`)
	wordStart = regexp.MustCompile(`(\p{Ll}{3})(\p{Lu}\p{Ll}{2})`)
	notionID  = regexp.MustCompile(` [0-9a-f]{32}$`)
	// placeholderTitle matches what editors and templates call a document that nobody has named.
	placeholderTitle = regexp.MustCompile(`(?i)^((untitled|unbenannt(es)?|new|neue?s?|microsoft|word|html|web|my|do[ck](ument)?|page|seite|` +
		`site|title|titel|index|readme|home|accueil|in[ií]cio|startseite|insert title here)[\s\d()-]*)+$|\{\{`)
	titleSeparator = regexp.MustCompile(` (?:[|·•—–»-]|::) `)
	emptyBrackets  = regexp.MustCompile(` \(\)$`) // A script would fill them.
)

// titleOfFile undoes what wikis do to a title to make it a file's name.
func titleOfFile(name string) string {
	title := stem(path.Base(name))
	if among(fold(title), indexNames) && path.Dir(name) != "." {
		title = path.Base(path.Dir(name))
	}
	if !strings.Contains(title, " ") {
		title = strings.ReplaceAll(title, "_", " ")
	}
	if among(extension(name), ".md .mdx .markdown") && !strings.Contains(title, " ") && !isoDate.MatchString(title) {
		title = strings.ReplaceAll(title, "-", " ")
	}
	return oneLine(notionID.ReplaceAllString(unescape(title), ""))
}

var isoDate = regexp.MustCompile(`\d{4}-\d\d`)
