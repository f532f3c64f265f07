package connection

import (
	"cmp"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// The addresses of Microsoft's global cloud. National clouds have their own.
const (
	defaultSignInURL = "https://login.microsoftonline.com"
	defaultGraphURL  = "https://graph.microsoft.com"
)

// kindRelay is the kind of the state that RelayOf returns. No record has it.
const kindRelay = "mail_relay"

// MailServers returns the servers from which a mailbox reads and through which it sends, apart from a relay: IMAP and SMTP servers, or
// twice the address of Microsoft Graph. Either is empty if the mailbox has none.
func MailServers(mailbox *record.State) (reading, sending string) {
	switch mailbox.Text(FieldSignIn) {
	case Graph:
		_, graph := MicrosoftURLs(mailbox)
		return graph, graph
	case Microsoft:
		return "outlook.office365.com", "smtp.office365.com"
	case Google, GoogleConsent:
		return "imap.gmail.com", "smtp.gmail.com"
	}
	return mailbox.Text(FieldIMAP), mailbox.Text(FieldSMTP)
}

// MicrosoftURLs returns the base URLs of the sign-in service and of Graph for a connection that uses Graph.
func MicrosoftURLs(conn *record.State) (signIn, graph string) {
	return ServiceURL(conn, FieldSignInURL, defaultSignInURL), ServiceURL(conn, FieldGraphURL, defaultGraphURL)
}

// ServiceURL returns the base URL in a connection's field, with a scheme and without a trailing slash, or standard if the field is empty.
func ServiceURL(conn *record.State, field, standard string) string {
	written := cmp.Or(strings.TrimRight(strings.TrimSpace(conn.Text(field)), "/"), standard)
	if written != "" && !strings.Contains(written, "://") {
		return "https://" + written
	}
	return written
}

// HasRelay reports whether a mailbox sends through a relay instead of its own provider.
func HasRelay(mailbox *record.State) bool { return mailbox.Text(FieldRelay) != "" }

// RelayOf returns a mailbox's relay as a connection of its own, so that it has its own secret (SecretID) and audience (SecretAudience).
// The result has the mailbox's fields, and is not a stored record.
func RelayOf(mailbox *record.State) *record.State {
	relay := *mailbox
	relay.ID, relay.Kind = uuid.NewSHA1(mailbox.ID, []byte("relay")), kindRelay
	return &relay
}
