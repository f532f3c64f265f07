package recordtests_test

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// checkOutApart lets Ana and, offline, Ben hand out the same asset. It returns the asset and Ben's receipt.
func checkOutApart(t *testing.T, restricted, toSamePerson bool) (ana, ben *apptest.App, asset, receipt string) {
	ana = apptest.New(t, apptest.Joinable())
	ben = ana.AddDesktop(t, "Ben")
	fields := apptest.Fields{"name": "nb-1", "class": "laptop"}
	if restricted {
		fields["restricted_to"] = ana.CreateTeam(t, "Security", ana, ben)
	}
	asset = ana.Create(t, "asset", fields)
	ana.Settle(t)
	waittest.True(t, "the asset to be listed on the laptop", func() bool {
		row, _ := ben.Tables().Row(uuid.MustParse(asset))
		return row.Title == "nb-1" && ben.Store().PendingCount() == 0
	})
	ben.GoOffline(t)
	for _, by := range []*apptest.App{ana, ben} {
		request := apptest.Fields{"direction": "out", "person": by.Actor().Person, "devices": []string{asset}}
		if toSamePerson {
			request["person"] = ana.Actor().Person
		}
		receipt = apptest.Post[site.RecordView](t, by, "/assets/hand-over", request).ID
	}
	ana.WaitCommitted(t)
	return ana, ben, asset, receipt
}

// A restricted asset and its receipt are in different spaces, and so in different edits.
func TestASecondCheckOutWaitsWithItsReceiptAndSignature(t *testing.T) {
	for name, restricted := range map[string]bool{"ordinary": false, "restricted": true} {
		t.Run(name, func(t *testing.T) {
			ana, ben, asset, receipt := checkOutApart(t, restricted, false)
			ben.Attach(t, receipt, "signature.png", "image/png", apptest.PNG(t))
			ben.GoOnline(t)
			ben.Settle(t)
			review := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts")
			if ana.Has(uuid.MustParse(receipt)) || ana.Record(t, asset).Ref("user") != ana.Actor().Person || review.Total != 1 {
				t.Fatalf("the check-out does not wait as one conflict: %+v", review)
			}
			apptest.Post[site.Ref](t, ben, "/sync/retry", apptest.Fields{"edit": review.Parked[0].Edit})
			reuniteWithoutConflict(t, ana, ben)
			if ana.Record(t, asset).Ref("user") != ben.Actor().Person || len(attachment.Of(ana.Record(t, receipt))) != 1 {
				t.Error("the check-out was not applied whole")
			}
		})
	}
}

func TestTheSameCheckOutKeepsASecondReceiptOnlyIfItIsSigned(t *testing.T) {
	for name, signed := range map[string]bool{"unsigned": false, "signed": true} {
		t.Run(name, func(t *testing.T) {
			ana, ben, _, receipt := checkOutApart(t, false, true)
			if signed {
				ben.Attach(t, receipt, "signature.png", "image/png", apptest.PNG(t))
			}
			reuniteWithoutConflict(t, ana, ben)
			if archived := ana.Record(t, receipt).Archived; archived == signed {
				t.Errorf("the second receipt is archived: %v", archived)
			}
		})
	}
}

// Scripts need not name the edits that they saw, so theirs must not be taken for offline work.
func TestAScriptCanPlanAVisitAgain(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	ben.GoOnline(t)
	for i, by := range []*apptest.App{ana, ben} {
		day := []string{"2030-01-07", "2030-01-08"}[i]
		by.CatchUpWith(t, ana)
		by.CommitEdit(t, id, apptest.Fields{"op": "set", "field": "visit_start", "value": day + "T09:00:00Z"},
			apptest.Fields{"op": "set", "field": "visit_end", "value": day + "T10:00:00Z"})
	}
	if start := ana.Record(t, id).Time("visit_start"); start.UTC().Day() != 8 {
		t.Errorf("the visit starts at %v", start)
	}
}

// eraseTitleApart erases the title of an incident that the offline laptop still shows.
func eraseTitleApart(t *testing.T) (ana, ben *apptest.App, id string) {
	ana, ben, id, _ = goApart(t, apptest.Fields{"title": "Password " + foldertest.Marker})
	erasing := erasure.Request{Field: "title", Why: "A secret"}
	if _, err := erasure.Erase(t.Context(), ana.Desk(), ana.Actor(), uuid.MustParse(id), erasing); err != nil {
		t.Fatal(err)
	}
	return ana, ben, id
}

func TestAnErasedTitleDoesNotReturnWithAnOfflineEdit(t *testing.T) {
	ana, ben, id := eraseTitleApart(t)
	ben.Rename(t, uuid.MustParse(id), "Password "+foldertest.Marker+" has expired")
	reuniteWithoutConflict(t, ana, ben)
	shown := ben.Body(t, "/tickets/"+id) + ben.Body(t, "/records/"+id+"/history")
	apptest.AssertContains(t, shown, "has expired")
	apptest.AssertOmits(t, shown, foldertest.Marker)
	foldertest.AwaitErased(t, ana.DataFolder(), foldertest.Marker)
}

func TestTheCardOfALostDecisionShowsOthersNoErasedText(t *testing.T) {
	ana, ben, id := eraseTitleApart(t)
	seen := ben.Record(t, id)
	ben.Mutate(t, seen.ID, seen.SetMutation("title", record.Text(foldertest.Marker+" has expired")),
		apptest.StatusMutation("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Needs a reset")}))
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Duplicate"}})
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	shown := ana.Body(t, "/conflicts") + ana.Body(t, "/tickets/"+id) + ana.Body(t, "/records/"+id+"/history")
	apptest.AssertContains(t, shown, `"total":1`, "has expired")
	apptest.AssertOmits(t, shown, foldertest.Marker)
}

func TestAParkedPartLeavesTheStockOnceWhoeverAppliesIt(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	toner := ana.Create(t, "supply", apptest.Fields{"title": "Toner", "quantity": 10})
	job := ana.Create(t, "visit", apptest.Fields{"title": "Printer"})
	reuniteWithoutConflict(t, ana, ben)
	ben.GoOffline(t)
	apptest.Post[any](t, ben, "/supplies/"+toner+"/book", apptest.Fields{"amount": -1, "for": job})
	person := ben.Actor().Person.String()
	for _, role := range ana.Record(t, person).Fields["roles"].Elements {
		ana.CommitEdit(t, person, apptest.Fields{"op": "remove", "field": "roles", "value": role.Value.AsText()})
	}
	reconnect(t, ana, ben)
	ana.Promote(t, ben)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	for _, by := range []*apptest.App{ana, ben} {
		settleAll(t, by, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, by).Edit})
	}
	reuniteWithoutConflict(t, ana, ben)
	left, parts := ana.Record(t, toner).Fields["quantity"].Sum, ana.Record(t, job).Fields["parts"].Elements
	if left != 9 || len(parts) != 1 {
		t.Errorf("%d are left, and the visit used %v", left, parts)
	}
}
