// Package service turns incoming mail into tickets, replies and notes, and finds the pages, updates and emails that are still to be sent.
// It also guards the settings of connections, and the addresses, API tokens and devices by which people sign in.
// The area's views are computed here too.
package service

import (
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
)

// Module returns what the integration area adds to the desk.
func Module() desk.Module {
	rules := signInRules()
	for _, kind := range connection.DirectoryKinds() {
		rules[kind] = desk.KindRules{Permission: directoryPermission}
	}
	rules[connection.KindMail] = desk.KindRules{Permission: spamPermission}
	return desk.Module{
		Kinds:  append(connection.Kinds(), channel.Definition()),
		Rules:  rules,
		Fields: desk.FieldRules{Credentials: slices.Sorted(maps.Values(secretFields))},
		Guards: []desk.Guard{
			{Stage: desk.Ownership, Check: guardIssuers},
			{Stage: desk.ProtectedFacts, Check: guardSignIn}, {Stage: desk.EachMutation, Check: guardBrowserSettings},
			// The first stage also covers imports, and the second one records that the same edit creates.
			{Stage: desk.Ownership, Check: guardAlertLog}, {Stage: desk.EachMutation, Check: guardAlertLog},
			{Stage: desk.ProtectedFacts, Check: guardMappedDirectory}, {Stage: desk.EachMutation, Check: guardTokenKinds},
			{Stage: desk.ProtectedFacts, Check: guardTokenPerson}, {Stage: desk.ProtectedFacts, Check: guardIdentities},
			{Stage: desk.ProtectedFacts, Check: guardDevices}, {Stage: desk.ProtectedFacts, Check: guardMail},
			{Stage: desk.ProtectedFacts, Check: guardAliases}, {Stage: desk.EachMutation, Check: guardSpam},
			{Stage: desk.EachMutation, Check: guardMailboxAlias}, {Stage: desk.Authorisation, Check: guardReusedID},
		},
		Jobs: []desk.Job{mailboxTeamJob()},
		Effects: []desk.Effect{
			{Stage: desk.BeforeDerivedFields, Derive: recordFormerSenders}, {Stage: desk.AfterEdit, Derive: trackCredentials},
		},

		IsRedundant: func(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
			if overtaken, err := followsRelease(r, e); overtaken || err != nil {
				return overtaken, err
			}
			return repeatsMail(d, r, e)
		},
		Gateway:              &desk.GatewayAccess{Note: noteSignIn, Origins: signInOrigins},
		UnconfirmedApprovers: unconfirmedApprovers,
		AutomatedWriters: func(records *desk.RecordCache) []desk.AutomatedWriter {
			return append(connectionWriters(records), possibleAliases(records)...)
		},
	}
}
