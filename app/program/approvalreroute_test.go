package program

import (
	"net/http"
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
)

func TestAChangeOutlivesItsApprover(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	person := func(name string) string { return made(t, p, "person", facts{"title": name}) }
	owner, deputy, colleague := person("Olga"), person("Dan"), person("Cem")
	writeConfig(t, p, "approvals/change.yaml", "groups:\n  - {label: Owner, owner: true}\n")
	service := made(t, p, "service", facts{"title": "Mail", "owner": owner, "deputy": deputy})
	id := changeFor(t, p, "normal", service, nil)
	waitsFor := func(want ...string) {
		t.Helper()
		until(t, p, func() bool {
			state, err := p.site.store.Committed(uuid.MustParse(id))
			return err == nil && state != nil &&
				slices.EqualFunc(state.Refs("deciders"), want, func(got record.ID, want string) bool { return got.String() == want })
		})
	}
	takeSteps(t, p, id, "assess", "authorize")
	waitsFor(owner, deputy)
	setOn(t, p, owner, "active", false)
	waitsFor(deputy)
	asked[api.RecordView](t, p, http.MethodPost, "/records/"+id+"/reassign-approval", facts{"from": deputy, "to": colleague})
	waitsFor(colleague)
}

func TestAnApprovalWithoutAnApproverWarnsAndIsRoutedToANewOwner(t *testing.T) {
	t.Parallel()
	p, _ := dated(t)
	person := func(name string) string { return made(t, p, "person", facts{"title": name}) }
	owner, colleague := person("Olga"), person("Cem")
	writeConfig(t, p, "approvals/change.yaml", "groups:\n  - {label: Owner, owner: true}\n")
	service := made(t, p, "service", facts{"title": "Mail"})
	id := changeFor(t, p, "normal", service, nil)
	shows := func(holds func(*api.ApprovalView) bool) {
		t.Helper()
		until(t, p, func() bool {
			approval := asked[api.RecordDetail](t, p, http.MethodGet, "/records/"+id, nil).Approval
			return approval != nil && holds(approval)
		})
	}
	warning := func(a *api.ApprovalView) bool { return a.NoApprover && a.Assignable }
	takeSteps(t, p, id, "assess", "authorize")
	shows(warning)
	asked[api.RecordView](t, p, http.MethodPost, "/records/"+id+"/reassign-approval", facts{"to": colleague})
	shows(func(a *api.ApprovalView) bool {
		return !a.NoApprover && slices.Equal(a.Reassignable, []string{colleague})
	})
	setOn(t, p, colleague, "active", false)
	shows(warning)
	setOn(t, p, service, "owner", owner)
	shows(func(a *api.ApprovalView) bool { return !a.NoApprover && slices.Equal(a.Reassignable, []string{owner}) })
}
