package imports

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/ast"

	"holdfast/backend/exchange/pagematch"
	"holdfast/backend/format/document"
	"holdfast/backend/format/markdown"
)

// storedAnswers returns the title and headings that a document got in the preview, if an existing page was created from this very file and
// still has its words. They are read from that page, because only the importing device has a journal.
func storedAnswers(source *document.Page, kind string, existing []pagematch.Page) (answers map[string]string, isUnchanged bool) {
	path := pagematch.PathOf(pagematch.New(kind, source.Path, "", "").ID)
	if !slices.ContainsFunc(existing, func(other pagematch.Page) bool { return pagematch.PathOf(other.ID) == path }) {
		return nil, false
	}
	plain := newPage(source, 0, &ImportDocuments{Kind: kind})
	for _, stored := range slices.Backward(existing) { // An article's imported version follows its edited one.
		if !pagematch.IsSameFile(stored.ID, plain.version.ID) {
			continue
		}
		answers = map[string]string{}
		if stored.Title != source.Title {
			answers["title:"+source.Path] = stored.Title
		}
		for i, level := range storedLevels(plain.outline, plain.version.Text, stored.Text) {
			if level != plain.outline[i].Level {
				answers[headingSubject(i+1, source.Path)] = strconv.Itoa(level)
			}
		}
		answered := newPage(source, 0, &ImportDocuments{Kind: kind, PageAnswers: answers})
		// A runbook's text ends with links to its files.
		words, storedWords := wordsOf(answered.version.Text), wordsOf(stored.Text)
		return answers, words == storedWords || kind == ImportRunbook && strings.HasPrefix(storedWords, words) && len(source.Files) > 0
	}
	return nil, false
}

// storedLevels returns the level that each line of a text's outline has in another text with the same lines. Lines may have equal words, so
// each is identified by how many such lines follow it; renaming a page can remove the first.
func storedLevels(outline []ImportOutlineLine, original, stored string) (levels []int) {
	before, after := levelsByWords(original), levelsByWords(stored)
	for _, line := range outline {
		words, level := lettersOf(line.Text), line.Level
		if at := slices.Index(before[words], line.Level); at >= 0 {
			if left := len(before[words]) - at; left <= len(after[words]) {
				level = after[words][len(after[words])-left]
			}
			before[words] = before[words][at+1:]
		}
		levels = append(levels, level)
	}
	return levels
}

// levelsByWords returns the heading levels of a text's lines outside code, with 0 for other text.
func levelsByWords(source string) map[string][]int {
	levels := map[string][]int{}
	root := markdown.CommonMark.Parse([]byte(source))
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // The visitor never fails.
		level := 0
		if heading, isHeading := node.(*ast.Heading); isHeading {
			level = heading.Level
		} else if node.Kind() != ast.KindParagraph && node.Kind() != ast.KindTextBlock {
			return ast.WalkContinue, nil
		}
		for at := 0; entering && at < node.Lines().Len(); at++ {
			line := node.Lines().At(at)
			words := lettersOf(markdown.Words(source[line.Start:line.Stop]))
			levels[words] = append(levels[words], level)
		}
		return ast.WalkSkipChildren, nil
	})
	return levels
}

// lettersOf leaves out numbers too, because a list item's number is part of its text only as a heading.
func lettersOf(line string) string {
	return strings.Join(strings.FieldsFunc(line, func(r rune) bool { return !unicode.IsLetter(r) }), "")
}

// wordsOf ignores formats and links, which become text where a page was left out.
func wordsOf(source string) string {
	return strings.Join(strings.Fields(markdown.PlainText(source)), "")
}
