package markup

import (
	"regexp"
	"strings"
)

// wikiRule replaces one form of Jira's markup.
type wikiRule struct {
	pattern     *regexp.Regexp
	replacement string
}

var wikiRules = []wikiRule{
	{regexp.MustCompile(`!(https?://[^!\s|]+|[^!\s|][^!|\n]*\.\w{2,5})(\|[^!\n]*)?!`), "($1)"},
	{regexp.MustCompile(`\[([^\]|\n]+)\|(https?://[^\]|\s]+|mailto:[^\]|\s]+)[^\]]*\]`), "[$1]($2)"},
	{regexp.MustCompile(`\[(https?://[^\]\s|]+)\]`), "<$1>"},
	{regexp.MustCompile(`\[~(?:accountid:)?([^\]]+)\](\pL)`), "@$1 $2"},
	{regexp.MustCompile(`\[~(?:accountid:)?([^\]]+)\]`), "@$1"},
	{regexp.MustCompile(`\{\{([^}\n]+)\}\}`), "`$1`"},
	{regexp.MustCompile(`\{panel:(?:[^}]*\|)?title=([^|}]+)[^}]*\}`), "$1: "},
	{regexp.MustCompile(`\{color(?::[^}]*)?\}|\{panel(?::[^}]*)?\}`), ""},
	{regexp.MustCompile(`(^|[\s(])\*([^\s*][^*\n]*)\*`), "$1**$2**"},
	{regexp.MustCompile(`(^|[\s(])-([^\s-][^-\n]*[^\s-])-($|[\s).,])`), "$1~~$2~~$3"},
}

var (
	wikiHeading     = regexp.MustCompile(`^h([1-6])\. `)
	wikiBullets     = regexp.MustCompile(`^([*#-]+) +`)
	wikiAddressLink = regexp.MustCompile(`\[(https?://[^\]|\s]+)\|(https?://[^\]|\s]+)[^\]]*\]`)
	wikiFence       = regexp.MustCompile(`\{(code|noformat)(:[^}]*)?\}`)
)

// FromWiki converts Jira's wiki markup to Markdown.
func FromWiki(text string) string {
	var out []string
	fenced := false
	for _, line := range strings.Split(text, "\n") {
		if parts := wikiFence.Split(line, -1); len(parts) > 1 {
			for i, part := range parts {
				if i > 0 {
					fenced, out = !fenced, append(out, "```")
				}
				if part = strings.TrimSpace(part); !fenced {
					part = convertWikiLine(part)
				}
				if part != "" {
					out = append(out, part)
				}
			}
			continue
		}
		if !fenced {
			line = convertWikiLine(line)
		}
		out = append(out, line)
	}
	return tidy(strings.Join(out, "\n"))
}

// convertWikiLine converts the list marker, heading and inline markup of one line outside a code block to Markdown.
func convertWikiLine(line string) string {
	mark := ""
	if m := wikiBullets.FindStringSubmatch(line); m != nil {
		line = line[len(m[0]):]
		sign := "- "
		if strings.HasSuffix(m[1], "#") {
			sign = "1. "
		}
		mark = strings.Repeat("   ", len(m[1])-1) + sign
	}
	line = wikiAddressLink.ReplaceAllStringFunc(line, func(link string) string {
		m := wikiAddressLink.FindStringSubmatch(link)
		if label, target := m[1], m[2]; strings.TrimSuffix(label, "/") != strings.TrimSuffix(target, "/") {
			return "<" + label + "> (<" + target + ">)"
		}
		return "<" + m[2] + ">"
	})
	for _, rule := range wikiRules {
		line = rule.pattern.ReplaceAllString(line, rule.replacement)
	}
	if m := wikiHeading.FindStringSubmatch(line); m != nil {
		return strings.Repeat("#", int(m[1][0]-'0')) + " " + line[len(m[0]):]
	}
	return mark + line
}

// HasWikiCode reports whether a text quotes code in Jira's markup. HTML tags in such a text are part of what it says.
func HasWikiCode(text string) bool {
	return strings.Contains(text, "{{") || wikiFence.MatchString(text)
}
