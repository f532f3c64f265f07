package trait

// Names of fields that no trait brings, but that mean the same in every kind that defines them. Approvals, workflows and search rely on
// these names without knowing the kind.
const (
	FieldCaller         = "caller"
	FieldCallerName     = "caller_name" // names a requester who has no person record, and satisfies a required FieldCaller
	FieldService        = "service"
	FieldResolutionCode = "resolution_code"
	FieldResolutionText = "resolution_text"
	FieldRejectReason   = "reject_reason"
)

// Names of the lists in which the SLA clocks of a Promised kind log what happened.
const (
	FieldBreaches  = "breaches"
	FieldReminders = "reminders"
	FieldTerms     = "terms"
)

// SLALogFields are written as time passes, not by people, so an edit to them does not count as the last change of a record.
var SLALogFields = []string{FieldBreaches, FieldReminders, FieldTerms}
