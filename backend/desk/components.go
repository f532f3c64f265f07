package desk

// The desk's operations are grouped by subject. Each group is a view of the same desk without state of its own, so it costs nothing to
// obtain one.

// Approvals asks approvers, takes their votes, and binds a decision to what its author saw.
type Approvals struct{ *Desk }

// Approvals returns the desk's approval operations.
func (d *Desk) Approvals() Approvals { return Approvals{d} }

// Automation carries out automation rules, macros and recurring records.
type Automation struct{ *Desk }

// Automation returns the desk's automation operations.
func (d *Desk) Automation() Automation { return Automation{d} }

// Cluster writes the records that a cluster keeps about itself: its devices, its recovery data and the published configuration.
type Cluster struct{ *Desk }

// Cluster returns the desk's operations on the cluster's own records.
func (d *Desk) Cluster() Cluster { return Cluster{d} }

// Permissions decides what a person's roles allow, and protects the last administrator.
type Permissions struct{ *Desk }

// Permissions returns the desk's permission checks.
func (d *Desk) Permissions() Permissions { return Permissions{d} }

// Transitions prepares and checks the workflow transitions of an edit.
type Transitions struct{ *Desk }

// Transitions returns the desk's operations on workflow transitions.
func (d *Desk) Transitions() Transitions { return Transitions{d} }

// Timers computes the system edits that time brings about, such as closing a resolved ticket.
type Timers struct{ *Desk }

// Timers returns the desk's time-driven operations.
func (d *Desk) Timers() Timers { return Timers{d} }

// Checklists lists, creates and orders the tasks of a record.
type Checklists struct{ *Desk }

// Checklists returns the desk's operations on tasks.
func (d *Desk) Checklists() Checklists { return Checklists{d} }

// Jobs finds the system edits that are pending after a record has changed.
type Jobs struct{ *Desk }

// Jobs returns the desk's follow-up jobs.
func (d *Desk) Jobs() Jobs { return Jobs{d} }

// Review retries or gives up edits that are parked or waiting.
type Review struct{ *Desk }

// Review returns the desk's operations on parked and waiting edits.
func (d *Desk) Review() Review { return Review{d} }

// validator checks the fields and values of an edit.
type validator struct{ *Desk }

// validator returns the desk's checks of an edit's fields and values.
func (d *Desk) validator() validator { return validator{d} }

// derivation computes the fields that follow from other fields, such as the priority.
type derivation struct{ *Desk }

// derivation returns the desk's computation of derived fields, such as the priority.
func (d *Desk) derivation() derivation { return derivation{d} }
