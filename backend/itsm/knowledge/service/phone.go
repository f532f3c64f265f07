package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// Limits of what a phone stores.
const (
	maxPhoneTitles       = 5000
	maxPhoneArticles     = 200
	maxPhoneArticleBytes = 4 << 20 // of all rendered texts together
)

// PhoneArticleTitles lists the published articles that a person can choose from.
type PhoneArticleTitles struct {
	Titles []site.Ref `json:"titles" doc:"in alphabetical order"`
	Total  int        `json:"total" doc:"counts the articles beyond the limit too"`
}

// PhoneArticles holds the articles that a person can read offline.
type PhoneArticles struct {
	Articles []PhoneArticle `json:"articles"`
	Chosen   []string       `json:"chosen" doc:"the ids of the articles that the person has chosen"`
	Omitted  int            `json:"omitted" doc:"the number of articles beyond the limits"`
}

// PhoneArticle is an article with its rendered text.
type PhoneArticle struct {
	site.RecordSummary
	HTML   string `json:"html" doc:"sanitised"`
	Linked bool   `json:"linked" doc:"it is linked with the person's open work"`
}

// PhoneArticleChoice adds an article to a person's phones, or removes it. The action's record is the person.
type PhoneArticleChoice struct {
	Article string `json:"article" format:"uuid"`
	Keep    bool   `json:"keep"`
}

// BuildPhoneArticleTitles returns the titles of the most recently edited published articles.
func BuildPhoneArticleTitles(_ context.Context, v *site.Services) (PhoneArticleTitles, error) {
	table, records := v.Tables.For(knowledge.Article), v.Desk.Records()
	var rows []query.Row
	for _, id := range table.Matching(nil) {
		if row, listed := table.Row(id); listed && isPublishedRow(v, records, &row) {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(b.Changed, a.Changed), slices.Compare(a.ID[:], b.ID[:]))
	})
	list := PhoneArticleTitles{Titles: []site.Ref{}, Total: len(rows)}
	for _, row := range rows[:min(len(rows), maxPhoneTitles)] {
		list.Titles = append(list.Titles, site.Ref{ID: row.ID.String(), Kind: row.Kind, Number: row.Number, Title: row.Title})
	}
	slices.SortFunc(list.Titles, func(a, b site.Ref) int { return cmp.Or(v.CompareNames(a.Title, b.Title), cmp.Compare(a.ID, b.ID)) })
	return list, records.Err()
}

// BuildPhoneArticles returns the person's chosen articles and then the linked ones, as far as they are published and fit.
func BuildPhoneArticles(_ context.Context, v *site.Services) (PhoneArticles, error) {
	records := v.Desk.Records()
	data := PhoneArticles{Articles: []PhoneArticle{}, Chosen: []string{}}
	chosen := records.OfKind(knowledge.Article, chosenArticles(records, v.Actor.Person))
	for _, state := range chosen {
		data.Chosen = append(data.Chosen, state.ID.String())
	}
	linked := ticketservice.LinkedToOpenWork(records, v.Actor.Person, knowledge.Article)
	room, seen := maxPhoneArticleBytes, map[record.ID]bool{}
	for _, state := range slices.Concat(chosen, linked) {
		if seen[state.ID] || !knowledge.IsPublished(state) {
			continue
		}
		seen[state.ID] = true
		if len(data.Articles) == maxPhoneArticles || room <= 0 {
			data.Omitted++
			continue
		}
		html := v.RenderMarkdown(state.Text(knowledge.FieldBody))
		room -= len(html)
		data.Articles = append(data.Articles, PhoneArticle{
			RecordSummary: v.RecordSummary(state.ID), HTML: html, Linked: slices.Contains(linked, state),
		})
	}
	return data, records.Err()
}

// chosenArticles returns the ids of the articles that a person keeps on their phones.
func chosenArticles(records *desk.RecordCache, person record.ID) (ids []record.ID) {
	for _, element := range cmp.Or(records.Get(person), &record.State{}).Fields[identity.FieldPhoneArticles].Elements {
		if id, err := site.ParseID(element.Value.AsText()); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// ChooseArticle saves the choice on the person's own record, which every node holds.
func ChooseArticle(ctx context.Context, v *site.Services, _ phone.Action, in *PhoneArticleChoice) error {
	r := v.NewReadContext()
	article, err := r.Find(ctx, knowledge.Article, in.Article)
	if err != nil || slices.Contains(chosenArticles(r.Cache, v.Actor.Person), article.ID) == in.Keep {
		return cmp.Or(r.Cache.Err(), err)
	}
	mutation := record.Mutation{Op: record.OpRemove, Field: identity.FieldPhoneArticles, Value: record.Text(article.ID.String())}
	if in.Keep {
		mutation.Op = record.OpAdd
	}
	_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: v.Actor.Person, Mutations: []record.Mutation{mutation}})
	return err
}
