package recordtests_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func TestAReceiptStopsNamingAnAssetThatIsRestrictedLater(t *testing.T) {
	ana, ben, asset, parked := checkOutApart(t, false, false)
	ben.GoOnline(t)
	ben.Settle(t)
	ana.Settle(t)
	receipt := ana.Desk().Records().Find("receipt", nil)[0].ID.String()
	ana.WaitForField(t, receipt, "title", "nb-1")
	number := ana.Record(t, asset).Text("number")
	ana.Set(t, asset, "restricted_to", ana.CreateTeam(t, "Security", ana))
	ben.WaitForField(t, receipt, "title", number)
	waittest.True(t, "the former title to be erased", func() bool {
		return !strings.Contains(ben.Body(t, "/records/"+receipt+"/history"), "nb-1")
	})
	waittest.True(t, "the parked check-out to follow the asset", func() bool {
		isHidden := !strings.Contains(ben.Body(t, "/conflicts"), "nb-1")
		return isHidden && len(apptest.Get[conflict.ConflictReview](t, ana, "/conflicts").Parked) == 1
	})
	edit := apptest.Get[conflict.ConflictReview](t, ana, "/conflicts").Parked[0].Edit
	apptest.Post[site.Ref](t, ana, "/sync/retry", apptest.Fields{"edit": edit})
	if title := ana.Record(t, parked).Text("title"); title != number {
		t.Errorf("the repeated check-out has the title %q", title)
	}
}

func TestASignatureDoesNotMoveToACorrectedReceipt(t *testing.T) {
	for _, field := range []string{"user", "lent_until"} {
		t.Run(field, func(t *testing.T) {
			ana, ben, _, signed := checkOutApart(t, false, false)
			nora := ana.Create(t, "person", apptest.Fields{"title": "Nora"})
			values := apptest.Fields{"user": nora, "lent_until": "2040-01-07T00:00:00Z"}
			ben.Attach(t, signed, "signature.png", "image/png", apptest.PNG(t))
			ana.Settle(t)
			ben.GoOnline(t)
			ben.CatchUpWith(t, ana)
			ben.Settle(t)
			by := map[string]*apptest.App{"user": ben, "lent_until": ana}[field]
			item := conflict.SettlementRequest{Choice: "apply", Values: apptest.Fields{field: values[field]}}
			item.Edit = apptest.Get[conflict.ConflictReview](t, ben, "/conflicts").Parked[0].Edit
			apptest.Post[any](t, by, "/conflicts/settle", apptest.Fields{"items": []conflict.SettlementRequest{item}})
			reuniteWithoutConflict(t, ana, ben)
			receipts := ana.Desk().Records().Find("receipt", nil)
			if len(receipts) != 2 || len(attachment.Of(receipts[1])) > 0 || ana.Has(uuid.MustParse(signed)) {
				t.Errorf("want a second, unsigned receipt: %+v", receipts)
			}
			apptest.AssertContains(t, ben.Body(t, "/conflicts/settled"), "signature.png")
		})
	}
}

func TestAnArchivedReceiptStopsNamingARestrictedAsset(t *testing.T) {
	ana, ben, asset, repeated := checkOutApart(t, false, true)
	reuniteWithoutConflict(t, ana, ben)
	number := ana.Record(t, asset).Text("number")
	ana.Set(t, asset, "restricted_to", ana.CreateTeam(t, "Security", ana))
	ben.WaitForField(t, repeated, "title", number)
	waittest.True(t, "the former title to be erased", func() bool {
		return !strings.Contains(ben.Body(t, "/records/"+repeated+"/history"), "nb-1")
	})
	if state := ben.Record(t, repeated); !state.Archived || state.Text("title") != number {
		t.Errorf("want an archived receipt with the asset's number: %+v", state)
	}
}
