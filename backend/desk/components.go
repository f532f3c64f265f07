package desk

import (
	"context"
	"log/slog"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// The components in this file list all that they depend on. The desk assembles one for each use, so that a copy of the desk, such as that
// of ForReader, passes on its own store and rules.

// ruleSource gives the rules of the configuration in force and of the areas.
type ruleSource interface {
	Rulebook() *Rulebook
	Kinds() record.Catalogue
	RulesOf(kind string) *KindRules
	Workflow(kind string) (*workflow.Machine, bool)
	WorkflowOf(state *record.State) (*workflow.Machine, bool)
	IsActive(state *record.State) bool
	Locale() i18n.Locale
}

// recordFinder looks up records by their ids, their values, or their names in the configuration.
type recordFinder interface {
	Views() record.Reader
	RecordsFrom(from record.Reader) *RecordCache
	Having(kind string, wanted map[string][]string) []record.ID
	NameOf(id record.ID) string
	Refers(state *record.State, file string, names ...string) bool
	Referenced(kind, file, name string) []record.ID
}

// editor prepares, checks and saves edits on their author's device.
type editor interface {
	NewID() (record.ID, error)
	Find(op string, id record.ID) (*record.State, error)
	CreationDraft(actor Actor, c Creation) (record.Draft, record.ID, error)
	CheckLocally(op string, draft record.Draft) error
	Edit(ctx context.Context, actor Actor, intent Intent) (*record.State, error)
}

// leaderChecks say why the leader would refuse an edit, or return nil.
type leaderChecks interface {
	permitDevice(r record.Reader, e *record.Edit) *record.Reason
	Permit(r record.Reader, e *record.Edit) *record.Reason
	Transition(r record.Reader, state *record.State, e *record.Edit, m *record.Mutation) *record.Reason
}

// lifecycle tells what has happened to a record, and what a transition adds to that.
type lifecycle interface {
	History(id record.ID) ([]record.Change, bool)
	IsWorkedOnElsewhere(r record.Reader, state *record.State) bool
	PhaseMutations(r record.Reader, e *record.Edit, state *record.State, m *record.Mutation) []record.Mutation
}

// authority recognises administrators and their imports.
type authority interface {
	IsAdministrator(r record.Reader, person record.ID) bool
	hasFullAuthority(r record.Reader, e *record.Edit) bool
	isMigration(r record.Reader, e *record.Edit) bool
}

// Approvals asks approvers, takes their votes, and binds a decision to what its author saw.
type Approvals struct {
	store        Store
	rules        ruleSource
	records      recordFinder
	lifecycle    lifecycle
	authority    authority
	editor       editor
	decider      leaderChecks
	fields       *FieldRules
	tentative    func(record.ID) []*record.Edit
	isLeaderless func() bool
}

// Approvals returns the desk's approval operations.
func (d *Desk) Approvals() Approvals {
	return Approvals{
		store: d.store, rules: d, records: d, lifecycle: d, authority: d, editor: d, decider: d.Decider(), fields: &d.hooks.fields,
		tentative: d.tentative, isLeaderless: d.isLeaderless,
	}
}

// Restrictions puts edits into the spaces of their records, and moves a record when its restriction changes.
type Restrictions struct {
	store          Store
	spaces         Spaces
	dependants     *dependants
	envelopes      Envelopes
	rules          ruleSource
	records        recordFinder
	decider        leaderChecks
	kinds          record.Catalogue // without the organisation's own fields
	tentative      func(record.ID) []*record.Edit
	mayHold        func(record.Space) bool
	sites          syncedSites
	newID          func() (record.ID, error)
	numberGaps     func() []record.NumberGap
	raftGeneration uint64
	log            *slog.Logger
}

// Restrictions returns the desk's operations on restricted records.
func (d *Desk) Restrictions() Restrictions {
	return Restrictions{
		store: d.store, spaces: d.spaces, envelopes: d.envelopes, rules: d, records: d, decider: d.Decider(), kinds: d.kinds,
		tentative: d.tentative, mayHold: d.mayHold, newID: d.newID, numberGaps: d.numberGaps,
		raftGeneration: d.raftGeneration, log: d.log, sites: d.sites, dependants: d.dependants,
	}
}

// Membership founds a cluster, admits and revokes its devices, and keeps the data from which it can be recovered.
type Membership struct {
	store     Store
	editor    editor
	decider   leaderChecks
	rulebook  func() *Rulebook
	tentative func(record.ID) []*record.Edit
}

// Membership returns the desk's operations on the cluster's devices.
func (d *Desk) Membership() Membership {
	return Membership{store: d.store, editor: d, decider: d.Decider(), rulebook: d.rulebook, tentative: d.tentative}
}

// Sharing decides and records who may work on a device besides its owner.
type Sharing struct {
	store     Store
	editor    editor
	decider   leaderChecks
	rulebook  func() *Rulebook
	tentative func(record.ID) []*record.Edit
	having    func(kind string, wanted map[string][]string) []record.ID
}

// Sharing returns the operations on the people of a device.
func (d *Desk) Sharing() Sharing {
	return Sharing{
		store: d.store, editor: d, decider: d.Decider(), rulebook: d.rulebook, tentative: d.tentative, having: d.having,
	}
}

// validator checks the fields and values of an edit.
type validator struct {
	*Desk
	// acceptsEarlier is set on the leader and for clients' actions. It also accepts the values that an earlier configuration allowed.
	acceptsEarlier bool
	// acceptsIncomplete lets a new record lack required custom fields, because its author had no form to enter them.
	acceptsIncomplete bool
}

// validator returns the desk's checks of an edit's fields and values.
func (d *Desk) validator() validator {
	return validator{Desk: d, acceptsEarlier: !d.clientActedAt.IsZero()}
}
