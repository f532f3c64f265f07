package ticketapitest

import (
	"fmt"
	"iter"
	"strings"
	"time"
)

// Ticket is a ticket in any of the products. People are numbers; see User.
type Ticket struct {
	ID                  int
	Title, Description  string
	Status              string // new, open, pending or closed
	Priority            int    // from 1, the highest, to 4
	Requester, Assignee int
	Created, Updated    time.Time
	Comments            []Comment
	IsProtected         bool // ServiceNow's access control hides it, or it has a security level in Jira
	IsMoved             bool // it is in the group or project HR
}

// Comment is a comment with at most one file.
type Comment struct {
	Text, File, Content               string
	Author                            int
	Created                           time.Time
	IsInternal, IsDeleted, IsFileLost bool
}

const idsPerTicket = 10_000

// entries yields the comments that exist, with ids from which the ticket follows.
func (t *Ticket) entries() iter.Seq2[int, Comment] {
	return func(yield func(int, Comment) bool) {
		for i, c := range t.Comments {
			if !c.IsDeleted && !yield(t.ID*idsPerTicket+i+1, c) {
				return
			}
		}
	}
}

func isRequest(id int) bool { return id%5 == 0 }

// User returns the name and address of a person, or empty texts for 0.
func User(id int) (name, email string) {
	if id == 0 {
		return "", ""
	}
	given := []string{"Mara", "Jonas", "Inês", "Tariq", "Yuki", "Olga", "Pierre"}[id%7]
	family := []string{"Keller", "Okafor", "Lindqvist", "Müller", "Rossi", "Novak", "Haddad", "Tanaka"}[id%8]
	return given + " " + family, fmt.Sprintf("user%d@customer.example", id)
}

// Add generates a ticket with a reply and an internal note. Every fourth is closed, every fifth is a request, and every tenth, from the
// first on, has a file on each comment.
func (s *Server) Add() *Ticket {
	s.lastID++
	id, agent := s.lastID, 2+s.lastID%3
	created := time.Date(2025, 3, 3, 8, 0, 0, 0, time.UTC).Add(time.Duration(id) * 10 * time.Minute)
	subject := []string{"Printer jams", "VPN drops every hour", "Mailbox is full"}[id%3]
	t := &Ticket{
		ID: id, Title: fmt.Sprintf("%s (case %d)", subject, id), Description: "It began this morning, and restarting did not help.",
		Status: []string{"closed", "open", "new", "pending"}[id%4], Priority: 2 + id%3, Requester: 10 + id%40,
		Created: created, Updated: created.Add(3 * time.Hour), Comments: []Comment{
			{Text: fmt.Sprint("We are looking into case ", id), Author: agent, Created: created.Add(time.Hour)},
			{
				Text: fmt.Sprint("Internal: the supplier caused case ", id), Author: agent, Created: created.Add(2 * time.Hour),
				IsInternal: true,
			},
		},
	}
	if t.Status != "new" {
		t.Assignee = agent
	}
	if id%10 == 1 {
		t.Comments[0].File, t.Comments[0].Content = "steps.txt", strings.Repeat(fmt.Sprintln("Steps for case", id), 200)
		t.Comments[1].File, t.Comments[1].Content = "internal.txt", strings.Repeat(fmt.Sprintln("Internal log of case", id), 200)
	}
	s.Tickets = append(s.Tickets, t)
	return t
}

func (t *Ticket) group() string {
	if t.IsMoved {
		return "HR"
	}
	return "Second Level"
}
