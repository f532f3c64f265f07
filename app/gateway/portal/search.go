package portal

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"holdfast/app/gateway/htmlpage"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/problem"
)

const (
	searchRunesMax = 300
	foundOffersMax = 6
	suggestionsMax = 3
)

// searchText returns the start of a submitted field, which is all that is searched for.
func (v *visit) searchText(name string) string {
	text := []rune(v.FormValue(name))
	return string(text[:min(len(text), searchRunesMax)])
}

// searchPage shows the tickets, articles and services that match the text in "q".
func (v *visit) searchPage() (err error) {
	var page struct {
		Offers   []offer
		Articles []articleRow
		Lines    []listRow
		Count    string
	}
	if text := v.searchText("q"); text != "" {
		if page.Offers, err = v.findOffers(text); err != nil {
			return err
		}
		if page.Articles, err = v.findArticles(text, pageSize, false); err != nil {
			return err
		}
		if page.Lines, _, err = v.listTickets(v.colleagues(), text, 0, allPhases...); err != nil {
			return err
		}
		page.Count = v.Localize(i18n.N(
			"portal.resultCount", len(page.Offers)+len(page.Articles)+len(page.Lines), "{{.count}} result for “{{.text}}”",
			"{{.count}} results for “{{.text}}”", "text", text,
		))
	}
	return v.render("search", v.Localize(i18n.T("portal.searchResults", "Search results")), page)
}

// findOffers returns the services that match a text best. Request forms are not in the search index, so their labels are compared here.
func (v *visit) findOffers(text string) ([]offer, error) {
	indexed, err := v.services.Search.All(v.r.Context(), search.Request{Text: text, Kinds: []string{catalog.Service}})
	if err != nil {
		return nil, err
	}
	offers, scores := v.offers(), map[record.ID]int{}
	words, correction := problem.Keywords(text), problem.Keywords(corrected(text, func(word string) bool {
		return slices.ContainsFunc(offers, func(o offer) bool { return o.score([]string{word}) > 0 })
	}))
	found := slices.DeleteFunc(offers, func(o offer) bool {
		if scores[o.ID] = max(o.score(words), o.score(correction)); slices.Contains(indexed, o.ID) {
			scores[o.ID]++
		}
		return scores[o.ID] == 0
	})
	slices.SortStableFunc(found, func(a, b offer) int { return cmp.Compare(scores[b.ID], scores[a.ID]) })
	return found[:min(len(found), foundOffersMax)], nil
}

// score rates how well an offer matches keywords. One of them in a name is a match; descriptions must have them all.
func (o *offer) score(keywords []string) (score int) {
	names, descriptions := o.Title+" "+o.Category, o.Summary
	for _, f := range o.Forms[:o.ownForms] {
		names, descriptions = names+" "+f.Label, descriptions+" "+f.Description
	}
	if score = 2 * countMatches(keywords, names); len(keywords) > 0 && countMatches(keywords, descriptions) == len(keywords) {
		score++
	}
	return score
}

// countMatches counts the keywords that begin a word of a text. A longer keyword also counts inside a word, as in German compounds, and
// without a plural s.
func countMatches(keywords []string, text string) (count int) {
	const longRunesMin = 5
	words := problem.Keywords(text)
	for _, keyword := range keywords {
		isLong := utf8.RuneCountInString(keyword) >= longRunesMin
		if slices.ContainsFunc(words, func(word string) bool {
			return strings.HasPrefix(word, keyword) || isLong && strings.Contains(word, strings.TrimSuffix(keyword, "s"))
		}) {
			count++
		}
	}
	return count
}

// suggestions are the articles that may make a ticket unnecessary, with a sentence for screen readers.
type suggestions struct {
	Articles     []articleRow
	Announcement string
}

// Suggestions returns the articles that match what the visitor has typed into a field, or none if they are not a member.
func (v *visit) Suggestions(field string) (s suggestions, err error) {
	if !v.IsMember() {
		return s, nil
	}
	s.Articles, err = v.findArticles(strings.Join(problem.Keywords(v.searchText(field)), " "), suggestionsMax, true)
	if len(s.Articles) > 0 {
		s.Announcement = v.Localize(i18n.N(
			"portal.suggestionCount", len(s.Articles), "{{.count}} suggested article is listed below.",
			"{{.count}} suggested articles are listed below.",
		))
	}
	return s, err
}

// suggestArticles answers a form's script with the part of the page that lists the suggestions for the text in "title". It is a POST, so
// that unsent text appears in no address or log.
func (v *visit) suggestArticles() error {
	return htmlpage.WritePart(v.w, pages(), "suggested-articles", v)
}
