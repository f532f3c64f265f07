package markdown

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// GitHubFlavour adds tables with line breaks in their cells, strikethrough, tasks and links for bare addresses to goldmark.
func GitHubFlavour() goldmark.Option {
	addresses := addressParser{extension.NewLinkifyParser()}
	return goldmark.WithExtensions(extension.Table, cellBreakParser{}, extension.Strikethrough, extension.TaskList, addresses)
}

const (
	hostLabel = `[\pL\d][\pL\pM\d-]*(?:_[\pL\pM\d-]+)*`
	hostName  = hostLabel + `(?:\.` + hostLabel + `)*`
	// pathPart is a character, possibly escaped, that does not set an address off from the text around it.
	pathPart = `\\[_~*()\[\]:|]|[^\pC\pZ<>\\"\x60` + addressEnds + `]`
	// addressEnds is the punctuation outside ASCII that ends an address, even without a space after it.
	addressEnds = `“”„«»。、，；！？（）「」`
)

var (
	bareAddress = regexp.MustCompile(`^(?:(?:https?|ftp)://(?:[\w.%+:-]+@)?(?:` + hostName + `|\[[[:xdigit:]:.]+\])|www\.` +
		hostLabel + `\.` + hostName + `)(?::\d+)?(?:[/?#](?:` + pathPart + `)*)?`)
	followingMarkup = regexp.MustCompile(`[^\\](\*|~~|&(?:#\d+|nbsp|lt|gt|quot);|!?\[[^\[\]]*\]\()`)
	// accentedEmail matches an email address that goldmark would link only up to the accent.
	accentedEmail = regexp.MustCompile(`^[\w.+-]{1,64}@[\w.-]*[\x{c0}-\x{52f}]`)
)

// addressParser links bare web addresses whole. The embedded parser, which stops at an escape or a letter outside ASCII and needs a
// top-level domain, is left with the email addresses.
type addressParser struct{ parser.InlineParser }

func (p addressParser) Extend(m goldmark.Markdown) {
	const afterAllMarkup = 999
	m.Parser().AddOptions(parser.WithInlineParsers(util.Prioritized(p, afterAllMarkup)))
}

func (p addressParser) Parse(parent ast.Node, block text.Reader, context parser.Context) ast.Node {
	line, segment := block.PeekLine()
	start := bytes.Count(p.Trigger(), line[:1])
	word := line[start:]
	if context.IsInLinkLabel() || mayBeEmail(word) && accentedEmail.Match(word) {
		return nil
	}
	address := leadingAddress(word, context.(*meter))
	if len(address) == 0 {
		return p.InlineParser.Parse(parent, block, context)
	}
	if start > 0 {
		ast.MergeOrAppendTextSegment(parent, segment.WithStop(segment.Start+start))
	}
	block.Advance(start + len(address))
	return addressLink(address, ast.NewTextSegment(text.NewSegment(segment.Start+start, segment.Start+start+len(address))))
}

// mayBeEmail spares most words a regular expression.
func mayBeEmail(line []byte) bool {
	const localBytesMax = 64
	return bytes.IndexByte(line[:min(len(line), localBytesMax+1)], '@') > 0
}

// addressLink returns the node for an address. An automatic link would show the backslashes of escapes.
func addressLink(address []byte, label *ast.Text) ast.Node {
	automatic, link := ast.NewAutoLink(ast.AutoLinkURL, label), ast.NewLink()
	if bytes.HasPrefix(address, []byte("www.")) {
		automatic.Protocol, link.Destination = []byte("http"), []byte("http://")
	}
	if !bytes.ContainsRune(address, '\\') {
		return automatic
	}
	link.Destination = append(link.Destination, util.UnescapePunctuations(address)...)
	link.AppendChild(link, label)
	return link
}

// leadingAddress returns the web address with which a line begins, if any, without the punctuation and markup after it.
func leadingAddress(line []byte, m *meter) []byte {
	if start := string(line[:min(len(line), 4)]); start != "http" && start != "ftp:" && start != "www." {
		return nil
	}
	address := bareAddress.Find(line)
	m.work(len(address) * stepsPerMatch) // What follows the markup is matched again.
	if at := followingMarkup.FindSubmatchIndex(address); at != nil {
		address = address[:at[2]]
	}
	unopened := map[byte]int{}
	for _, pair := range []string{"()", "[]", "{}"} {
		unopened[pair[1]] = bytes.Count(address, []byte(pair[1:])) - bytes.Count(address, []byte(pair[:1]))
	}
	for len(address) > 0 && !bytes.HasSuffix(address, []byte(`\_`)) && !bytes.HasSuffix(address, []byte(`\~`)) {
		last := address[len(address)-1]
		if unopened[last] <= 0 && strings.IndexByte(`?!.,:;*_~\`, last) < 0 {
			break
		}
		unopened[last]--
		address = address[:len(address)-1]
	}
	return address
}
