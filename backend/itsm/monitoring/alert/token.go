package alert

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"time"

	"holdfast/backend/engine/record"
)

// IntakePath begins the address to which a source posts; its id follows.
const IntakePath = "/api/v1/intake/alerts/"

// TokenValue gives what a source keeps of its token. A token is drawn by lot, so its hash tells nothing.
func TokenValue(token string) record.Value {
	hash := sha256.Sum256([]byte(token))
	return record.Named(map[string]record.Value{"sha256": record.Text(hex.EncodeToString(hash[:]))})
}

// Admits reports whether a record is of a kind, and a token is its own at an instant.
func Admits(kind string, source *record.State, token string, now time.Time) bool {
	if source == nil || source.Kind != kind || source.Archived {
		return false
	}
	until := source.Time(FieldTokenUntil)
	return (until.IsZero() || now.Before(until)) && subtle.ConstantTimeCompare(source.Shown(FieldToken), TokenValue(token)) == 1
}
