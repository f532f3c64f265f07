// Package ticketapi reads tickets through the APIs of ServiceNow, Jira Service Management and Zammad. It never changes anything there.
package ticketapi

import (
	"context"
	"io"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/migration"
)

const (
	op       = "ticketapi"
	pageSize = 100
	// usersMax bounds the users that a connector remembers.
	usersMax = 50_000
)

// Connector reads the tickets of one tool, one request at a time. It is not safe for concurrent use.
type Connector interface {
	// Connect checks the credentials, and returns the number of tickets to import, or 0 if the tool does not say. Call it first.
	Connect(ctx context.Context) (total int, err error)
	// List returns the tickets after a cursor, where "" is the start. A ticket that is in scope throughout is listed exactly once, however
	// others change. A cursor never expires, and next is "" after the last page. Any page may be empty.
	List(ctx context.Context, cursor string) (tickets []*migration.Ticket, next string, err error)
	// Get returns a ticket as List does, even if it is closed. It returns nil if it was deleted, is no longer visible or has left the
	// filter, for example for a confidential queue.
	Get(ctx context.Context, id string) (*migration.Ticket, error)
	// Complete adds the comments, files and whatever else needs further requests. It leaves out the tickets that were deleted meanwhile.
	Complete(ctx context.Context, tickets []*migration.Ticket) ([]*migration.Ticket, error)
	// Download passes a file's content to read. It fails with fault.NotFound if the tool works but does not deliver this file.
	Download(ctx context.Context, file migration.File, read func(io.Reader) error) error
}

// Options configure a connector.
type Options struct {
	migration.Settings
	Secret string
	// Wait pauses for a time, or fails. isThrottled says that the tool has asked for the pause.
	Wait func(ctx context.Context, pause time.Duration, isThrottled bool) error
}

// New returns the connector for a tool, without contacting it.
func New(options Options) (Connector, error) {
	if problem := options.Problem(); !problem.IsZero() {
		return nil, fault.New(fault.Invalid, op, problem)
	}
	c, err := newClient(options)
	if err != nil {
		return nil, err
	}
	switch options.Tool {
	case migration.ServiceNow:
		return newServiceNow(c), nil
	case migration.Jira:
		return newJira(c), nil
	case migration.Zammad:
		return newZammad(c), nil
	}
	return nil, fault.New(fault.NewerFormat, op, i18n.T(
		"migration.unknownTool", "This version cannot import from {{.tool}}. Upgrade the sync nodes.", "tool", options.Tool,
	))
}

// completeEach implements Complete for a tool that needs requests for each ticket.
func completeEach(
	ctx context.Context, c Connector, tickets []*migration.Ticket, complete func(context.Context, *migration.Ticket) error,
) (completed []*migration.Ticket, err error) {
	for _, t := range tickets {
		if err = complete(ctx, t); isGone(err) {
			if again, lookupErr := c.Get(ctx, t.ID); again == nil && lookupErr == nil {
				continue
			}
		}
		if err != nil {
			return nil, err
		}
		completed = append(completed, t)
	}
	return completed, nil
}
