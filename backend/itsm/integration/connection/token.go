package connection

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

const tokenPrefix = "HS1_"

// Token gives a script's token, which names its record.
func Token(of record.ID, drawn string) string { return tokenPrefix + of.String() + "_" + drawn }

// TokenRecord gives the record that a token names; zero for anything else.
func TokenRecord(token string) record.ID {
	named, _, _ := strings.Cut(strings.TrimPrefix(token, tokenPrefix), "_")
	id, err := uuid.Parse(named)
	if err != nil {
		return record.ID{}
	}
	return id
}
