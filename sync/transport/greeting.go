package transport

import (
	"encoding/binary"
	"io"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// After the TLS handshake of a peer protocol, each side first sends a greeting and reads the other's. TLS can only report "bad
// certificate"; the greeting tells both sides in plain words about a wrong clock, an expired certificate or a revoked device. A
// greeting is a length (2 bytes, big-endian) followed by CBOR.
type greeting struct {
	Millis   int64      `cbor:"1,keyasint"` // Unix time
	Code     fault.Code `cbor:"2,keyasint"` // empty if the peer is accepted
	Sentence string     `cbor:"3,keyasint"`
	// EntryFormat is the newest Raft entry format that the program reads. Zero means the first.
	EntryFormat uint64 `cbor:"4,keyasint,omitempty"`
	// Revision is greetingRevision, or zero from 0.4 and earlier.
	Revision uint64 `cbor:"5,keyasint,omitempty"`
}

const (
	greetingBytesMax = 1024
	greetingRevision = 1
)

// handshakeClock is this device's clock, with its reading from before the TLS handshake.
type handshakeClock struct {
	wall  clock.Wall
	began time.Time
}

// skewOf returns how far a time that the peer read during the handshake lies outside it. A laptop may sleep between two readings, and
// taking that for skew would misdate all its edits until the next connection.
func (c handshakeClock) skewOf(peerTime time.Time) time.Duration {
	if ahead := peerTime.Sub(c.wall()); ahead >= 0 {
		return ahead
	}
	return min(peerTime.Sub(c.began), 0)
}

// greet exchanges greetings, the first message after the TLS handshake, and returns the peer with its clock skew and entry format.
// entryFormat is the newest Raft entry format that this program reads. refusal, if not nil, is this side's reason to reject the peer
// and is sent to it. A wrong clock is reported before either side's refusal, because it makes valid certificates look expired.
func greet(conn io.ReadWriter, peer enrol.Identity, own handshakeClock, entryFormat uint64, refusal error) (Peer, error) {
	now := own.wall()
	mine := greeting{Millis: now.UnixMilli(), EntryFormat: entryFormat, Revision: greetingRevision}
	if refusal != nil {
		mine.Code, mine.Sentence = fault.CodeOf(refusal), fault.SentenceOf(refusal)
	}
	if err := sendGreeting(conn, mine); err != nil {
		return Peer{}, firstError(refusal, err)
	}
	// The peer's greeting is read even after a refusal: closing with unread data may reset the connection and lose the refusal.
	var theirs greeting
	if err := receiveGreeting(conn, &theirs); err != nil {
		return Peer{}, firstError(refusal, err)
	}
	peerTime := time.UnixMilli(theirs.Millis)
	if err := firstError(enrol.CompareClocks(now, peerTime), refusal); err != nil {
		return Peer{}, err
	}
	if theirs.Code == enrol.WipeAsked && peer.Role != enrol.Node {
		theirs.Code = enrol.DeviceRevoked // only a node may order a wipe
	}
	if theirs.Code != "" {
		return Peer{}, fault.New(theirs.Code, "transport.peer", enrol.RefusalMessage(theirs.Code, theirs.Sentence))
	}
	return Peer{
		Identity: peer, Skew: own.skewOf(peerTime).Round(time.Second), EntryFormat: max(theirs.EntryFormat, 1), revision: theirs.Revision,
	}, nil
}

// firstError returns first, or second if first is nil.
func firstError(first, second error) error {
	if first != nil {
		return first
	}
	return second
}

// checkPeerAllowed returns the reason to reject a peer whose certificate is genuine, or nil: it is revoked or to be wiped, its
// certificate has expired, or its person is inactive. A node admits an inactive person's device.
func checkPeerAllowed(credentials *enrol.Credentials, peer enrol.Identity, now time.Time) error {
	switch credentials.StatusOfPeer(peer) {
	case enrol.Revoked:
		return revokedError(peer.Name)
	case enrol.Inactive:
		if credentials.Identity().Role != enrol.Node {
			return fault.New(
				enrol.PersonInactive, "transport.objection",
				i18n.T("transport.personInactive", "The user of the device {{.device}} is inactive.", "device", peer.Name),
			)
		}
	case enrol.ToBeWiped:
		return fault.New(
			enrol.WipeAsked,
			"transport.objection",
			i18n.T("transport.wipeAsked", "The device {{.device}} has been revoked, and its data is to be erased.", "device", peer.Name),
		)
	}
	return checkExpiry(peer, now)
}

// revokedError returns the error with which a connection is refused because the named device has been revoked.
func revokedError(device string) error {
	return fault.New(
		enrol.DeviceRevoked,
		"transport.objection",
		i18n.T(
			"transport.revoked", "The device {{.device}} has been revoked. Its work is still saved on it. Contact an administrator.",
			"device", device,
		),
	)
}

// checkExpiry returns an error if a certificate has expired by this device's clock.
func checkExpiry(peer enrol.Identity, now time.Time) error {
	if now.Before(peer.Expires) {
		return nil
	}
	return fault.New(
		enrol.CertificateExpired,
		"transport.expiry",
		i18n.T(
			"transport.expired",
			"The certificate of {{.device}} expired on {{.date}}. It is renewed as soon as that device reaches a node; its work is still saved.",
			"device", peer.Name, "date", i18n.Date(peer.Expires.UTC()),
		),
	)
}

// sendGreeting writes a greeting as a 2-byte length and CBOR. It refuses one larger than greetingBytesMax.
func sendGreeting(w io.Writer, g greeting) error {
	raw, err := record.Encode(g)
	if err != nil {
		return err
	}
	if len(raw) > greetingBytesMax {
		return fault.New(
			fault.Internal, "transport.sendGreeting",
			i18n.T("transport.refusalTooLong", "The reason for refusing the connection is too long to send."),
		)
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(raw))), raw...))
	return err
}

// receiveGreeting reads and decodes a greeting. One larger than greetingBytesMax is fault.Invalid.
func receiveGreeting(r io.Reader, into *greeting) error {
	var length [2]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint16(length[:])
	if n > greetingBytesMax {
		return fault.New(
			fault.Invalid, "transport.receiveGreeting",
			i18n.T("transport.notHoldfast", "The other device does not use Holdfast's protocol."),
		)
	}
	raw := make([]byte, n)
	if _, err := io.ReadFull(r, raw); err != nil {
		return err
	}
	return record.Decode(raw, into)
}
