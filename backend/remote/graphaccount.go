package remote

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/remote/graph"
)

const (
	graphResponseTimeout = 2 * time.Minute
	graphIdleTimeout     = 30 * time.Second
)

// graphMailbox is a mailbox in Exchange Online. With application permissions, a shared mailbox is addressed like a person's.
type graphMailbox struct {
	*graph.Client
	path    string // /users/ID
	canSend bool   // the permission to send has been checked
}

// useGraph makes the account read and send through Microsoft Graph, with the client credentials of an app registration.
func (a *Account) useGraph(mailbox *record.State, secret string) error {
	signIn, service := connection.MicrosoftURLs(mailbox)
	a.IMAP, a.SMTP, a.Graph = "", "", strings.TrimSuffix(service, "/v1.0")
	a.User = cmp.Or(strings.TrimSpace(mailbox.Text(connection.FieldUser)), a.User)
	tenant, client := strings.TrimSpace(mailbox.Text(connection.FieldTenant)), strings.TrimSpace(mailbox.Text(connection.FieldClient))
	if tenant == "" || client == "" {
		return fault.New(fault.Invalid, op, graphRegistrationMissing)
	}
	for _, address := range []string{signIn, a.Graph} {
		if _, err := ParseServiceURL(address); err != nil {
			return err
		}
	}
	a.Token = GraphTokenSource(signIn, a.Graph, tenant, client, secret)
	return nil
}

// GraphTokenSource returns a function that fetches a token for the Graph service with an app registration's client credentials.
func GraphTokenSource(signIn, service, tenant, client, secret string) func(context.Context) (*oauth2.Token, error) {
	return (&clientcredentials.Config{
		TokenURL: signIn + "/" + url.PathEscape(tenant) + "/oauth2/v2.0/token", AuthStyle: oauth2.AuthStyleInParams,
		ClientID: client, ClientSecret: strings.TrimSpace(secret), Scopes: []string{service + "/.default"},
	}).Token
}

// KeepAliveClient is Client for many requests in a row, which a TLS handshake for each would slow down. It also allows slower responses.
func (t Trust) KeepAliveClient() *http.Client {
	client := t.Client()
	client.Timeout = transferTimeout
	if transport, is := client.Transport.(*http.Transport); is {
		transport.DisableKeepAlives, transport.IdleConnTimeout = false, graphIdleTimeout
		transport.TLSHandshakeTimeout, transport.ResponseHeaderTimeout = stepTimeout, graphResponseTimeout
	}
	return client
}

// ParseServiceURL parses the base URL of a service that is sent a secret or token. Plain HTTP is only allowed on loopback.
func ParseServiceURL(written string) (*url.URL, error) {
	address, err := url.Parse(written)
	if err == nil && address.Hostname() != "" && address.User == nil && !strings.ContainsAny(written, "?#") {
		isLocal := address.Hostname() == "localhost" || net.ParseIP(address.Hostname()).IsLoopback()
		if address.Scheme == "https" || address.Scheme == "http" && isLocal {
			return address, nil
		}
	}
	return nil, fault.New(fault.Invalid, op, invalidGraphURL)
}

// openGraph returns the account's mailbox. The account keeps it, so that one token serves all its connections.
func (a *Account) openGraph() (*graphMailbox, error) {
	if a.graph != nil {
		return a.graph, nil
	}
	base, err := ParseServiceURL(a.Graph)
	if err != nil {
		return nil, err
	}
	fetchToken := func(ctx context.Context) (*oauth2.Token, error) {
		token, err := a.Token(a.Trust.Context(ctx))
		return token, graphTokenFault(err)
	}
	// Without the first preference, the id of a message changes when somebody moves it.
	a.graph = &graphMailbox{
		Client: graph.NewClient(base, a.Trust.KeepAliveClient(), fetchToken, `IdType="ImmutableId"`, "odata.maxpagesize=500"),
		path:   "/users/" + url.PathEscape(a.User),
	}
	return a.graph, nil
}

// messagePath returns the path of the message with an id.
func (m *graphMailbox) messagePath(id string) string {
	return m.path + "/messages/" + url.PathEscape(id)
}

// folderPath returns the path of the folder with an id or a well-known name.
func (m *graphMailbox) folderPath(id string) string {
	return m.path + "/mailFolders/" + url.PathEscape(id)
}

// findFolder returns the id of a folder from its name or path, such as Inbox/Tickets. Case is ignored, and "Inbox" means the inbox in a
// mailbox of any language.
func (m *graphMailbox) findFolder(ctx context.Context, path string) (string, error) {
	type folder struct{ ID, DisplayName string }
	current, rest := folder{ID: "msgfolderroot"}, strings.ToLower(strings.Trim(path, "/ "))+"/"
	if below, inInbox := strings.CutPrefix(rest, "inbox/"); inInbox {
		if err := m.JSON(ctx, http.MethodGet, m.folderPath("inbox")+"?$select=id", nil, &current); err != nil {
			return "", err
		}
		rest = below
	}
	for rest != "" {
		var found folder // the longest match, because a name may contain a slash
		if err := graph.List(ctx, m.Client, m.folderPath(current.ID)+"/childFolders?$select=displayName&$top=100", func(child folder) {
			if strings.HasPrefix(rest, strings.ToLower(child.DisplayName)+"/") && len(child.DisplayName) > len(found.DisplayName) {
				found = child
			}
		}); err != nil {
			return "", err
		}
		if found.ID == "" {
			return "", fault.New(fault.NotFound, op, graphFolderMissing)
		}
		current, rest = found, strings.TrimPrefix(rest, strings.ToLower(found.DisplayName)+"/")
	}
	return current.ID, nil
}

// Close closes the open connections.
func (m *graphMailbox) Close() error {
	m.CloseIdleConnections()
	return nil
}
