package finding

import "strings"

// Nearest returns the word that typed is most likely a misspelling of, or "" if none is close.
func Nearest(typed string, words []string) string {
	best, least := "", len(typed)/3+1
	for _, word := range words {
		if distance := editDistance(strings.ToLower(typed), strings.ToLower(word)); distance <= least && (best == "" || distance < least) {
			best, least = word, distance
		}
	}
	return best
}

// editDistance returns the Levenshtein distance between two words.
func editDistance(a, b string) int {
	from, to := []rune(a), []rune(b)
	row := make([]int, len(to)+1)
	for j := range row {
		row[j] = j
	}
	for i, letter := range from {
		diagonal := row[0]
		row[0] = i + 1
		for j, other := range to {
			substitution := diagonal
			if letter != other {
				substitution++
			}
			diagonal = row[j+1]
			row[j+1] = min(substitution, row[j]+1, diagonal+1)
		}
	}
	return row[len(to)]
}
