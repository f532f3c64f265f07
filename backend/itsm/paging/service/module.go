// Package service manages notification channels and push subscriptions, finds the pages and major incident updates that are still to be
// sent, and posts the chat messages of rules.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/site"
)

// Module returns what the paging area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds: []record.Kind{channel.Definition()},
		// The first stage also covers imports, and the second one records that the same edit creates.
		Guards:  []desk.Guard{{Stage: desk.Ownership, Check: guardAlertLog}, {Stage: desk.EachMutation, Check: guardAlertLog}},
		Effects: []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: recordFormerSenders}},
	}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Delays: listDelays, Capabilities: listCapabilities}
}
