package api

import (
	"context"
	"net/http"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// CommitWaitResult reports whether this device's edits are committed.
type CommitWaitResult struct {
	Committed bool               `json:"agreed" doc:"the leader has committed or parked all edits of this device"`
	Waiting   int                `json:"waiting" doc:"the number of tentative edits of all devices"`
	Sentence  i18n.Text          `json:"sentence" doc:"the sync status as text"`
	Inactive  bool               `json:"inactive,omitempty" doc:"this device's person is inactive, so its edits go to review"`
	Refused   []site.RefusedEdit `json:"refused,omitempty" doc:"the edits made after the mark that the leader parked for review"`
}

type CommitWaitInputBody struct {
	Seconds int            `json:"seconds,omitempty" minimum:"0" maximum:"600" doc:"how long to wait at most; defaults to 30"`
	Mark    *site.EditMark `json:"mark,omitempty" doc:"a mark taken before the edits; if given, the response lists the rejected edits"`
}

// registerCommitWait adds the routes that wait until this device's edits are committed, and return a marker for its edits so far.
func (s *routes) registerCommitWait(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/sync/settle", "settle", "Wait until this device's edits are committed",
		web.WithBody(s.Server, waitForCommit),
	)
	web.Handle(
		router, http.MethodGet, "/sync/edit-mark", "edit-mark", "Mark the edits that this device has made so far",
		web.WithoutInput(s.Server, getEditMark),
	)
}

// waitForCommit waits until this device's edits are committed or the timeout passes, and responds with which happened. If the request
// has a mark (the device's newest edit ids at an earlier time, from getEditMark), it also lists the edits since then that were parked.
func waitForCommit(ctx context.Context, r *site.ReadContext, in *CommitWaitInputBody) (CommitWaitResult, error) {
	timeout := site.DefaultCommitTimeout
	if in.Seconds > 0 {
		timeout = time.Duration(in.Seconds) * time.Second
	}
	committed, err := site.AwaitCommit(ctx, r.Services, timeout)
	status := r.Sync.Status()
	result := CommitWaitResult{Committed: committed, Waiting: r.Store.PendingCount(), Sentence: status.Sentence, Inactive: status.Inactive}
	if err == nil && in.Mark != nil {
		result.Refused, err = site.RefusedAfter(ctx, r.Services, in.Mark)
	}
	return result, err
}
