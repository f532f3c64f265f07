package access

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/monitoring/alert"
)

// KindToken is the record kind of an API token.
const KindToken = "script_token"

// Fields of an API token.
const (
	FieldActsAs         = "acts_as"
	FieldRights         = "token_rights"
	FieldTokenKinds     = "token_kinds" // empty means all
	FieldSeesRestricted = "token_restricted"
)

// Rights of a script token.
const (
	ReadOnly  = "read"
	ReadWrite = "write"
)

func tokenKind() record.Kind {
	return connection.Define(KindToken, "API token", nil, []record.Definition{
		{Name: FieldActsAs, Label: "Acts as", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Person, Required: true},
		{
			Name: FieldRights, Label: "Permissions", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true,
			Choices: []record.Choice{
				{Key: ReadOnly, Label: "Read only"},
				{Key: ReadWrite, Label: "Read and write"},
			},
		},
		{Name: FieldTokenKinds, Label: "Record types", Rule: record.RuleSet, Type: record.TypeText},
		{Name: FieldSeesRestricted, Label: "Includes restricted records", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: alert.FieldTokenUntil, Label: "Token valid until", Rule: record.RuleRegister, Type: record.TypeInstant, Required: true},
		{Name: alert.FieldToken, Label: "Token", Rule: record.RuleRegister, Type: record.TypeEntry},
		identity.UseTrackedField(),
	})
}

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
