package module_test

import (
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

func TestAVoteInAPredictedRoundDoesNotApproveAnUnseenEdit(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Cem]}]\n")
	service := ana.Create(t, "service", apptest.Fields{"title": "Telephony"})
	id := createChange(t, ana, "normal", service, nil)
	ana.Transition(t, id, "assess")
	ana.Settle(t)
	for _, p := range []*apptest.App{ben, cem} {
		p.CatchUpWith(t, ana)
		waittest.True(t, "the policy to arrive", func() bool { return p.Desk().Rulebook().Approvals["change"] != nil })
	}
	ana.GoOffline(t)
	ana.Set(t, id, "risk", "low")
	ana.WaitCommitted(t)
	ben.Transition(t, id, "authorize")
	cem.ApprovePending(t)
	ana.GoOnline(t)
	cem.WaitCommitted(t)
	detail := apptest.Get[api.RecordDetail](t, cem, "/records/"+id)
	if status := cem.Record(t, id).Text("status"); status != "authorize" || len(detail.Parked) != 1 {
		t.Fatalf("the change is in the status %s, and parked are %+v", status, detail.Parked)
	}
	cem.ApprovePending(t)
	ana.WaitForStatus(t, id, "scheduled")
}
