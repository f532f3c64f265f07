package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/governance"
)

const (
	actionPrivacy = "privacy"
	// rescanInterval is the time until a search of all records is repeated, or a failure is retried.
	rescanInterval  = time.Hour
	decisionTimeout = 5 * time.Minute
	// unerasedNamedMax limits the records that a failure names.
	unerasedNamedMax = 10
)

// PrivacyWork is the leader's work on privacy requests or on unattended retention. It is not safe for concurrent use.
type PrivacyWork struct {
	Desk  *desk.Desk
	Store *store.Store
	// Find returns the matches of a request in all restricted records, or those of a retention rule in all records.
	Find func(ctx context.Context, of *record.State) ([]governance.PrivacyMatch, error)
	// Erase proposes the erasure of matches in the name of the system. If it fails for some, it still proposes the others.
	Erase func(ctx context.Context, matches []governance.PrivacyMatch, why string) error

	attempts map[record.ID]privacyAttempt
}

type privacyAttempt struct {
	inputs string
	at     time.Time
	saved  governance.PrivacyProgress // a former leader may overwrite it
}

// attempt calls work, unless it was called with the same inputs within rescanInterval, and saves its progress or failure on the record.
func (w *PrivacyWork) attempt(
	ctx context.Context, state *record.State, inputs string, work func() (governance.PrivacyProgress, error),
) error {
	now := w.Desk.Now()
	last := w.attempts[state.ID]
	if last.inputs == inputs && last.saved == governance.ProgressOf(state) && now.Sub(last.at) < rescanInterval {
		return nil
	}
	if w.attempts == nil {
		w.attempts = map[record.ID]privacyAttempt{}
	}
	progress, err := work()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	progress.Day = now.UTC().Format(time.DateOnly)
	if err != nil {
		progress = governance.ProgressOf(state)
		progress.Failure, progress.Unerased, progress.UnerasedIDs = fault.MessageOf(err).Encode(), 0, ""
		if left, found := errors.AsType[*unerasedRecords](err); found {
			named := uuid.UUIDs(left.unrestricted[:min(len(left.unrestricted), unerasedNamedMax)])
			progress.Unerased, progress.UnerasedIDs = int64(left.count), strings.Join(named.Strings(), " ")
		}
	}
	w.attempts[state.ID] = privacyAttempt{inputs, now, progress}
	if progress == governance.ProgressOf(state) {
		return nil
	}
	return w.edit(ctx, state, state.SetMutation(governance.FieldProgress, progress.Value()))
}

// edit proposes a system edit of a record and waits until it is decided.
func (w *PrivacyWork) edit(ctx context.Context, state *record.State, m record.Mutation) error {
	if now, err := w.Store.View(state.ID); err != nil || now == nil || now.Archived { // the edit would restore it
		return err
	}
	return w.propose(ctx, desk.SystemDraft(state.Space, actionPrivacy, []record.Mutation{m}))
}

func (w *PrivacyWork) propose(ctx context.Context, draft record.Draft) error {
	if _, err := w.Store.Append(ctx, draft); err != nil {
		return err
	}
	return w.awaitDecisions(ctx, draft.Mutations[0].Record)
}

// erase erases matches and waits until that is decided.
func (w *PrivacyWork) erase(ctx context.Context, matches []governance.PrivacyMatch, why string) error {
	refusal := w.Erase(ctx, matches, why)
	return cmp.Or(w.awaitDecisions(ctx, recordsOf(matches)...), refusal)
}

// awaitDecisions waits until records have no tentative edits of the system.
func (w *PrivacyWork) awaitDecisions(ctx context.Context, ids ...record.ID) error {
	changes := w.Store.Subscribe(1)
	defer changes.Close()
	ctx, cancel := context.WithTimeout(ctx, decisionTimeout)
	defer cancel()
	for _, id := range ids {
		for slices.ContainsFunc(w.Store.PendingOf(id), func(e *record.Edit) bool { return e.Author == record.ID{} }) {
			select {
			case <-changes.C():
			case <-ctx.Done():
				return errNotCommitted
			}
		}
	}
	return nil
}

var errNotCommitted = fault.New(fault.Conflict, "governance.privacy", i18n.T(
	"governance.privacyNotCommitted", "Some edits were not committed. Check the sync nodes and the conflicts.",
))

// recordsOf returns the records of matches that are grouped by record.
func recordsOf(matches []governance.PrivacyMatch) (ids []record.ID) {
	for _, match := range matches {
		ids = append(ids, match.Record)
	}
	return slices.Compact(ids)
}

func matchesWhere(matches []governance.PrivacyMatch, keep func(governance.PrivacyMatch) bool) []governance.PrivacyMatch {
	return slices.DeleteFunc(slices.Clone(matches), func(m governance.PrivacyMatch) bool { return !keep(m) })
}
