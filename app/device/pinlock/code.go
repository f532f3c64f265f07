package pinlock

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"io"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

const (
	codeBytes    = 10 // 80 bits, which cannot be guessed from the digest
	codeValidity = 7 * 24 * time.Hour
)

// codeEncoding leaves out the letters that are mistaken for digits.
var codeEncoding = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

// NewCode returns a sign-in code for a person on a device: the text to hand over, and what the device's record holds about it.
func (l *Lock) NewCode(device, person record.ID) (string, identity.SignInCode, error) {
	raw := make([]byte, codeBytes)
	if _, err := io.ReadFull(l.config.Random, raw); err != nil {
		return "", identity.SignInCode{}, err
	}
	plain := codeEncoding.EncodeToString(raw)
	text := strings.Join([]string{plain[:4], plain[4:8], plain[8:12], plain[12:]}, "-")
	expires := l.now().Add(codeValidity).Truncate(time.Second)
	return text, identity.SignInCode{Person: person, Digest: CodeDigest(device, person, text), Expires: expires}, nil
}

// typingVariants removes separators, and replaces letters with the digits that they resemble.
var typingVariants = strings.NewReplacer("-", "", " ", "", "O", "0", "I", "1", "L", "1")

// CodeDigest returns the digest of a code that was typed for a person on a device. Case and grouping do not matter.
func CodeDigest(device, person record.ID, typed string) string {
	plain := typingVariants.Replace(strings.ToUpper(strings.TrimSpace(typed)))
	sum := sha256.Sum256(slices.Concat([]byte("holdfast sign-in code 1"), device[:], person[:], []byte(plain)))
	return hex.EncodeToString(sum[:])
}
