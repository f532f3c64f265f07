package module_test

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

func TestAChangeOutlivesItsApprover(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	person := func(name string) string { return p.Create(t, "person", apptest.Fields{"title": name}) }
	owner, deputy, colleague := person("Olga"), person("Dan"), person("Cem")
	p.PublishFile(t, "approvals/change.yaml", "groups:\n  - {label: Owner, owner: true}\n")
	service := p.Create(t, "service", apptest.Fields{"title": "Mail", "owner": owner, "deputy": deputy})
	id := createChange(t, p, "normal", service, nil)
	waitsFor := func(want ...string) {
		t.Helper()
		waittest.Equal(t, "the approvers", fmt.Sprint(want), func() string { return fmt.Sprint(p.CommittedRecord(t, id).Refs("deciders")) })
	}
	p.Transition(t, id, "assess", "authorize")
	waitsFor(owner, deputy)
	p.Set(t, owner, "active", false)
	waitsFor(deputy)
	apptest.Post[site.RecordView](t, p, "/records/"+id+"/reassign-approval", apptest.Fields{"from": deputy, "to": colleague})
	waitsFor(colleague)
}

func TestAnApprovalWithoutAnApproverWarnsAndIsRoutedToANewOwner(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	person := func(name string) string { return p.Create(t, "person", apptest.Fields{"title": name}) }
	owner, colleague := person("Olga"), person("Cem")
	p.PublishFile(t, "approvals/change.yaml", "groups:\n  - {label: Owner, owner: true}\n")
	service := p.Create(t, "service", apptest.Fields{"title": "Mail"})
	id := createChange(t, p, "normal", service, nil)
	shows := func(holds func(*site.ApprovalView) bool) {
		t.Helper()
		waittest.For(t, "the expected approval", func() (any, bool) {
			approval := apptest.Get[api.RecordDetail](t, p, "/records/"+id).Approval
			return approval, approval != nil && holds(approval)
		})
	}
	warning := func(a *site.ApprovalView) bool { return a.NoApprover && a.Assignable }
	p.Transition(t, id, "assess", "authorize")
	shows(warning)
	apptest.Post[site.RecordView](t, p, "/records/"+id+"/reassign-approval", apptest.Fields{"to": colleague})
	shows(func(a *site.ApprovalView) bool {
		return !a.NoApprover && slices.Equal(a.Reassignable, []string{colleague})
	})
	p.Set(t, colleague, "active", false)
	shows(warning)
	p.Set(t, service, "owner", owner)
	shows(func(a *site.ApprovalView) bool { return !a.NoApprover && slices.Equal(a.Reassignable, []string{owner}) })
}
