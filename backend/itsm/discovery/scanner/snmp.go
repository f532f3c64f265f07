package scanner

import (
	"cmp"
	"context"
	"errors"
	"net/netip"
	"time"

	"github.com/gosnmp/gosnmp"

	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/mib"
)

// An agent that has answered once gets more time than an address that may be unused.
const (
	firstTimeout = 2 * time.Second
	laterTimeout = 5 * time.Second
)

var (
	authProtocols = map[string]gosnmp.SnmpV3AuthProtocol{
		"": gosnmp.NoAuth, "MD5": gosnmp.MD5, "SHA": gosnmp.SHA, "SHA-224": gosnmp.SHA224, "SHA-256": gosnmp.SHA256,
		"SHA-384": gosnmp.SHA384, "SHA-512": gosnmp.SHA512,
	}
	privProtocols = map[string]gosnmp.SnmpV3PrivProtocol{
		"": gosnmp.NoPriv, "DES": gosnmp.DES, "AES": gosnmp.AES, "AES-192": gosnmp.AES192, "AES-256": gosnmp.AES256,
		"AES-192-C": gosnmp.AES192C, "AES-256-C": gosnmp.AES256C,
	}
)

// query reads the device at an address with the first credential that it accepts. The library's errors are reduced to a
// discovery.Problem, because they can quote a packet with its community.
func (s *Scanner) query(ctx context.Context, address netip.Addr, retries int) discovery.Device {
	unread := discovery.Device{Type: discovery.Unknown}
	for _, credential := range s.credentials {
		values, problem := s.read(ctx, address, newClient(credential, retries))
		if values != nil {
			device := mib.Describe(values)
			device.Problem = problem
			return device
		}
		if unread.Problem != discovery.Rejected {
			unread.Problem = cmp.Or(problem, unread.Problem)
		}
	}
	return unread
}

// read returns an agent's values, or nil if the credential does not work. A closed port is not a problem: the device has no agent.
func (s *Scanner) read(ctx context.Context, address netip.Addr, client *gosnmp.GoSNMP) (mib.Values, discovery.Problem) {
	client.Context, client.Target, client.Port = ctx, address.String(), uint16(s.settings.Port)
	if client.Connect() != nil {
		return nil, ""
	}
	socket, responded := client.Conn, false
	defer socket.Close()
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })()
	client.OnRecv = func(*gosnmp.GoSNMP) { responded = true }
	client.PreSend = func(*gosnmp.GoSNMP) {
		if !s.awaitTurn(ctx) {
			_ = socket.Close()
		}
		_ = socket.SetDeadline(time.Now().Add(client.Timeout)) // the wait must not use up the timeout; a closed socket fails the write
	}
	values := mib.Values{}
	switch err := get(client, mib.System(), values); {
	case len(values) > 0:
	case responded: // a v3 agent reveals its engine id to anybody, and then reports an error or stays silent
		return nil, discovery.Rejected
	case errors.Is(err, gosnmp.ErrMaxRetriesExceeded):
		return nil, discovery.Silent
	default:
		return nil, ""
	}
	client.Timeout, client.Retries = laterTimeout, 2
	for _, columns := range mib.Tables() {
		if walk(client, columns, values) != nil {
			return values, discovery.Incomplete
		}
	}
	if get(client, mib.Details(values), values) != nil {
		return values, discovery.Incomplete
	}
	return values, ""
}

// newClient returns a client that uses a credential and has no target yet.
func newClient(c discovery.SNMPCredential, retries int) *gosnmp.GoSNMP {
	client := &gosnmp.GoSNMP{Version: gosnmp.Version2c, Community: c.Community, Timeout: firstTimeout, Retries: retries}
	if c.Version != discovery.V3 {
		return client
	}
	client.Version, client.SecurityModel, client.ContextName = gosnmp.Version3, gosnmp.UserSecurityModel, c.Context
	client.SecurityParameters = &gosnmp.UsmSecurityParameters{
		UserName: c.User, AuthenticationProtocol: authProtocols[c.AuthProtocol], AuthenticationPassphrase: c.AuthPassword,
		PrivacyProtocol: privProtocols[c.PrivProtocol], PrivacyPassphrase: c.PrivPassword,
	}
	if c.PrivProtocol != "" {
		client.MsgFlags = gosnmp.AuthPriv
	} else if c.AuthProtocol != "" {
		client.MsgFlags = gosnmp.AuthNoPriv
	}
	return client
}
