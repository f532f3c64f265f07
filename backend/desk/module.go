package desk

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/metrics"
)

// GatewayAccess relates what a node issues for people and scripts to the credentials with which they signed in to it.
type GatewayAccess struct {
	// Note returns the system edits that record with which credential a node's edit was made. It is zero if none was used.
	Note func(records *RecordCache, edit record.Origin, credential record.ID) ([]record.Draft, error)
	// Origins returns the edits that issued the credentials with which a node's edit may have been made.
	Origins func(records *RecordCache, edit record.Origin) []record.Origin
}

// Module is what an ITSM area adds to the desk. Every part is optional.
//
// The leader evaluates guards and effects, and all replicas must reach the same result. They may read only the context that they are given
// and the rulebook: no clock, no randomness and no tentative edits. Within a stage they run in the order of the registry.
type Module struct {
	Kinds []record.Kind
	// Workflows are the defaults for the kinds. A workflow file in the configuration replaces the default of its kind.
	Workflows []workflow.Definition
	// Rules adjust the desk's generic behaviour for the area's own kinds, by kind.
	Rules  map[string]KindRules
	Fields FieldRules

	Guards  []Guard
	Effects []Effect
	// Jobs propose system edits after a record has changed. For edits that time brings about, see KindRules.Timer; for
	// other periodic work, see package scheduler.
	Jobs []Job
	// Actions describe the area's system edits, by action name.
	Actions map[string]SystemAction
	// Facts add what reports need to know about a record, by kind. They are also called for archived records.
	Facts map[string]func(*FactContext, *metrics.Fact) error

	// AutomatedWriters returns the area's connections that may change protected facts, for the administrators' review.
	AutomatedWriters func(records *RecordCache) []AutomatedWriter
	// UnconfirmedApprovers returns the people for whose confirmation by an administrator a record's approval waits.
	UnconfirmedApprovers func(records *RecordCache, state *record.State) []record.ID
	// Gateway is set by the area that signs people and scripts in at a node.
	Gateway *GatewayAccess

	// NoteSeen notes in the mutations of a record what their author sees, by which the leader judges them. It runs on the author's device.
	NoteSeen func(d *Desk, state *record.State, author record.ID, mutations []record.Mutation)
	// CompleteCreation returns the draft that creates the record id, with what follows from it on the author's device.
	CompleteCreation func(d *Desk, draft record.Draft, id record.ID) record.Draft
	// IsRedundant reports whether a person's edit asks for something that has been achieved otherwise. The leader then commits it without
	// effect instead of parking it.
	IsRedundant func(d *Desk, r record.Reader, e *record.Edit) (bool, error)
	// IsExternal reports whether a record is worked on in another tool. It then has no transitions, SLA clocks or timed edits.
	IsExternal func(state *record.State) bool
	// LastActivity returns when a record last had activity that is no person's edit, or zero. Inactivity rules do not count earlier time.
	LastActivity func(state *record.State) clock.Stamp
	// IsLinkHeldByTarget reports whether a link between two records must be stored on the second one.
	IsLinkHeldByTarget func(from, to *record.State) bool
}

// FieldValues returns the value of a record's field, including what the edit at hand sets.
type FieldValues = func(field string) record.Value

// KindRules adjust the desk's generic behaviour for one kind. Every field is optional.
type KindRules struct {
	// Derived computes the fields that follow from other fields.
	Derived func(value FieldValues) map[string]record.Value
	// DerivedDates computes date-dependent fields in the time zone of the record's site.
	DerivedDates func(value FieldValues, zone *time.Location) map[string]record.Value
	// Corrections returns further mutations that the edited fields call for, before fields are derived. tentative is true on the
	// author's device, where edits that are not committed yet count too.
	Corrections func(d *Desk, r record.Reader, before *record.State, edited map[string]record.Value, tentative bool) []record.Mutation
	// Complete returns an edit's mutations together with those that they imply, or refuses them. It runs on the author's device.
	Complete func(d *Desk, state *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error)
	// Reconcile returns the mutations of a person's edit, adapted to what its author had not seen of a record. It runs on the leader.
	Reconcile func(d *Desk, state *record.State, e *record.Edit, mutations []record.Mutation) []record.Mutation
	// RebaseImport returns the mutations of an import, which concern only state, as if its author had seen that. They may turn a second
	// creation into an update. It returns false if there is nothing to adapt, and runs on the leader.
	RebaseImport func(d *Desk, state *record.State, e *record.Edit) ([]record.Mutation, bool)
	// Drafts maps fields to those that hold their next version. Editing a draft reverts no approval, and it is erased with its field.
	Drafts map[string]string
	// PrepareCreation fills in fields of a new record that its author left out.
	PrepareCreation func(d *Desk, c *Creation)
	// InitialValues returns the values of the fields that a person leaves out of a new record, unless it is imported.
	InitialValues func(d *Desk, author Actor) map[string]record.Value
	// DefaultRestriction returns the name of the team to which the configuration restricts a record with these values, or "".
	DefaultRestriction func(restrictions *config.Restrictions, value FieldValues) string

	// Required returns the missing fields that a transition needs in addition to those of the workflow.
	Required func(to string, value FieldValues) []string
	// StaysIncompleteIn names the closed statuses in which a record still asks for the custom fields that were required when it got there.
	StaysIncompleteIn []string
	// NotFinalIn names the closed statuses in which a record of a finishable kind is no evidence, because nothing came of it.
	NotFinalIn []string
	// OpenWhenFinal names the fields of a finishable kind that record what happens afterwards.
	OpenWhenFinal []string
	// Cleared returns the fields that a transition empties.
	Cleared func(from, to string) []string
	// Defaults returns the values with which the form of a transition is prefilled.
	Defaults func(to string, value FieldValues) map[string]record.Value
	// Objection checks a transition against other records and the clock, on the author's device only. It returns the further fields that
	// the transition needs, or the reason why it cannot be taken.
	Objection func(d *Desk, state *record.State, to string, value FieldValues) (required []string, why i18n.Text)
	// TransitionForm returns the further fields of a transition's form. Objections are then raised on submission, not in advance.
	TransitionForm func(to string, state *record.State) (required, offered []record.Definition)
	// PreviewTransition adds to an offered transition its warning, and what it would do to other records.
	PreviewTransition func(d *Desk, state *record.State, step *OfferedTransition, person record.ID) error
	// Cascade returns the author's edits of other records that follow from an edit. They wait with it if it is parked, and are
	// undone with its change of status.
	Cascade func(d *Desk, actor Actor, state *record.State, edit *Intent) ([]record.Draft, error)
	// Starts maps statuses to the one in which work on the record begins. Like the start of work on a ticket, such a transition gives way
	// to a concurrent decision.
	Starts map[string]string
	// Together names the fields that make up one decision, such as who visits and when. The values of two people are never mixed in them.
	Together []string
	// Repeat is for a kind that documents an action on other records, such as a receipt. It returns the drafts that take the action of a
	// parked edit's mutations again, from the records as they are now. document is the id of the record to create.
	Repeat func(d *Desk, actor Actor, document record.ID, mutations []record.Mutation) ([]record.Draft, error)
	// IsBookkeeping reports whether a new record only accounts for an action on other records, as a stock issue does.
	IsBookkeeping func(*record.State) bool
	// Due returns the deadline that lists show and sort by, or zero.
	Due func(d *Desk, state *record.State) clock.Stamp
	// IsDone reports whether a record of a kind without a workflow needs no more work, which ranks it lower in a search.
	IsDone func(state *record.State) bool
	// SearchedFiles returns, in a new slice, the attachments whose contents a search covers. Without it, only their names are searched.
	SearchedFiles func(state *record.State) []attachment.File
	// Timer proposes the system edits that time brings about.
	Timer *Timer
	// KeepOpenField names a flag that exempts a resolved record from closing automatically.
	KeepOpenField string

	Approval ApprovalRules

	// Protects names the protected fact that the kind's records are. Only an administrator's import writes them in another person's name.
	Protects ProtectedFact
	// IsTicket makes the ticket permissions govern the kind.
	IsTicket bool
	// ImportedWithTickets lets whoever may import tickets import records of the kind too.
	ImportedWithTickets bool
	// Permission returns the permission that a mutation needs, or "" for the usual one.
	Permission func(m *record.Mutation) string
	// IsUnrestricted reports whether every active person may make a mutation.
	IsUnrestricted func(m *record.Mutation) bool

	// MergeField is the field that a person sets to merge a record into another.
	MergeField string
	// MergeObstacle says what cannot be combined in two records, or returns the empty text. It runs on the device and again on the leader.
	MergeObstacle func(d *Desk, duplicate, survivor *record.State) i18n.Text
	// PrevailingFields returns the fields, the status included, in which a merge always gives the survivor the duplicate's value.
	PrevailingFields func(duplicate, survivor *record.State) []string
	// Family returns the records whose tasks count as those of one record. The default is that record followed by Desk.MergedFrom.
	Family func(d *Desk, state *record.State) ([]*record.State, error)
	// NameFields lists the fields besides the title by which the configuration may name a record.
	NameFields []string
	// Repointed returns the further mutations of a record in whose field a successor replaces a retired record.
	Repointed func(state *record.State, field string, from, to record.ID) []record.Mutation
	// ClassField names the field whose value selects the relations that Rulebook.Relations allows.
	ClassField string
}

// ApprovalRules say how records of a kind are approved. Every field is optional.
type ApprovalRules struct {
	// Default returns who approves if the configuration does not say.
	Default func() *approval.Policy
	// Cost returns the first year's cost in hundredths of the original currency, which the thresholds of approver groups are in.
	// If it is not known, all groups are asked.
	Cost func(d *Desk, state *record.State) (hundredths int64, isKnown bool)
	// IsRequired reports whether a record that was never submitted may not take its workflow's way around the approval.
	IsRequired func(d *Desk, state *record.State) bool
	// OwnerRequests makes the owner the requester, who has no vote. The creator becomes the owner unless they name somebody else.
	OwnerRequests bool
	// RequesterField names the requester where the field is not trait.FieldCaller.
	RequesterField string
	// ImplementerField names the person who carries out the work. Under policy.Duties.ChangeApproval they are not its only approver.
	ImplementerField string
	// SubjectField refers to a record whose owner is asked when a policy asks for the service owner.
	SubjectField string
	// HoldField names a flag that suspends the approval.
	HoldField string
	// RefusalList is the list that takes the reason for a refusal if the workflow has no field for it. The default is the notes.
	// In a kind without notes, it also keeps what somebody added to a text that was erased meanwhile.
	RefusalList string
	// IsUrgent reports whether the approval takes effect with the last vote, without waiting for the leader or for an outage to be noticed.
	IsUrgent func(value FieldValues) bool
	// Represented returns the people for whom a person may record votes in a meeting.
	Represented func(meeting *record.State, person record.ID) []record.ID
}

// FieldRules name fields that the desk treats specially, in whichever kind they occur.
type FieldRules struct {
	// SystemOnly are lists that only the system adds to.
	SystemOnly []string
	// Personal are lists whose entries are statements of their author, so that nobody adds one under another name or date.
	Personal []string
	// SelfReported are lists that people add to without any permission, but only in their own name. The value is the refusal's message.
	SelfReported map[string]i18n.Text
	// Credentials hold the hash of a secret that only its author knows, so nobody else may apply their parked edit of one.
	Credentials []string
	// StateReasons are cleared when the record leaves the state that required them.
	StateReasons []string
}

// GuardStage is the point in the validation of an edit at which a guard runs. The first refusal is the one that its author sees.
type GuardStage int

// The stages, in the order in which they run. Edits of the system pass only BeforeSave, OnLeader and AuthorsDevice, and those on a
// person's behalf also ProtectedFacts and Ownership.
const (
	// BeforeSave runs on the author's device for an edit of an existing record, before permissions are checked. It refuses with an error.
	BeforeSave GuardStage = iota
	// Authorisation runs once for every edit of a person, imports included, after the roles have allowed it.
	Authorisation
	// ProtectedFacts runs once for every edit that has a responsible person, whatever its route. GuardContext.Author is that person.
	ProtectedFacts
	// Ownership is the part of ProtectedFacts that runs for each mutation of an existing record. It protects what others have attested.
	Ownership
	// OnLeader runs once, on the leader only, for edits of the system too. It refuses what has come too late.
	OnLeader
	// AuthorsDevice runs once, on the author's device only. Conflicts that arise between devices are shown to people afterwards.
	AuthorsDevice
	// WholeEdit runs once for an edit that is not an import.
	WholeEdit
	// EachMutation runs for each mutation of an edit that is not an import.
	EachMutation
	// Overrides is like EachMutation, but runs after required fields are checked. It is for manual values that need a reason.
	Overrides
	// ImportUpdate runs once for an import that updates an existing record.
	ImportUpdate
	guardStages
)

// Guard may refuse an edit. Unless its stage says otherwise, it runs on the author's device and again on the leader.
type Guard struct {
	Stage GuardStage
	// Check returns the reason for a refusal, or nil.
	Check func(*GuardContext) (*record.Reason, error)
}

// GuardContext is the edit that a guard checks.
type GuardContext struct {
	Desk *Desk
	// Reader returns records as they are before the edit: committed state on the leader, and the views on the author's device.
	Reader    record.Reader
	Author    record.ID
	Action    string
	Mutations []record.Mutation
	Edit      *record.Edit // set in the stage OnLeader

	// Roles and IsAdministrator describe Author, and IsAutomated says that the system acts on their behalf. They are set in the stages
	// ProtectedFacts and Ownership.
	Roles           []string
	IsAdministrator bool
	IsAutomated     bool

	// Mutation is set in the stages that run for each mutation. Records, which caches Reader, is set in those and in ProtectedFacts.
	Mutation *record.Mutation
	Records  *RecordCache
	// Edited holds all values that the edit sets on the record of Mutation. It is nil in the stage Ownership.
	Edited map[string]record.Value

	values map[record.ID]map[string]record.Value
}

// Values returns ValuesSetBy(c.Mutations), which the guards of a stage share and must not modify.
func (c *GuardContext) Values() map[record.ID]map[string]record.Value {
	if c.values == nil {
		c.values = ValuesSetBy(c.Mutations)
	}
	return c.values
}

// Invalid returns the refusal of an invalid edit with this message, or nil if the message is empty.
func Invalid(message i18n.Text) *record.Reason {
	return RefusalFor(fault.Invalid, message)
}

// Forbidden returns the refusal of a forbidden edit with this message, or nil if the message is empty.
func Forbidden(message i18n.Text) *record.Reason {
	return RefusalFor(fault.Forbidden, message)
}

// RefusalFor returns a refusal with a code and message, or nil if the message is empty.
func RefusalFor(code fault.Code, message i18n.Text) *record.Reason {
	if message.IsZero() {
		return nil
	}
	return record.NewReason(code, message, nil)
}

// EffectStage is the point in the leader's decision at which an effect runs.
type EffectStage int

// The stages, in the order in which they run. The first four run once for each record that the edit touches.
const (
	// BeforeDerivedFields runs after the priority is derived.
	BeforeDerivedFields EffectStage = iota
	// BeforeApproval runs after KindRules.Derived.
	BeforeApproval
	// AtApproval asks approvers and counts votes.
	AtApproval
	// AfterApproval sees what has come of that.
	AfterApproval
	// AfterEdit runs once for the whole edit, after automation rules are triggered.
	AfterEdit
	// AfterImport runs for each open record that an import creates.
	AfterImport
	effectStages
)

// Effect derives further mutations from an accepted edit. They are committed together with it.
type Effect struct {
	Stage  EffectStage
	Derive func(*EffectContext) []record.Mutation
}

// EffectContext is the edit that an effect derives mutations from.
type EffectContext struct {
	Desk *Desk
	// Reader returns committed records as they were before the edit.
	Reader record.Reader
	Edit   *record.Edit
	// Received is when the leader received the edit. It is set in the stages AfterEdit and AfterImport.
	Received clock.Stamp
	// Touched holds the edit's records as they are after it.
	Touched map[record.ID]*record.State
	// State is the record at hand after the edit. It is nil in the stage AfterEdit.
	State *record.State
	// Edited holds the values that the edit sets on State, in the first four stages.
	Edited map[string]record.Value
	// Computed holds those of the derived mutations that set State's derived fields, from the stage BeforeApproval to AfterApproval.
	Computed []record.Mutation
	// Derived holds the mutations that have been derived so far.
	Derived []record.Mutation
}

// FactContext is the record that reports need facts about.
type FactContext struct {
	Desk   *Desk
	Reader record.Reader
	State  *record.State
	// History reads the record's history. That is slow, so call it only if the record alone is not enough.
	History func() ([]record.Change, error)
	Now     time.Time
}
