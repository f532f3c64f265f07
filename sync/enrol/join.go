package enrol

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// sentenceBytesMax bounds how much of a refusal's message is shown.
const sentenceBytesMax = 512

// Applicant is a device that wants to join, or to renew its certificate.
type Applicant struct {
	Device            *Device
	Name              string    // of the device
	Person            record.ID // the device's person so far, if the invite names none; the issuer may reject it
	PersonName        string
	CheckSimilarNames bool     // fail with PersonKnown, leaving the invite unused, if a known person has a similar name
	Hosts             []string // as in Authority.Issue
	Addresses         []string // where the device itself can be reached, if at all
	Wall              clock.Wall
	Random            io.Reader // safe for concurrent use
	// Dial opens the connection below TLS. Nil means TCP.
	Dial func(ctx context.Context, address string) (net.Conn, error)
	// CheckIssuer returns the reason not to send the request to the named device, which has answered at address. It may be nil.
	CheckIssuer func(ctx context.Context, address, name string) error
}

// JoinResult is the result of an enrolment. Authority is nil for a desktop.
type JoinResult struct {
	Membership *Membership
	Authority  *Authority
}

// Join redeems an invite at the first of its addresses that gives a definite answer. The same device may repeat it with the same invite
// if an answer was lost. Errors: those of the issuer (InviteUnknown, InviteExpired, InviteUsed, DeviceRevoked …), fault.ClockSkewed,
// WrongAuthority, and fault.Unavailable if nobody answered.
func (a Applicant) Join(ctx context.Context, invite Invite) (*JoinResult, error) {
	body, err := record.Encode(request{
		Millis: a.Wall().UnixMilli(), Invite: invite.ID(), Key: a.Device.PublicKey(), Box: a.Device.BoxKey(),
		Name: a.Name, Person: a.Person, PersonName: a.PersonName, Hosts: a.Hosts, Addresses: a.Addresses,
		CheckSimilarNames: a.CheckSimilarNames, AcceptsProvisional: true,
	})
	if err != nil {
		return nil, err
	}
	check := func(authority *Trust, _ Identity) error {
		if authority.Fingerprint() == invite.Authority && authority.cluster == invite.Cluster {
			return nil
		}
		return fault.New(
			WrongAuthority, "enrol.Join",
			i18n.T(
				"enrol.wrongAuthority",
				"The device that answered does not belong to the cluster of this invitation. Check the address, and ask for a new invitation.",
			),
		)
	}
	sign := func(binding []byte) signedRequest {
		return signedRequest{
			Body:        body,
			InviteProof: ed25519.Sign(invite.Secret.key(), proofText(inviteProof, binding, body)),
			DeviceProof: a.Device.Sign(proofText(deviceProof, binding, body)),
		}
	}
	granted, err := a.tryAddresses(ctx, invite.Addresses, check, sign)
	if fault.Is(err, fault.Unavailable) && invite.CheckExpiry(a.Wall()) != nil {
		return nil, invite.CheckExpiry(a.Wall())
	}
	if err != nil {
		return nil, err
	}
	return a.verifyResponse(granted, invite.Authority, invite.Person)
}

// Renew obtains a new certificate from the first of the addresses that gives a definite answer, and returns the renewed membership. The
// caller saves and installs it.
func (a Applicant) Renew(ctx context.Context, m *Membership, addresses []string) (*JoinResult, error) {
	trust, err := NewTrust(m.Authority)
	if err != nil {
		return nil, err
	}
	body, err := record.Encode(request{
		Millis: a.Wall().UnixMilli(), Certificate: m.Certificate, Hosts: a.Hosts, Addresses: a.Addresses, PersonName: a.PersonName,
	})
	if err != nil {
		return nil, err
	}
	check := func(authority *Trust, _ Identity) error {
		if authority.Fingerprint() == trust.Fingerprint() {
			return nil
		}
		return fault.New(
			OtherCluster, "enrol.Renew", i18n.T("enrol.answerFromOtherCluster", "The device that answered belongs to another cluster."),
		)
	}
	sign := func(binding []byte) signedRequest {
		return signedRequest{Body: body, DeviceProof: a.Device.Sign(proofText(deviceProof, binding, body))}
	}
	granted, err := a.tryAddresses(ctx, addresses, check, sign)
	if err != nil {
		return nil, err
	}
	return a.verifyResponse(granted, trust.Fingerprint(), record.ID{})
}

// tryAddresses tries the addresses in order until one grants or refuses the request, moving on if one is unreachable, belongs to somebody
// else or fails temporarily. It stops at once on clock skew, a newer format or the end of ctx. If all fail, it prefers the error of a
// device that answered to fault.Unavailable.
func (a Applicant) tryAddresses(
	ctx context.Context,
	addresses []string,
	check func(*Trust, Identity) error,
	sign func(binding []byte) signedRequest,
) (*response, error) {
	const op = "enrol.firstAnswer"
	var failures []error
	for _, address := range addresses {
		granted, err := a.requestAt(ctx, address, check, sign)
		if err == nil {
			if err = granted.refusal(); err == nil {
				return granted, nil
			}
			if !fault.Is(err, fault.Unavailable) && !fault.Is(err, fault.Internal) {
				return nil, err
			}
		}
		if ctx.Err() != nil {
			return nil, fault.Wrap(
				err, fault.Unavailable, op, i18n.T("enrol.joinCancelled", "Joining was cancelled before it finished. You can try again."),
			)
		}
		if fault.Is(err, fault.ClockSkewed) || fault.Is(err, fault.NewerFormat) {
			return nil, err
		}
		failures = append(failures, err)
	}
	for _, err := range failures {
		if !fault.Is(err, fault.Unavailable) { // somebody did answer, so this error is more informative
			return nil, err
		}
	}
	if len(failures) == 1 {
		return nil, failures[0]
	}
	return nil, fault.Wrap(errors.Join(failures...), fault.Unavailable, op,
		i18n.T(
			"enrol.noAnswer",
			"No device could be reached at {{.addresses}}. Check the network and that the device is running, then try again.", "addresses",
			strings.Join(addresses, ", "),
		))
}

// refusal returns the issuer's reason for refusing, or nil if the request was granted.
func (r *response) refusal() error {
	if r.Code == "" {
		return nil
	}
	sentence := r.Sentence[:min(len(r.Sentence), sentenceBytesMax)]
	message := i18n.Decode(r.Message, sentence)
	if message.ID() == "" || len(message.String()) > sentenceBytesMax {
		message = RefusalMessage(r.Code, sentence)
	}
	return fault.New(r.Code, "enrol.Issuer", message)
}

// requestAt sends a request to join or to renew a certificate to the node at address, over TLS, and returns its response. check verifies
// the node's authority and identity. sign builds the signed request from the TLS channel binding, which ties it to this connection.
func (a Applicant) requestAt(
	ctx context.Context, address string, check func(*Trust, Identity) error, sign func(binding []byte) signedRequest,
) (*response, error) {
	dial := a.Dial
	if dial == nil {
		dial = func(ctx context.Context, address string) (net.Conn, error) {
			return (&net.Dialer{Timeout: limit.HandshakeTime}).DialContext(ctx, "tcp", address)
		}
	}
	raw, err := dial(ctx, address)
	if err != nil {
		return nil, unreachableError(err, address)
	}
	defer raw.Close()
	defer setDeadline(ctx, raw, enrolmentTimeout)()
	var issuer Identity
	conn := tls.Client(raw, clientConfig(func(trust *Trust, identity Identity) error {
		issuer = identity
		return check(trust, identity)
	}))
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, unreachableError(err, address)
	}
	if a.CheckIssuer != nil {
		if err := a.CheckIssuer(ctx, address, issuer.Name); err != nil {
			return nil, err
		}
	}
	return a.exchangeMessages(conn, address, sign)
}

// exchangeMessages checks the issuer's protocol version and clock, sends the signed request and returns the response.
func (a Applicant) exchangeMessages(conn *tls.Conn, address string, sign func(binding []byte) signedRequest) (*response, error) {
	binding, err := channelBinding(conn.ConnectionState())
	if err != nil {
		return nil, unreachableError(err, address)
	}
	var hello welcome
	if err := receive(conn, &hello); err != nil {
		return nil, unreachableError(err, address)
	}
	if hello.Protocol != protocolVersion {
		return nil, fault.New(
			fault.NewerFormat, "enrol.converse",
			i18n.T("enrol.peerNewer", "The other device runs a newer version of Holdfast. Update this device first."),
		)
	}
	if err := CompareClocks(a.Wall(), time.UnixMilli(hello.Millis)); err != nil {
		return nil, err
	}
	if err := send(conn, sign(binding)); err != nil {
		return nil, unreachableError(err, address)
	}
	var granted response
	if err := receive(conn, &granted); err != nil {
		return nil, unreachableError(err, address)
	}
	return &granted, nil
}

// unreachableError marks an error without a code as temporary, since another address or a later attempt may work.
func unreachableError(err error, address string) error {
	var f *fault.Fault
	if errors.As(err, &f) {
		return err
	}
	return fault.Wrap(
		err, fault.Unavailable, "enrol.ask",
		i18n.T("enrol.unreachable", "The device at {{.address}} could not be reached.", "address", address),
	)
}

// clientConfig returns a TLS configuration that verifies the issuer with check instead of host names and validity dates.
func clientConfig(check func(*Trust, Identity) error) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		NextProtos:         []string{Protocol},
		InsecureSkipVerify: true, // VerifyConnection verifies instead
		VerifyConnection: func(state tls.ConnectionState) error {
			if len(state.PeerCertificates) != 2 {
				return fault.New(
					NotEnrolled, "enrol.clientConfig", i18n.T("enrol.notHoldfast", "The device that answered is not a Holdfast device."),
				)
			}
			trust, err := NewTrust(state.PeerCertificates[1].Raw)
			if err != nil {
				return err
			}
			identity, err := trust.Verify(state.PeerCertificates[0].Raw)
			if err != nil {
				return err
			}
			return check(trust, identity)
		},
	}
}

// verifyResponse checks a granted response against its certificates and the pinned authority, and returns the result. A provisional
// certificate is accepted only for invitee, the person in the invite, and so never in a renewal.
func (a Applicant) verifyResponse(granted *response, pinned Fingerprint, invitee record.ID) (*JoinResult, error) {
	joined := &JoinResult{Membership: &Membership{
		Cluster: granted.Cluster, ClusterName: granted.ClusterName, Certificate: granted.Certificate,
		Authority: granted.Authority, Peers: granted.Peers, Recovery: granted.Recovery, Joined: a.Wall().UTC(),
	}}
	credentials, err := NewCredentials(a.Device, joined.Membership, nil)
	if err != nil {
		return nil, err
	}
	wrong := fault.New(
		WrongAuthority, "enrol.accept",
		i18n.T("enrol.cannotAdmit", "The device that answered cannot enrol devices in this cluster. Ask for a new invitation."),
	)
	if credentials.Identity().Cluster != granted.Cluster || credentials.current.Load().trust.Fingerprint() != pinned {
		return nil, wrong
	}
	if own := credentials.Identity(); own.IsProvisional() && own.Person != invitee {
		return nil, wrong
	}
	if len(granted.SealedAuthority) == 0 {
		return joined, nil
	}
	if joined.Authority, err = OpenAuthority(a.Device, granted.SealedAuthority, a.Random); err != nil {
		return nil, err
	}
	if joined.Authority.Fingerprint() != pinned {
		return nil, wrong
	}
	return joined, nil
}
