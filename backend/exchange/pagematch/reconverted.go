package pagematch

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Releases convert the same file differently, so its title, its formats and its id can change while its words stay.

// markup matches pictures, the addresses of links, the languages of code blocks, and the signs that can stand within a word.
var markup = regexp.MustCompile(`!\[(?:\\.|[^\]\\])*\]\([^)]*\)|\]\([^)]*\)|&#?\w+;|<br>|` + "```" + `\w*|[*~\\` + "`]")

func wordsIn(text string) []string {
	return strings.FieldsFunc(strings.ToLower(markup.ReplaceAllString(text, "")), func(char rune) bool {
		return !unicode.IsLetter(char) && !unicode.IsDigit(char)
	})
}

// isReconverted reports whether an imported page has the path of a stored one, and one of them only adds to the words of the other.
// Documents from one template do not pass, because each has words that the other lacks.
func isReconverted(imported, stored Page) bool {
	if PathOf(imported.ID) != PathOf(stored.ID) || imported.hasCommonName && imported.Title != stored.Title {
		return false
	}
	ours, theirs := wordsIn(imported.Text), wordsIn(stored.Text)
	return (isSubsequence(ours, theirs) || isSubsequence(theirs, ours)) && hasSimilarWords(ours, theirs)
}

// ShowsTitleOf reports whether an imported page resembles a stored one, and has its title as an ordinary line near the start.
// Earlier releases took a large or bold line there for the title, or one such as "Title: Backup plan".
func ShowsTitleOf(imported, stored Page) bool {
	const linesMax = 40
	title, lines := wordsIn(stored.Title), strings.SplitN(imported.Text, "\n", linesMax+1)
	isTitle := func(line string) bool {
		_, value, _ := strings.Cut(line, ":")
		return !strings.HasPrefix(line, "#") && (slices.Equal(wordsIn(line), title) || slices.Equal(wordsIn(value), title))
	}
	return len(title) > 0 && slices.ContainsFunc(lines[:min(len(lines), linesMax)], isTitle) &&
		hasSimilarWords(wordsIn(imported.Text), append(title, wordsIn(stored.Text)...))
}

func hasSimilarWords(a, b []string) bool {
	return isSimilar(strings.Join(a, " "), strings.Join(b, " "))
}

func isSubsequence(part, whole []string) bool {
	for _, word := range whole {
		if len(part) > 0 && part[0] == word {
			part = part[1:]
		}
	}
	return len(part) == 0
}
