package recordtests_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
)

func TestALoneApproverNeedsTheAdministratorsSettingAndIsImportedAsSuch(t *testing.T) {
	p, _ := siteWithHR(t)
	otto := p.Create(t, "person", apptest.Fields{"title": "Otto", "roles": []string{"technician"}})
	p.PublishFile(t, "forms/leave.yaml", "label: Leave\nservices: ['*']\ntitle: Leave\nquestions: [{key: why, label: Why, type: text}]\n"+
		"approval:\n  groups: [{label: Manager, people: [Otto]}, {label: Finance, people: [Otto]}]\n")
	service := p.CreateLiveService(t, "Payroll")
	p.Settle(t)
	id := p.Create(t, "request", apptest.Fields{
		"title": "Leave", "caller_name": "Eva", "channel": "phone", "service": service, "form": "leave",
	})
	p.WaitForText(t, "/notifications", `"occasion":"mention"`)
	p.As(otto).ApprovePending(t)
	p.Settle(t)
	p.WaitForText(t, "/tickets/"+id, `"tooFew":true`)
	apptest.Post[any](t, p, "/config/roles", apptest.Fields{"op": "enable", "name": "shared_approver"})
	p.Publish(t)
	p.WaitForStatus(t, id, "approved")
	p.Settle(t)
	apptest.AssertOmits(t, p.Body(t, "/tickets/"+id), `"imported":true`)

	var export strings.Builder
	if err := p.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	other := apptest.New(t, apptest.Frozen())
	other.Import(t, export.String())
	other.Settle(t)
	other.WaitForText(t, "/tickets/"+id, `"imported":true}`)
}
