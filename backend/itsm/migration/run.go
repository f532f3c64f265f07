package migration

import (
	"time"

	"holdfast/backend/core/i18n"
)

// An import has several progress records, so that administrators and the leader never write the same one. These are their names for
// connection.ProgressID.
const (
	RequestJob        = "import request"
	RunJob            = "import run"
	PreviewRequestJob = "preview request"
	PreviewJob        = "preview"
)

// The actions that an administrator can request.
const (
	ActionPreview    = "preview"
	ActionRun        = "run"
	ActionStop       = "stop"
	ActionCutOver    = "cut_over"     // update the copies once more, and make them editable
	ActionCutOverNow = "cut_over_now" // make them editable without contacting the tool
)

// Request is what an administrator has last asked of the leader.
type Request struct {
	ID, Action string
	Undo       Undo `json:",omitzero"` // the latest one; each request passes it on
	// Readers says who may read the tickets, and is passed on too. It is empty until somebody has been asked.
	Readers string `json:",omitempty"`
}

// The values of Request.Readers.
const (
	ReadersAgents = "agents"
	ReadersTeam   = "team" // the one in Settings.RestrictTo
)

// Undo is an administrator's undo of all runs so far.
type Undo struct {
	ID    string
	Ended time.Time // zero while it is incomplete
}

// The phases of a run, in their order.
const (
	PhaseImporting   = "importing"
	PhaseReconciling = "reconciling"
	PhaseFollowing   = "following" // looking up the tickets that the tool no longer lists
	PhaseUnlocking   = "unlocking"
	PhaseDone        = "done"
)

// Message is a stored text that is translated when it is read.
type Message struct {
	Encoded, English string `json:",omitempty"`
}

// NewMessage returns the stored form of a text.
func NewMessage(text i18n.Text) Message { return Message{text.Encode(), text.String()} }

// Text returns the stored text, or the zero text.
func (m Message) Text() i18n.Text {
	if m == (Message{}) {
		return i18n.Text{}
	}
	return i18n.Decode(m.Encoded, m.English)
}

// ImportProgress counts what a run has done.
type ImportProgress struct {
	Done     int `json:"done" doc:"the tickets read in the current phase"`
	Total    int `json:"total" doc:"0 if the tool does not say"`
	Created  int `json:"created"`
	Updated  int `json:"updated"`
	Archived int `json:"archived" doc:"copies whose ticket was deleted in the tool"`
	Failed   int `json:"failed" doc:"tickets that could not be imported completely"`
}

// Run is the checkpoint of an import, from which any leader can continue.
type Run struct {
	Request, Scope string // the Request.ID and Settings.Scope that it works for
	HasHeld        bool   // it left out tickets, and is repeated when an administrator confirms the import
	Undo           string `json:",omitempty"` // the Undo.ID that preceded it
	Phase, Cursor  string
	IsScheduled    bool // nobody has requested this run
	Reconciles     bool
	Started        time.Time
	PhaseStarted   time.Time
	Progress       ImportProgress

	Error    Message
	Revision string    // of the settings and the secret with which it failed
	RetryAt  time.Time // after an error

	// The remaining fields outlast a run.

	ThrottledUntil time.Time
	Finished       time.Time // the end of the last complete run
	CurrentAsOf    time.Time // its start
	HasCopies      bool
	Reconciliation ImportReconciliation
}

// reconcileEvery is how often the scheduled update of a copy includes a reconciliation, which reads every ticket again.
const reconcileEvery = 24 * time.Hour

// NextAt returns when an offline copy is updated next, or zero if no update is scheduled.
func (r *Run) NextAt(s *Settings) time.Time {
	if s.Mode != ModeCopy || !r.HasCopies || r.Phase != PhaseDone {
		return time.Time{}
	}
	return r.Finished.Add(s.Interval())
}

// Due returns the run to start or continue now, if any. revision identifies the current settings and secret.
func (r Run) Due(s *Settings, request Request, revision string, now time.Time) (run Run, due bool) {
	isRequested, next := request.ID != r.Request, r.NextAt(s)
	switch {
	case request.ID == "" || request.Action == ActionStop:
		return r, false
	case isRequested:
	case r.Phase == PhaseDone && (next.IsZero() || now.Before(next)), revision == r.Revision && now.Before(r.RetryAt):
		return r, false
	}
	// An interrupted scheduled update starts again, because what it has read may be hours old.
	if r.Phase == PhaseDone || r.Scope != s.Scope() || r.IsScheduled || r.Undo != request.Undo.ID {
		r.Undo = request.Undo.ID
		r.Scope, r.Phase, r.Cursor, r.Progress, r.Started, r.PhaseStarted = s.Scope(), PhaseImporting, "", ImportProgress{}, now, now
		r.IsScheduled = !isRequested && s.Mode == ModeCopy
		r.Reconciles = !r.IsScheduled || now.Sub(r.Reconciliation.At) >= reconcileEvery
	}
	if request.Action == ActionCutOverNow {
		r.Phase = PhaseUnlocking
	}
	r.Request, r.Error, r.Revision, r.RetryAt = request.ID, Message{}, "", time.Time{}
	r.HasCopies = r.HasCopies || s.Mode == ModeCopy
	return r, true
}
