package connection

import (
	"cmp"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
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

// ReceiverOf says whose verdict on a sender a mailbox believes. Microsoft and Google check all mail from outside. Any other server may
// pass on a header that the sender wrote, so it counts only once it has been named.
func ReceiverOf(mailbox *record.State) mail.Receiver {
	server, _ := MailServers(mailbox)
	host, _, _ := strings.Cut(strings.TrimPrefix(strings.ToLower(strings.TrimSpace(server)), "imaps://"), ":")
	switch {
	case mailbox.Text(FieldSignIn) == Graph, host == "outlook.office365.com":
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

// SecretHolders returns everything in a connection that may have a secret: the connection itself, a mailbox's relay, and the push key
// of browser access.
func SecretHolders(conn *record.State) []*record.State {
	switch conn.Kind {
	case KindMailbox:
		return []*record.State{conn, RelayOf(conn)}
	case KindBrowserAccess:
		return []*record.State{conn, PushKeyOf(conn)}
	}
	return []*record.State{conn}
}
