// Package desk is the generic core of the service desk. On the author's device it validates what people want to do and saves it as
// edits. Package leader decides those edits by the same permissions and workflows, and derives their consequences here. The desk imports
// no ITSM area. Areas add their rules through a Module, and so do its own parts, such as approvals and erasure.
package desk

import (
	"cmp"
	"context"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// Store is what the desk needs of the replica's store.
type Store interface {
	// Append saves drafts durably, as one batch, and returns their ids.
	Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error)
	// View returns a record with its tentative edits applied, or nil if it does not exist.
	View(id record.ID) (*record.State, error)
	record.Reader
}

// Rulebook holds the rules of one published configuration: permissions, workflows, SLAs, forms and automation. It is immutable.
type Rulebook struct {
	Workflows map[string]*workflow.Machine // by kind
	// Fields are the organisation's custom fields, by kind.
	Fields     map[string][]record.Definition
	Priorities *priority.Matrix
	Policy     *policy.Policy
	Duties     policy.Duties
	Currencies money.Currencies
	// Choices returns the allowed values of a field; none means any text. If it is nil, choices are not checked.
	Choices func(kind, field string) []record.Choice
	// Relations returns the keys of the relations that assets of a class may have; nil means all. If it is nil, relations are not
	// checked.
	Relations func(class string) []string
	// SLATargets returns the targets for a kind and priority under the named SLA, or else the default one, with the policy's name and
	// version. The targets are nil if no SLA applies.
	SLATargets func(kind, named, priority string) (targets *sla.TargetSet, policy string, onChange sla.ChangeRule)
	// At returns the rulebook that was in force at an instant. If it is nil, this one always was.
	At func(time.Time) *Rulebook
	// Published yields the time of each publication, newest first, with a function that returns its rulebook or nil. It may be nil.
	Published iter.Seq2[clock.Stamp, func() *Rulebook]
	// Earlier yields the rulebooks that an offline device may still have, newest first. It may be nil.
	Earlier iter.Seq[*Rulebook]
	// Lineage knows the statuses, fields and choices that were removed. It may be nil.
	Lineage *config.Lineage
	// PublishedAt returns when a version of Lineage was published, or zero.
	PublishedAt func(config.Hash) clock.Stamp
	// Publisher returns who published the present content of a configuration file, and a digest of that content. The person is zero for
	// a node's operator. It may be nil.
	Publisher func(file string) (person record.ID, digest string)
	// ReadPublication reads the pack that moves the published commit, after the publications in r. It fails with fault.Invalid if a device
	// could not read the pack. If it is nil, no person can publish.
	ReadPublication func(r record.Reader, from, to string, pack []byte) (PublishedChange, error)
	// Form returns the request form with a key, which names its approvers and tasks, or nil. If it is nil, there are no forms.
	Form func(key string) *form.Form
	// Approvals are the approval policies of records without a request form, by kind.
	Approvals map[string]*approval.Policy
	// Derived computes the fields that the configuration derives from other fields, by kind.
	Derived map[string]func(DerivationInput) map[string]record.Value
	// HasReminders is true if any SLA has reminder steps.
	HasReminders bool
	// Automation holds the automation rules, in the order in which they run.
	Automation []automation.Rule
	// Recurring holds the records that are created on a schedule.
	Recurring []automation.Recurring
	// Configuration is the version that this rulebook was made from. Areas read their own sections from it. It may be nil.
	Configuration *config.Configuration
}

// Config holds the dependencies of a Desk.
type Config struct {
	Store    Store
	Kinds    record.Catalogue
	Modules  []Module                  // of the areas, in the order of the registry
	Rulebook func() *Rulebook          // the one in force; never nil
	NewID    func() (uuid.UUID, error) // uuid.NewV7, except in tests
	// IsSystemDevice reports whether a device may make system edits although it is enrolled as a desktop. That is true of the one that
	// recovered the cluster. It may be nil.
	IsSystemDevice func(record.DeviceID) bool
	// Backlinks returns the records that hold a link to a record. It may be nil.
	Backlinks func(record.ID) []record.ID
	// Having returns the records of a kind that have, in each field named, one of the given keys. It may be nil.
	Having func(kind string, wanted map[string][]string) []record.ID
	// Names resolves the names in the configuration across renames. If it is nil, only current names are known.
	Names NameHistory
	// Tentative returns the edits of a record that are not decided yet, oldest first. It may be nil.
	Tentative func(record.ID) []*record.Edit
	// IsLeaderless reports whether this device has no working leader, so that it must advance approvals itself. Nil means that it has one.
	IsLeaderless func() bool
	// Features returns the gate for the nodes' present versions. Nil means that every feature is on.
	Features func() feature.Gate

	// Spaces reads the copies of restricted records. Without it, records are never transferred when their restriction changes.
	Spaces Spaces
	// Sites returns the codes of the sites that this device syncs, its home site first. A nil function or result means all sites.
	Sites func() []string
	// MayHold reports whether this device may store a restricted space. Nil means all of them; otherwise Envelopes is required.
	MayHold   func(record.Space) bool
	Envelopes Envelopes
	// Generation is that of the cluster's latest recovery when the desk is made, or 0. A Raft member's never changes while it runs.
	Generation uint64
	// NumberGaps returns the numbers to skip for each of the cluster's recoveries, oldest first. It may be nil.
	NumberGaps func() []record.NumberGap

	// History returns the edits of a record, field by field. Nil: none are kept.
	History func(ctx context.Context, id record.ID) ([]record.Change, error)
	// Tables returns the lists, or nil while they are not loaded. It may be nil itself.
	Tables func() *query.Tables
	// Now is this device's clock, for checks on the author's device. The leader's decisions never read it. It is required with Tables.
	Now func() time.Time
	Log *slog.Logger
}

// Desk is the service desk of one replica. It is safe for concurrent use. ForReader copies it, so mutable state is held by pointer.
type Desk struct {
	store            Store
	kinds            record.Catalogue // without the organisation's own fields
	extended         *atomic.Pointer[extendedKinds]
	rulebook         func() *Rulebook
	newID            func() (uuid.UUID, error)
	defaultWorkflows map[string]*workflow.Machine
	finishable       map[string]bool // by kind
	hooks            hooks
	log              *slog.Logger
	isSystemDevice   func(record.DeviceID) bool
	backlinks        func(record.ID) []record.ID
	having           func(kind string, wanted map[string][]string) []record.ID
	names            NameHistory
	retiredNames     *sync.Map // kind -> retiredNames
	tentative        func(record.ID) []*record.Edit
	isLeaderless     func() bool
	features         func() feature.Gate
	spaces           Spaces
	sites            func() []string
	mayHold          func(record.Space) bool
	envelopes        Envelopes
	raftGeneration   uint64
	numberGaps       func() []record.NumberGap
	history          func(ctx context.Context, id record.ID) ([]record.Change, error)
	tables           func() *query.Tables
	now              func() time.Time
	creating         *recordLocks // a double click creates the same record twice at once
	clientActedAt    time.Time    // zero unless the desk saves the action of a client; see ForClientAction

}

// New returns a desk with only the given modules. A program needs those of package parts too. It fails if a module's workflow is invalid.
func New(c Config) (*Desk, error) {
	if c.IsSystemDevice == nil {
		c.IsSystemDevice = func(record.DeviceID) bool { return false }
	}
	if c.Backlinks == nil {
		c.Backlinks = func(record.ID) []record.ID { return nil }
	}
	if c.Having == nil {
		c.Having = func(string, map[string][]string) []record.ID { return nil }
	}

	if c.Tentative == nil {
		c.Tentative = func(record.ID) []*record.Edit { return nil }
	}
	if c.IsLeaderless == nil {
		c.IsLeaderless = func() bool { return false }
	}
	if c.Features == nil {
		c.Features = func() feature.Gate { return feature.Gate{} }
	}
	if c.Sites == nil {
		c.Sites = func() []string { return nil }
	}
	if c.MayHold == nil {
		c.MayHold = func(record.Space) bool { return true }
	}
	if c.NumberGaps == nil {
		c.NumberGaps = func() []record.NumberGap { return nil }
	}
	if c.Tables == nil {
		c.Tables = func() *query.Tables { return nil }
	}
	modules := append([]Module{BuiltIn(), successionModule(), finishingModule()}, c.Modules...)
	machines, err := machinesOf(modules)
	if err != nil {
		return nil, err
	}
	d := &Desk{
		store: c.Store, kinds: c.Kinds, rulebook: c.Rulebook, newID: c.NewID, defaultWorkflows: machines, hooks: hooksOf(modules),
		log: c.Log, extended: &atomic.Pointer[extendedKinds]{}, creating: &recordLocks{},
		isSystemDevice: c.IsSystemDevice, backlinks: c.Backlinks, having: c.Having, names: c.Names, tentative: c.Tentative,
		history: c.History, tables: c.Tables, now: c.Now, isLeaderless: c.IsLeaderless, features: c.Features,
		spaces: c.Spaces, mayHold: c.MayHold, envelopes: c.Envelopes, raftGeneration: c.Generation, numberGaps: c.NumberGaps,
		sites: c.Sites, retiredNames: &sync.Map{}, finishable: map[string]bool{},
	}
	for _, kind := range c.Kinds.Having(trait.Finishable) {
		d.finishable[kind] = true
	}
	if d.names == nil {
		d.names = currentNames{d}
	}
	return d, nil
}

// Store returns the replica's store.
func (d *Desk) Store() Store { return d.store }

// Views returns a reader of records as people see them, tentative edits included.
func (d *Desk) Views() record.Reader { return views{d.store} }

// IsTentative reports whether an edit of a record is not decided yet.
func (d *Desk) IsTentative(id record.ID, edit record.EditID) bool {
	return slices.ContainsFunc(d.tentative(id), func(e *record.Edit) bool { return e.ID == edit })
}

// IsLeaderless reports whether this device has no working leader.
func (d *Desk) IsLeaderless() bool { return d.isLeaderless() }

// TentativeEdits returns the edits of a record that are not decided yet, oldest first.
func (d *Desk) TentativeEdits(id record.ID) []*record.Edit { return d.tentative(id) }

// IsClientAction reports whether the desk saves the action of a client, which may not have seen what this device shows.
func (d *Desk) IsClientAction() bool { return !d.clientActedAt.IsZero() }

// IsSystemDevice reports whether a device may make system edits although it is enrolled as a desktop.
func (d *Desk) IsSystemDevice(id record.DeviceID) bool { return d.isSystemDevice(id) }

// Log returns the program's log.
func (d *Desk) Log() *slog.Logger { return d.log }

// Spaces returns the copies of records in all spaces, and the log of their edits. It may be nil.
func (d *Desk) Spaces() Spaces { return d.spaces }

// MayHold reports whether this device may store a restricted space.
func (d *Desk) MayHold(space record.Space) bool { return d.mayHold(space) }

// Envelopes returns what seals the edits for spaces that this device may not hold.
func (d *Desk) Envelopes() Envelopes { return d.envelopes }

// Generation returns that of the cluster's latest recovery, or 0.
func (d *Desk) Generation() uint64 { return d.raftGeneration }

// NumberGaps implements record.NumberGapSource.
func (d *Desk) NumberGaps() []record.NumberGap { return d.numberGaps() }

// Features returns the gate that says which features all sync nodes support.
func (d *Desk) Features() feature.Gate { return d.features() }

// Rulebook returns the rules of the configuration in force.
func (d *Desk) Rulebook() *Rulebook { return d.rulebook() }

// Tables returns the in-memory query tables from which record lists are served, or nil while they are not loaded.
func (d *Desk) Tables() *query.Tables { return d.tables() }

// Now returns this device's time. Rules that the leader evaluates must use the edit's time instead.
func (d *Desk) Now() time.Time { return d.now() }

// NewID returns a new id for a record or a list entry.
func (d *Desk) NewID() (record.ID, error) { return d.newID() }

// Having returns the ids of the records of a kind that have, in each field of wanted, one of the listed values. It searches the query
// tables, which may lag behind the store.
func (d *Desk) Having(kind string, wanted map[string][]string) []record.ID {
	return d.having(kind, wanted)
}

// History is ReadHistory for a caller that can do without it. It reports false if no history is kept or it cannot be read.
func (d *Desk) History(id record.ID) ([]record.Change, bool) {
	rows, err := d.ReadHistory(id)
	return rows, err == nil && d.history != nil
}

// ReadHistory returns the edits of a record, field by field, or none if no history is kept.
func (d *Desk) ReadHistory(id record.ID) ([]record.Change, error) {
	if d.history == nil {
		return nil, nil
	}
	return d.history(context.Background(), id)
}

// Kinds returns the kinds of records, with the custom fields of the configuration in force. The result is cached for each rulebook.
func (d *Desk) Kinds() record.Catalogue {
	rules := d.Rulebook()
	if len(rules.Fields) == 0 {
		return d.kinds
	}
	if cached := d.extended.Load(); cached != nil && cached.by == rules {
		return cached.kinds
	}
	extended := &extendedKinds{by: rules, kinds: d.kinds.With(rules.Fields)}
	d.extended.Store(extended)
	return extended.kinds
}

// extendedKinds caches the kinds with the custom fields of one rulebook.
type extendedKinds struct {
	by    *Rulebook
	kinds record.Catalogue
}

// Actor is the person who acts, at the site where they work.
type Actor struct {
	Person record.ID
	Site   string
}

// Creation is the intent to create a record.
type Creation struct {
	ID     record.ID // optional; chosen by the caller, so that a retry creates no second record
	Kind   string
	Site   string // optional: the actor's own
	Action string // "create" when empty
	Fields map[string]record.Value
	// Elements are the initial members of set fields, and Items the initial entries of lists.
	Elements map[string][]record.Value
	Items    map[string][]record.Value
	// Tasks are created together with the record, in this order.
	Tasks []task.Planned
	// StartsWorkOn is a ticket that Create moves out of its initial status in the same save, such as the job of a visit.
	StartsWorkOn *record.State
}

// Intent is a request to update one record in one atomic edit.
type Intent struct {
	Record    record.ID
	Action    string
	Mutations []record.Mutation // Record may be left zero
	Blobs     []record.Hash
	// Kept are the values that KeepExisting left out. The preview of a bulk edit counts them.
	Kept []record.Pair
	// StartsWork also moves a new ticket out of its initial status if the edit assigns or answers it.
	StartsWork bool
	// AssignsOnStart also assigns an unassigned ticket to the actor if the edit starts work on it or resolves it.
	AssignsOnStart bool
	// Includes, unless it is nil, chooses the records that a change of status takes along, such as the incidents of a problem.
	Includes []record.ID
}

// Create validates and saves a creation together with its planned tasks, and returns the new record. If the id already exists, it returns
// that record unchanged.
func (d *Desk) Create(ctx context.Context, actor Actor, c Creation) (*record.State, error) {
	const op = "desk.Create"
	if c.ID != (record.ID{}) {
		defer d.creating.lock(c.ID)()
		if existing, err := d.store.View(c.ID); err != nil || existing != nil {
			return existing, err
		}
	}
	draft, id, err := d.CreationDraft(actor, c)
	if err != nil {
		return nil, err
	}
	if err := d.checkAssignee(&record.State{ID: id}, draft.Mutations); err != nil && c.Action != ActionImport {
		return nil, err
	}
	tasks, err := d.PlannedTasks(actor, id, c)
	if err != nil {
		return nil, err
	}
	draft.Mutations, draft.Blobs = append(draft.Mutations, tasks...), attachment.Blobs(draft.Mutations)
	if err := d.CheckLocally(op, draft); err != nil {
		return nil, err
	}
	for _, complete := range d.hooks.creation {
		draft = complete(d, draft, id)
	}
	drafts := []record.Draft{draft}
	if c.StartsWorkOn != nil {
		start, err := d.startDraft(c.StartsWorkOn, c.StartsWorkOn, actor.Person, false)
		if err != nil {
			return nil, err
		}
		if start != nil {
			drafts = append(drafts, *start)
		}
	}
	if _, err := d.store.Append(ctx, drafts...); err != nil {
		return nil, err
	}
	return d.store.View(id)
}

// CreationDraft returns the draft that creates a record, and the record's id. It does not check permissions.
func (d *Desk) CreationDraft(actor Actor, c Creation) (record.Draft, record.ID, error) {
	const op = "desk.Create"
	kind, known := d.Kinds().Kind(c.Kind)
	if !known {
		return record.Draft{}, record.ID{}, fault.New(
			fault.Invalid, op, i18n.T("desk.unknownKind", "There is no record type “{{.kind}}”.", "kind", c.Kind),
		)
	}
	given := c.Fields
	if err := d.validator().completeCreation(actor, kind, &c); err != nil {
		return record.Draft{}, record.ID{}, err
	}
	if c.Kind == task.Task && len(c.Fields[task.FieldFor]) > 0 {
		parent := d.beforeTentativeConversions(c.Fields[task.FieldFor].AsRef())
		c.Fields = maps.Clone(c.Fields)
		c.Fields[task.FieldFor] = record.Ref(parent)
		if state := d.Records().Get(parent); state != nil {
			c.Site = cmp.Or(c.Site, state.Space.Site()) // where its parent's team sees it, and whence it moves along
		}
	}
	mutations, err := d.validator().creationMutations(kind, c)
	if err != nil {
		return record.Draft{}, record.ID{}, err
	}
	d.noteReplacedChoices(kind, given, mutations)
	space := record.Organisation
	if !kind.Shared {
		space = record.SiteSpace(cmp.Or(c.Site, actor.Site))
	}
	return record.Draft{Space: space, Author: actor.Person, Action: cmp.Or(c.Action, "create"), Mutations: mutations}, c.ID, nil
}

// Edit validates and saves an intent, and returns the edited record.
func (d *Desk) Edit(ctx context.Context, actor Actor, intent Intent) (*record.State, error) {
	drafts, err := d.EditDrafts(actor, intent)
	if err != nil {
		return nil, err
	}
	if _, err := d.store.Append(ctx, drafts...); err != nil {
		return nil, err
	}
	return d.store.View(intent.Record)
}

// EditDrafts validates an intent and returns its draft, followed by those that cascade to other records or start work.
func (d *Desk) EditDrafts(actor Actor, intent Intent) ([]record.Draft, error) {
	const op = "desk.Change"
	state, err := d.Find(op, intent.Record)
	if err != nil {
		return nil, err
	}
	if state.IsPlaceholder() {
		return nil, ErrRestricted(op)
	}
	if intent.Mutations, err = d.PrepareMutations(state, actor.Person, intent.Action, intent.Mutations); err != nil {
		return nil, err
	}
	if _, err := d.guard(BeforeSave, GuardContext{Reader: d.Views(), Author: actor.Person, Mutations: intent.Mutations}); err != nil {
		return nil, err
	}
	draft := record.Draft{
		Space: state.Space, Author: actor.Person, Action: cmp.Or(intent.Action, "edit"),
		Mutations: intent.Mutations, Blobs: intent.Blobs,
	}
	if err := d.CheckLocally(op, draft); err != nil {
		return nil, err
	}
	drafts, err := withCascade(d, actor, state, draft, &intent)
	if err == nil {
		drafts = append(drafts, d.followerDrafts(state, draft)...)
	}
	if err == nil && intent.AssignsOnStart {
		drafts = d.WithClaimOnStart(state, drafts, actor.Person)
	}
	if err != nil || !intent.StartsWork {
		return drafts, err
	}
	started, err := d.WithStartOfWork(state, drafts)
	if len(started) > len(drafts) && intent.AssignsOnStart && !rulesOutClaim(state, &draft) {
		started = slices.Concat(drafts, d.WithClaimOnStart(state, started[len(drafts):], actor.Person))
	}
	return started, err
}

// withCascade returns the draft of an edit, followed by the drafts that cascade to other records.
func withCascade(d *Desk, actor Actor, state *record.State, draft record.Draft, intent *Intent) ([]record.Draft, error) {
	cascade := d.RulesOf(state.Kind).Cascade
	if cascade == nil {
		return withTeamMirror(d, state, draft)
	}
	following, isUndone, err := d.undoCascade(actor, state, draft)
	if err == nil && !isUndone {
		following, err = cascade(d, actor, state, intent)
	}
	if err != nil {
		return nil, err
	}
	for i := range following {
		following[i].IsEffect = true
	}
	return append([]record.Draft{draft}, following...), nil
}

// PrepareMutations completes an edit of a record with intermediate transitions, resuming on a reply, the default restriction, the priority,
// other derived fields and the values that the author saw. It fails on an invalid value or assignee, a transition that is not allowed, or a
// missing required field. An undo skips the checks of the assignee and the allowed transitions, and resends the fields that the earlier
// state requires.
func (d *Desk) PrepareMutations(
	state *record.State, author record.ID, action string, mutations []record.Mutation,
) ([]record.Mutation, error) {
	if err := refuseChosenSignInCode(mutations); err != nil {
		return nil, err
	}
	if action == ActionUndo || state.Fields[trait.FieldStatus].Pending {
		mutations = d.withShownReasons(state, mutations)
	}
	if action == ActionUndo {
		mutations = d.withRestoredFields(state, mutations)
	} else {
		mutations = d.withIntermediateTransitions(state, d.withResumeOnReply(state, author, mutations))
	}
	if at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition }); at >= 0 {
		// Scripts omit From, and without it a transition would not show until it is committed.
		mutations[at].From = cmp.Or(mutations[at].From, state.Shown(mutations[at].Field).AsText())
	}
	for i := range mutations {
		mutations[i].Record = state.ID
	}
	mutations = d.withSourcedValues(state, d.withMovedEnds(state, mutations))
	if complete := d.RulesOf(state.Kind).Complete; complete != nil {
		var err error
		if mutations, err = complete(d, state, action, mutations); err != nil {
			return nil, err
		}
	}
	for i := range mutations {
		if err := d.bindToSubjectVersion(state, &mutations[i]); err != nil {
			return nil, err
		}
	}
	for _, note := range d.hooks.seen {
		note(d, state, author, mutations)
	}
	if err := d.validator().checkMutations(state, mutations); err != nil {
		return nil, err
	}
	mutations, err := d.withDefaultRestriction(state, mutations)
	if err != nil {
		return nil, err
	}
	if err := d.checkAssignee(state, mutations); err != nil && action != ActionUndo {
		return nil, err
	}
	if err := d.checkTransitionsAllowed(state, mutations); err != nil && action != ActionUndo {
		return nil, err
	}
	if err := d.TransitionProblem(state, mutations, action == ActionUndo); err != nil {
		return nil, err
	}
	if err := d.checkCustomFields(state, author, action, mutations); err != nil {
		return nil, err
	}
	mutations, err = d.withPriority(state, mutations)
	if err != nil {
		return nil, err
	}
	return d.withDerivedFields(state, mutations), nil
}

// KindToEdit returns a record's kind. It fails with fault.NewerFormat, on behalf of op, if this release does not know it.
func (d *Desk) KindToEdit(op string, state *record.State) (*record.Kind, error) {
	if kind, known := d.Kinds().Kind(state.Kind); known {
		return kind, nil
	}
	return nil, fault.New(fault.NewerFormat, op, i18n.T(
		"desk.newerRecord", "This record was created by a newer version of Holdfast. Update this device to edit it.",
	))
}

// Find returns a record with its tentative edits applied. It fails with fault.NotFound, on behalf of op, if this device does not have
// it.
func (d *Desk) Find(op string, id record.ID) (*record.State, error) {
	state, err := d.store.View(id)
	if err != nil {
		return nil, err
	}
	if state == nil {
		return nil, fault.New(
			fault.NotFound,
			op,
			i18n.T(
				"desk.recordNotHere",
				"This record is not on this device. It may belong to a site that this device does not sync, or the link may be wrong.",
			),
		)
	}
	return state, nil
}

// HasNumberGaps reports whether a recovery makes the sequences skip numbers.
func (d *Desk) HasNumberGaps() bool { return len(d.numberGaps()) > 0 }
