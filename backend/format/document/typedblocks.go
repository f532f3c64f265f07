package document

import (
	"regexp"
	"strings"

	"golang.org/x/net/html"
)

var (
	// openingBrace matches the first line of JSON, or of a block in a script or a configuration file.
	openingBrace = regexp.MustCompile(`^(\[$|[\[{ ]*\{ ?["“]|["“][^"”]+["”] ?: ?[\[{])|\{$`)
	openingTag   = regexp.MustCompile(`^(?:<[?!][^>]*>\s*)*(?:<([A-Za-z][\w:.-]*)(?:\s[^>]*)?>|$)`)
	// statementStart matches SQL. In lower case, only the phrases count that begin no instruction.
	statementStart = regexp.MustCompile(`^((SELECT|INSERT|UPDATE|DELETE|CREATE|ALTER|DROP|GRANT|REVOKE|FLUSH|SHOW|USE|TRUNCATE)( |$)|` +
		`(?i:select (\*|\S+ from )|insert into |delete from |grant all |flush privileges)|(create|alter|drop) (table|database|user|index|view) )`)
)

// typedBlockLength returns how many of the nodes belong to the JSON, XML or SQL that the first one opens, or 0 if nothing closes it
// before the prose continues.
func typedBlockLength(nodes []*html.Node) int {
	const nodesMax = 300
	var isClosed func(text string) bool
	isStatement := false
	for at, node := range nodes[:min(len(nodes), nodesMax)] {
		if !is(node, "p pre") || hasAttribute(node, itemLabel) || find(node, "img s") != nil {
			break
		}
		text := strings.TrimSpace(printable(textOf(node)))
		if at == 0 {
			isClosed, isStatement = closerOf(text), statementStart.MatchString(text)
		}
		if isClosed == nil || is(node, "p") && isProseAmidCode(text) {
			break
		}
		if at > 0 && isStatement && (stepWords.MatchString(text) || lookOf(nodes[0], 0, format{}).bold && !lookOf(node, 0, format{}).bold) {
			break // The first line was a heading in capitals.
		}
		if isClosed(text) {
			return at + 1
		}
	}
	return 0
}

func isProseAmidCode(text string) bool {
	bare := codeRemark.ReplaceAllString(quotedText.ReplaceAllString(text, "''"), "")
	return !strings.HasPrefix(text, "<") && (sentence.MatchString(bare) || isEastAsianProse(bare) ||
		stepWords.MatchString(bare) && strings.HasSuffix(bare, ":"))
}

// closerOf returns a function that is given the paragraphs of a block in turn and reports its last, or nil if a text opens no block.
func closerOf(opening string) func(text string) bool {
	first, _, _ := strings.Cut(opening, "\n")
	first, depth := strings.TrimSpace(first), 0
	switch {
	case statementStart.MatchString(first):
		return func(text string) bool { return strings.HasSuffix(text, ";") }
	case openingBrace.MatchString(first):
		return func(text string) bool {
			depth += strings.Count(text, "{") + strings.Count(text, "[") - strings.Count(text, "}") - strings.Count(text, "]")
			return depth <= 0
		}
	case first != "" && openingTag.MatchString(first):
		root := ""
		return func(text string) bool {
			if found := openingTag.FindStringSubmatch(text); root == "" && found != nil {
				root = found[1]
			}
			depth += strings.Count(text, "<"+root+">") + strings.Count(text, "<"+root+" ") - strings.Count(text, "</"+root+">")
			return depth <= 0 && strings.HasSuffix(text, "</"+root+">")
		}
	}
	return nil
}
