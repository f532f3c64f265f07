package governance

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// An entry in the register of processing, an incident with personal data, and how long records are kept.
const (
	KindProcessing = "processing"
	KindBreach     = "data_breach"
	KindRetention  = "retention_rule"
)

// Their fields.
const (
	FieldPurpose     = "processing_purpose"
	FieldLegalBasis  = "legal_basis"
	FieldSubjects    = "data_subjects"
	FieldData        = "data_categories"
	FieldRecipients  = "data_recipients"
	FieldKeptFor     = "data_kept_for"
	FieldIncident    = "of_incident"
	FieldAwareAt     = "aware_at"
	FieldReportBy    = "report_by"
	FieldAuthorityAt = "authority_told_at"
	FieldWhyLate     = "why_told_late"
	FieldPeopleAt    = "people_told_at"
	FieldRecords     = "retained_list"
	FieldKeepMonths  = "retained_months"
)

// Assessing is the state in which the hours of a breach run.
const Assessing = "assessing"

func privacyKinds() []record.Kind {
	return []record.Kind{
		owned(record.Kind{Name: KindProcessing, Label: "Processing activity", Fields: []record.Definition{
			{Name: FieldPurpose, Label: "Purpose", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldLegalBasis, Label: "Legal basis", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: "consent", Label: "Consent"},
				{Key: "contract", Label: "Contract"},
				{Key: "law", Label: "Law"},
				{Key: "vital", Label: "Vital interest"},
				{Key: "public", Label: "Public task"},
				{Key: "interest", Label: "Legitimate interest"},
			}},
			{Name: FieldSubjects, Label: "Whose data", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldData, Label: "Which data", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldRecipients, Label: "Recipients, and their countries", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldKeptFor, Label: "Kept for", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service, Facet: true},
			{Name: FieldControls, Label: "Controls", Rule: record.RuleSet, Type: record.TypeRef, Target: KindControl, Filter: true},
		}}, trait.Reviewed),
		owned(record.Kind{Name: KindBreach, Label: "Data breach", Prefix: "DBR", Like: likeTickets, Fields: []record.Definition{
			{Name: FieldIncident, Label: "Incident", Rule: record.RuleRegister, Type: record.TypeRef, Target: ticket.Incident, Filter: true},
			{Name: FieldAwareAt, Label: "Known since", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
			{Name: FieldReportBy, Label: "To be reported by", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldSubjects, Label: "Whose data", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldData, Label: "Which data", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldAuthorityAt, Label: "Authority told at", Rule: record.RuleRegister, Type: record.TypeInstant},
			whyLate,
			{Name: FieldPeopleAt, Label: "Those affected told at", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldDecision, Label: "Reason for the decision", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		}}, trait.Staged),
		owned(record.Kind{Name: KindRetention, Label: "Retention rule", Fields: []record.Definition{
			{Name: FieldRecords, Label: "Kind of records", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true, Open: true, Choices: []record.Choice{
				{Key: ticket.Incident, Label: "Incidents"}, {Key: "request", Label: "Requests"}, {Key: "problem", Label: "Problems"}, {Key: "change", Label: "Changes"},
				{Key: "task", Label: "Tasks"}, {Key: "person", Label: "Inactive people"}, {Key: "visit", Label: "Visits"}, {Key: "mail", Label: "Received mails"},
			}},
			{Name: FieldKeepMonths, Label: "Months kept after their end", Rule: record.RuleRegister, Type: record.TypeInteger, Required: true},
		}}, trait.Reviewed),
	}
}

const reported, harmless = "reported", "not_reportable"

func privacyLifecycles() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindBreach,
		States: []workflow.State{
			{Key: Assessing, Label: "Being assessed", Phase: workflow.Open, Initial: true},
			{Key: reported, Label: "Reported", Phase: workflow.Closed, Required: []string{FieldAuthorityAt}},
			{Key: harmless, Label: "Need not be reported", Phase: workflow.Closed, Required: []string{FieldDecision}},
		},
		Transitions: []workflow.Transition{
			{From: Assessing, To: reported, Label: "It is reported"},
			{From: Assessing, To: harmless, Label: "Need not be reported"},
			{From: harmless, To: Assessing, Label: "Reopen"},
		},
	}}
}

var whyLate = record.Definition{Name: FieldWhyLate, Label: "Reason for the delay", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true}

// clocksDiffer is how far ahead of this device a time may lie that somebody has just read off another clock.
const clocksDiffer = 5 * time.Minute

// AgainstBreachStep says why a breach cannot come to a state; "": it can. A report after the 72 hours says why it is late (GDPR, article 33 (1)).
func AgainstBreachStep(to string, value func(field string) record.Value, now time.Time) string {
	if to != reported {
		return ""
	}
	told := value(FieldAuthorityAt).AsInstant().Time()
	switch {
	case told.After(now.Add(clocksDiffer)):
		return "That time is still to come. Write when the authority was told, once it has been."
	case told.After(value(FieldAwareAt).AsInstant().Time().Add(reportWithin)) && strings.TrimSpace(value(FieldWhyLate).AsText()) == "":
		return "That is after the 72 hours. Write the reason for the delay too."
	}
	return ""
}

// BreachStepAsks gives the fields that a step needs beside those of its life cycle, and those that it may need by the time that is written with it.
func BreachStepAsks(to string, breach *record.State) (required, offered []record.Definition) {
	switch {
	case to != reported:
		return nil, nil
	case ReportedLate(breach, time.Time{}):
		return []record.Definition{whyLate}, nil
	}
	return nil, []record.Definition{whyLate}
}

// reportWithin knows no weekend and no change of clocks.
const reportWithin = 72 * time.Hour

// BreachImplied gives the deadline of a breach.
func BreachImplied(value func(field string) record.Value) map[string]record.Value {
	if len(value(FieldAwareAt)) == 0 {
		return nil
	}
	return map[string]record.Value{FieldReportBy: record.Instant(clock.At(value(FieldAwareAt).AsInstant().Time().Add(reportWithin)))}
}

// ReportedLate reports whether a breach has missed its deadline.
func ReportedLate(breach *record.State, now time.Time) bool {
	told := breach.Time(FieldAuthorityAt)
	if breach.Text(trait.FieldStatus) == Assessing {
		told = cmp.Or(told, now)
	}
	return told.After(breach.Time(FieldAwareAt).Add(reportWithin))
}
