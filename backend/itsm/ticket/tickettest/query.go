package tickettest

import (
	"math/rand/v2"
	"strings"
	"unicode"
)

// Query is what somebody searches for: all words are to be found.
type Query struct {
	Kind   string // rare, title, text or common
	Words  []string
	Ticket int // one that has all the words
}

// queryKinds take turns.
var queryKinds = []string{"rare", "title", "text", "common"}

// Queries gives n queries about the first count tickets (a hundred or more): a host or code that few tickets have, two words of a title, three of a
// description, and one that many have.
func Queries(count, n int) []Query {
	draw := rand.New(rand.NewPCG(seed, uint64(count)))
	queries := make([]Query, 0, n)
	for i := range n {
		q := Query{Kind: queryKinds[i%len(queryKinds)], Ticket: draw.IntN(count)}
		t := Make(q.Ticket)
		for q.Kind == "rare" && len(digits(t.Description)) == 0 {
			q.Ticket = (q.Ticket + 1) % count
			t = Make(q.Ticket)
		}
		switch q.Kind {
		case "rare":
			q.Words = draws(draw, digits(t.Description), 1)
		case "title":
			q.Words = draws(draw, long(t.Title), 2)
		case "text":
			q.Words = draws(draw, long(t.Description), 3)
		case "common":
			q.Words = draws(draw, long(t.Title), 1)
		}
		queries = append(queries, q)
	}
	return queries
}

// letters from which on a word says something.
const telling = 4

func long(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
}

// digits gives the hosts and codes of a text.
func digits(text string) []string {
	var found []string
	for word := range strings.FieldsSeq(text) {
		if strings.HasPrefix(word, "0x") || strings.Contains(word, "-0") || strings.Contains(word, "-1") {
			found = append(found, strings.TrimRight(word, ".,"))
		}
	}
	return found
}

// draws gives at most n different words that say something.
func draws(draw *rand.Rand, words []string, n int) []string {
	var chosen []string
	seen := map[string]bool{}
	for _, at := range draw.Perm(len(words)) {
		word := strings.ToLower(words[at])
		if len(chosen) == n {
			break
		}
		if len(word) >= telling && !seen[word] {
			seen[word] = true
			chosen = append(chosen, word)
		}
	}
	return chosen
}
