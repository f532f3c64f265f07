package policy

// Duties are the rules for the separation of duties. The zero value only requires different people for different approver groups.
type Duties struct {
	// ChangeApproval keeps the implementer of a change from being its only approver.
	ChangeApproval bool `yaml:"change_approval"`
	// AccessGrants keeps people from approving or recording their own access grants.
	AccessGrants bool `yaml:"access_grants"`
	// SharedApprover lets one person approve for several groups.
	SharedApprover bool `yaml:"shared_approver"`
}

// Relaxes reports whether the rules allow something that earlier ones forbade.
func (d Duties) Relaxes(earlier Duties) bool {
	return earlier.ChangeApproval && !d.ChangeApproval || earlier.AccessGrants && !d.AccessGrants ||
		d.SharedApprover && !earlier.SharedApprover
}
