package search

import (
	"regexp"
	"strings"

	"holdfast/backend/engine/record"
)

// Request asks for the best hits of a text.
type Request struct {
	Text  string
	Kinds []string // any when empty
	Limit int
	// Exact leaves out what differs by a slip of the keys.
	Exact bool
}

// Hit is one record found, best first.
type Hit struct {
	ID    record.ID
	Score float64
}

// demand is what a person typed between two spaces, or between quotes: one word, or several that stand in a row.
type demand struct {
	words []spellings
	// name is all of it as one, where it may be a number or an address; "" otherwise.
	name string
	// joined is a name with hyphens as others write it, in one word.
	joined string
	// named says that the index has such a name: it is looked for as one word.
	named bool
	// open says that the last word may go on.
	open bool
}

// spellings are those that one word may have in the index: one or two.
type spellings []string

// maxDemands and maxWords, of one demand, bound what a request may cost.
const (
	maxDemands = 12
	maxWords   = 24
)

// grouped is a number as some tools write it: 3 421.
var grouped = regexp.MustCompile(`^\s*\d{1,3}([ \x{a0}\x{202f}]\d{3})+\s*$`)

// parse takes a request apart. Its texts are taken apart as those of the documents are, so what is typed as it stands there is found.
func parse(text string) []demand {
	var demands []demand
	add := func(text string, open, mayName bool) {
		if d := demandOf(text); len(d.words) > 0 && len(demands) < maxDemands {
			if d.open = open; !mayName {
				d.name, d.joined = "", ""
			}
			demands = append(demands, d)
		}
	}
	if grouped.MatchString(text) {
		text = strings.Join(strings.Fields(text), "")
	}
	parts := strings.Split(text, `"`)
	for i, part := range parts {
		if quoted := i%2 == 1; !quoted {
			for typed := range strings.FieldsSeq(part) {
				add(typed, true, true)
			}
			continue
		}
		add(part, i == len(parts)-1, false) // its end may not be typed yet
	}
	return demands
}

func demandOf(text string) (d demand) {
	var s splitter
	s.split(text, func(word []byte, is wordIs) {
		switch is {
		case nextWord:
			d.words = append(d.words, spellings{string(word)})
		case spelling:
			last := len(d.words) - 1
			d.words[last] = append(d.words[last], string(word))
		case name:
			d.name = string(word)
		case joined:
			d.joined = string(word)
		}
	})
	if strings.Count(d.name, "-") != len(d.words) { // there is more than the name
		d.name, d.joined = "", ""
	}
	if short := spoken(text); len(short) > 1 && len(d.words) == 1 {
		d.words[0] = append(d.words[0], strings.ToLower(short[0]))
	}
	d.words = d.words[:min(len(d.words), maxWords)]
	return d
}
