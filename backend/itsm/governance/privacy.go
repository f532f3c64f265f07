package governance

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// Record kinds: a processing activity, a personal data breach and a retention rule.
const (
	KindProcessing = "processing"
	KindBreach     = "data_breach"
	KindRetention  = "retention_rule"
)

// Fields of these kinds.
const (
	FieldPurpose             = "processing_purpose"
	FieldLegalBasis          = "legal_basis"
	FieldSubjects            = "data_subjects"
	FieldData                = "data_categories"
	FieldRecipients          = "data_recipients"
	FieldKeptFor             = "data_kept_for"
	FieldIncident            = "of_incident"
	FieldAwareAt             = "aware_at"
	FieldReportBy            = "report_by"
	FieldAuthorityNotifiedAt = "authority_told_at"
	FieldDelayReason         = "why_told_late"
	FieldSubjectsNotifiedAt  = "people_told_at"
	FieldRetainedKind        = "retained_list"
	FieldRetentionMonths     = "retained_months"
)

// Assessing is the state in which the 72 hours of a data breach are running.
const Assessing = "assessing"

var retainedKinds = []record.Choice{
	{Key: ticket.Incident, Label: "Incidents"}, {Key: "request", Label: "Requests"}, {Key: "problem", Label: "Problems"},
	{Key: "change", Label: "Changes"},
	{Key: "task", Label: "Tasks"}, {Key: "person", Label: "Inactive people"}, {Key: "visit", Label: "Field visits"},
	{Key: "mail", Label: "Received emails"},
}

// privacyKinds returns the record kinds for processing activities, data breaches and retention rules.
func privacyKinds() []record.Kind {
	return []record.Kind{
		ownedKind(record.Kind{Name: KindProcessing, Label: "Processing activity", Fields: []record.Definition{
			{Name: FieldPurpose, Label: "Purpose", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{
				Name: FieldLegalBasis, Label: "Legal basis", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true,
				Choices: []record.Choice{
					{Key: "consent", Label: "Consent"},
					{Key: "contract", Label: "Contract"},
					{Key: "law", Label: "Legal obligation"},
					{Key: "vital", Label: "Vital interest"},
					{Key: "public", Label: "Public task"},
					{Key: "interest", Label: "Legitimate interest"},
				},
			},
			{Name: FieldSubjects, Label: "Data subjects", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldData, Label: "Data categories", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{
				Name: FieldRecipients, Label: "Recipients and their countries", Rule: record.RuleRegister, Type: record.TypeText,
				Searchable: true,
			},
			{Name: FieldKeptFor, Label: "Retention period", Rule: record.RuleRegister, Type: record.TypeText},
			{
				Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: catalog.Service,
				Facet: true,
			},
			{Name: FieldControls, Label: "Controls", Rule: record.RuleSet, Type: record.TypeRef, Target: KindControl, Filter: true},
		}}, trait.HasReviewDate),
		ownedKind(record.Kind{Name: KindBreach, Label: "Data breach", Prefix: "DBR", Like: likeTickets, Fields: []record.Definition{
			{
				Name: FieldIncident, Label: "Incident", Rule: record.RuleRegister, Type: record.TypeRef, Target: ticket.Incident,
				Filter: true,
			},
			{Name: FieldAwareAt, Label: "Discovered at", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
			{Name: FieldReportBy, Label: "Notification deadline", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldSubjects, Label: "Data subjects", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldData, Label: "Data categories", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
			{Name: FieldAuthorityNotifiedAt, Label: "Authority notified at", Rule: record.RuleRegister, Type: record.TypeInstant},
			delayReasonField,
			{Name: FieldSubjectsNotifiedAt, Label: "Data subjects notified at", Rule: record.RuleRegister, Type: record.TypeInstant},
			{Name: FieldDecision, Label: "Reason for the decision", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		}}, trait.HasWorkflow, trait.Confidential, trait.Finishable),
		ownedKind(record.Kind{Name: KindRetention, Label: "Retention rule", Fields: []record.Definition{
			{
				Name: FieldRetainedKind, Label: "Record type", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true,
				Open: true, Choices: retainedKinds,
			},
			{
				Name: FieldRetentionMonths, Label: "Retention after closure (months)", Rule: record.RuleRegister, Type: record.TypeInteger,
				Required: true,
			},
			{Name: FieldUnattended, Label: "Unattended runs", Rule: record.RuleRegister, Type: record.TypeText, Hidden: true},
			hiddenEntry(FieldProgress, "Progress"),
		}}, trait.HasReviewDate),
	}
}

const reported, notReportable = "reported", "not_reportable"

// privacyWorkflows returns the workflow of a data breach.
func privacyWorkflows() []workflow.Definition {
	return []workflow.Definition{{
		Kind: KindBreach,
		States: []workflow.State{
			{Key: Assessing, Label: "Under assessment", Phase: workflow.Open, Initial: true},
			{Key: reported, Label: "Reported", Phase: workflow.Closed, Required: []string{FieldAuthorityNotifiedAt}},
			{Key: notReportable, Label: "Not reportable", Phase: workflow.Closed, Required: []string{FieldDecision}},
		},
		Transitions: []workflow.Transition{
			{From: Assessing, To: reported, Label: "Mark as reported"},
			{From: Assessing, To: notReportable, Label: "Mark as not reportable"},
			{From: notReportable, To: Assessing, Label: "Reopen"},
		},
	}}
}

var delayReasonField = record.Definition{
	Name: FieldDelayReason, Label: "Reason for the delay", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true,
}

// clockSkew is how far in the future an entered time may be, because it may come from another clock.
const clockSkew = 5 * time.Minute

// BreachTransitionRefusal explains why a data breach cannot be marked as reported, or returns an empty text. The time of notification must
// not be in the future, and one after 72 hours needs a reason for the delay (GDPR, article 33 (1)). value returns a field of the breach.
func BreachTransitionRefusal(to string, value func(field string) record.Value, now time.Time) i18n.Text {
	if to != reported {
		return i18n.Text{}
	}
	notified := value(FieldAuthorityNotifiedAt).AsInstant().Time()
	switch {
	case notified.After(now.Add(clockSkew)):
		return i18n.T(
			"governance.notifiedInFuture", "That time is in the future. Enter the time after the supervisory authority has been notified.",
		)
	case notified.After(value(FieldAwareAt).AsInstant().Time().Add(reportWithin)) &&
		strings.TrimSpace(value(FieldDelayReason).AsText()) == "":
		return i18n.T("governance.notifiedLate", "The notification is later than the 72-hour deadline. Enter the reason for the delay.")
	}
	return i18n.Text{}
}

// BreachTransitionFields returns the extra fields for a data breach's transition to the reported state. The reason for the delay is
// required if the report is already late, and otherwise offered, because the entered report time may make it necessary.
func BreachTransitionFields(to string, breach *record.State) (required, offered []record.Definition) {
	switch {
	case to != reported:
		return nil, nil
	case IsReportedLate(breach, time.Time{}):
		return []record.Definition{delayReasonField}, nil
	}
	return nil, []record.Definition{delayReasonField}
}

// reportWithin is the reporting deadline in elapsed time, regardless of weekends and daylight saving time.
const reportWithin = 72 * time.Hour

// BreachDerivedFields computes the reporting deadline of a data breach.
func BreachDerivedFields(value func(field string) record.Value) map[string]record.Value {
	if len(value(FieldAwareAt)) == 0 {
		return nil
	}
	return map[string]record.Value{FieldReportBy: record.Instant(clock.At(value(FieldAwareAt).AsInstant().Time().Add(reportWithin)))}
}

// IsReportedLate reports whether the authority was notified of a data breach after the 72-hour deadline. Without a notification time, it
// is true only if the breach is still being assessed and the deadline has passed by now.
func IsReportedLate(breach *record.State, now time.Time) bool {
	notified := breach.Time(FieldAuthorityNotifiedAt)
	if breach.Text(trait.FieldStatus) == Assessing {
		notified = cmp.Or(notified, now)
	}
	return notified.After(breach.Time(FieldAwareAt).Add(reportWithin))
}
