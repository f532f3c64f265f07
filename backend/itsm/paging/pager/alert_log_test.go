//holdfast:serial

package pager_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels/channelstest"
)

func TestTheLeaderAcceptsLogEntriesOnlyFromThoseConcerned(t *testing.T) {
	node := apptest.New(t, apptest.Joinable())
	ben, own, other := node.AddDesktop(t, "Ben"), channelstest.Start(t, channel.Slack), channelstest.Start(t, channel.Slack)
	other.Config.Name = "Other chat"
	saveChannel(t, node, own, ben)
	saveChannel(t, node, other)
	id := reportIncident(t, node, apptest.Fields{"title": "All down", "caller_name": "Eva"})
	node.Settle(t)
	ben.CatchUpWith(t, node)
	ben.GoOffline(t)
	saveChannel(t, node, own) // Ben's laptop does not learn that it was removed

	me, colleague, ticket := ben.Actor().Person, node.Actor().Person, ben.Record(t, id)
	forged := []paging.Entry{
		{Event: paging.Sent, Person: me, Channel: other.Config.ID}, {Event: paging.Failed}, {Event: paging.Acknowledged, Person: colleague},
	}
	genuine := []paging.Entry{
		{Event: paging.Sent, Person: colleague, Channel: own.Config.ID},
		{Event: paging.Acknowledged, Person: colleague, Channel: own.Config.ID}, {Event: paging.Acknowledged, Person: me},
	}
	alert := uuid.New()
	for i, entry := range append(forged, genuine...) {
		if i >= len(forged) {
			entry.Alert = alert
		}
		if _, err := ben.Desk().Store().Append(t.Context(), record.Draft{
			Space: ticket.Space, Author: me, Action: paging.ActionLog, Mutations: []record.Mutation{entry.Mutation(ticket.ID, uuid.New())},
		}); err != nil {
			t.Fatal(err)
		}
	}
	ben.GoOnline(t)
	log := waittest.Len(t, "the committed entries", len(genuine), func() []paging.Entry { return paging.Log(node.CommittedRecord(t, id)) })
	for _, entry := range log {
		if entry.Alert != alert {
			t.Errorf("the leader has accepted %+v", entry)
		}
	}
}
