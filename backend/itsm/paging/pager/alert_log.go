package pager

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
)

// appendEntry saves an edit that adds an entry to a ticket's alert log, as the system on a node and as the user on a desktop. It does so
// even if ctx has ended, because what has been sent must be recorded.
func (p *Pager) appendEntry(ctx context.Context, ticket record.ID, entry paging.Entry) error {
	state, err := p.Desk.Find("pager.appendEntry", ticket)
	if err != nil {
		return err
	}
	item, err := p.Desk.NewID()
	if err != nil {
		return err
	}
	draft := record.Draft{Space: state.Space, Action: paging.ActionLog, Mutations: []record.Mutation{entry.Mutation(ticket, item)}}
	if !p.IsNode {
		draft.Author = p.Person
	}
	_, err = p.Desk.Store().Append(context.WithoutCancel(ctx), draft)
	return err
}

// writeResults saves the outcomes of this device's attempts to send that are not yet in their tickets' alert logs. One that cannot be
// written, for example because the disk is full, stays in memory for the next call.
func (p *Pager) writeResults(ctx context.Context) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key, r := range p.results {
		if !r.isWritten {
			r.isWritten = p.appendEntry(ctx, r.ticket, r.entry) == nil
			p.results[key] = r
		}
	}
	for _, q := range p.inquiries {
		if q.unwritten != nil && p.appendEntry(ctx, q.ticket, *q.unwritten) == nil {
			q.unwritten = nil
		}
	}
}

// unwrittenEntries returns the outcomes of this device's attempts to send about a ticket that are only in memory, not yet in its alert log.
func (p *Pager) unwrittenEntries(ticket record.ID) (entries []paging.Entry) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.results {
		if !r.isWritten && r.ticket == ticket {
			entries = append(entries, r.entry)
		}
	}
	for _, q := range p.inquiries {
		if q.unwritten != nil && q.ticket == ticket {
			entries = append(entries, *q.unwritten)
		}
	}
	return entries
}
