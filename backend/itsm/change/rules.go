package change

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/sla"
)

// Rules are an organisation's change management settings.
type Rules struct {
	RiskModel RiskModel
	Periods   []Period
	Office    *sla.Calendar // defines working days and holidays; if nil, every day is a working day
}

// Period is a configured maintenance window or blackout, with its scope as written in the configuration.
type Period struct {
	File     string // the configuration file that defines it
	Key      string // the name of its file
	Label    string
	Blackout bool
	Times    Times
	Classes  []string // asset classes
	Assets   []string // by tag, number or name
	Services []string // by name; stands for the assets that they run on
	Sites    []string // by code or name; they narrow the rest of the scope
}

// AppliesToAll reports whether a period applies to every change, at least at its sites.
func (p *Period) AppliesToAll() bool { return len(p.Classes)+len(p.Assets)+len(p.Services) == 0 }

// DeriveRisk computes a change's risk level and returns it keyed by FieldRisk, or nil while it cannot be determined. value reads the
// change's answers to the risk questions, and facts is what the configured risk conditions are matched against.
func (r *Rules) DeriveRisk(value func(field string) record.Value, facts Facts) map[string]record.Value {
	found := r.RiskModel.Assess(ParseAnswers(value(FieldRiskAnswers)), facts)
	if found.Risk == "" {
		return nil
	}
	return map[string]record.Value{FieldRisk: record.Text(string(found.Risk))}
}

// DefaultApproval returns the approval policy that applies if none is configured. Emergency: any change manager. Low risk: one peer.
// Moderate: one change manager. High: two. Very high: all, plus the service owners.
func DefaultApproval() *approval.Policy {
	const board = "Change advisory board"
	planned := []string{Normal, Standard}
	forRisk := func(risk Risk, group approval.GroupRule) approval.GroupRule {
		group.When = map[string][]string{FieldType: planned, FieldRisk: {string(risk)}}
		if risk == Moderate { // also covers an unassessed risk: a change with no approver group would be approved automatically
			group.When[FieldRisk] = append(group.When[FieldRisk], "")
		}
		return group
	}
	return &approval.Policy{Groups: []approval.GroupRule{
		{Label: "Available change managers", Role: ManagerRole, Quorum: approval.Any, When: map[string][]string{FieldType: {Emergency}}},
		forRisk(Low, approval.GroupRule{Label: "Peer approval", Colleagues: true, Quorum: approval.Any}),
		forRisk(Moderate, approval.GroupRule{Label: "Change management", Role: ManagerRole, Quorum: approval.Any}),
		forRisk(High, approval.GroupRule{Label: board, Role: ManagerRole, Quorum: "2"}),
		forRisk(VeryHigh, approval.GroupRule{Label: board, Role: ManagerRole, Quorum: approval.All}),
		forRisk(VeryHigh, approval.GroupRule{Label: "Owners of the services", Owner: true, Quorum: approval.All}),
	}}
}

// IsEmergency reports whether a change is an emergency change.
func IsEmergency(value func(field string) record.Value) bool {
	return value(FieldType).AsText() == Emergency
}

// MissingFields returns the fields that a change still needs to enter the state to, beyond those that its workflow requires. The only case
// is the closure code of a retrospectively recorded change that is submitted for approval.
func MissingFields(to string, value func(field string) record.Value) []string {
	if to == Authorize && value(FieldRecorded).AsText() == Afterwards && len(value(FieldClosureCode)) == 0 {
		return []string{FieldClosureCode}
	}
	return nil
}

// reviewDays is the number of working days within which an emergency change must be reviewed.
const reviewDays = 5

// ReviewDue returns the deadline for the post-implementation review of an emergency change that ended at end. It is zero if the office
// never opens.
func (r *Rules) ReviewDue(end time.Time) time.Time {
	deadline, _ := sla.Due(r.Office, end, sla.Target{Amount: reviewDays, Unit: sla.WorkingDayEnds}, nil)
	return deadline.Due
}
