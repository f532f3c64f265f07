package enrol

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"encoding/binary"
	"io"
	"net"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Protocol is the ALPN name of an enrolment connection, on which only the issuing side shows a certificate. It carries three messages,
// each a length (4 bytes, big-endian) and CBOR. The issuer sends a welcome with its clock, so that the device finds out first if one of
// the two clocks is wrong. The device sends a request to join or renew, with proofs bound to this connection. The issuer sends a
// response with the certificate or the reason for refusing.
const Protocol = "holdfast-enrol/1"

const (
	exporterLabel   = "EXPORTER-holdfast-enrol-1"
	exporterBytes   = 32
	inviteProof     = "holdfast enrol 1 invite\x00"
	deviceProof     = "holdfast enrol 1 device\x00"
	protocolVersion = 1
)

type welcome struct {
	Protocol int   `cbor:"1,keyasint"`
	Millis   int64 `cbor:"2,keyasint"` // Unix time
}

type signedRequest struct {
	Body        []byte `cbor:"1,keyasint"` // a request; the proofs cover these bytes
	InviteProof []byte `cbor:"2,keyasint"` // signature by the invite's key; empty in a renewal
	DeviceProof []byte `cbor:"3,keyasint"` // signature by the device's key
}

type request struct {
	Millis      int64     `cbor:"1,keyasint"`
	Invite      InviteID  `cbor:"2,keyasint"` // join
	Key         []byte    `cbor:"3,keyasint"` // join: the device's Ed25519 key
	Box         []byte    `cbor:"4,keyasint"` // join: its X25519 key
	Name        string    `cbor:"5,keyasint"` // join: of the device
	PersonName  string    `cbor:"6,keyasint"` // join
	Person      record.ID `cbor:"7,keyasint"` // join: the record that the person has already, or zero
	Hosts       []string  `cbor:"8,keyasint"`
	Addresses   []string  `cbor:"9,keyasint"`  // where the device itself can be reached
	Certificate []byte    `cbor:"10,keyasint"` // renew: the one to be replaced, DER
	// join: the user can be asked whether they are a known person with a similar name
	CheckSimilarNames bool `cbor:"11,keyasint,omitempty"`
	// join: set by all but 0.1 and 0.2. The requests of 0.3 and 0.4 are alike, so 0.3 is refused only at its first session.
	AcceptsProvisional bool `cbor:"12,keyasint,omitempty"`
}

// isRenewal reports whether the request presents an existing certificate instead of an invite.
func (r *request) isRenewal() bool { return len(r.Certificate) > 0 }

type response struct {
	Code            fault.Code `cbor:"1,keyasint"` // empty: granted
	Sentence        string     `cbor:"2,keyasint"`
	Cluster         uuid.UUID  `cbor:"3,keyasint"`
	ClusterName     string     `cbor:"4,keyasint"`
	Certificate     []byte     `cbor:"5,keyasint"`
	Authority       []byte     `cbor:"6,keyasint"`
	Peers           []Peer     `cbor:"7,keyasint"`
	SealedAuthority []byte     `cbor:"8,keyasint"` // nodes only
	Recovery        []byte     `cbor:"9,keyasint,omitempty"`
	// Message is Sentence as encoded by i18n.Text.Encode.
	Message string `cbor:"10,keyasint,omitempty"`
}

// channelBinding returns bytes that only the two ends of this TLS connection know, so that a proof is useless on any other.
func channelBinding(state tls.ConnectionState) ([]byte, error) {
	return state.ExportKeyingMaterial(exporterLabel, nil, exporterBytes)
}

// proofText returns the bytes that a device signs to prove that it holds a key: the label, the TLS channel binding and the request's
// body.
func proofText(label string, binding, body []byte) []byte {
	text := append([]byte(label), binding...)
	return append(text, body...)
}

// verifyProof reports whether signature is key's signature of proofText.
func verifyProof(key ed25519.PublicKey, label string, binding, body, signature []byte) bool {
	return len(key) == ed25519.PublicKeySize && ed25519.Verify(key, proofText(label, binding, body), signature)
}

// send writes a message as a 4-byte length and CBOR. It refuses one larger than limit.EnrolmentBytesMax.
func send(w io.Writer, message any) error {
	raw, err := record.Encode(message)
	if err != nil {
		return err
	}
	if len(raw) > limit.EnrolmentBytesMax {
		return fault.New(fault.Invalid, "enrol.send", i18n.T("enrol.sendTooLarge", "The enrolment message is too large to send."))
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(raw))), raw...))
	return err
}

// receive reads and decodes one message that send wrote. It refuses one larger than limit.EnrolmentBytesMax.
func receive(r io.Reader, into any) error {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(length[:])
	if n > limit.EnrolmentBytesMax {
		return fault.New(
			fault.Invalid, "enrol.receive",
			i18n.T("enrol.receiveTooLarge", "The other device sent an enrolment message that is too large."),
		)
	}
	raw := make([]byte, n)
	if _, err := io.ReadFull(r, raw); err != nil {
		return err
	}
	return record.Decode(raw, into)
}

// enrolmentTimeout is how long an enrolment may take.
const enrolmentTimeout = 2 * limit.HandshakeTime

// setDeadline limits all I/O on conn to timeout from now, and interrupts it when ctx ends. stop detaches it from ctx.
func setDeadline(ctx context.Context, conn net.Conn, timeout time.Duration) (stop func()) {
	deadline := time.Now().Add(timeout)
	if earlier, set := ctx.Deadline(); set && earlier.Before(deadline) {
		deadline = earlier
	}
	conn.SetDeadline(deadline) // fails only on a closed connection, and then so does the next read
	undo := context.AfterFunc(ctx, func() { conn.SetDeadline(time.Unix(1, 0)) })
	return func() { undo() }
}
