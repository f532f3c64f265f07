// Package service decides who gets in, and with whose authority: it guards the addresses, sign-in methods, phones, API tokens and devices
// by which people sign in, revokes the credentials of leavers and lost devices, and limits a connection to what its author may do.
package service

import (
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/access"
	"holdfast/backend/site"
)

// Module returns what the access area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:  access.Kinds(),
		Rules:  signInRules(),
		Fields: desk.FieldRules{Credentials: slices.Sorted(maps.Values(secretFields))},
		Guards: []desk.Guard{
			{Stage: desk.Ownership, Check: guardIssuers},
			{Stage: desk.ProtectedFacts, Check: guardSignIn}, {Stage: desk.ProtectedFacts, Check: guardTokenPerson},
			{Stage: desk.ProtectedFacts, Check: guardIdentities}, {Stage: desk.ProtectedFacts, Check: guardDevices},
			{Stage: desk.ProtectedFacts, Check: guardAliases},
			{Stage: desk.EachMutation, Check: guardBrowserSettings}, {Stage: desk.EachMutation, Check: guardTokenKinds},
		},
		Effects: []desk.Effect{{Stage: desk.AfterEdit, Derive: trackCredentials}},

		Gateway:              &desk.GatewayAccess{Note: noteSignIn, Origins: signInOrigins},
		UnconfirmedApprovers: unconfirmedApprovers,
		AutomatedWriters: func(records *desk.RecordCache) []desk.AutomatedWriter {
			return append(connectionWriters(records), possibleAliases(records)...)
		},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Delays: listDelays, Checks: leaverCredentialChecks, IssuedCredentials: listIssuedCredentials}
}

// listDelays names the portal, if there is one, as something that waits for a leader.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, _ error) {
	if ActivePortal(r.Cache) != nil {
		label := i18n.T("integration.delayPortal", "Tickets and approvals from the self-service portal")
		all = append(all, site.Delay{Key: "portal", Label: label})
	}
	return all, r.Cache.Err()
}
