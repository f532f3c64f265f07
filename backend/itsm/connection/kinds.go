// Package connection defines what mailboxes, directories, webhooks, notification channels and the other connections to outside systems
// share: their common settings, and the records that track their secrets, progress and deliveries.
package connection

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The record kinds of connections. Each is defined by its area.
const (
	KindMailbox         = "mailbox"
	KindDirectory       = "directory" // an LDAP server
	KindEntra           = "entra_directory"
	KindGoogleDirectory = "google_directory"
	KindWebhook         = "webhook"
	KindPortal          = "portal"
	KindBrowserAccess   = "browser_access" // turns on the full interface at the nodes' gateways
	KindChannel         = "channel"
	KindAPIImport       = "api_import"
)

// The fields that several of these kinds have, or to which a secret is bound.
const (
	FieldCertificate  = "trusted_certificate" // PEM
	FieldPaused       = "paused"
	FieldSignIn       = "sign_in"
	FieldIMAP         = "imap_server"
	FieldSMTP         = "smtp_server"
	FieldUser         = "account"
	FieldTenant       = "tenant"
	FieldClient       = "client_id"
	FieldSignInURL    = "sign_in_url" // empty means the global cloud of Microsoft
	FieldGraphURL     = "graph_url"
	FieldAdminAPIURL  = "admin_api_url"
	FieldRelay        = "relay_server"
	FieldSite         = "for_site"
	FieldURL          = "url"
	FieldIssuer       = "oidc_issuer"
	FieldChannelType  = "channel_type"
	FieldBodyTemplate = "body_template"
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

// ServerFields defines the settings of every connection that has a server.
func ServerFields() []record.Definition {
	return []record.Definition{
		{Name: FieldCertificate, Label: "Trusted certificate", Rule: record.RuleText, Type: record.TypeMarkdown},
		{Name: FieldPaused, Label: "Paused", Rule: record.RuleRegister, Type: record.TypeFlag},
	}
}

// Define defines a privileged, organisation-wide record kind for a connection, with its own fields followed by trailingFields.
func Define(name, label string, trailingFields, fields []record.Definition) record.Kind {
	kind := record.Kind{Name: name, Label: label, Shared: true, Title: trait.FieldTitle, Fields: append(fields, trailingFields...)}
	return trait.Compose(kind, trait.Titled, trait.Privileged)
}

// IsActive reports whether a connection exists and is neither archived nor paused.
func IsActive(state *record.State) bool {
	return state != nil && !state.Archived && !state.Shown(FieldPaused).AsFlag()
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

// DirectoryKinds returns the kinds of connection from which people are synced.
func DirectoryKinds() []string { return []string{KindDirectory, KindEntra, KindGoogleDirectory} }

// IsDirectory reports whether a kind is one of DirectoryKinds.
func IsDirectory(kind string) bool { return slices.Contains(DirectoryKinds(), kind) }
