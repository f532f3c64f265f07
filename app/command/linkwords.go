package command

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
)

// linkWish is a link that somebody typed, such as links+=INC-LYO-00042, links+=explained_in:KB-00003 or links-=42.
type linkWish struct {
	as   string // what the other record is to the one that is changed
	to   string // its id
	away bool
}

// linksIn takes the links out of what somebody typed for a record of a kind, and gives the rest as it is. id is the record's, or "" for one that is yet to be
// made. Whatever is wrong with a link is said before anything is changed.
func linksIn(ctx context.Context, to *client, kind *api.KindDetail, id string, typed []string) (links []linkWish, rest []string, err error) {
	for _, one := range typed {
		a, err := assignmentOf(kind, one)
		if err != nil {
			return nil, nil, err
		}
		if a.field.Type != string(record.TypeLink) {
			rest = append(rest, one)
			continue
		}
		wishes, err := linkWishes(ctx, to, kind, id, &a)
		if err != nil {
			return nil, nil, err
		}
		links = append(links, wishes...)
	}
	return links, rest, nil
}

func linkWishes(ctx context.Context, to *client, kind *api.KindDetail, id string, a *assignment) ([]linkWish, error) {
	as, word := meaningIn(a.word)
	other, err := idOf(ctx, to, word, "")
	if err != nil {
		return nil, err
	}
	var theirs api.LinkList
	if err := to.call(ctx, http.MethodGet, "/records/"+other+"/links", nil, &theirs); err != nil {
		return nil, err
	}
	if a.sign != '-' {
		return []linkWish{{as: cmp.Or(as, usually(kind, theirs.Meanings)), to: other}}, nil
	}
	var held []linkWish
	for _, l := range theirs.Links {
		if seen := inverse(l.As); l.Record.ID == id && (as == "" || as == seen) {
			held = append(held, linkWish{as: seen, to: other, away: true})
		}
	}
	if len(held) == 0 {
		return nil, fault.Newf(fault.NotFound, "command.link", "It has no such link with %s.", word)
	}
	return held, nil
}

// meaningIn takes a typed link apart into the key of what the other record is, "" where nothing says it, and the word that names that record.
func meaningIn(typed string) (as, word string) {
	before, after, separated := strings.Cut(typed, ":")
	for _, meaning := range link.Meanings() {
		if separated && (strings.EqualFold(before, meaning.Key) || strings.EqualFold(before, meaning.Label)) {
			return meaning.Key, strings.TrimSpace(after)
		}
	}
	return "", typed
}

// usually gives what a record mostly is to one of a kind, by what it says itself that those are to it.
func usually(kind *api.KindDetail, meanings []api.LinkMeaning) string {
	for _, meaning := range meanings {
		if slices.Contains(meaning.UsualWith, kind.Name) {
			return inverse(meaning.As)
		}
	}
	return link.RelatesTo
}

func inverse(as string) string {
	meaning, _ := link.Of(as)
	return meaning.Inverse
}

func linkAll(ctx context.Context, to *client, id string, links []linkWish) error {
	for _, l := range links {
		path := "/records/" + id + "/links"
		if l.away {
			path += "/remove"
		}
		if err := to.call(ctx, http.MethodPost, path, map[string]string{"as": l.as, "to": l.to}, nil); err != nil {
			return err
		}
	}
	return nil
}
