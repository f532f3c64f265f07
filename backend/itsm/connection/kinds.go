// Package connection defines the connections to other systems (mailboxes, directories, webhooks, the portal and script tokens) and the
// records that track their secrets, progress and deliveries.
package connection

import (
	"net/url"
	"strconv"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
)

// Record kinds that administrators configure.
const (
	KindMailbox   = "mailbox"
	KindDirectory = "directory"
	KindWebhook   = "webhook"
	KindPortal    = "portal"
	KindToken     = "script_token"
	KindChannel   = "channel"    // defined in package channel
	KindAPIImport = "api_import" // defined in package migration
)

// Fields of these kinds.
const (
	FieldCertificate    = "trusted_certificate" // PEM
	FieldPaused         = "paused"
	FieldSignIn         = "sign_in"
	FieldIMAP           = "imap_server"
	FieldSMTP           = "smtp_server"
	FieldUser           = "account"
	FieldTenant         = "tenant"
	FieldClient         = "client_id"
	FieldSignInURL      = "sign_in_url" // empty means the global cloud of Microsoft
	FieldGraphURL       = "graph_url"
	FieldRelay          = "relay_server"
	FieldRelayUser      = "relay_account" // empty means no sign-in
	FieldFolder         = "mail_folder"
	FieldSite           = "for_site"
	FieldNoSurveys      = "no_surveys"
	FieldMachineSenders = "machine_senders"
	FieldAliases        = "mail_aliases" // further addresses whose mail reaches a mailbox
	FieldAuthServers    = "authserv_ids" // the names under which a mailbox's server writes Authentication-Results
	FieldURL            = "url"
	FieldBase           = "search_base"
	FieldFilter         = "search_filter"
	FieldGroupBase      = "group_base"     // empty means FieldBase
	FieldGroupMappings  = "group_mappings" // see people.GroupMappings
	FieldApplyUpdates   = "applies"        // if false, a directory sync is a dry run
	FieldMaxLeavers     = "leavers_allowed"
	FieldKinds          = "hook_kinds"          // empty means tickets
	FieldHookTeams      = "hook_teams"          // the teams whose restricted records a webhook reports too
	FieldRestrictTo     = "restrict_tickets_to" // the team to which a mailbox restricts its mail and new tickets
	FieldColour         = "house_colour"
	FieldDomains        = "house_domains"
	FieldNoLinks        = "no_mail_links"
	FieldDirectory      = "portal_directory"
	FieldIssuer         = "oidc_issuer"
	FieldActsAs         = "acts_as"
	FieldRights         = "token_rights"
	FieldTokenKinds     = "token_kinds" // empty means all
	FieldSeesRestricted = "token_restricted"
	FieldChannelType    = "channel_type"
	FieldBodyTemplate   = "body_template"
)

// Sign-in methods of a mailbox.
const (
	Password      = "password"
	Graph         = "microsoft_graph"
	Microsoft     = "microsoft" // IMAP and SMTP
	Google        = "google"    // a service account
	GoogleConsent = "google_consent"
)

// ModemChannel is the value of FieldChannelType for a GSM modem.
const ModemChannel = "modem"

// Rights of a script token.
const (
	ReadOnly  = "read"
	ReadWrite = "write"
)

// Kinds returns the record kinds of connections and API tokens, of their bookkeeping, and of sign-in methods.
func Kinds() []record.Kind {
	by := func(ways ...string) []record.Condition { return []record.Condition{{Field: FieldSignIn, Values: ways}} }
	server := []record.Definition{
		{Name: FieldCertificate, Label: "Trusted certificate", Rule: record.RuleText, Type: record.TypeMarkdown},
		{Name: FieldPaused, Label: "Paused", Rule: record.RuleRegister, Type: record.TypeFlag},
	}
	return append([]record.Kind{
		connectionKind(KindMailbox, "Mailbox", server, []record.Definition{
			{Name: identity.FieldEmail, Label: "Email", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldSignIn, Label: "Authentication", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
				{Key: Password, Label: "Password"},
				{Key: Graph, Label: "Microsoft 365 (Graph)"},
				{Key: Microsoft, Label: "Microsoft 365"},
				{Key: Google, Label: "Google Workspace"},
				{Key: GoogleConsent, Label: "Google Workspace (user consent)"},
			}},
			{Name: FieldIMAP, Label: "IMAP server", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, "")},
			{Name: FieldSMTP, Label: "SMTP server", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, "")},
			{Name: FieldUser, Label: "User name", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Password, Graph, "")},
			{Name: FieldTenant, Label: "Tenant ID", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Graph, Microsoft)},
			{
				Name: FieldClient, Label: "Client ID", Rule: record.RuleRegister, Type: record.TypeText,
				ShownWhen: by(Graph, Microsoft, GoogleConsent),
			},
			{
				Name: FieldSignInURL, Label: "Sign-in address (URL)", Rule: record.RuleRegister, Type: record.TypeText,
				ShownWhen: by(Graph, GoogleConsent),
			},
			{Name: FieldGraphURL, Label: "Graph address (URL)", Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(Graph)},
			{Name: FieldRelay, Label: "SMTP relay", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldRelayUser, Label: "Relay user name", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldFolder, Label: "Folder", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
			{Name: FieldRestrictTo, Label: "Restrict tickets to", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
			{Name: FieldSite, Label: "Target site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
			{Name: FieldMachineSenders, Label: "Automated senders that may create tickets", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldNoSurveys, Label: "Disable satisfaction surveys", Rule: record.RuleRegister, Type: record.TypeFlag},
			identity.LanguageField(),
			{Name: FieldAliases, Label: "Aliases", Rule: record.RuleSet, Type: record.TypeText, Appended: true},
			{
				Name: FieldAuthServers, Label: "Trusted authentication servers", Rule: record.RuleSet, Type: record.TypeText,
				Appended:  true,
				ShownWhen: by(Password, ""),
			},
		}),
		connectionKind(KindDirectory, "Directory", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldUser, Label: "User name", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldBase, Label: "Search base", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldFilter, Label: "Search filter", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldGroupBase, Label: "Search base for groups", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldGroupMappings, Label: "Group mappings", Rule: record.RuleRegister, Type: record.TypeEntry},
			{Name: FieldApplyUpdates, Label: "Import people (off: dry run only)", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldMaxLeavers, Label: "Maximum deactivations per run", Rule: record.RuleRegister, Type: record.TypeInteger},
		}),
		connectionKind(KindEntra, "Entra ID directory", server, entraFields()),
		connectionKind(KindGoogleDirectory, "Google Workspace directory", server, googleDirectoryFields()),
		connectionKind(KindWebhook, "Webhook", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
			{Name: FieldKinds, Label: "Record types", Rule: record.RuleSet, Type: record.TypeText},
			{
				Name: FieldHookTeams, Label: "Include records restricted to", Rule: record.RuleSet, Type: record.TypeRef,
				Target: identity.Team,
			},
		}),
		connectionKind(KindPortal, "Portal", server, []record.Definition{
			{Name: FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldColour, Label: "Colour", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldDomains, Label: "Company email domains", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldNoLinks, Label: "Disable sign-in by email", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: FieldDirectory, Label: "Directory for sign-in", Rule: record.RuleRegister, Type: record.TypeRef, Target: KindDirectory},
			{Name: FieldIssuer, Label: "OIDC issuer", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldClient, Label: "Client ID", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldSite, Label: "Target site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
		}),
		connectionKind(KindToken, "API token", nil, []record.Definition{
			{Name: FieldActsAs, Label: "Acts as", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person, Required: true},
			{
				Name: FieldRights, Label: "Permissions", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true,
				Choices: []record.Choice{
					{Key: ReadOnly, Label: "Read only"},
					{Key: ReadWrite, Label: "Read and write"},
				},
			},
			{Name: FieldTokenKinds, Label: "Record types", Rule: record.RuleSet, Type: record.TypeText},
			{Name: FieldSeesRestricted, Label: "Includes restricted records", Rule: record.RuleRegister, Type: record.TypeFlag},
			{Name: alert.FieldTokenUntil, Label: "Token valid until", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
			{Name: alert.FieldToken, Label: "Token", Rule: record.RuleRegister, Type: record.TypeEntry},
			identity.UseTrackedField(),
		}),
		withoutPlural(connectionKind(KindBrowserAccess, "Browser access", server, browserAccessFields())),
		signInMethodKind(),
	}, bookkeepingKinds()...)
}

// connectionKind defines a privileged, organisation-wide record kind for a connection, with its own fields followed by trailingFields.
func connectionKind(name, label string, trailingFields, fields []record.Definition) record.Kind {
	kind := record.Kind{Name: name, Label: label, Shared: true, Title: trait.FieldTitle, Fields: append(fields, trailingFields...)}
	return trait.Compose(kind, trait.Titled, trait.Privileged)
}

// IsActive reports whether a connection exists and is neither archived nor paused.
func IsActive(state *record.State) bool {
	return state != nil && !state.Archived && !state.Shown(FieldPaused).AsFlag()
}

// SecretAudience identifies the servers to which a connection's secret is presented. It is sealed together with the secret, so whoever
// points the connection elsewhere must enter the secret again.
func SecretAudience(state *record.State) string {
	audience := []string{state.ID.String()}
	fields := map[string][]string{
		KindMailbox: {FieldSignIn, FieldIMAP, FieldSMTP, FieldCertificate}, KindDirectory: {FieldURL, FieldCertificate},
		KindBrowserAccess: {FieldIssuer, FieldCertificate},
		KindPortal:        {FieldIssuer, FieldCertificate}, KindChannel: {FieldChannelType, FieldURL, FieldBodyTemplate, FieldCertificate},
		kindRelay:           {FieldRelay, FieldCertificate},
		KindEntra:           {FieldSignInURL, FieldGraphURL, FieldCertificate},
		KindGoogleDirectory: {FieldSignInURL, FieldAdminAPIURL, FieldCertificate},
		KindAPIImport:       {FieldURL, FieldCertificate},
	}
	// The other methods keep their audience, so that secrets saved by earlier releases stay valid.
	if method := state.Text(FieldSignIn); method == Graph || method == GoogleConsent {
		fields[KindMailbox] = append(fields[KindMailbox], FieldSignInURL, FieldGraphURL)
	}
	for _, field := range fields[state.Kind] {
		audience = append(audience, strconv.Quote(state.Text(field)))
	}
	return strings.Join(audience, " ")
}

// Jobs returns the jobs that the leader runs for a connection: Inbound, Outbound, both or neither.
func Jobs(state *record.State) (jobs []string) {
	reading, sending := MailServers(state)
	if reading != "" || IsDirectory(state.Kind) {
		jobs = append(jobs, Inbound)
	}
	// A modem is driven by its own device, not by the leader.
	if sending != "" || HasRelay(state) || state.Kind == KindWebhook ||
		state.Kind == KindChannel && state.Text(FieldChannelType) != ModemChannel {
		jobs = append(jobs, Outbound)
	}
	return jobs
}

// ServedKinds returns the kinds of connection that run on server nodes: mailboxes, portals, directories, webhooks, notification
// channels, browser access and API imports.
func ServedKinds() []string {
	return []string{
		KindMailbox, KindPortal, KindDirectory, KindEntra, KindGoogleDirectory, KindWebhook, KindChannel, KindBrowserAccess,
		KindAPIImport,
	}
}

// MatchesKind reports whether a word in a webhook's list of kinds is the name, label, plural or prefix of a kind, ignoring case.
func MatchesKind(word string, kind *record.Kind) bool {
	return strings.EqualFold(word, kind.Name) || strings.EqualFold(word, kind.Prefix) || kind.HasLabel(word)
}

// PortalPath is the URL path at which a gateway serves the portal.
const PortalPath = "/portal/"

// PortalAddress returns a portal's public URL, ending in PortalPath, or "" if no valid address is set.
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

// withoutPlural returns a kind whose label also names several of its records.
func withoutPlural(kind record.Kind) record.Kind {
	kind.Plural = kind.Label
	return kind
}
