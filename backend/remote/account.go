package remote

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"
	"golang.org/x/oauth2/jwt"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
)

// Account holds the servers and credentials of a mailbox.
type Account struct {
	IMAP, SMTP, Folder string
	User, Password     string
	Domain             string // the domain of the mailbox's address
	Trust              Trust
	// Token fetches an OAuth 2 token. If it is nil, the password is used.
	Token func(context.Context) (*oauth2.Token, error)
	// Graph is the base URL of Microsoft Graph, if the account uses it instead of IMAP and SMTP.
	Graph string
	// IsImported reports whether the mail with a Message-ID and a time of arrival has been imported, which saves downloading it again. It
	// may be nil.
	IsImported func(messageID string, arrived time.Time) bool

	graph *graphMailbox // see openGraph
}

// NewAccount builds the account for a mailbox record. The secret is a password, a Microsoft client secret, or the JSON key of a Google
// service account.
func NewAccount(mailbox *record.State, secret string) (*Account, error) {
	trust, err := NewTrust(mailbox.Text(connection.FieldCertificate))
	a := &Account{Trust: trust, User: mailbox.Text(identity.FieldEmail), Folder: cmp.Or(mailbox.Text(mailmodel.FieldFolder), "INBOX")}
	a.Domain = mail.Domain(a.User)
	a.IMAP, a.SMTP = connection.MailServers(mailbox)
	switch mailbox.Text(connection.FieldSignIn) {
	case connection.Graph:
		err = cmp.Or(a.useGraph(mailbox, secret), err)
	case connection.Microsoft:
		a.Token = microsoftTokenSource(
			"https://login.microsoftonline.com", mailbox.Text(connection.FieldTenant), mailbox.Text(connection.FieldClient), secret,
		)
	case connection.Google:
		a.Token = googleTokenSource("https://oauth2.googleapis.com", a.User, secret)
	case connection.GoogleConsent:
		a.Token = googleConsentTokenSource(mailbox, secret)
	default:
		a.User, a.Password = cmp.Or(mailbox.Text(connection.FieldUser), a.User), secret
	}
	return a, err
}

// NewRelayAccount builds the account with which a mailbox sends through its relay. Without a relay user name it does not sign in.
func NewRelayAccount(mailbox *record.State, secret string) (*Account, error) {
	trust, err := NewTrust(mailbox.Text(connection.FieldCertificate))
	a := &Account{Trust: trust, SMTP: mailbox.Text(connection.FieldRelay), Domain: mail.Domain(mailbox.Text(identity.FieldEmail))}
	if a.User = mailbox.Text(mailmodel.FieldRelayUser); a.User != "" {
		a.Password = secret
	}
	return a, err
}

// microsoftTokenSource returns a function that fetches an Exchange Online token with an app registration's client credentials. authority
// is the base URL of Microsoft's sign-in service.
func microsoftTokenSource(authority, tenant, client, secret string) func(context.Context) (*oauth2.Token, error) {
	return (&clientcredentials.Config{
		TokenURL: authority + "/" + url.PathEscape(tenant) + "/oauth2/v2.0/token", AuthStyle: oauth2.AuthStyleInParams,
		ClientID: client, ClientSecret: strings.TrimSpace(secret), Scopes: []string{"https://outlook.office365.com/.default"},
	}).Token
}

// googleTokenSource returns a function that fetches a Gmail token for user from the OAuth server at the base URL authority. keyFile is the
// content of a service account's JSON key, not a path.
func googleTokenSource(authority, user, keyFile string) func(context.Context) (*oauth2.Token, error) {
	return func(ctx context.Context) (*oauth2.Token, error) {
		var key map[string]string
		if json.Unmarshal([]byte(strings.TrimPrefix(keyFile, "\ufeff")), &key) != nil || key["private_key"] == "" {
			return nil, fault.New(fault.Invalid, op, invalidGoogleKey)
		}
		return (&jwt.Config{
			TokenURL: authority + "/token", Email: key["client_email"], PrivateKey: []byte(key["private_key"]),
			PrivateKeyID: key["private_key_id"],
			Subject:      user, Scopes: []string{gmailScope},
		}).TokenSource(ctx).Token()
	}
}

// fetchBearer requests a new OAuth token and returns the XOAUTH2 sign-in string for it.
func (a *Account) fetchBearer(ctx context.Context) (xoauth2, error) {
	token, err := a.Token(a.Trust.Context(ctx))
	if err != nil {
		return "", tokenFault(err)
	}
	return xoauth2("user=" + a.User + "\x01auth=Bearer " + token.AccessToken + "\x01\x01"), nil
}

// tokenFault explains a failure to get an OAuth token. A refusal is a fault.Forbidden.
func tokenFault(err error) error {
	if answer, is := errors.AsType[*oauth2.RetrieveError](err); is && answer.Response.StatusCode < http.StatusTooManyRequests {
		return providerFault(err, tokenRefused)
	}
	return NetworkFault(err)
}

// xoauth2 is the only mechanism that Microsoft has for tokens; go-sasl leaves it out.
type xoauth2 string

// Start begins SASL authentication: it returns the mechanism's name, "XOAUTH2", and the sign-in string x as the initial response.
func (x xoauth2) Start() (string, []byte, error) { return "XOAUTH2", []byte(x), nil }

// Next answers any SASL challenge with an empty response. In XOAUTH2 a challenge announces a failure, which the server then sends.
func (xoauth2) Next([]byte) ([]byte, error) { return []byte{}, nil }
