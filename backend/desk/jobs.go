package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// Job proposes system edits after a record has changed. Every replica queues the records that a job is interested in, and the leader works
// through the queue. Two leaders may propose the same edit, so its action needs a SystemAction that recognises the second as obsolete.
type Job struct {
	// MayHaveWork reports whether the job should look at a record. It is called for every change and must be cheap.
	MayHaveWork func(d *Desk, state *record.State) bool
	// IsPersistent reports whether a record is queued at start-up however long ago it changed. It may be nil.
	IsPersistent func(state *record.State) bool
	// Propose returns the edits that are due. It may be called for any queued record, including those that another job queued.
	Propose func(*JobContext) ([]record.Draft, error)
	// AfterAutomation puts the job's edits behind those of automation rules, which may change what it has to do.
	AfterAutomation bool
	// RunsInTransit puts the job first, and also gives it placeholders, internal records and those that are moving between spaces.
	RunsInTransit bool
}

// JobContext is the record that a job looks at.
type JobContext struct {
	Desk *Desk
	// Reader returns committed records, and State is one of them.
	Reader record.Reader
	State  *record.State
	Now    time.Time
	// RecoverySettled is true unless the cluster was recovered so recently that devices may still bring back lost edits.
	RecoverySettled bool
	// Round is shared by the records of one batch. It may be nil.
	Round *Round
}

// Timer proposes the system edits that time brings about for the records of a kind. The leader asks it about once a minute.
type Timer struct {
	// States limits the open records that are looked at to these states. Without any, all open records are.
	States []string
	// Due returns the edit that is due now, if any. Otherwise next is when one will be due if the record does not change, or zero.
	Due func(d *Desk, r record.Reader, state *record.State, now time.Time) (draft record.Draft, due bool, next clock.Stamp)
}

// SystemAction describes the system edits that have one action name.
type SystemAction struct {
	// IsObsolete reports whether a proposed edit is no longer due when the leader decides it. It is then committed without effect, and not
	// parked, because nobody has to review it.
	IsObsolete func(*ProposalContext) (bool, error)
	// SkipsWorkflow lets the edit move a record to any state, without the required fields.
	SkipsWorkflow bool
}

// ProposalContext is a system edit that the leader is about to decide.
type ProposalContext struct {
	Desk   *Desk
	Reader record.Reader
	// State is the committed record of the edit's first mutation, or nil if it does not exist.
	State    *record.State
	Edit     *record.Edit
	Received clock.Stamp
}

// MayHaveWork reports whether a record may need work by an automation rule or a job.
func (d *Desk) MayHaveWork(state *record.State) bool {
	return len(automation.PendingRuns(state)) > 0 ||
		slices.ContainsFunc(d.hooks.jobs, func(job Job) bool { return job.MayHaveWork(d, state) })
}

// HasPersistentWork reports whether a record must be queued for the jobs at start-up however long ago it changed, because of a
// pending automation run, or because a job says so.
func (d *Desk) HasPersistentWork(state *record.State) bool {
	return len(automation.PendingRuns(state)) > 0 ||
		slices.ContainsFunc(d.hooks.jobs, func(job Job) bool { return job.IsPersistent != nil && job.IsPersistent(state) })
}

// PendingWork returns the system edits that jobs and automation rules call for on a committed record.
func (d *Desk) PendingWork(c JobContext) ([]record.Draft, error) {
	c.Desk = d
	// Other work waits until the record is in its space, and the transfer queues it again.
	isInPlace := !c.State.IsPlaceholder() && !c.State.IsInTransit() && !record.Internal(c.State.Kind)
	var early, late []record.Draft
	for _, job := range d.hooks.jobs {
		if !isInPlace && !job.RunsInTransit {
			continue
		}
		switch drafts, err := job.Propose(&c); {
		case err != nil:
			return nil, err
		case job.RunsInTransit:
			early = append(drafts, early...)
		case job.AfterAutomation:
			late = append(late, drafts...)
		default:
			early = append(early, drafts...)
		}
	}
	if !isInPlace {
		return early, nil
	}
	if draft := d.AutomationEdit(c.Reader, c.State); draft != nil {
		early = append(early, *draft)
	}
	return append(early, late...), nil
}

// IsProposalSuperseded is SystemAction.IsObsolete for an edit that another one has made unnecessary, or whose values have changed since.
func IsProposalSuperseded(c *ProposalContext) (bool, error) {
	return IsSuperseded(c.State, c.Edit), nil
}

// Round is what the jobs share while the leader works through one batch of queued records. The zero value is ready to use, by one
// goroutine.
type Round struct {
	// Postponed lists the records whose work waits for something that will not queue them again.
	Postponed []record.ID
}

// Postpone asks for a record to be looked at again later. It does nothing on a nil Round.
func (r *Round) Postpone(id record.ID) {
	if r != nil {
		r.Postponed = append(r.Postponed, id)
	}
}
