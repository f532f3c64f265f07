package document

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/format/budget"
)

// Beyond these limits, an include stays as text. A page also includes no more than TextBytesMax.
const (
	includeNestingMax = 5
	includedBytesMax  = 32 << 20 // in one call of Read
	includeBytesMin   = 1 << 10  // what an include counts for at least, which bounds their number
)

var (
	// includeTag matches a code span, which stays as it is, or an include of MkDocs, Liquid, Hugo, mdBook or Microsoft Learn.
	includeTag = regexp.MustCompile("``.*?``|`[^`]*`" + `|\{%-?\s*include(?:-markdown|_relative)?\s(.*?)-?%\}|` +
		`\{\{[<%]\s*(?:include|readfile)\s(.*?)[>%]\}\}|\{\{\s*#include\s(.*?)\}\}|\{!(.+?)!\}|;?-+8<-+ +("[^"]*"|'[^']*')|` +
		`\[!(?i:include) *\[[^\]]*\]\(([^)]*)\) *\]`)
	snippetBlock   = regexp.MustCompile(`(?m)^ *-+8<-+ *\n(?:.*\n){1,50}? *-+8<-+ *$`)
	snippetMarker  = regexp.MustCompile(`-8<-+ *\[ *(start|end) *: *([\w-]+) *\]|ANCHOR(_END)?: *([\w-]+)`)
	lineRange      = regexp.MustCompile(`^(\d*)(?::(\d*))?$`)
	unfinishedTag  = regexp.MustCompile("(\\{%|\\{\\{[<%])[^}`]*$")
	finishedTag    = regexp.MustCompile(`%\}|>\}\}`)
	includeAddress = regexp.MustCompile("``.*?``|`[^`]*`" + `|(\]\(<?|\b(?:src|href)=["']|^ *\[[^\]^]+\]: +)([^\s)"'<>#?/:][^\s)"'<>#?:]*)`)
	markedHeading  = regexp.MustCompile(`^#{1,6} `)
)

// includer replaces the includes in one page with files of the same folder.
type includer struct {
	*draft
	folder *folder
	total  *int     // the bytes that all pages have included
	size   int      // those of this page
	chain  []string // the page and the files that are being included, the innermost last

	seen               map[string]bool // the files that have been read
	files              []string        // those that have been included
	distinct, repeated int             // the bytes of the page and those files, and of their further uses
	err                error           // why the page is refused
}

// readWithIncludes reads a Markdown page. The files that it includes count as used only if that succeeds, or their own failures would
// not be reported.
func (r *reader) readWithIncludes(f *folder, d *draft, text string) error {
	in := &includer{draft: d, folder: f, total: &r.included, size: len(text), chain: []string{d.Path}}
	if in.seen, in.distinct = map[string]bool{}, len(text); len(text) <= TextBytesMax {
		text = in.expand(text, 0)
	}
	if in.err != nil {
		return in.err
	}
	if err := d.readMarkdown(f, text); err != nil {
		return err
	}
	for _, name := range in.files {
		f.used[name], f.included[name] = true, true
	}
	return nil
}

// expand returns the text of the innermost file with its includes, and with its headings lowered by a number of levels. A tag that spans
// lines is put on one, where expandTemplates converts or reports it.
func (in *includer) expand(text string, levels int) string {
	if strings.Contains(text, "-8<-") {
		text = snippetBlock.ReplaceAllStringFunc(text, singleSnippets)
	}
	var out strings.Builder
	lines, fence, isRaw := strings.SplitAfter(text, "\n"), "", false
	for at := 0; at < len(lines); at++ {
		line := lines[at]
		if found := codeFence.FindStringSubmatch(line); found != nil && fence == "" {
			fence = found[1]
		} else if found != nil && strings.HasPrefix(found[1], fence) && strings.TrimSpace(found[2]) == "" {
			fence = ""
		}
		raw := rawTag.FindAllStringSubmatch(line, -1)
		if raw != nil {
			isRaw = raw[len(raw)-1][1] == ""
		}
		if isRaw || raw != nil {
			out.WriteString(line)
			continue
		}
		if fence == "" {
			joined, further := joinTag(lines[at:])
			line, at = in.rebase(joined), at+further
			if mark := markedHeading.FindString(line); mark != "" {
				line = strings.Repeat("#", min(levels, 7-len(mark))) + line
			}
		}
		if !strings.Contains(line, "-8<-") || !snippetMarker.MatchString(line) {
			out.WriteString(in.line(line, fence != "", levels))
		}
	}
	return out.String()
}

// singleSnippets rewrites a list of files between two scissors as one include for each.
func singleSnippets(block string) string {
	lines := strings.Split(block, "\n")
	var includes []string
	for _, line := range lines[1 : len(lines)-1] {
		if name := strings.TrimSpace(line); name == "" {
			includes = append(includes, "")
		} else if name[0] != ';' {
			includes = append(includes, line[:indentOf(line)]+`--8<-- "`+name+`"`)
		}
	}
	return strings.Join(includes, "\n")
}

// joinTag returns the first line together with the further ones over which a tag continues, and the number of those.
func joinTag(lines []string) (line string, further int) {
	const linesMax = 30
	if strings.Contains(lines[0], "{") && unfinishedTag.MatchString(lines[0]) {
		line = strings.TrimRight(lines[0], " \n")
		for at, next := range lines[1:min(len(lines), linesMax)] {
			if line += " " + strings.TrimSpace(next); finishedTag.MatchString(next) {
				return line + "\n", at + 1
			} else if strings.Contains(next, "`") {
				break
			}
		}
	}
	return lines[0], 0
}

func (in *includer) line(line string, inCode bool, levels int) string {
	if !strings.ContainsAny(line, "{!<") {
		return line
	}
	// The included lines stay within the list item, quote or admonition of the include.
	markers := line[:len(line)-len(strings.TrimLeft(line, " \t>-+*.)0123456789"))]
	markers = markers[:strings.LastIndexAny(markers, " \t>")+1]
	indent := strings.Map(func(char rune) rune {
		if char == '>' || char == '\t' {
			return char
		}
		return ' '
	}, markers)
	return includeTag.ReplaceAllStringFunc(line, func(tag string) string {
		if tag[0] == '`' || tag[0] == ';' || inCode && tag[0] == '[' {
			return tag
		}
		arguments := tagArguments(strings.Join(includeTag.FindStringSubmatch(tag)[1:], ""))
		if text, found := in.include(arguments, indent, inCode, levels); found {
			return text
		}
		if !inCode && (tag[0] == '[' || tag[1] == '!') { // expandTemplates reports the other kinds.
			in.warn(templateKept(fmt.Sprintf("%.100s", tag)))
		}
		return tag
	})
}

// include returns the text for an include. It fails if the file is missing, is not text, includes itself or exceeds a limit, or if an
// argument would change the text in an unknown way.
func (in *includer) include(arguments map[string]string, indent string, inCode bool, levels int) (text string, found bool) {
	for key := range arguments {
		if number(key, -1) < 0 && !among(key, "file start end heading-offset comments dedent preserve-includer-indent trailing-newlines "+
			"rewrite-relative-urls encoding") {
			return "", false
		}
	}
	name, part, _ := strings.Cut(cmp.Or(arguments["0"], arguments["file"]), ":")
	file := in.find(name)
	if in.err != nil || file.Path == "" || len(in.chain) > includeNestingMax || slices.Contains(in.chain, file.Path) ||
		isBinary(file.Content) || !inCode && extension(file.Path) == ".svg" || !in.spend(max(len(file.Content), includeBytesMin)) {
		return "", false
	}
	source := newDraft(file.Path)
	if text = in.decode(file.Content, ""); among(extension(file.Path), markdownExtensions+" .html") {
		if body, err := source.readFrontMatter(text); err != nil {
			in.err = err
			return "", false
		} else if !inCode {
			text = body
		}
	}
	if text, found = excerpt(text, part, arguments["start"], arguments["end"]); !found {
		return "", false
	}
	if in.seen[file.Path] {
		in.repeated += len(text)
	} else {
		in.seen[file.Path], in.distinct = true, in.distinct+len(file.Content)
	}
	if in.err = budget.Repeated(in.distinct).Spend(in.repeated); in.err != nil {
		return "", false
	}
	if !inCode {
		in.chain = append(in.chain, file.Path)
		text = in.expand(text, min(levels+max(number(arguments["heading-offset"], 0), 0), 5))
		in.chain = in.chain[:len(in.chain)-1]
	}
	if !in.spend(strings.Count(text, "\n") * len(indent)) {
		return "", false
	}
	if strings.HasPrefix(name, "../") && fold(file.Path) != fold(path.Join(path.Dir(in.chain[len(in.chain)-1]), unescape(name))) {
		in.warn(targetGuessed(name, file.Path))
	}
	in.files, in.Restricted = append(in.files, file.Path), in.Restricted || source.Restricted
	return strings.ReplaceAll(strings.Trim(text, "\n"), "\n", "\n"+indent), true
}

// spend counts bytes towards the limits, unless they would exceed one.
func (in *includer) spend(bytes int) bool {
	if in.size+bytes > TextBytesMax || *in.total+bytes > includedBytesMax {
		return false
	}
	in.size, *in.total = in.size+bytes, *in.total+bytes
	return true
}

// find looks for a file beside the including one. Unless its name begins with a dot, it can also start at the site's root, which can be
// any folder above. A name that leads upwards may stop short of its file, because archives often lack symbolic links.
func (in *includer) find(name string) File {
	name = strings.TrimPrefix(strings.ReplaceAll(unescape(name), `\`, "/"), "~")
	candidates := []string{name, within("_includes", name), strings.TrimPrefix(name, "docs/")}
	if strings.HasPrefix(name, ".") {
		candidates = candidates[:1]
	}
	for base := path.Dir(in.chain[len(in.chain)-1]); name != ""; base = path.Dir(base) {
		for _, candidate := range candidates {
			known := in.folder.targets[fold(path.Join(base, candidate))].Path // The target of a page has no content.
			if at, found := slices.BinarySearchFunc(in.folder.files, known, func(file File, name string) int {
				return strings.Compare(file.Path, name)
			}); found && fold(known) == fold(path.Join(base, candidate)) {
				return in.folder.files[at]
			}
		}
		if base == "." || name[0] == '.' && !strings.HasPrefix(name, "../") {
			break
		}
	}
	return File{}
}

// excerpt returns a part of a text, which is a range of lines or a marked section, and of that what lies between two delimiters.
func excerpt(text, part, start, end string) (_ string, found bool) {
	if part != "" {
		lines := strings.SplitAfter(text, "\n")
		first, last := -1, len(lines)
		if numbers := lineRange.FindStringSubmatch(part); numbers != nil {
			first, last = max(number(numbers[1], 1), 1)-1, min(number(numbers[2], last), last)
		}
		for at, line := range lines {
			if mark := snippetMarker.FindStringSubmatch(line); mark == nil || mark[2]+mark[4] != part {
				continue
			} else if mark[1] == "end" || mark[3] != "" {
				last = at
			} else {
				first = at + 1
			}
		}
		if first < 0 || first >= last {
			return "", false
		}
		text = strings.Join(lines[first:last], "")
	}
	if _, text, found = strings.Cut(text, start); end != "" {
		text, _, _ = strings.Cut(text, end)
	}
	return text, found
}

// rebase rewrites the addresses in a line that lead somewhere from the included file, so that they lead there from the page.
func (in *includer) rebase(line string) string {
	from := path.Dir(in.chain[len(in.chain)-1])
	if from == path.Dir(in.Path) {
		return line
	}
	way := strings.Repeat("../", strings.Count(in.Path, "/")) + (&url.URL{Path: from}).EscapedPath()
	return includeAddress.ReplaceAllStringFunc(line, func(link string) string {
		parts := includeAddress.FindStringSubmatch(link)
		if parts[2] == "" || in.folder.at(path.Join(from, unescape(parts[2]))).Path == "" || !in.spend(len(way)) {
			return link
		}
		return parts[1] + path.Join(way, parts[2])
	})
}
