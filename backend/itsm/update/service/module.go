// Package service keeps withdrawn updates withdrawn, and lets a desktop that never reaches a node report its version.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/update"
)

// Module returns what software updates add to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds: []record.Kind{update.Definition()},
		Rules: map[string]desk.KindRules{
			identity.Device: {IsUnrestricted: isVersionReport},
			// Archiving an update, or replacing its signature or packages, blocks it as a withdrawal does.
			update.Kind: {Permission: func(*record.Mutation) string { return policy.ClusterManage }},
		},
		Guards: []desk.Guard{
			{Stage: desk.Authorisation, Check: guardWithdrawal}, {Stage: desk.Authorisation, Check: guardVersionReport},
		},
	}
}

// guardWithdrawal refuses everything that could clear the withdrawal of an update.
func guardWithdrawal(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Field == update.FieldWithdrawn && (m.Op != record.OpSet || !m.Value.AsFlag()) ||
			slices.ContainsFunc(m.With, func(pair record.Pair) bool { return pair.Field == update.FieldWithdrawn }) {
			return desk.Invalid(WithdrawalIsFinal), nil
		}
	}
	return nil, nil
}

// WithdrawalIsFinal is the refusal to offer a withdrawn update again.
var WithdrawalIsFinal = i18n.T("update.withdrawalIsFinal", "A withdrawn update cannot be offered again. Sign and add a new manifest.")
