package connection

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

const tokenPrefix = "HS1_"

// FormatToken builds a script token from the id of its record and a random secret.
func FormatToken(id record.ID, secret string) string { return tokenPrefix + id.String() + "_" + secret }

// TokenRecord returns the record id in a token, or zero if the token is malformed.
func TokenRecord(token string) record.ID {
	named, _, _ := strings.Cut(strings.TrimPrefix(token, tokenPrefix), "_")
	id, err := uuid.Parse(named)
	if err != nil {
		return record.ID{}
	}
	return id
}
