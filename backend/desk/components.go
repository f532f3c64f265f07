package desk

// Approvals and Cluster are views of the same desk without state of their own, so it costs nothing to obtain one.

// Approvals asks approvers, takes their votes, and binds a decision to what its author saw.
type Approvals struct{ *Desk }

// Approvals returns the desk's approval operations.
func (d *Desk) Approvals() Approvals { return Approvals{d} }

// Cluster writes the records that a cluster keeps about itself: its devices, its recovery data and the published configuration.
type Cluster struct{ *Desk }

// Cluster returns the desk's operations on the cluster's own records.
func (d *Desk) Cluster() Cluster { return Cluster{d} }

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
