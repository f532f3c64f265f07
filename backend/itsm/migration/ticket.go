package migration

import "time"

// Ticket is a ticket of another tool, in a form that is the same for all tools. Texts are Markdown.
type Ticket struct {
	ID, Number, URL string
	// Version changes whenever the ticket, its comments or its files do. It is empty if the tool has no such value.
	Version string
	Kind    string // ticket.Incident or ticket.Request

	Status string // the tool's name for it
	// State is the status of the built-in incident workflow that applies if Status means nothing here.
	State          string
	IsOpen         bool // the tool lists it among its open tickets
	IsConfidential bool // the tool hides it from some agents
	IsInternal     bool // the tool shows none of its comments to customers

	Title, Description, Resolution       string
	Priority, Impact, Urgency, Channel   string
	Team, Category, Subcategory          string
	Tags                                 []string
	Requester, Assignee                  Person
	Created, Updated, Resolved, ClosedAt time.Time

	Comments []Comment
	Files    []File
}

// Person is a user of another tool. The zero value is nobody, or the tool itself.
type Person struct{ ID, Name, Email string }

// Comment is a public reply or an internal note.
type Comment struct {
	ID, Text string
	IsPublic bool
	Author   Person
	Created  time.Time
	Files    []string // the IDs of those of the ticket's files that belong to it
}

// File is an attachment.
type File struct {
	ID, Name, Media string
	Path            string // where its content is, relative to the tool's address
	Size            int64  // zero if the tool does not say
	SHA256          string // in hex; empty if the tool does not say
	Author          Person
	Created         time.Time
}
