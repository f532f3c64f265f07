package alert

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"time"

	"holdfast/backend/engine/record"
)

// IntakePath is the URL path to which a source posts, followed by the source's id.
const IntakePath = "/api/v1/intake/alerts/"

// HashToken returns the stored form of a token. Tokens are random, so an unsalted hash reveals nothing.
func HashToken(token string) record.Value {
	hash := sha256.Sum256([]byte(token))
	return record.Named(map[string]record.Value{"sha256": record.Text(hex.EncodeToString(hash[:]))})
}

// IsTokenValid reports whether source is an unarchived record of the given kind, and token is its unexpired token.
func IsTokenValid(kind string, source *record.State, token string, now time.Time) bool {
	if source == nil || source.Kind != kind || source.Archived {
		return false
	}
	until := source.Time(FieldTokenUntil)
	return (until.IsZero() || now.Before(until)) && subtle.ConstantTimeCompare(source.Shown(FieldToken), HashToken(token)) == 1
}
