// Package connection defines how nodes are in touch with other systems: mailboxes, directories, webhooks, the portal and scripts.
package connection

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
)

// The kinds that people set up.
const (
	KindMailbox   = "mailbox"
	KindDirectory = "directory"
	KindWebhook   = "webhook"
	KindPortal    = "portal"
	KindToken     = "script_token"
)

// Their fields.
const (
	FieldCertificate = "trusted_certificate" // PEM
	FieldPaused      = "paused"
	FieldSignIn      = "sign_in"
	FieldIMAP        = "imap_server"
	FieldSMTP        = "smtp_server"
	FieldUser        = "account"
	FieldTenant      = "tenant"
	FieldClient      = "client_id"
	FieldFolder      = "mail_folder"
	FieldSite        = "for_site"
	FieldNoSurveys   = "no_surveys"
	FieldMachines    = "machine_senders"
	FieldURL         = "url"
	FieldBase        = "search_base"
	FieldFilter      = "search_filter"
	FieldApplies     = "applies" // without it, a run only says what it would do
	FieldLeavers     = "leavers_allowed"
	FieldKinds       = "hook_kinds" // empty: tickets
	FieldColour      = "house_colour"
	FieldDomains     = "house_domains"
	FieldNoLinks     = "no_mail_links"
	FieldDirectory   = "portal_directory"
	FieldIssuer      = "oidc_issuer"
	FieldActsAs      = "acts_as"
	FieldRights      = "token_rights"
)

// How a mailbox is signed in to.
const (
	Password  = "password"
	Microsoft = "microsoft"
	Google    = "google"
)

// What a script may do.
const (
	Reads  = "read"
	Writes = "write"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	by := func(ways ...string) []record.Condition { return []record.Condition{{Field: FieldSignIn, Values: ways}} }
	server := []record.Definition{
		{Name: FieldCertificate, Label: "Certificate to trust", Rule: record.RuleText, Type: record.TypeMarkdown},
		{Name: FieldPaused, Label: "Paused", Rule: record.RuleRegister, Type: record.TypeFlag},
	}
	return append([]record.Kind{
		setUp(KindMailbox, "Mailbox", server, []record.Definition{
			{Name: identity.FieldEmail, Label: "E-mail", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldSignIn, Label: "Signs in with", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: Password, Label: "Password"},
				{Key: Microsoft, Label: "Microsoft 365"},
				{Key: Google, Label: "Google Workspace"},
			}},
			{Name: FieldIMAP, Label: "IMAP server", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, "")},
			{Name: FieldSMTP, Label: "SMTP server", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, "")},
			{Name: FieldUser, Label: "User name", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, "")},
			{Name: FieldTenant, Label: "Tenant id", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Microsoft)},
			{Name: FieldClient, Label: "Client id", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Microsoft)},
			{Name: FieldFolder, Label: "Folder", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
			{Name: FieldSite, Label: "For the site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
			{Name: FieldMachines, Label: "Machines that may open tickets", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldNoSurveys, Label: "Sends no surveys", Rule: record.RuleRegister, Type: record.TypeFlag},
			identity.LanguageField(),
		}),
		setUp(KindDirectory, "Directory", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldUser, Label: "User name", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldBase, Label: "Search base", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldFilter, Label: "Search filter", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldApplies, Label: "Take over changes", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldLeavers, Label: "Leavers allowed in one run", Rule: record.RuleRegister, Type: record.TypeInteger},
		}),
		setUp(KindWebhook, "Webhook", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldKinds, Label: "Kinds of records", Rule: record.RuleSet, Type: record.TypeText},
		}),
		setUp(KindPortal, "Portal", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldColour, Label: "Colour", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldDomains, Label: "Mail domains of the house", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldNoLinks, Label: "No sign-in by mail", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldDirectory, Label: "Sign-in by directory", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindDirectory},
			{Name: FieldIssuer, Label: "OIDC issuer", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldClient, Label: "Client id", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldSite, Label: "For the site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
		}),
		setUp(KindToken, "Script token", nil, []record.Definition{
			{Name: FieldActsAs, Label: "Acts as", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person, Required: true},
			{Name: FieldRights, Label: "May", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true, Choices: []record.Choice{
				{Key: Reads, Label: "Only read"},
				{Key: Writes, Label: "Read and write"},
			}},
			{Name: alert.FieldTokenUntil, Label: "Token holds until", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
			{Name: alert.FieldToken, Label: "Token", Rule: record.RuleRegister, Type: record.TypeEntry},
		}),
	}, clericalKinds()...)
}

func setUp(name, label string, last, fields []record.Definition) record.Kind {
	kind := record.Kind{Name: name, Label: label, Shared: true, Title: trait.FieldTitle, Fields: append(fields, last...)}
	return trait.Compose(kind, trait.Titled, trait.Operating)
}

// Runs reports whether a connection is there and switched on.
func Runs(state *record.State) bool {
	return state != nil && !state.Archived && !state.Shown(FieldPaused).AsFlag()
}

// Audience names whom a connection's secret is shown to. It is sealed with the secret: who points the connection elsewhere has to know it.
func Audience(state *record.State) string {
	audience := []string{state.ID.String()}
	fields := map[string][]string{
		KindMailbox: {FieldSignIn, FieldIMAP, FieldSMTP, FieldCertificate}, KindDirectory: {FieldURL, FieldCertificate}, KindPortal: {FieldIssuer, FieldCertificate},
	}
	for _, field := range fields[state.Kind] {
		audience = append(audience, strconv.Quote(state.Text(field)))
	}
	return strings.Join(audience, " ")
}

// Servers gives where a mailbox is read and where it sends; "": it does not.
func Servers(mailbox *record.State) (imap, smtp string) {
	switch mailbox.Text(FieldSignIn) {
	case Microsoft:
		return "outlook.office365.com", "smtp.office365.com"
	case Google:
		return "imap.gmail.com", "smtp.gmail.com"
	}
	return mailbox.Text(FieldIMAP), mailbox.Text(FieldSMTP)
}

// Jobs gives what the leader does for a connection: In, Out, both or neither.
func Jobs(state *record.State) (jobs []string) {
	imap, smtp := Servers(state)
	if imap != "" || state.Kind == KindDirectory {
		jobs = append(jobs, In)
	}
	if smtp != "" || state.Kind == KindWebhook {
		jobs = append(jobs, Out)
	}
	return jobs
}

// Served names the kinds that nodes work for.
func Served() []string { return []string{KindMailbox, KindPortal, KindDirectory, KindWebhook} }

// Means reports whether a word among a webhook's kinds means one.
func Means(word string, kind *record.Kind) bool {
	return slices.ContainsFunc([]string{kind.Name, kind.Label, kind.Several(), kind.Prefix}, func(name string) bool { return strings.EqualFold(word, name) })
}

// PortalPath is where a gateway has the portal.
const PortalPath = "/portal/"

// PortalAddress gives where people reach a portal, ending in PortalPath; "": nobody has said.
func PortalAddress(portal *record.State) string {
	written := portal.Text(FieldURL)
	if !strings.Contains(written, "://") {
		written = "https://" + written
	}
	address, err := url.Parse(written)
	if err != nil || address.Host == "" {
		return ""
	}
	return address.Scheme + "://" + address.Host + PortalPath
}
