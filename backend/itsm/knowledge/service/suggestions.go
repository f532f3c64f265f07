package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// CountHelpedTickets counts the tickets that are linked as explained by an article. Linked problems do not count.
func CountHelpedTickets(v *site.Services, article *record.State) (count int, err error) {
	links, err := v.Desk.Links(article)
	for _, linked := range links {
		if of := v.Ref(linked.To); linked.As == link.Explains && of != nil && ticket.IsTicket(of.Kind) {
			count++
		}
	}
	return count, err
}

const (
	maxSearchWords = 8  // words of the text that are searched for
	maxHitsPerWord = 50 // articles scored for each word
)

// RelatedArticles returns the published articles that best match a text's keywords, with rare words counting for more. An article qualifies
// only if it has a keyword in its title, or contains several keywords and more than a third of those searched for.
func RelatedArticles(ctx context.Context, v *site.Services, text string) ([]record.ID, error) {
	words := problem.Keywords(text)
	asked := min(len(words), maxSearchWords)
	weights, matches := map[record.ID]float64{}, map[record.ID]int{}
	for _, word := range words[:asked] {
		hits, err := v.Search.Search(ctx, search.Request{Text: `"` + word + `"`, Kinds: []string{knowledge.Article}, Limit: maxHitsPerWord})
		if err != nil {
			return nil, err
		}
		for _, hit := range hits {
			weights[hit.ID] += 1 / float64(len(hits)+1)
			matches[hit.ID]++
		}
	}
	var ids []record.ID
	for id := range weights {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b record.ID) int {
		return cmp.Or(cmp.Compare(weights[b], weights[a]), cmp.Compare(a.String(), b.String()))
	})
	table := v.Tables.For(knowledge.Article)
	return slices.DeleteFunc(ids, func(id record.ID) bool {
		row, there := table.Row(id)
		// A few incidental matches mean nothing, unless one of them is in the title.
		relevant := matches[id] > 1 && matches[id]*3 > asked || len(problem.CommonWords(words, problem.Keywords(row.Title))) > 0
		return !there || !relevant || !slices.Equal(table.Values(&row, knowledge.FieldStatus), []string{knowledge.Published})
	}), nil
}
