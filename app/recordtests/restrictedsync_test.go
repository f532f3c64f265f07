package recordtests_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
)

func TestARestrictedSpaceReachesOnlyTheDevicesOfMembers(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	team := ana.CreateTeam(t, "HR", ben)
	space := record.RestrictedSpace("BER", uuid.MustParse(team))
	holds := func(a *apptest.App) bool { return a.Store().Frontier(space).Commit > 0 }

	ben.GoOffline(t)
	id := ben.Create(t, "incident", apptest.Fields{
		"title": "Dismissal", "channel": "phone", "caller": ben.Actor().Person.String(), record.FieldRestrictedTo: team,
	})
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	cem.CatchUpWith(t, ana)
	if !holds(ana) || !holds(ben) || holds(cem) {
		t.Fatalf("the node holds the space: %t, the member: %t, the outsider: %t", holds(ana), holds(ben), holds(cem))
	}
	waittest.Equal(t, "the outsider's sync state", "up_to_date", func() string { return cem.Services().Sync.Status().State })

	ana.CommitEdit(t, team, apptest.Fields{"op": "add", "field": "members", "value": cem.Actor().Person.String()})
	cem.WaitForField(t, id, "title", "Dismissal")
}
