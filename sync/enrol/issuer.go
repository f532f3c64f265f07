package enrol

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Admission is what the issuer tells the program about a device that it admits or renews.
type Admission struct {
	Identity
	PublicKey   ed25519.PublicKey
	PersonName  string
	Addresses   []string
	Renewal     bool
	Invite      InviteID // the invite that the device used; zero for a renewal
	Certificate []byte   // the provisional certificate (DER) if a laptop admits the device; otherwise nil
}

// IssuerConfig configures an Issuer. All functions except Wall may be nil.
type IssuerConfig struct {
	// Authority is nil on a laptop. That issuer uses Credentials, creates invites only with InviteOffline, and renews nothing.
	Authority   *Authority
	Credentials *Credentials
	Ledger      Ledger
	Peers       func() []Peer              // the devices that a new one should know; at most 64 are sent
	Recovery    func() []byte              // the signed statement of the cluster's newest recovery, or nil
	Revoked     func(record.DeviceID) bool // revoked devices get no renewal
	// ClaimPerson reports whether a device invited without a person may belong to this one, which is so if the ID is unused or already
	// the device's. Nil means never. Without this check any invitee could claim to be the administrator.
	ClaimPerson func(context.Context, record.ID, record.DeviceID) bool
	// SimilarNames returns the names of known people that resemble name, except the person but.
	SimilarNames func(name string, but record.ID) []string
	// Sites returns the sites that the cluster now assigns to a device, its location first, for a renewed certificate. If it is nil or
	// returns none, those of the old certificate are kept.
	Sites func(record.DeviceID) []string
	// OnAdmit is called before the device gets its certificate, so that the cluster knows the device's key before its first edit. It
	// may be called more than once for a device. An error stops the admission, and the device may retry with the same invite unless the
	// error is InviteUsed. That means that the invite has admitted another device elsewhere, which can happen if a node's ledger was
	// copied or restored.
	OnAdmit func(context.Context, Admission) error
	// Register returns the committed person and sites of the device with a provisional certificate (DER), which is to be exchanged. It
	// fails if the cluster has not accepted that admission. Nil means that none is exchanged.
	Register func(ctx context.Context, certificate []byte) (Identity, error)
	// Timeout bounds a whole enrolment on the issuer's side. 0 means twice limit.HandshakeTime.
	Timeout time.Duration
	Wall    clock.Wall
	Random  io.Reader // safe for concurrent use
	Log     *slog.Logger
}

// Issuer admits devices. It is safe for concurrent use.
type Issuer struct{ IssuerConfig }

const (
	peersSentMax      = 64
	inviteValidity    = 24 * time.Hour
	inviteValidityMax = 30 * 24 * time.Hour
	concurrentServes  = limit.HandshakesMax
)

// NewIssuer returns an issuer with the configuration c. It fills in the defaults and does not validate c.
func NewIssuer(c IssuerConfig) *Issuer {
	c.Timeout = cmp.Or(c.Timeout, enrolmentTimeout)
	if c.Peers == nil {
		c.Peers = func() []Peer { return nil }
	}
	if c.Recovery == nil {
		c.Recovery = func() []byte { return nil }
	}
	if c.Revoked == nil {
		c.Revoked = func(record.DeviceID) bool { return false }
	}
	if c.Sites == nil {
		c.Sites = func(record.DeviceID) []string { return nil }
	}
	if c.ClaimPerson == nil {
		c.ClaimPerson = func(context.Context, record.ID, record.DeviceID) bool { return false }
	}
	if c.OnAdmit == nil {
		c.OnAdmit = func(context.Context, Admission) error { return nil }
	}
	return &Issuer{c}
}

// InviteRequest describes the invite to create.
type InviteRequest struct {
	Site      string
	Role      Role
	Person    record.ID // zero: whoever joins
	Addresses []string
	IssuedBy  record.ID     // a person
	ValidFor  time.Duration // 0: a day; at most 30 days
	// IssuedWith is the sign-in method with which IssuedBy has signed in at the gateway, or zero.
	IssuedWith record.ID
}

// Invite creates an invite and records it in the ledger.
func (i *Issuer) Invite(ctx context.Context, req InviteRequest) (Invite, error) {
	a := i.Authority
	return i.recordInvite(ctx, req, Invite{Cluster: a.Cluster(), ClusterName: a.ClusterName(), Authority: a.Fingerprint()}, nil)
}

// recordInvite completes an invite that so far names only its cluster, with the details in req and a random secret, records it in the
// ledger and returns it. grant is the signed permission of a laptop that invites without a node, or nil.
func (i *Issuer) recordInvite(ctx context.Context, req InviteRequest, invite Invite, grant []byte) (Invite, error) {
	const op = "enrol.Issuer.Invite"
	req.ValidFor = cmp.Or(req.ValidFor, inviteValidity)
	if req.ValidFor < 0 || req.ValidFor > inviteValidityMax {
		return Invite{}, fault.New(fault.Invalid, op, i18n.T("enrol.inviteLifetime", "An invitation is valid for at most 30 days."))
	}
	now := i.Wall().UTC()
	invite.Site, invite.Role, invite.Person, invite.Addresses = req.Site, req.Role, req.Person, req.Addresses
	invite.Expires = now.Add(req.ValidFor).Truncate(time.Second)
	if err := invite.validate(); err != nil {
		return Invite{}, err
	}
	if _, err := io.ReadFull(i.Random, invite.Secret[:]); err != nil {
		return Invite{}, fault.Wrap(err, fault.Internal, op, noRandomMessage)
	}
	return invite, i.Ledger.Add(ctx, IssuedInvite{
		ID: invite.ID(), Verifier: invite.Secret.verifier(), Role: req.Role, Site: req.Site, Person: req.Person,
		Expires: invite.Expires, Issued: now, IssuedBy: req.IssuedBy, IssuedWith: req.IssuedWith, Grant: grant,
	})
}

// Serve answers enrolments until the listener is closed or ctx ends, then waits for those in progress. The listener's connections must
// be TLS 1.3 with the ALPN name Protocol and provide ConnectionState.
func (i *Issuer) Serve(ctx context.Context, listener net.Listener) error {
	var inProgress sync.WaitGroup
	defer inProgress.Wait()
	defer context.AfterFunc(ctx, func() { listener.Close() })()
	slots := make(chan struct{}, concurrentServes)
	for {
		conn, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) || ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return err
		}
		slots <- struct{}{}
		inProgress.Go(func() {
			defer func() { <-slots }()
			if err := errors.Join(i.serveConn(ctx, conn), conn.Close()); err != nil {
				i.Log.Info("enrolment ended", "remote", conn.RemoteAddr(), "error", err)
			}
		})
	}
}

type tlsConn interface {
	net.Conn
	HandshakeContext(context.Context) error
	ConnectionState() tls.ConnectionState
}

// serveConn runs the issuer's side of one enrolment: it sends the welcome, reads the request and answers it. A refusal is sent to the
// device and also returned.
func (i *Issuer) serveConn(ctx context.Context, conn net.Conn) error {
	secured, isTLS := conn.(tlsConn)
	if !isTLS {
		return fault.New(fault.Internal, "enrol.Issuer.serve", i18n.T("enrol.noTLS", "The enrolment request did not use TLS."))
	}
	defer setDeadline(ctx, conn, i.Timeout)()
	if err := secured.HandshakeContext(ctx); err != nil {
		return err
	}
	binding, err := channelBinding(secured.ConnectionState())
	if err != nil {
		return err
	}
	if err := send(conn, welcome{Protocol: protocolVersion, Millis: i.Wall().UnixMilli()}); err != nil {
		return err
	}
	var signed signedRequest
	if err := receive(conn, &signed); err != nil {
		return err
	}
	granted, refusal := i.handleRequest(ctx, signed, binding)
	if refusal != nil {
		message := fault.MessageOf(refusal)
		granted = &response{Code: fault.CodeOf(refusal), Sentence: message.String(), Message: message.Encode()}
	}
	return errors.Join(refusal, send(conn, granted))
}

// handleRequest decodes and validates a device's request, checks that its clock agrees with this node's, and then renews its certificate
// or lets it join. binding is the TLS channel binding, which the request's signatures must cover.
func (i *Issuer) handleRequest(ctx context.Context, signed signedRequest, binding []byte) (*response, error) {
	var r request
	if err := record.Decode(signed.Body, &r); err != nil {
		return nil, err
	}
	if err := CompareClocks(i.Wall(), time.UnixMilli(r.Millis)); err != nil {
		return nil, err
	}
	if err := r.validate(); err != nil {
		return nil, err
	}
	switch {
	case r.isRenewal() && i.Authority == nil: // With this code, the device tries its next address.
		return nil, fault.New(
			fault.Unavailable, "enrol.Issuer.offline", i18n.T("enrol.renewalNeedsNode", "Only a sync node can renew a certificate."),
		)
	case r.isRenewal():
		return i.renew(ctx, &r, signed, binding)
	case !r.AcceptsProvisional: // With this code, every release shows the sentence and tries no other address.
		return nil, fault.New(fault.NewerFormat, "enrol.Issuer.join", i18n.T(
			"enrol.outdated", "This version of Holdfast is too old to join. Update Holdfast on this device, then use the same invitation.",
		))
	}
	return i.join(ctx, &r, signed, binding)
}

// validate bounds the lengths of the device's and the person's name, and the number and lengths of the hosts and addresses. It does not
// check the proofs.
func (r *request) validate() error {
	if len(r.Name) > limit.NameBytesMax || len(r.PersonName) > 4*limit.NameBytesMax {
		return fault.New(fault.Invalid, "enrol.request", i18n.T("enrol.nameTooLong", "The name of the device or the person is too long."))
	}
	return errors.Join(checkAddresses(r.Hosts), checkAddresses(r.Addresses))
}

// join checks the proofs of the invite and the device key, uses up the invite and issues a certificate for its role and site, which is
// provisional if this issuer is a laptop without the authority. A joining node also gets the authority, encrypted for it. It refuses a
// revoked device, an invite that is expired, withdrawn or used by another device, and a name that checkSimilarNames rejects.
func (i *Issuer) join(ctx context.Context, r *request, signed signedRequest, binding []byte) (*response, error) {
	const op = "enrol.Issuer.join"
	issued, err := i.Ledger.Find(ctx, r.Invite)
	if err != nil {
		return nil, err
	}
	if !verifyProof(issued.Verifier, inviteProof, binding, signed.Body, signed.InviteProof) || i.Authority == nil && issued.Grant == nil {
		return nil, unknownInviteError(op)
	}
	if !verifyProof(r.Key, deviceProof, binding, signed.Body, signed.DeviceProof) {
		return nil, fault.New(fault.Invalid, op, i18n.T("enrol.keyUnproven", "The device could not prove that it holds its private key."))
	}
	device := record.DeviceOf(r.Key)
	if err := i.checkNotRevoked(device); err != nil {
		return nil, err
	}
	now := i.Wall()
	if !now.Before(issued.Expires) {
		if err := issued.use(device, now); err != nil { // "used" is more informative than "expired"
			return nil, err
		}
		return nil, inviteExpiredError(issued.Expires)
	}
	person := i.resolvePerson(ctx, issued, r, device)
	if err := i.checkSimilarNames(issued, r, person); err != nil {
		return nil, err
	}
	if err := i.Ledger.Use(ctx, issued.ID, device, now); err != nil {
		return nil, err
	}
	identity := Identity{Role: issued.Role, Name: r.Name, Person: person, Sites: []string{issued.Site}}
	if i.Authority == nil {
		return i.certifyProvisionally(ctx, identity, r, issued)
	}
	granted, err := i.certify(ctx, identity, r, r.Key, issued.ID)
	if err == nil && issued.Role == Node {
		granted.SealedAuthority, err = i.Authority.Seal(r.Box)
	}
	return granted, err
}

// checkSimilarNames returns PersonKnown if a known person has a similar name, so that a typing error does not separate users from their
// own work. They must then confirm who they are. The check runs only if the request asks for it and the invite names no person.
func (i *Issuer) checkSimilarNames(issued IssuedInvite, r *request, person record.ID) error {
	if !r.CheckSimilarNames || issued.Person != uuid.Nil || strings.TrimSpace(r.PersonName) == "" || i.SimilarNames == nil {
		return nil
	}
	names := i.SimilarNames(r.PersonName, person)
	if len(names) == 0 {
		return nil
	}
	return fault.New(
		PersonKnown,
		"enrol.Issuer.join",
		i18n.T(
			"enrol.similarNames",
			"Did you mean {{.names}}? If so, ask for an invitation for that person, so that you keep your tickets and roles on this device. If not, confirm that you are a new person.",
			"names", i18n.Or(i18n.Each(i18n.Verbatim, names[:min(len(names), similarNamesMax)])...),
		),
	)
}

// similarNamesMax bounds the similar names in the message.
const similarNamesMax = 3

// resolvePerson returns the device's owner: the person in the invite, else the one that the device claims if ClaimPerson agrees, else a
// new person. A node that names nobody has no owner. A new person's ID is derived from the device, so a repeated enrolment yields the
// same one.
func (i *Issuer) resolvePerson(ctx context.Context, issued IssuedInvite, r *request, device record.DeviceID) record.ID {
	switch {
	case issued.Person != uuid.Nil:
		return issued.Person
	case r.Person != uuid.Nil && i.ClaimPerson(ctx, r.Person, device):
		return r.Person
	case issued.Role == Node && r.PersonName == "":
		return uuid.Nil
	}
	return uuid.NewSHA1(i.Authority.Cluster(), append([]byte("person of device "), device[:]...))
}

// renew issues a new certificate, with the device's current sites, to an unrevoked device that proves it holds the key of its old one.
// The old one may have expired, because a device that was offline for long must be able to hand over its work. A provisional certificate
// goes to exchangeProvisional instead, which registers the device first and may refuse it.
func (i *Issuer) renew(ctx context.Context, r *request, signed signedRequest, binding []byte) (*response, error) {
	trust, err := NewTrust(i.Authority.Certificate())
	if err != nil {
		return nil, err
	}
	identity, err := trust.Verify(r.Certificate)
	if err != nil {
		return nil, err
	}
	key, err := PublicKeyIn(r.Certificate)
	if err != nil {
		return nil, err
	}
	if !verifyProof(key, deviceProof, binding, signed.Body, signed.DeviceProof) {
		return nil, fault.New(
			NotEnrolled, "enrol.Issuer.renew",
			i18n.T("enrol.certificateUnproven", "The device could not prove that the certificate is its own."),
		)
	}
	if err := i.checkNotRevoked(identity.Device); err != nil {
		return nil, err
	}
	if identity.IsProvisional() {
		return i.exchangeProvisional(ctx, identity, r, key)
	}
	if sites := i.Sites(identity.Device); len(sites) > 0 {
		identity.Sites = sites
	}
	return i.certify(ctx, identity, r, key, InviteID{})
}

func (i *Issuer) checkNotRevoked(device record.DeviceID) error {
	if !i.Revoked(device) {
		return nil
	}
	return revokedError("enrol.Issuer.admissible")
}

func revokedError(op string) error {
	return fault.New(DeviceRevoked, op, refusalMessages[DeviceRevoked])
}

// certify issues the certificate, calls OnAdmit, and returns the response with the known peers and the newest recovery statement. A
// zero invite means a renewal.
func (i *Issuer) certify(ctx context.Context, identity Identity, r *request, key ed25519.PublicKey, invite InviteID) (*response, error) {
	certificate, err := i.Authority.Issue(identity, key, r.Hosts, i.Wall())
	if err != nil {
		return nil, err
	}
	identity.Cluster, identity.Device, identity.Expires = i.Authority.Cluster(), record.DeviceOf(key), i.Wall().Add(CertificateValidity)
	admission := Admission{
		Identity: identity, PublicKey: key, PersonName: r.PersonName, Addresses: r.Addresses, Renewal: invite == InviteID{}, Invite: invite,
	}
	if err := i.OnAdmit(ctx, admission); err != nil {
		if fault.Is(err, InviteUsed) {
			return nil, err
		}
		return nil, fault.Wrap(
			err,
			fault.Unavailable,
			"enrol.Issuer.certify",
			i18n.T(
				"enrol.registerFailed",
				"The cluster could not register this device right now. Try again in a moment with the same invitation.",
			),
		)
	}
	peers := i.Peers()
	return &response{
		Cluster: i.Authority.Cluster(), ClusterName: i.Authority.ClusterName(), Certificate: certificate,
		Authority: i.Authority.Certificate(), Peers: peers[:min(len(peers), peersSentMax)], Recovery: i.Recovery(),
	}, nil
}
