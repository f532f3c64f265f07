package policy

// Duties are the rules for the separation of duties. The zero value enforces none.
type Duties struct {
	// ChangeApproval keeps the implementer of a change from being its only approver.
	ChangeApproval bool `yaml:"change_approval"`
	// AccessGrants keeps people from approving or recording their own access grants.
	AccessGrants bool `yaml:"access_grants"`
}
