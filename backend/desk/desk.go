// Package desk turns what people mean to do into checked edits, and decides them where this replica leads.
package desk

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// Store is what the desk needs of the replica's store.
type Store interface {
	// Append makes drafts durable and gives their ids; all of one call are one batch.
	Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error)
	// View gives a record as people see it, or nil when there is none.
	View(id record.ID) (*record.State, error)
	record.Reader
}

// Rulebook is what the published configuration says about who may do what and how things go on. It is immutable.
type Rulebook struct {
	Workflows map[string]*workflow.Machine // by kind
	// Fields are those that the organisation adds to its kinds.
	Fields     map[string][]record.Definition
	Priorities *priority.Matrix
	Policy     *policy.Policy
	// Choices gives what can be chosen in a field of a kind; none: any text. Nil: nothing is checked.
	Choices func(kind, field string) []record.Choice
	// Relations gives the keys of what assets of a class can be to other assets and to services; nil: whatever there is. Nil itself: nothing is checked.
	Relations func(class string) []string
	// Promise gives what the service level that a ticket's service names, or else the default one, promises for its priority, with the policy's
	// name and version; nil: nothing.
	Promise func(kind, named, priority string) (promise *sla.Promise, policy string, onChange sla.ChangeRule)
	// At gives the rulebook that was in force at an instant; nil: it was always this one.
	At func(time.Time) *Rulebook
	// Form gives the form of a key, which says who decides on what is asked for with it and what has to be done then; nil: there is none. Nil itself: there
	// are no forms.
	Form func(key string) *form.Form
	// Approvals say who decides on records that no form asks for, by kind.
	Approvals map[string]*approval.Policy
	// Follows gives the fields that follow from what a record says by the rules of the configuration, by kind.
	Follows map[string]func(Said) map[string]record.Value
	// Reminds tells that some service level has steps on the way of its clocks.
	Reminds bool
	// Automation are the rules by which records change without a person, by their keys.
	Automation []automation.Rule
	// Recurring are the records that are made again and again.
	Recurring []automation.Recurring
	// Configuration is the version that this rulebook was made from. Areas read their own sections from it. It may be nil.
	Configuration *config.Configuration
}

// Config is what a Desk is made of.
type Config struct {
	Store    Store
	Kinds    record.Catalogue
	Modules  []Module                  // of the areas, in the order of the registry
	Rulebook func() *Rulebook          // the one in force; never nil
	NewID    func() (uuid.UUID, error) // uuid.NewV7; tests hand in their own
	// System tells of a device that may write in the system's name although it is enrolled as a desktop: the one that recovered the cluster. Nil: there is
	// none.
	System func(record.DeviceID) bool
	// Pointing finds the records that hold a link to one; nil: there are none.
	Pointing func(record.ID) []record.ID
	// Having finds the records of a kind that have one of some keys in each field named; nil: there are none.
	Having func(kind string, wanted map[string][]string) []record.ID
	// Names resolves the names in the configuration across renames; nil: see currentNames.
	Names NameHistory
	// Tentative gives the edits of a record that are not decided yet, oldest first; nil: there are none.
	Tentative func(record.ID) []*record.Edit

	// History returns the edits of a record, field by field. Nil: none are kept.
	History func(ctx context.Context, id record.ID) ([]record.Change, error)
	// Tables returns the lists, or nil while they are not loaded. It may be nil itself.
	Tables func() *query.Tables
	// Now is this device's clock, for checks on the author's device. The leader's decisions never read it. It is required with Tables.
	Now func() time.Time
	Log *slog.Logger
}

// Desk is the service desk of one replica. It is safe for concurrent use.
type Desk struct {
	store      Store
	kinds      record.Catalogue // without the organisation's own fields
	extended   atomic.Pointer[extended]
	rulebook   func() *Rulebook
	newID      func() (uuid.UUID, error)
	lifecycles map[string]*workflow.Machine
	hooks      hooks
	log        *slog.Logger
	system     func(record.DeviceID) bool
	pointing   func(record.ID) []record.ID
	having     func(kind string, wanted map[string][]string) []record.ID
	names      NameHistory
	tentative  func(record.ID) []*record.Edit
	history    func(ctx context.Context, id record.ID) ([]record.Change, error)
	tables     func() *query.Tables
	now        func() time.Time
	making     turns // a double click asks for the same record twice at once

}

// New makes a desk.
func New(c Config) (*Desk, error) {
	if c.System == nil {
		c.System = func(record.DeviceID) bool { return false }
	}
	if c.Pointing == nil {
		c.Pointing = func(record.ID) []record.ID { return nil }
	}
	if c.Having == nil {
		c.Having = func(string, map[string][]string) []record.ID { return nil }
	}

	if c.Tentative == nil {
		c.Tentative = func(record.ID) []*record.Edit { return nil }
	}
	if c.Tables == nil {
		c.Tables = func() *query.Tables { return nil }
	}
	modules := append([]Module{BuiltIn()}, c.Modules...)
	machines, err := machinesOf(modules)
	if err != nil {
		return nil, err
	}
	d := &Desk{
		store: c.Store, kinds: c.Kinds, rulebook: c.Rulebook, newID: c.NewID, lifecycles: machines, hooks: hooksOf(modules), log: c.Log,
		system: c.System, pointing: c.Pointing, having: c.Having, names: c.Names, tentative: c.Tentative, history: c.History,
		tables: c.Tables, now: c.Now,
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

// Rulebook returns the rules of the configuration in force.
func (d *Desk) Rulebook() *Rulebook { return d.rulebook() }

// Tables returns the lists, or nil while they are not loaded.
func (d *Desk) Tables() *query.Tables { return d.tables() }

// Now returns this device's time. Rules that the leader evaluates must use the edit's time instead.
func (d *Desk) Now() time.Time { return d.now() }

// NewID returns a new id for a record or a list entry.
func (d *Desk) NewID() (record.ID, error) { return d.newID() }

// Having returns the records of a kind that have, in each field named, one of the given keys. The lists may lag behind the store.
func (d *Desk) Having(kind string, wanted map[string][]string) []record.ID {
	return d.having(kind, wanted)
}

// History returns the edits of a record, field by field. It reports false if no history is kept or it cannot be read.
func (d *Desk) History(id record.ID) ([]record.Change, bool) {
	if d.history == nil {
		return nil, false
	}
	rows, err := d.history(context.Background(), id)
	return rows, err == nil
}

// Kinds returns the kinds of records, with the custom fields of the configuration in force.
func (d *Desk) Kinds() record.Catalogue {
	rules := d.Rulebook()
	if len(rules.Fields) == 0 {
		return d.kinds
	}
	if held := d.extended.Load(); held != nil && held.by == rules {
		return held.kinds
	}
	extended := &extended{by: rules, kinds: d.kinds.With(rules.Fields)}
	d.extended.Store(extended)
	return extended.kinds
}

// extended are the kinds with the fields of one rulebook.
type extended struct {
	by    *Rulebook
	kinds record.Catalogue
}

// Actor is the person who acts, at the site where they work.
type Actor struct {
	Person record.ID
	Site   string
}

// Creation is the intent to make a record.
type Creation struct {
	ID     record.ID // optional: made by the caller, so that a retry makes no second record
	Kind   string
	Site   string // optional: the actor's own
	Action string // "create" when empty
	Fields map[string]record.Value
	// Elements are the first members of set fields, Items the first entries of lists.
	Elements map[string][]record.Value
	Items    map[string][]record.Value
	// Tasks come into being with it, in this order.
	Tasks []task.Planned
}

// Intent is the wish to change one record in one atomic edit.
type Intent struct {
	Record    record.ID
	Action    string
	Mutations []record.Mutation // Record may be left zero
	Blobs     []record.Hash
	// Kept are the values that KeepExisting left out. The preview of a bulk edit counts them.
	Kept []record.Pair
}

// Create checks the intent, makes the record and gives it as people see it. Creating an id that exists gives the record as it is.
func (d *Desk) Create(ctx context.Context, actor Actor, c Creation) (*record.State, error) {
	const op = "desk.Create"
	if c.ID != (record.ID{}) {
		defer d.making.alone(c.ID)()
		if existing, err := d.store.View(c.ID); err != nil || existing != nil {
			return existing, err
		}
	}
	draft, id, err := d.DraftOf(actor, c)
	if err != nil {
		return nil, err
	}
	if err := d.Permissions().checkAssignee(&record.State{ID: id}, draft.Mutations); err != nil && c.Action != ActionImport {
		return nil, err
	}
	tasks, err := d.PlannedTasks(actor, id, c)
	if err != nil {
		return nil, err
	}
	draft.Mutations = append(draft.Mutations, tasks...)
	if err := d.PermitLocally(op, draft); err != nil {
		return nil, err
	}
	if _, err := d.store.Append(ctx, draft); err != nil {
		return nil, err
	}
	return d.store.View(id)
}

// DraftOf gives the edit that would carry out a creation, without permission checks.
func (d *Desk) DraftOf(actor Actor, c Creation) (record.Draft, record.ID, error) {
	const op = "desk.Create"
	kind, known := d.Kinds().Kind(c.Kind)
	if !known {
		return record.Draft{}, record.ID{}, fault.Newf(fault.Invalid, op, "There is no kind of record called %q.", c.Kind)
	}
	if err := d.validator().complete(actor, kind, &c); err != nil {
		return record.Draft{}, record.ID{}, err
	}
	mutations, err := d.validator().creationMutations(kind, c)
	if err != nil {
		return record.Draft{}, record.ID{}, err
	}
	space := record.Organisation
	if !kind.Shared {
		space = record.SiteSpace(cmp.Or(c.Site, actor.Site))
	}
	return record.Draft{Space: space, Author: actor.Person, Action: cmp.Or(c.Action, "create"), Mutations: mutations}, c.ID, nil
}

// Change checks the intent, makes the edit and gives the record as people see it then.
func (d *Desk) Change(ctx context.Context, actor Actor, intent Intent) (*record.State, error) {
	drafts, err := d.DraftsOf(actor, intent)
	if err != nil {
		return nil, err
	}
	if _, err := d.store.Append(ctx, drafts...); err != nil {
		return nil, err
	}
	return d.store.View(intent.Record)
}

// DraftsOf checks an intent and gives the edit that it is, followed by those that come with it.
func (d *Desk) DraftsOf(actor Actor, intent Intent) ([]record.Draft, error) {
	const op = "desk.Change"
	state, err := d.Find(op, intent.Record)
	if err != nil {
		return nil, err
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
	if err := d.PermitLocally(op, draft); err != nil {
		return nil, err
	}
	cascade := d.RulesOf(state.Kind).Cascade
	if cascade == nil {
		return []record.Draft{draft}, nil
	}
	following, err := cascade(d, actor, state, intent.Mutations)
	if err != nil {
		return nil, err
	}
	return append([]record.Draft{draft}, following...), nil
}

// PrepareMutations makes the parts of a change fit a record: with the steps between, what follows from it, and bound to what it shows. Its error says what it lacks.
func (d *Desk) PrepareMutations(state *record.State, author record.ID, action string, mutations []record.Mutation) ([]record.Mutation, error) {
	if action == ActionUndo {
		mutations = d.Transitions().withReasons(state, mutations)
	} else {
		mutations = d.Transitions().onWay(state, d.Transitions().withAnswer(state, author, mutations))
	}
	if at := slices.IndexFunc(mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition }); at >= 0 {
		// Scripts leave it out, and without it a step is not seen until it is agreed.
		mutations[at].From = cmp.Or(mutations[at].From, state.Shown(mutations[at].Field).AsText())
	}
	for i := range mutations {
		mutations[i].Record = state.ID
		state.Complete(&mutations[i])
		if err := d.Approvals().bind(state, &mutations[i]); err != nil {
			return nil, err
		}
	}
	if err := d.validator().checkMutations(state, mutations); err != nil {
		return nil, err
	}
	if err := d.Permissions().checkAssignee(state, mutations); err != nil && action != ActionUndo {
		return nil, err
	}
	if err := d.Transitions().leadsOn(state, mutations); err != nil && action != ActionUndo {
		return nil, err
	}
	if missing := d.Transitions().MissingFor(state, mutations, action == ActionUndo); missing != "" {
		return nil, fault.New(workflow.FieldMissing, "desk.Change", missing)
	}
	mutations, err := d.derivation().withPriority(state, mutations)
	if err != nil {
		return nil, err
	}
	return d.derivation().withImplied(state, mutations), nil
}

func (d *Desk) Find(op string, id record.ID) (*record.State, error) {
	state, err := d.store.View(id)
	if err != nil {
		return nil, err
	}
	if state == nil {
		return nil, fault.New(
			fault.NotFound,
			op,
			"This record is not on this device. It may belong to a site that this device does not share, or the link may be wrong.",
		)
	}
	return state, nil
}
