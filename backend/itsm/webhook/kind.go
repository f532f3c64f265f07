// Package webhook defines webhooks, which tell other systems about edits of records.
package webhook

import (
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
)

// Fields of a webhook, besides those in package connection.
const (
	FieldKinds     = "hook_kinds" // empty means tickets
	FieldHookTeams = "hook_teams" // the teams whose restricted records a webhook reports too
)

// Definition returns the record kind of a webhook.
func Definition() record.Kind {
	return connection.Define(connection.KindWebhook, "Webhook", connection.ServerFields(), []record.Definition{
		{Name: connection.FieldURL, Label: "Address (URL)", Rule: record.RuleRegister, Type: record.TypeText, Required: true},
		{Name: FieldKinds, Label: "Record types", Rule: record.RuleSet, Type: record.TypeText},
		{
			Name: FieldHookTeams, Label: "Include records restricted to", Rule: record.RuleSet, Type: record.TypeRef,
			Target: identity.Team,
		},
	})
}

// MatchesKind reports whether a word in a webhook's list of kinds is the name, label, plural or prefix of a kind, ignoring case.
func MatchesKind(word string, kind *record.Kind) bool {
	return strings.EqualFold(word, kind.Name) || strings.EqualFold(word, kind.Prefix) || kind.HasLabel(word)
}
