// Package check defines the built-in HTTP, TCP, DNS and ping checks that nodes run, their history, and when their results raise alerts.
package check

import (
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
)

// Record kinds. Only one node writes a given history, so it never conflicts.
const (
	Kind        = "check"
	KindHistory = "check_history"
)

// Fields of a check, in addition to alert.ClassificationFields.
const (
	FieldMethod   = "check_method"
	FieldTarget   = "check_target"
	FieldExpected = "check_expected"
	FieldDays     = "certificate_days"
	FieldSeconds  = "check_seconds"
	FieldFailures = "check_failures"
	FieldSite     = "check_site" // empty means every site
)

// Methods.
const (
	HTTP = "http"
	TCP  = "tcp"
	DNS  = "dns"
	Ping = "ping"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	with := func(methods ...string) []record.Condition {
		return []record.Condition{{Field: FieldMethod, Values: methods}}
	}
	return []record.Kind{
		trait.Compose(record.Kind{Name: Kind, Label: "Check", Shared: true, Title: trait.FieldTitle, Fields: append([]record.Definition{
			{
				Name: FieldMethod, Label: "Method", Rule: register, Type: record.TypeChoice, Required: true, Facet: true,
				Choices: []record.Choice{
					{Key: HTTP, Label: "HTTP", Hint: "https://portal.example.org/health"}, {Key: TCP, Label: "TCP", Hint: "db1:5432"},
					{Key: DNS, Label: "DNS", Hint: "portal.example.org @10.0.0.53"}, {Key: Ping, Label: "Ping", Hint: "10.0.0.1"},
				},
			},
			{Name: FieldTarget, Label: "Address to check", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldExpected, Label: "Response must contain", Rule: register, Type: record.TypeText, ShownWhen: with(HTTP, DNS)},
			{
				Name: FieldDays, Label: "Minimum certificate validity (days)", Rule: register, Type: record.TypeInteger,
				ShownWhen: with(HTTP),
			},
			{Name: FieldSeconds, Label: "Check interval (seconds)", Rule: register, Type: record.TypeInteger},
			{Name: FieldFailures, Label: "Failures before alerting", Rule: register, Type: record.TypeInteger},
			{Name: FieldSite, Label: "Run only from site", Rule: register, Type: record.TypeRef, Target: identity.Site, Facet: true},
		}, alert.ClassificationFields()...)}, trait.Titled, trait.Privileged),
		trait.Compose(record.Kind{Name: KindHistory, Label: "Check history", Fields: []record.Definition{
			{Name: FieldCheck, Label: "Check", Rule: register, Type: record.TypeRef, Target: Kind, Filter: true},
			{Name: FieldResults, Label: "Check results", Rule: register, Type: record.TypeEntry},
		}}, trait.Privileged, trait.Internal),
	}
}

// Check defines what to probe and how.
type Check struct {
	Title, Method, Target, Expected string
	CertificateDays                 int // a certificate with fewer days left raises a warning
	Interval                        time.Duration
	Failures                        int // the number of consecutive failures that raises an alert
}

// FromRecord reads a check record. Empty settings get their defaults, and out-of-range ones are clamped.
func FromRecord(state *record.State) Check {
	text := func(field string) string { return strings.TrimSpace(state.Shown(field).AsText()) }
	number := func(field string, fallback, low, high int64) int {
		if len(state.Shown(field)) == 0 {
			return int(fallback)
		}
		return int(min(max(state.Shown(field).AsInteger(), low), high))
	}
	return Check{
		Title: text(trait.FieldTitle), Method: text(FieldMethod), Target: text(FieldTarget), Expected: text(FieldExpected),
		CertificateDays: number(FieldDays, 14, 0, 365), Interval: time.Duration(number(FieldSeconds, 60, 10, 3600)) * time.Second,
		Failures: number(FieldFailures, 2, 1, 100),
	}
}
