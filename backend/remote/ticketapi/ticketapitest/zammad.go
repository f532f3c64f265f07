package ticketapitest

import (
	"html"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

var zammadStates = []string{"new", "open", "pending reminder", "closed"}

func (s *Server) serveZammad() {
	const api = "GET /api/v1/"
	serve := func(path string, render func(*http.Request) any) {
		s.routes.HandleFunc(api+path, func(w http.ResponseWriter, r *http.Request) { reply(w, http.StatusOK, render(r)) })
	}
	serve("ticket_states", func(*http.Request) any {
		var states []object
		for i, name := range zammadStates {
			states = append(states, object{"id": i + 1, "name": name, "state_type": name, "active": true})
		}
		return states
	})
	serve("tickets", func(r *http.Request) any {
		rows, size := []any{}, min(number(r.FormValue("per_page")), 100)
		for _, t := range window(s.Tickets, max(number(r.FormValue("page"))-1, 0)*size, size) {
			rows = append(rows, s.zammadTicket(t, r))
		}
		return rows
	})
	serve("users/{id}", func(r *http.Request) any {
		name, email := User(number(r.PathValue("id")))
		given, family, _ := strings.Cut(name, " ")
		return object{"id": number(r.PathValue("id")), "firstname": given, "lastname": family, "email": email, "login": email}
	})
	serve("tags", func(*http.Request) any { return object{"tags": []string{"office"}} })
	s.serveTicket(api+"tickets/{id}", s.zammadTicket)
	s.serveTicket(api+"ticket_articles/by_ticket/{id}", zammadArticles)
	s.routes.HandleFunc(api+"ticket_attachment/{ticket}/{article}/{id}", func(w http.ResponseWriter, r *http.Request) {
		s.sendFile(w, number(r.PathValue("id")))
	})
}

func zammadTime(at time.Time) string { return at.UTC().Format("2006-01-02T15:04:05.000Z") }

func (s *Server) zammadTicket(t *Ticket, r *http.Request) any {
	state := slices.IndexFunc(zammadStates, func(name string) bool { return strings.HasPrefix(name, t.Status) })
	row := object{
		"id": t.ID, "number": s.Number(t.ID), "title": t.Title, "group_id": 1, "state_id": state + 1, "owner_id": max(t.Assignee, 1),
		"customer_id": t.Requester, "type": nil, "close_at": nil, "last_close_at": nil, "article_count": len(t.Comments) + 1,
		"preferences": object{}, "created_at": zammadTime(t.Created), "updated_at": zammadTime(t.Updated),
	}
	if t.Status == "closed" {
		row["close_at"], row["last_close_at"] = zammadTime(t.Updated), zammadTime(t.Updated)
	}
	if r.FormValue("expand") == "true" {
		row["state"], row["group"], row["create_article_type"] = zammadStates[state], t.group(), "email"
		row["priority"] = []string{"", "4 urgent", "3 high", "2 normal", "1 low"}[t.Priority]
	}
	return row
}

func zammadArticles(t *Ticket, _ *http.Request) any {
	article := func(id int, c Comment) object {
		files := []object{}
		if c.File != "" {
			files = append(files, object{
				"id": id, "filename": c.File, "size": strconv.Itoa(len(c.Content)), "preferences": object{"Mime-Type": "text/plain"},
			})
		}
		return object{
			"id": id, "ticket_id": t.ID, "content_type": "text/html", "internal": c.IsInternal, "attachments": files,
			"body":          "<div>" + strings.ReplaceAll(html.EscapeString(c.Text), "\n", "<br>") + "</div>",
			"created_by_id": c.Author, "origin_by_id": nil, "created_at": zammadTime(c.Created),
		}
	}
	articles := []object{article(t.ID*idsPerTicket, Comment{Text: t.Description, Author: t.Requester, Created: t.Created})}
	for id, c := range t.entries() {
		articles = append(articles, article(id, c))
	}
	return articles
}
