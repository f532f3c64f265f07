package module_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/change"
	changeservice "holdfast/backend/itsm/change/service"
)

func TestAFreezeOfAServiceBlocksAChangeThatNamesNoAsset(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	payroll, files := p.Create(t, "service", apptest.Fields{"title": "Payroll"}), p.Create(t, "service", apptest.Fields{"title": "Files"})
	p.PublishFile(t, "changes/periods/pay.yaml", "label: Pay day\nblackout: true\nservices: [Payroll]\ntimes: [{from: 2026-10-24, to: 2026-10-25}]\n")
	p.Transition(t, createChange(t, p, "normal", files, nil), "assess", "authorize")
	id := createChange(t, p, "normal", payroll, nil)
	p.Transition(t, id, "assess")
	p.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody("authorize", apptest.Fields{}), "change freeze “Pay day”")
}

func TestAnAbandonedChangeCountsAsAFailureAndIsLeftOutOfTheReleaseNotes(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	p.AllowSelfApproval(t)
	service, changes := p.Create(t, "service", apptest.Fields{"title": "Files"}), map[string]string{}
	for _, title := range []string{"Delivered", "Backed out", "Abandoned"} {
		changes[title] = createChange(t, p, "normal", service, apptest.Fields{"title": title})
		p.Transition(t, changes[title], "assess", "authorize", "scheduled")
		p.Settle(t)
	}
	p.Clock.Advance(30 * time.Hour)
	for title, code := range map[string]string{"Delivered": change.Successful, "Backed out": change.BackedOut} {
		p.Transition(t, changes[title], "implement")
		p.Edit(t, changes[title], apptest.Fields{"op": "transition", "to": "review", "with": apptest.Fields{change.FieldClosureCode: code}})
		p.Edit(t, changes[title], apptest.Fields{"op": "transition", "to": "closed", "with": apptest.Fields{"result": "Reviewed"}})
	}
	p.Transition(t, changes["Abandoned"], "implement")
	p.Edit(
		t, changes["Abandoned"], apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "It hangs"}},
	)
	improved := apptest.EditBody(apptest.Fields{"op": "set", "field": change.FieldClosureCode, "value": change.Successful})
	p.AssertRefused(t, "/records/"+changes["Backed out"]+"/changes", improved, "is finished")
	p.Settle(t)
	if got := apptest.Get[changeservice.TrackRecordView](t, p, "/changes/success"); got.Successful != 1 || got.Done != 3 {
		t.Errorf("the success rate is %+v", got)
	}
	notes := p.Body(
		t, "/releases/"+p.Create(t, "release", apptest.Fields{"title": "5.2", "changes": slices.Collect(maps.Values(changes))})+"/notes",
	)
	apptest.AssertContains(t, notes, "Delivered")
	apptest.AssertOmits(t, notes, "Backed out", "Abandoned")
}
