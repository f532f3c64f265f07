package imports

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/desk/leader"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// runStore is the store as one import or dry run uses it. It hides the records of undone imports, and notes its edits in the journal.
type runStore struct {
	Store
	imports *Imports
	undone  *exchange.UndoneRecords
	run     run
	before  PastImport // the run when this attempt began
}

// forJob returns the imports as a job uses them, and their store.
func (im *Imports) forJob(j *job) (*Imports, *runStore) {
	own := im.config
	store := &runStore{own.Store, im, exchange.NewUndoneRecords(own.Store, own.Kinds()), run{
		PastImport: PastImport{ID: j.view.ID, Name: j.request.Name, At: own.Wall()}, Person: own.Actor.Person,
	}, PastImport{}}
	for _, earlier := range im.journal.all() {
		if earlier.ID == j.view.ID { // a failed import is being continued
			store.run, store.before = earlier, earlier.PastImport
		}
	}
	own.Store = store
	own.Predict = func(draft record.Draft, newTeams ...record.ID) (leader.Prediction, error) {
		store.undone.Redirect(&exchange.Item{Mutations: draft.Mutations}) // an inventory is validated before its source returns it
		return im.config.Predict(draft, newTeams...)
	}
	return &Imports{own, im.jobTable}, store
}

// View returns a record, or the replacement of an undone one.
func (s *runStore) View(id record.ID) (*record.State, error) {
	return s.undone.View(id)
}

// EachView yields the records, and notes the undone ones.
func (s *runStore) EachView(ctx context.Context, yield func(*record.State) error) error {
	return s.undone.Watch(s.Store).EachView(ctx, yield)
}

// Append stores a batch of the import, after freeing the unique values that it needs as far as the importer may.
func (s *runStore) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	<-s.Priority().Open()
	releases, err := s.undone.Releases(drafts)
	if err != nil {
		return nil, err
	}
	releases = slices.DeleteFunc(releases, func(release record.Draft) bool {
		refusal, err := s.imports.config.refusalOf(release)
		return err != nil || !refusal.IsZero()
	})
	if len(releases) > 0 {
		if _, err := s.Store.Append(ctx, releases...); err != nil {
			return nil, err
		}
	}
	if err := s.announce(drafts); err != nil {
		return nil, err
	}
	ids, err := s.Store.Append(ctx, drafts...)
	if s.run.Pending = nil; err != nil {
		return nil, cmp.Or(err, s.imports.journal.checkpoint(s.run))
	}
	s.run.Edits = s.run.Edits.with(ids...)
	counted := map[record.ID]bool{}
	for _, draft := range drafts {
		s.run.count(draft.Mutations, counted)
	}
	for _, id := range ids[max(len(ids)-1, 0):] {
		if last, _ := s.Edit(id); last != nil { // Without it, an undo only counts fewer restricted records.
			s.run.Until = last.Time
		}
	}
	return ids, s.imports.journal.checkpoint(s.run)
}

// announce notes the records of a batch before it is stored, so that it is found after a crash. Only the first note waits for the disk,
// because later edits can be found from the first ones.
func (s *runStore) announce(drafts []record.Draft) error {
	s.run.Ended, s.run.Pending = false, nil
	for _, draft := range drafts {
		if len(draft.Mutations) > 0 {
			s.run.Pending = append(s.run.Pending, draft.Mutations[0].Record)
		}
	}
	if s.run.isEmpty() {
		return s.imports.journal.save(s.run)
	}
	return s.imports.journal.checkpoint(s.run)
}

// finish completes the journal's entry, unless the import stored nothing.
func (s *runStore) finish(summary *exchange.Summary) error {
	if s.run.isEmpty() {
		return nil
	}
	s.run.Ended, s.run.Created, s.run.Changed = true, s.before.Created, s.before.Changed+summary.Change
	for _, count := range summary.Create {
		s.run.Created += count
	}
	return s.imports.journal.save(s.run)
}

// redirectedSource is a source whose items avoid the ids of undone records.
type redirectedSource struct {
	exchange.Source
	undone *exchange.UndoneRecords
}

// Next implements exchange.Source.
func (s redirectedSource) Next() (exchange.Item, error) {
	item, err := s.Source.Next()
	s.undone.Redirect(&item)
	return item, err
}
