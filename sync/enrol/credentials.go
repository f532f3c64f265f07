package enrol

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Trust verifies certificates against one cluster's authority.
type Trust struct {
	cluster   uuid.UUID
	authority *x509.Certificate
}

// NewTrust returns the Trust for an authority's certificate (DER).
func NewTrust(authority []byte) (*Trust, error) {
	certificate, cluster, err := parseAuthority(authority)
	if err != nil {
		return nil, err
	}
	return &Trust{cluster: cluster, authority: certificate}, nil
}

// Verify checks that the authority signed a device's certificate (DER), or the grant under which a laptop signed a provisional one, and
// returns the identity in it. The caller, who knows both clocks, checks Identity.Expires. The authority's own expiry is never enforced.
func (t *Trust) Verify(der []byte) (Identity, error) {
	const op = "enrol.Trust.Verify"
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return Identity{}, fault.Wrap(
			err, NotEnrolled, op, i18n.T("enrol.peerCertificateUnreadable", "The other device's certificate could not be read."),
		)
	}
	identity, err := parseIdentity(certificate)
	if err != nil {
		return Identity{}, err
	}
	if identity.Cluster != t.cluster {
		return Identity{}, fault.New(
			OtherCluster, op,
			i18n.T("enrol.otherCluster", "The other device belongs to another cluster. Devices of different clusters do not sync."),
		)
	}
	if grant, isProvisional := embeddedGrant(certificate); isProvisional {
		return t.verifyProvisional(certificate, identity, grant)
	}
	if err := certificate.CheckSignatureFrom(t.authority); err != nil {
		return Identity{}, fault.Wrap(
			err, NotEnrolled, op, i18n.T("enrol.foreignCertificate", "The other device's certificate was not issued by this cluster."),
		)
	}
	return identity, nil
}

// Fingerprint returns the authority's fingerprint.
func (t *Trust) Fingerprint() Fingerprint { return fingerprintOf(t.authority) }

// Credentials hold this device's certificate and the means to verify others. They can change without a restart: the next connection
// uses what Replace installed. They are safe for concurrent use.
type Credentials struct {
	device   *Device
	statusOf func(record.DeviceID) DeviceStatus
	current  atomic.Pointer[credentialSet]

	acceptsProvisional func(Identity) bool // see SetProvisionalCheck
}

// DeviceStatus is the access that the cluster grants a device.
type DeviceStatus int

// The device statuses.
const (
	Active DeviceStatus = iota
	Revoked
	ToBeWiped // revoked, and its data is to be wiped at the next contact
	Inactive  // the desktop of an inactive person: it receives nothing, and only nodes take its edits
)

type credentialSet struct {
	membership  *Membership
	trust       *Trust
	identity    Identity
	certificate *tls.Certificate
}

// NewCredentials combines a device with its membership. statusOf returns the status of any device; it is called at every handshake,
// from several goroutines. If it is nil, all devices are active.
func NewCredentials(device *Device, membership *Membership, statusOf func(record.DeviceID) DeviceStatus) (*Credentials, error) {
	if statusOf == nil {
		statusOf = func(record.DeviceID) DeviceStatus { return Active }
	}
	c := &Credentials{device: device, statusOf: statusOf}
	return c, c.Replace(membership)
}

// Replace installs a renewed membership, or one of another cluster. It fails unless the membership's authority issued the certificate
// for this device.
func (c *Credentials) Replace(membership *Membership) error {
	trust, err := NewTrust(membership.Authority)
	if err != nil {
		return err
	}
	identity, err := trust.Verify(membership.Certificate)
	if err != nil {
		return err
	}
	if identity.Device != c.device.ID() {
		return fault.New(
			fault.Conflict,
			"enrol.Credentials.Replace",
			i18n.T(
				"enrol.keyMismatch",
				"This certificate belongs to another device's key. Restore the file device/key in this data folder, or start Holdfast with another data folder (--data) and a new invitation.",
			),
		)
	}
	leaf, err := x509.ParseCertificate(membership.Certificate)
	if err != nil {
		return err
	}
	chain := &tls.Certificate{
		Certificate:                  [][]byte{membership.Certificate, membership.Authority},
		PrivateKey:                   c.device.key,
		Leaf:                         leaf,
		SupportedSignatureAlgorithms: []tls.SignatureScheme{tls.Ed25519},
	}
	c.current.Store(&credentialSet{membership: membership, trust: trust, identity: identity, certificate: chain})
	return nil
}

// Device returns the device's own keys.
func (c *Credentials) Device() *Device { return c.device }

// Identity returns the identity in this device's certificate.
func (c *Credentials) Identity() Identity { return c.current.Load().identity }

// Membership returns the current membership. The caller must not change it.
func (c *Credentials) Membership() *Membership { return c.current.Load().membership }

// Certificate returns the chain to present in a TLS handshake: the device's certificate and the authority's.
func (c *Credentials) Certificate() *tls.Certificate { return c.current.Load().certificate }

// Verify checks a DER certificate against the cluster's authority and returns the identity of its device; see Trust.Verify.
func (c *Credentials) Verify(der []byte) (Identity, error) { return c.current.Load().trust.Verify(der) }

// StatusOf returns whether a device is active, revoked or to be wiped, or belongs to an inactive person.
func (c *Credentials) StatusOf(device record.DeviceID) DeviceStatus { return c.statusOf(device) }

// Revoked reports whether a device may no longer receive data: it is revoked, or its person is inactive.
func (c *Credentials) Revoked(device record.DeviceID) bool { return c.statusOf(device) != Active }

// IsRenewalDue reports whether this device's certificate should be renewed: less than two thirds of CertificateValidity remain at now.
func (c *Credentials) IsRenewalDue(now time.Time) bool {
	return c.Identity().Expires.Sub(now) < CertificateValidity*2/3
}

// PublicKeyIn returns the raw Ed25519 key of a certificate that Verify accepted: the key by which the device's edits are checked.
func PublicKeyIn(der []byte) (ed25519.PublicKey, error) {
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, fault.Wrap(
			err, NotEnrolled, "enrol.PublicKeyIn", i18n.T("enrol.certificateUnreadable", "The certificate could not be read."),
		)
	}
	key, isEd25519 := certificate.PublicKey.(ed25519.PublicKey)
	if !isEd25519 {
		return nil, fault.New(
			NotEnrolled, "enrol.PublicKeyIn",
			i18n.T("enrol.notADeviceCertificate", "The certificate does not belong to a Holdfast device."),
		)
	}
	return key, nil
}
