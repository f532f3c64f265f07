package change

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/sla"
)

// Rules are what an organisation says of its changes.
type Rules struct {
	Scale   Scale
	Periods []Period
	Office  *sla.Calendar // its working days and holidays count; nil: all days are alike
}

// Period is a time for changes, with the assets that it is for as people name them.
type Period struct {
	File     string // the configuration file that defines it
	Key      string // the name of its file
	Label    string
	Blackout bool
	Times    Times
	Classes  []string // of assets
	Assets   []string // by tag, number or name
	Services []string // by name: what they run on
}

// ForAll reports whether a period is for every change.
func (p *Period) ForAll() bool { return len(p.Classes)+len(p.Assets)+len(p.Services) == 0 }

// Follows gives the risk of a change; nothing while nobody can tell.
func (r *Rules) Follows(value func(field string) record.Value, facts Facts) map[string]record.Value {
	found := r.Scale.Assess(Answers(value(FieldRiskAnswers)), facts)
	if found.Risk == "" {
		return nil
	}
	return map[string]record.Value{FieldRisk: record.Text(string(found.Risk))}
}

// UsualApproval says who decides on changes where the configuration does not: the graver the risk, the more do.
func UsualApproval() *approval.Policy {
	const board = "Change advisory board"
	planned := []string{Normal, Standard}
	of := func(risk Risk, asked approval.Asked) approval.Asked {
		asked.When = map[string][]string{FieldType: planned, FieldRisk: {string(risk)}}
		if risk == Moderate { // as is one that nobody has found out: without a group that is asked, a change would be approved by itself
			asked.When[FieldRisk] = append(asked.When[FieldRisk], "")
		}
		return asked
	}
	return &approval.Policy{Groups: []approval.Asked{
		{Label: "Whoever can be reached", Role: Managers, Quorum: approval.Any, When: map[string][]string{FieldType: {Emergency}}},
		of(Low, approval.Asked{Label: "A colleague", Colleagues: true, Quorum: approval.Any}),
		of(Moderate, approval.Asked{Label: "Change management", Role: Managers, Quorum: approval.Any}),
		of(High, approval.Asked{Label: board, Role: Managers, Quorum: "2"}),
		of(VeryHigh, approval.Asked{Label: board, Role: Managers, Quorum: approval.All}),
		of(VeryHigh, approval.Asked{Label: "Owners of the services", Owner: true, Quorum: approval.All}),
	}}
}

// IsEmergency reports whether a change cannot wait.
func IsEmergency(value func(field string) record.Value) bool {
	return value(FieldType).AsText() == Emergency
}

// Lacking has a change that is done already say how it went before it is approved.
func Lacking(to string, value func(field string) record.Value) []string {
	if to == Authorize && value(FieldRecorded).AsText() == Afterwards && len(value(FieldCloseCode)) == 0 {
		return []string{FieldCloseCode}
	}
	return nil
}

// reviewDays is within how many working days an emergency change is looked back on.
const reviewDays = 5

// ReviewDue gives by when an emergency change that ended at an instant is reviewed; zero where the office never opens.
func (r *Rules) ReviewDue(end time.Time) time.Time {
	deadline, _ := sla.Due(r.Office, end, sla.Target{Amount: reviewDays, Unit: sla.WorkingDayEnds}, nil)
	return deadline.Due
}
