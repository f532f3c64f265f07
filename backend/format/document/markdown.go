package document

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/yuin/goldmark"
	syntax "github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	rendered "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
	"golang.org/x/net/html"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/budget"
	"holdfast/backend/format/markdown"
)

const markdownExtensions = ".md .markdown .mdown .mkd .mdx"

var (
	frontMatter = regexp.MustCompile(`(?s)^(?:---[ \t]*\n((?:#[^\n]*\n|\n)*[\pL\w -]+:.*?)\n(?:---|\.\.\.)|\+\+\+\n(.*?)\n\+\+\+)[ \t]*(?:\n|$)`)
	// Hexo omits the opening line. Only a title tells that from an underlined heading.
	openFrontMatter = regexp.MustCompile(`^((?:\w+:.*\n(?:[ -] .*\n)*)*?title:.*(?:\n(?:\w+:.*|[ -] .*|))*?)()\n-{3,}[ \t]*(?:\n|$)`)
	htmlEntity      = regexp.MustCompile(`&#?\w+;`)
	tomlKey         = regexp.MustCompile(`(?m)^(\w+) *= *`)
	// Azure DevOps has its own syntax for the size of a picture and for diagrams.
	sizedPicture = regexp.MustCompile(`(!\[[^\]\n]*\]\(\S+) =\d*x\d*\)`)
	diagram      = regexp.MustCompile(`(?ms)^::: ?mermaid *\n(.*?)^::: *$`)
	// Microsoft Learn has its own syntax for pictures and layout.
	learnPicture  = regexp.MustCompile(`:::image (?:[\w-]+="[^"\n]*" +)*?source="([^"\n]*)"(?: +alt-text="([^"\n\[\]]*)")?[^\n]*?:::`)
	learnLayout   = regexp.MustCompile(`(?m)\[!div class="[^"\n]*"\]|^ *:::image-end:::`)
	equation      = regexp.MustCompile(`(?m)^\$\$\n((?:[^$\n].*\n)+)\$\$$`)
	callout       = regexp.MustCompile(`^\[!(\w+)\][-+]?(.*)`)
	sizeAttribute = regexp.MustCompile(`[ {"'](width|height)[=:]["' ]*([\w.%]+)`)
	attributeList = regexp.MustCompile(`^\{:? *([.#]\w|[\w-]+=|(height|width) \d)[^}]*\}`)
	// The parser reads only some of the attributes that MkDocs allows after a heading.
	headingAttributes = regexp.MustCompile(` \{:? *([.#]\pL|data-[\w-]+=)[^}]*\}$`)
)

var blockIndent = regexp.MustCompile("(?m)^[ \u00a0]+(```|\r?$)")

// readMarkdown reads the Markdown of other tools by way of HTML, because records have no HTML, footnotes or soft line breaks.
func (d *draft) readMarkdown(f *folder, text string) error {
	if err := checkMarkdown(text); err != nil {
		return err
	}
	text, err := d.readFrontMatter(text)
	if err != nil {
		return err
	}
	text, isFromPandoc := rewritePandoc(text)
	text = sizedPicture.ReplaceAllString(d.expandTemplates(text), "$1)")
	if strings.Contains(text, "\u00a0") { // Editors show such a space like any other, before a fence or alone on a line.
		text = blockIndent.ReplaceAllStringFunc(text, strings.NewReplacer("\u00a0", " ").Replace)
	}
	if strings.Contains(text, ":::") {
		text = learnPicture.ReplaceAllString(diagram.ReplaceAllString(text, "```mermaid\n$1```"), "![$2](<$1>)")
	}
	if strings.Contains(text, "[!div ") || strings.Contains(text, ":::image-end") {
		text = learnLayout.ReplaceAllString(text, "")
	}
	if strings.Contains(text, "$$\n") {
		text = equation.ReplaceAllString(text, "```math\n$1```")
	}
	text = quoteHTMLPages(text)
	tags := newRawHTML(text)
	parsing := []parser.Option{
		parser.WithHeadingAttribute(),
		parser.WithBlockParsers(util.Prioritized(admonitionParser{}, 50)),
		parser.WithBlockParsers(util.Prioritized(htmlBlockParser{parser.NewHTMLBlockParser(), tags}, 900)),
		parser.WithInlineParsers(util.Prioritized(wikiLinkParser{d}, 50), util.Prioritized(parser.NewRawHTMLParser(), 400)),
		parser.WithASTTransformers(util.Prioritized(surplusCells{d}, 0)),
	}
	if !isFromPandoc { // It marks every break that is not a wrap, and escapes every sign.
		parsing = append(parsing, parser.WithASTTransformers(util.Prioritized(typedBreaks{}, 1)),
			parser.WithInlineParsers(util.Prioritized(literalSigns{}, 1)))
	}
	rendering := []renderer.Option{rendered.WithUnsafe(), renderer.WithNodeRenderers(util.Prioritized(tags, 0))}
	if f.hardWraps || d.isFromNotion() {
		rendering = append(rendering, rendered.WithHardWraps())
	}
	reader := markdown.NewDialect(markdown.AsTyped(), markdown.GitHubFlavour(), goldmark.WithParserOptions(parsing...),
		goldmark.WithExtensions(syntax.Footnote, syntax.DefinitionList), goldmark.WithRendererOptions(rendering...))
	var page strings.Builder
	if err := reader.Convert([]byte(text), &page); err != nil {
		return err
	}
	root, err := parseHTML("<body>" + page.String())
	if err != nil {
		return err
	}
	d.body = root
	if slices.ContainsFunc(findAll(root, "script"), func(script *html.Node) bool {
		return strings.TrimSpace(textOf(script)) != "" && !isScripted(script)
	}) {
		d.warn(scriptsRemoved)
	}
	d.readMarkdownExtensions()
	readLetteredLists(d.body)
	for _, title := range findAll(d.body, "summary") {
		readTitle(title, reader)
	}
	d.readShorthands(d.body)
	d.unfold()
	d.applyStyles(f.styleSheetsOf(d, root), false)
	removeLastBreaks(d.body)
	for _, heading := range findAll(d.body, headings) {
		if d.warned[contentsRemoved.String()] && contentsTitle.MatchString(oneLine(textOf(heading))) {
			remove(heading)
		}
	}
	d.expect(d.body, unseenInHTML, "")
	d.reportSyntax(d.body)
	d.reportVariables(d.body)
	d.addProperties()
	return nil
}

// readTitle converts the Markdown in the title of a box, which the parser takes as plain text.
func readTitle(title *html.Node, reader markdown.Dialect) {
	var page strings.Builder
	if !isText(title.FirstChild) || title.FirstChild != title.LastChild || !strings.ContainsAny(textOf(title), "*`[&<_~\\") ||
		reader.Convert([]byte("# "+oneLine(textOf(title))), &page) != nil {
		return
	}
	if root, err := parseHTML(page.String()); err == nil && find(root, "h1") != nil {
		line := find(root, "h1")
		remove(line, title.FirstChild)
		title.AppendChild(line)
		unwrap(line)
	}
}

// leftoverSyntax matches the signs of a code block, link, table or box, of an abbreviation, a comment in Obsidian, an undefined
// footnote or link or a correction, of attributes, and of a tag that spans several lines.
var leftoverSyntax = regexp.MustCompile("(?m)^.*(```|\\]\\(|\\| *:?---).*|^(:::|!!! |\\?\\?\\? ).*" +
	`|^\*\[.+\]:.*|(^| )%%( .*|.+%%|$)|\[\^\w+\]|\{(--|\+\+|>>).*|(\{\{[<%]|\{%)[^}\n]*$|^<[A-Z][a-z]\w*( [^>\n]*=[^>\n]*)?$` +
	`|\B\[[^\[\]\n]+\]\[[^\[\]\n]*\]|\{[\w-]+="[^"\n]*"\}`)

// leftoverWikiLink also matches an opening alone, because the rest may be in another element.
var leftoverWikiLink = regexp.MustCompile(`\[\[(.*?\]\]|.*)`)

// reportSyntax quotes Markdown that has remained text, because the author's tool may have understood it.
func (d *draft) reportSyntax(parent *html.Node) {
	for node := range parent.ChildNodes() {
		if isText(node) {
			links := slices.DeleteFunc(leftoverWikiLink.FindAllString(node.Data, warningsMax), func(link string) bool {
				return strings.HasPrefix(link, "[[[")
			})
			for _, kept := range append(leftoverSyntax.FindAllString(node.Data, 1), links...) {
				d.warn(syntaxKept(fmt.Sprintf("%.80s", oneLine(kept))))
			}
		} else if !is(node, "pre code "+unseenInHTML) {
			d.reportSyntax(node)
		}
	}
}

// readMarkdownExtensions handles what is easier to find in the tree: footnotes, callouts, Notion's asides and MkDocs' attributes.
func (d *draft) readMarkdownExtensions() {
	remove(findAll(d.body, ".footnote-backref")...)
	for _, heading := range findAll(d.body, headings) {
		if last := heading.LastChild; isText(last) {
			last.Data = headingAttributes.ReplaceAllString(last.Data, "")
		}
	}
	for _, node := range findAll(d.body, "a img aside blockquote") {
		switch first := child(node, "p"); {
		case matches(node, ".footnote-ref"):
			node.Data = "span"
			setText(node, "["+textOf(node)+"]")
		case is(node, "blockquote") && hasAttribute(node, "title"):
			node.InsertBefore(element("summary"), node.FirstChild)
			addText(node.FirstChild, attribute(node, "title"))
		case is(node, "aside"):
			node.Data = "blockquote"
		case is(node, "a img") && isText(node.NextSibling):
			for _, size := range sizeAttribute.FindAllStringSubmatch(attributeList.FindString(node.NextSibling.Data), 2) {
				setAttribute(node, size[1], size[2])
			}
			node.NextSibling.Data = attributeList.ReplaceAllString(node.NextSibling.Data, "")
			joinAddress(node)
		case is(node, "blockquote") && first != nil && isText(first.FirstChild):
			if found := callout.FindStringSubmatch(first.FirstChild.Data); found != nil {
				if next := first.FirstChild.NextSibling; found[0] == first.FirstChild.Data && next != nil && !is(next, "br") {
					found[0], found[2] = strings.TrimSuffix(found[0], found[2]), "" // The line goes on, and stays in one piece.
				}
				first.FirstChild.Data = first.FirstChild.Data[len(found[0]):]
				node.InsertBefore(element("summary"), first)
				addText(first.PrevSibling, panelTitle(found[1], found[2]))
			}
		}
	}
}

// joinAddress extends the link of a bare address over an emphasised part, as in https://mail._example.org_.
func joinAddress(link *html.Node) {
	sign := link.NextSibling
	part := sign.NextSibling
	if address := attribute(link, "href"); is(link, "a") && address == textOf(link) && among(sign.Data, ". :") && is(part, "em strong") &&
		!strings.Contains(textOf(part), " ") {
		setAttribute(link, "href", address+sign.Data+textOf(part)+takePort(part.NextSibling))
		setText(link, attribute(link, "href"))
		remove(sign, part)
	}
}

var portAndPath = regexp.MustCompile(`^(:\d+)?(/[\w/-]*)?`)

// takePort removes the port and path with which a text begins, and returns them.
func takePort(node *html.Node) (taken string) {
	if isText(node) {
		taken = portAndPath.FindString(node.Data)
		node.Data = node.Data[len(taken):]
	}
	return taken
}

// checkMarkdown refuses what would take the parser quadratic time: deep nesting, and thousands of delimiters in one paragraph.
func checkMarkdown(text string) error {
	const delimitersMax = 10_000
	if strings.Count(text, "\n") > ElementsMax || len(text) > 2*TextBytesMax && !strings.Contains(text, ";base64,") {
		return invalid(documentTooLarge)
	}
	delimiters, inCode := 0, false
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "```") && !strings.Contains(strings.TrimLeft(line, "`"), "`") {
			inCode = !inCode
		}
		words := strings.TrimLeft(line, " \t>-+*.)0123456789")
		markers := line[:len(line)-len(words)]
		isEmpty := strings.TrimSpace(words) == ""
		if strings.Count(markers, ">")+strings.Count(markers, "\t")+strings.Count(markers, " ")/4 > NestingMax {
			return invalid(tooDeep)
		}
		if isEmpty || inCode || strings.ContainsAny(markers, "-+*.") && strings.Contains(markers, " ") || strings.HasPrefix(words, "|") {
			delimiters = 0
		}
		for _, sign := range "[*_~`<" {
			delimiters += strings.Count(line, string(sign))
		}
		if delimiters > delimitersMax {
			return invalid(documentTooLarge)
		}
	}
	return nil
}

var (
	titleProperty = regexp.MustCompile(`(?im)^title\s*[:=]`)
	beginsUpper   = regexp.MustCompile(`^\p{Lu}`) // A name in lower case identifies a page, and is not its title.
)

// readFrontMatter reads the YAML or simple TOML before a text, and returns the rest. If that cannot be read, it is kept as code.
// Beyond the budget it is an error, because it may say that the page is restricted.
func (d *draft) readFrontMatter(text string) (string, error) {
	const bytesMax = 8 << 10
	found := frontMatter.FindStringSubmatch(text[:min(len(text), bytesMax)])
	if found == nil {
		found = openFrontMatter.FindStringSubmatch(text[:min(len(text), bytesMax)])
	}
	if found == nil {
		text, d.isSitePage = strings.CutPrefix(text, "---\n---\n")
		return text, nil
	}
	d.isSitePage = true
	var properties yaml.MapSlice
	source := []byte(found[1] + tomlKey.ReplaceAllString(found[2], "$1: "))
	if err := budget.UnmarshalYAML(source, &properties, yaml.UseOrderedMap()); fault.Is(err, fault.Invalid) {
		return "", err
	} else if err != nil {
		return "````\n" + found[1] + found[2] + "\n````\n" + text[len(found[0]):], nil
	}
	var others []string
	banner := ""
	for _, property := range properties {
		key, values := strings.Join(scalars(property.Key), ""), scalars(property.Value)
		if key == "name" && !titleProperty.MatchString(found[0]) && beginsUpper.MatchString(strings.Join(values, "")) {
			key = "title"
		}
		switch strings.ToLower(key) {
		case "title":
			d.Title = htmlEntity.ReplaceAllStringFunc(strings.Join(values, ", "), html.UnescapeString)
		case "tags", "labels", "keywords", "categories", "category":
			for label := range strings.SplitSeq(strings.Join(values, ","), ",") {
				if label = strings.TrimPrefix(oneLine(label), "#"); label != "" && !slices.Contains(d.Labels, label) {
					d.Labels = append(d.Labels, label)
				}
			}
		case "permalink", "slug":
			d.permalink = strings.Join(values, "")
		case "hero":
			if banner = bannerOf(property.Value); banner == "" {
				others = append(others, key)
			}
		case "aliases":
			d.aliases = values
		case "private", "restricted", "confidential":
			d.Restricted = d.Restricted || among(strings.Join(values, ""), "true yes")
		default:
			if value := strings.Join(values, ", "); value != "" && readersProperty.MatchString(key) {
				label := []rune(strings.ReplaceAll(key, "_", " "))
				d.properties = append(d.properties, strings.ToUpper(string(label[0]))+string(label[1:])+": "+oneLine(value))
			} else if entries := entriesOf(property); entries != "" {
				d.properties = append(d.properties, entries)
			} else {
				others = append(others, key)
			}
		}
	}
	if others != nil {
		d.warn(propertiesRemoved(strings.Join(others, ", ")))
	}
	return banner + text[len(found[0]):], nil
}

// bannerOf returns the Markdown of the banner that VitePress and Starlight show at the top of a home page.
func bannerOf(hero any) (text string) {
	properties, _ := hero.(yaml.MapSlice)
	values := properties.ToMap()
	for _, part := range [][2]string{{"name", "# "}, {"title", "# "}, {"text"}, {"tagline"}} {
		if words, _ := values[part[0]].(string); words != "" {
			text += part[1] + oneLine(words) + "\n\n"
		}
	}
	actions, _ := values["actions"].([]any)
	for _, action := range actions {
		button, _ := action.(yaml.MapSlice)
		label, _ := button.ToMap()["text"].(string)
		if address, _ := button.ToMap()["link"].(string); label != "" && address != "" {
			text += markdown.Link(oneLine(label), address) + "\n\n"
		}
	}
	return text
}

// readersProperty matches the properties that tell a reader who is responsible for a page and how current it is, unlike those for a site.
var readersProperty = regexp.MustCompile(`(?i)^((doc(ument)?|policy|last|next|effective)[ _-]?)?(authors?|owners?|approv|review|version|` +
	`revision|status|date|updated|modified|created|expir|severity|classification|audience|subtitle|summary|description)[a-z _-]*$`)

// addProperties ends a page's text with the properties from its front matter that readers need.
func (d *draft) addProperties() {
	if d.properties == nil || isBlank(d.body) {
		return
	}
	add(d.body, "hr")
	for _, property := range d.properties {
		if strings.HasSuffix(property, "\n") {
			addText(add(d.body, "pre", "class", "language-yaml"), property)
		} else {
			addText(add(d.body, "p"), property)
		}
	}
}

// entriesOf returns a property as YAML if it lists several entries with fields of their own, as the steps of a procedure have. That is
// content, unless it describes a site's menus or files. Otherwise it returns "".
func entriesOf(property yaml.MapItem) string {
	entries, _ := property.Value.([]any)
	if len(entries) < 2 || scalars(entries) != nil || among(fmt.Sprint(property.Key), "head meta menu nav resources links actions") {
		return ""
	}
	text, _ := yaml.Marshal(yaml.MapSlice{property}) // It has just been read.
	return string(text)
}

// scalars returns a YAML value, or the items of a list, as texts.
func scalars(value any) (texts []string) {
	items, isList := value.([]any)
	if !isList {
		items = []any{value}
	}
	for _, item := range items {
		switch item.(type) {
		case string, bool, int64, uint64, float64:
			texts = append(texts, fmt.Sprint(item))
		}
	}
	return texts
}
