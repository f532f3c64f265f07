package channel

import (
	"encoding/json"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/connection"
)

// AckKeyBytes is the length of the key that signs acknowledgement links and codes.
const AckKeyBytes = 32

// Secret is what is stored, encrypted, for a channel. Every channel has one, even if its provider needs no credential.
type Secret struct {
	// Credential is a password, a token, a chat webhook's URL or a SIM card's PIN. It may be empty.
	Credential string `json:"credential"`
	// AckKey signs acknowledgement links and codes. Saving a credential generates a new one.
	AckKey []byte `json:"ackKey"`
}

// Encode returns a channel's credential and acknowledgement key as JSON in plain text, which the caller encrypts before storing it.
func (s Secret) Encode() string {
	raw, _ := json.Marshal(s) // a text and bytes always encode
	return string(raw)
}

// ParseSecret decodes a channel's decrypted secret from the JSON that Secret.Encode wrote. Anything else is a fault.Forbidden that asks for
// the secret again.
func ParseSecret(plain string) (Secret, error) {
	var secret Secret
	if json.Unmarshal([]byte(plain), &secret) != nil || len(secret.AckKey) == 0 {
		return Secret{}, fault.New(fault.Forbidden, "channel.ParseSecret", connection.SecretOutdated)
	}
	return secret, nil
}
