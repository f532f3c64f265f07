package enrol

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"strings"
	"time"

	"github.com/google/uuid"
	"rsc.io/qr"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// InviteID identifies an invite without revealing its secret.
type InviteID [16]byte

// Secret is an invite's 128 random bits. The joining device derives a key pair from it. The issuer keeps only the public key, so a
// stolen ledger admits nobody.
type Secret [16]byte

// Invite admits one device, once, within a short time.
type Invite struct {
	Cluster     uuid.UUID
	ClusterName string
	Site        string
	Role        Role
	Person      record.ID // zero: whoever joins
	Addresses   []string  // "host:port" of devices that can admit
	Authority   Fingerprint
	Secret      Secret
	Expires     time.Time // to the second
}

// inviteWire is the CBOR array encoded in an invite's text.
type inviteWire struct {
	_           struct{} `cbor:",toarray"`
	Cluster     uuid.UUID
	ClusterName string
	Site        string
	Role        Role
	Person      []byte
	Addresses   []string
	Authority   Fingerprint
	Secret      Secret
	Expires     int64
}

const (
	invitePrefix     = "HF1-"
	inviteTextMax    = 4096
	inviteGroup      = 5
	inviteCheckBytes = 4
	// inviteAlphabet is Crockford's base32, which omits I, L, O and U to avoid misreading.
	inviteAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
)

// key derives the private key that proves knowledge of the secret.
func (s Secret) key() ed25519.PrivateKey {
	seed := sha256.Sum256(append([]byte("holdfast invite 1\x00"), s[:]...))
	return ed25519.NewKeyFromSeed(seed[:])
}

// verifier returns the public key with which the issuer checks that a device knows the secret.
func (s Secret) verifier() ed25519.PublicKey { return s.key().Public().(ed25519.PublicKey) }

// inviteIDOf derives an invite's ID from the public key of its secret.
func inviteIDOf(verifier ed25519.PublicKey) InviteID {
	sum := sha256.Sum256(verifier)
	return InviteID(sum[:16])
}

// ID returns the name under which the issuer knows the invite.
func (i Invite) ID() InviteID { return inviteIDOf(i.Secret.verifier()) }

// CheckExpiry returns an error if the invite has expired at now. The issuer's clock decides; this check is for the interface and for
// when the issuer does not answer.
func (i Invite) CheckExpiry(now time.Time) error {
	if now.Before(i.Expires) {
		return nil
	}
	return inviteExpiredError(i.Expires)
}

func inviteExpiredError(at time.Time) error {
	return fault.New(
		InviteExpired, "enrol.Invite",
		i18n.T("enrol.inviteExpiredOn", "This invitation expired on {{.at}}. Ask for a new one.", "at", formatTime(at)),
	)
}

// Text returns the invite for copying and typing: HF1- and groups of five letters and digits, with a checksum.
func (i Invite) Text() (string, error) {
	wire := inviteWire{
		Cluster: i.Cluster, ClusterName: i.ClusterName, Site: i.Site, Role: i.Role,
		Addresses: i.Addresses, Authority: i.Authority, Secret: i.Secret, Expires: i.Expires.Unix(),
	}
	if i.Person != uuid.Nil {
		wire.Person = i.Person[:]
	}
	raw, err := record.Encode(wire)
	if err != nil {
		return "", fault.Wrap(
			err, fault.Invalid, "enrol.Invite.Text",
			i18n.T("enrol.inviteInvalid", "The invitation could not be created because a name or address in it is not valid."),
		)
	}
	letters := inviteEncoding().EncodeToString(append(raw, inviteChecksum(raw)...))
	var text strings.Builder
	text.WriteString(strings.TrimSuffix(invitePrefix, "-"))
	for start := 0; start < len(letters); start += inviteGroup {
		text.WriteByte('-')
		text.WriteString(letters[start:min(start+inviteGroup, len(letters))])
	}
	return text.String(), nil
}

// QR returns the invite's text as a QR code in PNG format.
func (i Invite) QR() ([]byte, error) {
	text, err := i.Text()
	if err != nil {
		return nil, err
	}
	code, err := qr.Encode(text, qr.M)
	if err != nil {
		return nil, fault.Wrap(
			err, fault.Invalid, "enrol.Invite.QR",
			i18n.T("enrol.inviteTooLongForQR", "The invitation is too long for a QR code. Use its text instead."),
		)
	}
	return code.PNG(), nil
}

// ParseInvite reads an invite's text, ignoring case, spaces and dashes. It does not check whether the invite is still valid. Errors:
// NotAnInvite, InviteDamaged, fault.NewerFormat.
func ParseInvite(text string) (Invite, error) {
	const op = "enrol.ParseInvite"
	notOne := fault.New(
		NotAnInvite, op,
		i18n.T(
			"enrol.notAnInvite", "This is not an invitation. An invitation starts with {{.prefix}}; copy the complete text.", "prefix",
			invitePrefix,
		),
	)
	if len(text) > inviteTextMax {
		return Invite{}, notOne
	}
	letters := strings.ToUpper(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r <= ' ' || r == '-' || r == 0xA0 }), ""))
	body, found := strings.CutPrefix(letters, "HF1")
	if !found {
		if len(letters) > 3 && strings.HasPrefix(letters, "HF") && letters[2] >= '2' && letters[2] <= '9' {
			return Invite{}, fault.New(
				fault.NewerFormat, op,
				i18n.T("enrol.inviteNewer", "This invitation was created by a newer version of Holdfast. Update this device first."),
			)
		}
		return Invite{}, notOne
	}
	damaged := fault.New(
		InviteDamaged, op,
		i18n.T("enrol.inviteDamaged", "This invitation is incomplete or contains a typing error. Copy the complete text again."),
	)
	raw, err := inviteEncoding().DecodeString(strings.NewReplacer("O", "0", "I", "1", "L", "1").Replace(body))
	if err != nil || len(raw) <= inviteCheckBytes {
		return Invite{}, damaged
	}
	payload, check := raw[:len(raw)-inviteCheckBytes], raw[len(raw)-inviteCheckBytes:]
	if !bytes.Equal(check, inviteChecksum(payload)) {
		return Invite{}, damaged
	}
	var wire inviteWire
	if err := record.Decode(payload, &wire); err != nil {
		return Invite{}, damaged
	}
	invite, err := wire.invite()
	if err != nil {
		return Invite{}, fault.Wrap(err, InviteDamaged, op, damaged.Message)
	}
	return invite, nil
}

// invite converts the decoded form to an Invite and validates it.
func (w inviteWire) invite() (Invite, error) {
	i := Invite{
		Cluster: w.Cluster, ClusterName: w.ClusterName, Site: w.Site, Role: w.Role,
		Addresses: w.Addresses, Authority: w.Authority, Secret: w.Secret, Expires: time.Unix(w.Expires, 0).UTC(),
	}
	if len(w.Person) > 0 {
		person, err := uuid.FromBytes(w.Person)
		if err != nil {
			return Invite{}, err
		}
		i.Person = person
	}
	return i, i.validate()
}

// validate checks the invite's role, site code, cluster name length and addresses, of which there must be at least one. It does not
// check expiry.
func (i Invite) validate() error {
	if err := (Identity{Role: i.Role, Sites: []string{i.Site}}).validate(); err != nil {
		return err
	}
	refuse := func(message i18n.Text) error { return fault.New(fault.Invalid, "enrol.Invite", message) }
	switch {
	case len(i.ClusterName) > limit.NameBytesMax:
		return refuse(i18n.T("enrol.clusterNameTooLong", "The cluster name is too long."))
	case len(i.Addresses) == 0:
		return refuse(i18n.T("enrol.inviteNeedsAddress", "An invitation needs an address at which the cluster can be reached."))
	}
	return checkAddresses(i.Addresses)
}

// checkAddresses fails with fault.Invalid if there are too many addresses, or one is empty or too long. It does not check their syntax.
func checkAddresses(addresses []string) error {
	tooLong := func(a string) bool { return a == "" || len(a) > limit.AddressBytesMax }
	if len(addresses) > limit.AddressesMax {
		return fault.New(
			fault.Invalid, "enrol.checkAddresses",
			i18n.T("enrol.tooManyAddresses", "There are more than {{.max}} addresses.", "max", limit.AddressesMax),
		)
	}
	for _, a := range addresses {
		if tooLong(a) {
			return fault.New(fault.Invalid, "enrol.checkAddresses", i18n.T("enrol.invalidAddress", "An address is empty or too long."))
		}
	}
	return nil
}

// inviteEncoding returns the unpadded base32 encoding in which invitations are written as text.
func inviteEncoding() *base32.Encoding {
	return base32.NewEncoding(inviteAlphabet).WithPadding(base32.NoPadding)
}

// inviteChecksum returns the checksum that detects typing errors in an invite's text.
func inviteChecksum(payload []byte) []byte {
	sum := sha256.Sum256(append([]byte("holdfast invite check\x00"), payload...))
	return sum[:inviteCheckBytes]
}
