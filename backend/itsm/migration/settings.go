// Package migration models the import of tickets through the API of another tool, either to move to Holdfast or to keep a read-only
// offline copy. The API clients are in backend/remote/ticketapi, the mapping in backend/exchange, and the leader's job in
// backend/itsm/migration/apiimport.
package migration

import (
	"cmp"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
)

// Kind is the record kind that holds the settings of an import.
const Kind = connection.KindAPIImport

// Fields of an import, in addition to those that it shares with other connections.
const (
	FieldTool     = "source_tool"
	FieldMode     = "import_mode"
	FieldFilter   = "source_filter"
	FieldInterval = "refresh_minutes"
	FieldRate     = "requests_per_minute" // empty means no limit besides the tool's own
	FieldStatuses = "status_mapping"      // entries such as "With supplier = On hold"
)

// The tools. The file import stores the same keys on its tickets.
const (
	ServiceNow = "servicenow"
	Jira       = "jira"
	Zammad     = "zammad"
)

// The modes of an import.
const (
	ModeAll  = "all"
	ModeOpen = "open"
	ModeCopy = "copy"
)

var tools = []record.Choice{
	{Key: ServiceNow, Label: "ServiceNow"}, {Key: Jira, Label: "Jira Service Management"}, {Key: Zammad, Label: "Zammad"},
}

// ToolName returns the product name of a tool.
func ToolName(key string) string {
	for _, tool := range tools {
		if tool.Key == key {
			return tool.Label
		}
	}
	return key
}

// Definition returns the record kind of an import.
func Definition() record.Kind {
	const register, text = record.RuleRegister, record.TypeText
	when := func(field string, keys ...string) []record.Condition {
		return []record.Condition{{Field: field, Values: keys}}
	}
	return trait.Compose(record.Kind{Name: Kind, Label: "API import", Shared: true, Title: trait.FieldTitle, Fields: []record.Definition{
		{Name: FieldTool, Label: "Source tool", Rule: register, Type: record.TypeChoice, Required: true, Choices: tools},
		{Name: connection.FieldURL, Label: "Address (URL)", Rule: register, Type: text, Required: true},
		{Name: connection.FieldUser, Label: "User name", Rule: register, Type: text, ShownWhen: when(FieldTool, ServiceNow, Jira)},
		{Name: connection.FieldClient, Label: "Client ID", Rule: register, Type: text, ShownWhen: when(FieldTool, ServiceNow)},
		{Name: FieldMode, Label: "Import mode", Rule: register, Type: record.TypeChoice, Required: true, Choices: []record.Choice{
			{Key: ModeAll, Label: "Migrate all tickets"},
			{Key: ModeOpen, Label: "Migrate open tickets"},
			{Key: ModeCopy, Label: "Read-only offline copy"},
		}},
		{
			Name: FieldInterval, Label: "Refresh interval (minutes)", Rule: register, Type: record.TypeInteger,
			ShownWhen: when(FieldMode, ModeCopy),
		},
		{Name: FieldFilter, Label: "Ticket filter", Rule: register, Type: text},
		{Name: FieldStatuses, Label: "Status mapping", Rule: record.RuleSet, Type: text},
		{Name: FieldRate, Label: "Requests per minute", Rule: register, Type: record.TypeInteger},
		{Name: connection.FieldSite, Label: "Target site", Rule: register, Type: record.TypeRef, Target: identity.Site},
		{Name: mailmodel.FieldRestrictTo, Label: "Restrict tickets to", Rule: register, Type: record.TypeRef, Target: identity.Team},
		{Name: connection.FieldCertificate, Label: "Trusted certificate", Rule: record.RuleText, Type: record.TypeMarkdown},
	}}, trait.Titled, trait.Privileged)
}

// Settings are the values of an import's record.
type Settings struct {
	ID, RestrictTo                     record.ID
	Tool, Mode, Filter                 string
	URL, User, ClientID, Certificate   string
	IntervalMinutes, RequestsPerMinute int64
	Statuses                           map[string]string // a status in Holdfast, by the lower-case name of one in the tool
}

const (
	defaultIntervalMinutes = 15
	maxIntervalMinutes     = 7 * 24 * 60
)

// SettingsOf reads an import's record.
func SettingsOf(state *record.State) Settings {
	s := Settings{
		ID: state.ID, RestrictTo: state.Ref(mailmodel.FieldRestrictTo), Tool: state.Text(FieldTool), Mode: state.Text(FieldMode),
		Filter: state.Text(FieldFilter), URL: strings.TrimRight(state.Text(connection.FieldURL), "/"),
		User: state.Text(connection.FieldUser), ClientID: state.Text(connection.FieldClient),
		Certificate: state.Text(connection.FieldCertificate), RequestsPerMinute: state.Integer(FieldRate),
		IntervalMinutes: cmp.Or(state.Integer(FieldInterval), defaultIntervalMinutes), Statuses: map[string]string{},
	}
	if !strings.Contains(s.URL, "://") {
		s.URL = "https://" + s.URL
	}
	for _, entry := range state.Texts(FieldStatuses) {
		from, to, _ := strings.Cut(entry, "=")
		s.Statuses[strings.ToLower(strings.TrimSpace(from))] = strings.TrimSpace(to)
	}
	return s
}

// Interval returns the time between two updates of an offline copy.
func (s *Settings) Interval() time.Duration { return time.Duration(s.IntervalMinutes) * time.Minute }

// OnlyOpen reports whether closed tickets are left out.
func (s *Settings) OnlyOpen() bool { return s.Mode != ModeAll }

// Scope identifies the list of tickets that is imported. A position in one list means nothing in another.
func (s *Settings) Scope() string {
	return strings.Join([]string{s.Tool, s.URL, s.Mode, s.Filter}, " ")
}

// breaksPaging matches the parts of a query that would override the order or escape the conditions that paging adds.
var breaksPaging = regexp.MustCompile(`(?i:\border\s+by\b)|ORDERBY|\^NQ`)

// Problem says what is wrong with the settings, or returns the zero text.
func (s *Settings) Problem() i18n.Text {
	switch {
	case !isSecureAddress(s.URL):
		return i18n.T(
			"migration.invalidAddress",
			"Enter the address of {{.tool}} with https:// and without a user name or query, such as https://help.example.com.",
			"tool", ToolName(s.Tool),
		)
	case s.Tool != Zammad && breaksPaging.MatchString(s.Filter):
		return i18n.T("migration.invalidFilter", "The ticket filter cannot contain ORDER BY or ^NQ. Remove that part.")
	case s.IntervalMinutes < 1 || s.IntervalMinutes > maxIntervalMinutes:
		return i18n.T("migration.invalidInterval", "The refresh interval must be between 1 minute and 10,080 minutes (one week).")
	case s.RequestsPerMinute < 0:
		return i18n.T("migration.invalidRate", "The number of requests per minute cannot be negative. Leave it empty for no limit.")
	}
	return i18n.Text{}
}

// isSecureAddress reports whether a secret may be sent to a base URL. Only this computer is reached without TLS.
func isSecureAddress(text string) bool {
	address, err := url.Parse(text)
	if err != nil || address.Hostname() == "" || address.User != nil || strings.ContainsAny(text, "?#") {
		return false
	}
	ip, _ := netip.ParseAddr(address.Hostname())
	return address.Scheme == "https" || address.Scheme == "http" && (ip.IsLoopback() || address.Hostname() == "localhost")
}
