package mailmodel

import (
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
)

// Fields of a mailbox, besides those in package connection.
const (
	FieldRelayUser      = "relay_account" // empty means no sign-in
	FieldFolder         = "mail_folder"
	FieldNoSurveys      = "no_surveys"
	FieldMachineSenders = "machine_senders"
	FieldAliases        = "mail_aliases"        // further addresses whose mail reaches a mailbox
	FieldAuthServers    = "authserv_ids"        // the names under which a mailbox's server writes Authentication-Results
	FieldRestrictTo     = "restrict_tickets_to" // the team to which a mailbox restricts its mail and new tickets
)

func mailboxKind() record.Kind {
	by := func(ways ...string) []record.Condition {
		return []record.Condition{{Field: connection.FieldSignIn, Values: ways}}
	}
	textFor := func(name, label string, ways ...string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeText, ShownWhen: by(ways...)}
	}
	return connection.Define(connection.KindMailbox, "Mailbox", connection.ServerFields(), []record.Definition{
		{Name: identity.FieldEmail, Label: "Email", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{
			Name: connection.FieldSignIn, Label: "Authentication", Rule: record.RuleRegister, Type: record.TypeChoice,
			Choices: []record.Choice{
				{Key: connection.Password, Label: "Password"},
				{Key: connection.Graph, Label: "Microsoft 365 (Graph)"},
				{Key: connection.Microsoft, Label: "Microsoft 365"},
				{Key: connection.Google, Label: "Google Workspace"},
				{Key: connection.GoogleConsent, Label: "Google Workspace (user consent)"},
			},
		},
		textFor(connection.FieldIMAP, "IMAP server", connection.Password, ""),
		textFor(connection.FieldSMTP, "SMTP server", connection.Password, ""),
		textFor(connection.FieldUser, "User name", connection.Password, connection.Graph, ""),
		textFor(connection.FieldTenant, "Tenant ID", connection.Graph, connection.Microsoft),
		textFor(connection.FieldClient, "Client ID", connection.Graph, connection.Microsoft, connection.GoogleConsent),
		textFor(connection.FieldSignInURL, "Sign-in address (URL)", connection.Graph, connection.GoogleConsent),
		textFor(connection.FieldGraphURL, "Graph address (URL)", connection.Graph),
		{Name: connection.FieldRelay, Label: "SMTP relay", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldRelayUser, Label: "Relay user name", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldFolder, Label: "Folder", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: trait.FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
		{Name: FieldRestrictTo, Label: "Restrict tickets to", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team},
		{Name: connection.FieldSite, Label: "Target site", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Site},
		{Name: FieldMachineSenders, Label: "Automated senders that may create tickets", Rule: record.RuleSet, Type: record.TypeText},
		{Name: FieldNoSurveys, Label: "Disable satisfaction surveys", Rule: record.RuleRegister, Type: record.TypeFlag},
		identity.LanguageField(),
		{Name: FieldAliases, Label: "Aliases", Rule: record.RuleSet, Type: record.TypeText, Appended: true},
		{
			Name: FieldAuthServers, Label: "Trusted authentication servers", Rule: record.RuleSet, Type: record.TypeText,
			Appended: true, ShownWhen: by(connection.Password, ""),
		},
	})
}

// ReceiverOf says whose verdict on a sender a mailbox believes. Microsoft and Google check all mail from outside. Any other server may
// pass on a header that the sender wrote, so it counts only once it has been named.
func ReceiverOf(mailbox *record.State) mail.Receiver {
	server, _ := connection.MailServers(mailbox)
	host, _, _ := strings.Cut(strings.TrimPrefix(strings.ToLower(strings.TrimSpace(server)), "imaps://"), ":")
	switch {
	case mailbox.Text(connection.FieldSignIn) == connection.Graph, host == "outlook.office365.com":
		return mail.Receiver{Names: []string{"mx.microsoft.com"}, IsExchange: true}
	case host == "imap.gmail.com":
		return mail.Receiver{Names: []string{"mx.google.com"}}
	}
	return mail.Receiver{Names: strings.Fields(strings.Join(mailbox.Texts(FieldAuthServers), " "))}
}

// AddressesOf returns a mailbox's address and its aliases, in lower case.
func AddressesOf(mailbox *record.State) (all []string) {
	for _, address := range append([]string{mailbox.Text(identity.FieldEmail)}, mailbox.Texts(FieldAliases)...) {
		all = append(all, strings.ToLower(strings.TrimSpace(address)))
	}
	return all
}
