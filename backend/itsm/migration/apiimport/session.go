package apiimport

import (
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
	"holdfast/backend/remote/ticketapi"
)

// session holds what a preview and a run have in common: the connection to the tool and the index of the site.
type session struct {
	node      *node
	state     *record.State
	settings  migration.Settings
	tool      ticketapi.Connector
	tickets   *exchange.APITickets
	authority accessservice.Authority
}

// connect signs in to the tool, and returns its number of tickets. wait is ticketapi.Options.Wait.
func (s *session) connect(ctx context.Context, wait func(context.Context, time.Duration, bool) error) (total int, err error) {
	secret, err := s.node.Secret(s.state)
	if err != nil {
		return 0, err
	}
	if s.tool, err = ticketapi.New(ticketapi.Options{Settings: s.settings, Secret: strings.TrimSpace(secret), Wait: wait}); err != nil {
		return 0, err
	}
	return s.tool.Connect(ctx)
}

// space returns the space of the site that receives the tickets.
func (s *session) space() record.Space {
	return record.SiteSpace(s.node.SiteFor(s.node.Desk.CommittedRecords(), s.state))
}

// index reads which people and tickets exist, and what the import may do.
func (s *session) index(ctx context.Context) (err error) {
	v := s.node.Services
	s.authority = accessservice.AuthorityOf(v.Desk.CommittedRecords(), s.state)
	s.tickets, err = exchange.NewAPITickets(ctx, s.node.Store, exchange.APIOptions{
		Settings: s.settings, Space: s.space(), Kinds: v.Desk.Kinds(), Views: s.node.Store,
		Phase: v.Desk.Phase, Initial: v.Desk.InitialState,
		Choice: func(kind, field, word string) string { return service.ChoiceKey(v, kind, field, word) },
	})
	return err
}

// allows reports whether the import's responsible person may make an item's edit. space is that of an item which names none.
func (s *session) allows(item exchange.Item, space record.Space) bool {
	draft := item.Draft(space, record.ID{})
	draft.OnBehalfOf = s.authority.Responsible()
	return s.authority.Allows(draft)
}

// store commits items as edits of the system. It fails with fault.Invalid if one is too large, after it has stored the others.
func (s *session) store(ctx context.Context, items []exchange.Item) error {
	summary, err := exchange.Run(ctx, exchange.SourceFrom(items), s, s.space(), record.ID{}, func(int) {})
	if err == nil && summary.ProblemCount > 0 {
		return fault.New(fault.Invalid, "apiimport.store", summary.Problems[0].Reason)
	}
	return err
}

// Append commits a batch of exchange.Run on behalf of the responsible person. It returns no ids, because no edit is left pending.
func (s *session) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	for i := range drafts {
		drafts[i].OnBehalfOf = s.authority.Responsible()
	}
	return nil, s.commit(ctx, drafts...)
}

// commit saves edits and waits until they are decided, so that uncommitted ones never pile up in memory.
func (s *session) commit(ctx context.Context, drafts ...record.Draft) error {
	if len(drafts) == 0 || ctx.Err() != nil {
		return ctx.Err()
	}
	ids, err := s.node.Write(ctx, drafts...)
	if err != nil {
		return err
	}
	return s.node.Await(ctx, ids)
}

// saveProgress commits one of the import's progress records.
func (s *session) saveProgress(ctx context.Context, job string, value any) error {
	drafts, err := service.ProgressDrafts(s.node.Desk, s.settings.ID, job, value)
	if err != nil {
		return err
	}
	return s.commit(ctx, drafts...)
}
