package vault

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"strings"
)

const (
	codeBytes     = 16
	checksumBytes = 4
	groupRunes    = 4
)

// alphabet leaves out the letters that are mistaken for digits or for each other.
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

var errInvalidCode = errors.New("not a recovery code")

// formatRecoveryCode formats a code and its checksum as eight groups of four characters.
func formatRecoveryCode(code []byte) string {
	text := base32.NewEncoding(alphabet).WithPadding(base32.NoPadding).EncodeToString(append(bytes.Clone(code), codeChecksum(code)...))
	var groups []string
	for ; text != ""; text = text[groupRunes:] {
		groups = append(groups, text[:groupRunes])
	}
	return strings.Join(groups, "-")
}

// parseRecoveryCode parses a typed code and verifies its checksum. It accepts any case and grouping, and O, I and L for the digits that
// they resemble.
func parseRecoveryCode(text string) ([]byte, error) {
	plain := strings.NewReplacer(
		"-", "", " ", "", "\t", "", "\n", "", "\r", "", "O", "0", "I", "1", "L", "1",
	).Replace(strings.ToUpper(text))
	raw, err := base32.NewEncoding(alphabet).WithPadding(base32.NoPadding).DecodeString(plain)
	if err != nil {
		return nil, err
	}
	if len(raw) != codeBytes+checksumBytes || !bytes.Equal(raw[codeBytes:], codeChecksum(raw[:codeBytes])) {
		return nil, errInvalidCode
	}
	return raw[:codeBytes], nil
}

// codeChecksum returns the truncated SHA-256 checksum that reveals a mistyped recovery code.
func codeChecksum(code []byte) []byte {
	sum := sha256.Sum256(append([]byte("holdfast recovery code"), code...))
	return sum[:checksumBytes]
}
