package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestAChangeManagerApprovesChanges(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	manager := p.InBrowser(p.Create(t, "person", apptest.Fields{"title": "Carla", "roles": []string{"change-manager"}}))
	service := p.Create(t, "service", apptest.Fields{"title": "Telephony"})
	p.Settle(t)
	asked := createChange(t, p, "emergency", service, nil)
	p.Transition(t, asked, "authorize")
	p.Settle(t)
	approve(t, manager, asked)
	p.WaitForStatus(t, asked, "scheduled")

	p.PublishFile(t, "approvals/change.yaml", "groups: [{label: Nobody, role: auditor}]\n")
	direct := createChange(t, p, "normal", p.Create(t, "service", apptest.Fields{"title": "Mail"}), nil)
	p.Transition(t, direct, "assess", "authorize")
	p.Settle(t)
	manager.Transition(t, direct, "scheduled")
	p.WaitForStatus(t, direct, "scheduled")
}
