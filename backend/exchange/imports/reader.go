package imports

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/visibility"
	"holdfast/backend/exchange"
	"holdfast/backend/site"
)

var recordHidden = i18n.T("imports.restricted", "The record is restricted to a team that you do not belong to.")

// forRequest returns the imports as the request's principal uses them: edits bear that person's name, and the restricted records of other
// teams are neither read nor changed.
func (im *Imports) forRequest(ctx context.Context) *Imports {
	all, own := im.config, im.config
	own.Actor = site.ActorFrom(ctx, all.Actor)
	filter := visibility.For(all.Store, own.Actor.Person)
	if !site.ReadsNotes(ctx, all.May) {
		filter = filter.WithoutNotes(all.Kinds())
	}
	own.Store = readersStore{all.Store, filter}
	own.Predict = func(draft record.Draft, newTeams ...record.ID) (leader.Prediction, error) {
		for i, m := range draft.Mutations {
			if (i == 0 || m.Record != draft.Mutations[i-1].Record) && filter.HidesID(m.Record) {
				return leader.Prediction{Refusal: recordHidden}, nil
			}
		}
		return all.Predict(draft, newTeams...)
	}
	return &Imports{own, im.jobTable}
}

// readersStore is a Store without the records that filter hides. Validation keeps edits of those from being appended.
type readersStore struct {
	Store
	filter *visibility.Filter
}

// View returns a record, or its placeholder if it is hidden.
func (s readersStore) View(id record.ID) (*record.State, error) {
	state, err := s.Store.View(id)
	return s.filter.State(state), err
}

// Committed returns a record's committed state, or its placeholder if it is hidden.
func (s readersStore) Committed(id record.ID) (*record.State, error) {
	return s.filter.Committed(s.Store, id, true)
}

// EachView yields the visible records.
func (s readersStore) EachView(ctx context.Context, yield func(*record.State) error) error {
	return readersWalker{s.Store, s.filter}.EachView(ctx, yield)
}

// History returns what is visible of a record's history.
func (s readersStore) History(ctx context.Context, id record.ID) ([]record.Change, error) {
	rows, err := s.Store.History(ctx, id)
	return s.filter.History(id, rows), err
}

// readersWalker leaves hidden records out of a walk.
type readersWalker struct {
	all    exchange.Walker
	filter *visibility.Filter
}

// EachView yields the visible records.
func (w readersWalker) EachView(ctx context.Context, yield func(*record.State) error) error {
	return w.all.EachView(ctx, func(state *record.State) error {
		if w.filter.Hides(state) {
			return nil
		}
		return yield(w.filter.State(state))
	})
}
