// Package enrol implements a cluster's certificate authority and device enrolment: device keys, the certificates that identify devices,
// and the invites that admit new ones. The only secret that is ever transmitted is the authority's key, encrypted to a joining node.
package enrol

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/hpke"
	"crypto/sha256"
	"io"

	"filippo.io/age"
	"filippo.io/age/agessh"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

const boxLabel = "holdfast device box 1"

// Device is this device's identity: an Ed25519 key that never leaves it, and an X25519 key derived from that, to which others encrypt.
type Device struct {
	id  record.DeviceID
	key ed25519.PrivateKey
	box *ecdh.PrivateKey
}

// NewDevice creates a device from 32 random bytes. Programs use LoadOrCreateDevice.
func NewDevice(random io.Reader) (*Device, error) {
	seed := make([]byte, ed25519.SeedSize)
	if _, err := io.ReadFull(random, seed); err != nil {
		return nil, fault.Wrap(
			err, fault.Internal, "enrol.NewDevice", noRandomMessage,
		)
	}
	return deviceFromSeed(seed)
}

// deviceFromSeed derives a device's signing key, encryption key and ID from a 32-byte seed. Error: fault.Corrupt for another length.
func deviceFromSeed(seed []byte) (*Device, error) {
	if len(seed) != ed25519.SeedSize {
		return nil, fault.New(fault.Corrupt, "enrol.deviceOf", i18n.T("enrol.invalidDeviceKey", "The device key is not valid."))
	}
	key := ed25519.NewKeyFromSeed(seed)
	derived, err := hkdf.Key(sha256.New, seed, nil, boxLabel, 32)
	if err != nil {
		return nil, err
	}
	box, err := ecdh.X25519().NewPrivateKey(derived)
	if err != nil {
		return nil, err
	}
	return &Device{id: record.DeviceOf(key.Public().(ed25519.PublicKey)), key: key, box: box}, nil
}

// ID returns the device's ID, which is derived from its public key.
func (d *Device) ID() record.DeviceID { return d.id }

// PublicKey returns the raw Ed25519 key. The caller must not change it.
func (d *Device) PublicKey() ed25519.PublicKey { return d.key.Public().(ed25519.PublicKey) }

// Sign returns the Ed25519 signature of message.
func (d *Device) Sign(message []byte) []byte { return ed25519.Sign(d.key, message) }

// BoxKey returns the raw X25519 key to which SealTo encrypts for this device.
func (d *Device) BoxKey() []byte { return d.box.PublicKey().Bytes() }

// SealTo encrypts plain so that only the device with that box key opens it, and only for the same purpose (HPKE base mode:
// X25519, HKDF-SHA256, ChaCha20-Poly1305). It does not say who sealed it.
func SealTo(boxKey, plain []byte, purpose string) ([]byte, error) {
	const op = "enrol.SealTo"
	message := i18n.T("enrol.invalidBoxKey", "The other device's encryption key is not valid.")
	point, err := ecdh.X25519().NewPublicKey(boxKey)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, message)
	}
	to, err := hpke.NewDHKEMPublicKey(point)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, message)
	}
	sealed, err := hpke.Seal(to, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(purpose), plain)
	return sealed, fault.Wrap(err, fault.Invalid, op, message)
}

// OpenSealed decrypts what SealTo made for this device and purpose.
func (d *Device) OpenSealed(sealed []byte, purpose string) ([]byte, error) {
	const op = "enrol.Device.OpenSealed"
	message := i18n.T("enrol.cannotDecrypt", "The data was encrypted for another device, or it is damaged.")
	key, err := hpke.NewDHKEMPrivateKey(d.box)
	if err != nil {
		return nil, fault.Wrap(err, fault.Internal, op, message)
	}
	plain, err := hpke.Open(key, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(purpose), sealed)
	return plain, fault.Wrap(err, fault.Corrupt, op, message)
}

// FileIdentity returns the age identity that decrypts files encrypted to the device's public key (ssh-ed25519), without exposing the
// key.
func (d *Device) FileIdentity() (age.Identity, error) {
	identity, err := agessh.NewEd25519Identity(d.key)
	return identity, fault.Wrap(
		err, fault.Internal, "enrol.Device.FileIdentity",
		i18n.T("enrol.noFileIdentity", "This device's key cannot be used to decrypt files."),
	)
}
