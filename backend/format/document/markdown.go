package document

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark-emoji/definition"
	syntax "github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	rendered "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
	"golang.org/x/net/html"

	"holdfast/backend/format/markdown"
)

const markdownExtensions = ".md .markdown .mdown .mkd .mdx"

// sizedPicture matches a picture with the size that Azure DevOps adds to its address. Markdown would not show it.
var sizedPicture = regexp.MustCompile(`(!\[[^\]\n]*\]\(\S+) =\d*x\d*\)`)

// readMarkdown reads GitHub's Markdown and wiki links by way of HTML, because records have no HTML, footnotes or soft line breaks.
// The directives of other tools stay as text.
func (d *draft) readMarkdown(f *folder, text string) error {
	if err := checkMarkdown(text); err != nil {
		return err
	}
	text, err := d.readFrontMatter(text)
	if err != nil {
		return err
	}
	var page strings.Builder
	dialect := d.dialect(newRawHTML(text), f.hardWraps || d.isFromNotion())
	if err := dialect.Convert([]byte(sizedPicture.ReplaceAllString(text, "$1)")), &page); err != nil {
		return err
	}
	if d.body, err = parseHTML("<body>" + page.String()); err != nil {
		return err
	}
	for _, script := range findAll(d.body, "script") {
		if !isBlank(script) && !isScripted(script) {
			d.warn(scriptsRemoved)
		}
	}
	readFootnotes(d.body)
	readAlerts(d.body)
	readEmoji(d.body)
	d.expect(d.body, unseenInHTML, "")
	d.reportSyntax(d.body)
	d.addProperties()
	return nil
}

func (d *draft) dialect(tags rawHTML, hardWraps bool) markdown.Dialect {
	rendering := []renderer.Option{rendered.WithUnsafe(), renderer.WithNodeRenderers(util.Prioritized(tags, 0))}
	if hardWraps {
		rendering = append(rendering, rendered.WithHardWraps())
	}
	return markdown.NewDialect(markdown.AsTyped(), markdown.GitHubFlavour(),
		goldmark.WithExtensions(syntax.Footnote, syntax.DefinitionList), goldmark.WithRendererOptions(rendering...),
		goldmark.WithParserOptions(
			parser.WithHeadingAttribute(),
			parser.WithBlockParsers(util.Prioritized(htmlBlockParser{parser.NewHTMLBlockParser(), tags}, 900)),
			parser.WithInlineParsers(util.Prioritized(wikiLinkParser{d}, 50), util.Prioritized(parser.NewRawHTMLParser(), 400)),
			parser.WithASTTransformers(util.Prioritized(droppedText{d}, 0)),
		))
}

// readFootnotes replaces the links between footnotes and their places with numbers.
func readFootnotes(body *html.Node) {
	remove(findAll(body, ".footnote-backref")...)
	for _, link := range findAll(body, ".footnote-ref") {
		link.Data = "span"
		setText(link, "["+textOf(link)+"]")
	}
}

var alert = regexp.MustCompile(`^\[!(\w+)\](\n|$)`)

// readAlerts gives a title to the quotes that begin with a line such as [!NOTE].
func readAlerts(body *html.Node) {
	for _, quote := range findAll(body, "blockquote") {
		if first := child(quote, "p"); first != nil && isText(first.FirstChild) {
			if found := alert.FindStringSubmatch(first.FirstChild.Data); found != nil {
				first.FirstChild.Data = first.FirstChild.Data[len(found[0]):]
				quote.InsertBefore(element("summary"), first)
				addText(first.PrevSibling, panelTitle(found[1], ""))
			}
		}
	}
}

var emojiCode = regexp.MustCompile(`\B:([a-z][a-z\d_-]*|[-+]1):\B`)

// readEmoji converts codes such as :warning:. The library's own parser would also convert the middle of root:x:0.
func readEmoji(body *html.Node) {
	for node := range body.Descendants() {
		if isText(node) && strings.Contains(node.Data, ":") && !isWithin(node, "pre code") &&
			!strings.Contains(attribute(node.Parent, "href"), node.Data) {
			node.Data = emojiCode.ReplaceAllStringFunc(node.Data, func(code string) string {
				if known, isKnown := definition.Github().Get(strings.Trim(code, ":")); isKnown && known.IsUnicode() {
					return strings.TrimSuffix(string(known.Unicode), "\ufe0f")
				}
				return code
			})
		}
	}
}

// leftoverSyntax matches the signs of a code block, link or table, of a box or tab, of a template's tag, of an include, of a comment in
// Obsidian, of an undefined footnote or link, of attributes, of a role before code, and of a component.
var leftoverSyntax = regexp.MustCompile("(?m)^.*(```|\\]\\(|\\| *:?---|\\+[-=]{3}).*|^(:::|!!! |\\?\\?\\?\\+? |=== \"|/// ).*" +
	`|(\{\{|\{%|\{!|--8<--|\[!\w).*|(^| )%%( .*|.+%%|$)|\[\^\w+\]|\B\[[^\[\]\n]+\]\[[^\[\]\n]*\]` +
	`|\{:? *([.#]\pL|[\w-]+=)[^}\n]*\}|\{[a-z]+\}$|^<[A-Z][a-z]\w*( [^>\n]*=.*|>?$)`)

// reportSyntax quotes markup that has remained text, because the author's tool may have understood it.
func (d *draft) reportSyntax(parent *html.Node) {
	for node := range parent.ChildNodes() {
		if isText(node) && strings.ContainsAny(node.Data, "`[]|+:!?=/{<%") {
			if kept := leftoverSyntax.FindString(node.Data); kept != "" {
				d.warn(syntaxKept(fmt.Sprintf("%.80s", oneLine(kept))))
			}
		} else if !is(node, "pre code "+unseenInHTML) {
			d.reportSyntax(node)
		}
	}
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
