package ticketapi

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/migration"
)

// zammad reads Zammad's REST API. It lists all tickets and filters them itself, because the search depends on an index that may lag.
type zammad struct {
	*client
	stateTypes map[int]string // by state id
	users      map[string]migration.Person
}

const (
	zammadAPI        = "/api/v1/"
	zammadSystemUser = "1" // also the owner of unassigned tickets
)

func newZammad(c *client) *zammad {
	c.authorization = "Token token=" + c.Secret
	return &zammad{client: c, stateTypes: map[int]string{}, users: map[string]migration.Person{}}
}

func expanded() url.Values { return url.Values{"expand": {"true"}} }

// Connect implements Connector.
func (z *zammad) Connect(ctx context.Context) (total int, err error) {
	var states []struct {
		ID   int
		Type string `json:"state_type"`
	}
	err = z.get(ctx, zammadAPI+"ticket_states", expanded(), &states)
	for _, state := range states {
		z.stateTypes[state.ID] = state.Type
	}
	return 0, err
}

// pageAround returns the page, counted from 0, and the page size that contain a position and as much as possible after it.
func pageAround(position int) (page, size int) {
	size = pageSize
	for other := pageSize - 1; other > pageSize/2; other-- {
		if other-position%other > size-position%size {
			size = other
		}
	}
	return position / size, size
}

// List implements Connector. Zammad offers only numbered pages in the order of ids, which shift when a ticket is deleted. The cursor holds
// the last id and its position, and a page counts only if it reaches back to that id.
func (z *zammad) List(ctx context.Context, cursor string) (tickets []*migration.Ticket, next string, err error) {
	const path = zammadAPI + "tickets"
	var last, position int
	_, _ = fmt.Sscan(cursor, &last, &position) // both are zero at the start
	for {
		page, size := pageAround(position)
		var rows []zammadTicket
		query := url.Values{"expand": {"true"}, "page": {strconv.Itoa(page + 1)}, "per_page": {strconv.Itoa(size)}}
		if err := z.get(ctx, path, query, &rows); err != nil {
			return nil, "", err
		}
		if rows == nil || !slices.IsSortedFunc(rows, func(a, b zammadTicket) int { return cmp.Compare(a.ID, b.ID) }) {
			return nil, "", z.unexpected(path)
		}
		if page > 0 && (len(rows) == 0 || rows[0].ID > last) {
			position = max(page*size-pageSize/2, 0)
			continue
		}
		for _, row := range rows {
			t, err := z.check(path, row.ticket(z.URL, z.stateTypes[row.StateID]))
			if err != nil {
				return nil, "", err
			}
			if row.ID > last && (t.IsOpen || !z.OnlyOpen()) && z.matchesFilter(t) {
				tickets = append(tickets, t)
			}
		}
		if len(rows) >= size {
			next = fmt.Sprint(max(last, rows[len(rows)-1].ID), page*size+len(rows)-1)
		}
		return tickets, next, nil
	}
}

// matchesFilter applies the filter, which lists groups.
func (z *zammad) matchesFilter(t *migration.Ticket) bool {
	isGroup := func(name string) bool { return strings.EqualFold(strings.TrimSpace(name), t.Team) }
	return z.Filter == "" || slices.ContainsFunc(strings.Split(z.Filter, ","), isGroup)
}

// Get implements Connector.
func (z *zammad) Get(ctx context.Context, id string) (*migration.Ticket, error) {
	var row zammadTicket
	path := zammadAPI + "tickets/" + url.PathEscape(id)
	if err := z.get(ctx, path, expanded(), &row); isGone(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	t, err := z.check(path, row.ticket(z.URL, z.stateTypes[row.StateID]))
	if err != nil || !z.matchesFilter(t) {
		return nil, err
	}
	return t, nil
}

// Complete implements Connector.
func (z *zammad) Complete(ctx context.Context, tickets []*migration.Ticket) ([]*migration.Ticket, error) {
	return completeEach(ctx, z, tickets, z.complete)
}

// complete reads a ticket's articles, tags and people. The first article is its description, unless it is internal.
func (z *zammad) complete(ctx context.Context, t *migration.Ticket) (err error) {
	var articles []zammadArticle
	if err := z.get(ctx, zammadAPI+"ticket_articles/by_ticket/"+t.ID, nil, &articles); err != nil {
		return err
	}
	slices.SortFunc(articles, func(a, b zammadArticle) int { return cmp.Compare(a.ID, b.ID) })
	for i, article := range articles {
		author, err := z.user(ctx, strconv.Itoa(cmp.Or(article.OriginBy, article.CreatedBy)))
		if err != nil {
			return err
		}
		comment, files := article.comment(t.ID, author)
		if t.Files = append(t.Files, files...); i == 0 && comment.IsPublic {
			t.Description = comment.Text
		} else {
			t.Comments = append(t.Comments, comment)
		}
	}
	var tagged struct{ Tags []string }
	if err := z.get(ctx, zammadAPI+"tags", url.Values{"object": {"Ticket"}, "o_id": {t.ID}}, &tagged); err != nil {
		return err
	}
	t.Tags = tagged.Tags
	if t.Requester, err = z.user(ctx, t.Requester.ID); err == nil {
		t.Assignee, err = z.user(ctx, t.Assignee.ID)
	}
	return err
}

// user returns a user, or nobody for the system and for one who was deleted.
func (z *zammad) user(ctx context.Context, id string) (migration.Person, error) {
	person, known := z.users[id]
	if known || id == zammadSystemUser || id == "0" {
		return person, nil
	}
	var user struct{ Firstname, Lastname, Email, Login string }
	if err := z.get(ctx, zammadAPI+"users/"+id, nil, &user); err == nil {
		name := cmp.Or(strings.TrimSpace(user.Firstname+" "+user.Lastname), user.Email, user.Login)
		person = migration.Person{ID: id, Name: name, Email: user.Email}
	} else if !isGone(err) || fault.Is(err, fault.Forbidden) { // a customer's token may not read agents, nor internal articles
		return person, err
	}
	if len(z.users) > usersMax {
		clear(z.users)
	}
	z.users[id] = person
	return person, nil
}
