package mergetest

import (
	"slices"
	"testing"

	"holdfast/app/apptest"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
)

const returnDate = "2099-01-15T00:00:00Z"

// checkOut gives an asset to a person, as a loan unless until is nil.
func checkOut(t *testing.T, p *apptest.App, id, person string, until any) {
	t.Helper()
	body := apptest.Fields{"direction": "out", "person": person, "devices": []string{id}}
	if until != nil {
		body["until"] = until
	}
	apptest.Post[site.RecordView](t, p, "/assets/hand-over", body)
}

func TestALoanGoesOnAfterAMergeAndReturnsWithItsUndo(t *testing.T) {
	p := apptest.New(t)
	otto, rita := create(t, p, "person", "Otto"), create(t, p, "person", "Rita")
	duplicate, kept := create(t, p, "asset", "Duplicate"), create(t, p, "asset", "Original", "user", rita)
	checkOut(t, p, duplicate, otto, returnDate)
	expectLoanOf := func(id string) {
		t.Helper()
		follow(t, p)
		expect(t, p, id, "status", "in_use")
		expect(t, p, id, "user", otto)
		expect(t, p, id, "lent_by", p.Actor().Person.String())
		p.Settle(t)
		const loans = "/records?kind=asset&view=all&filter=status:in_use&filter=lent_until:2099-01-14..2099-01-16"
		if rows := apptest.Get[site.RecordList](t, p, loans).Records; len(rows) != 1 || rows[0].ID != id {
			t.Errorf("the loans are %+v, want only %s", rows, id)
		}
	}
	merge(t, p, duplicate, kept)
	expectLoanOf(kept)
	unmerge(t, p, duplicate)
	follow(t, p)
	expect(t, p, kept, "status", "in_stock")
	expect(t, p, kept, "user", rita)
	expect(t, p, kept, "lent_by")
	expectLoanOf(duplicate)
}

func TestTwoCheckOutsAreNotMerged(t *testing.T) {
	p := apptest.New(t)
	otto, rita := create(t, p, "person", "Otto"), create(t, p, "person", "Rita")
	for want, until := range map[string]any{"both on loan": returnDate, "different people": nil} {
		duplicate, kept := create(t, p, "asset", "Duplicate"), create(t, p, "asset", "Original")
		checkOut(t, p, duplicate, otto, until)
		checkOut(t, p, kept, rita, until)
		apptest.AssertContains(t, p.Body(t, "/records/"+duplicate+"/merge-preview?into="+kept), want)
		p.AssertRefused(t, "/records/"+duplicate+"/merge", site.MergeRequest{Into: kept}, want)
	}
}

func TestTheLeaderRefusesAMergeThatMetASecondLoan(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	role := ana.Record(t, ana.Actor().Person.String()).Texts("roles")[0]
	ana.CommitEdit(t, ben.Actor().Person.String(), apptest.Fields{"op": "add", "field": "roles", "value": role})
	otto, rita := create(t, ana, "person", "Otto"), create(t, ana, "person", "Rita")
	duplicate, kept := create(t, ana, "asset", "Duplicate"), create(t, ana, "asset", "Original")
	checkOut(t, ana, duplicate, otto, returnDate)
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	merge(t, ben, duplicate, kept)
	checkOut(t, ana, kept, rita, returnDate)
	ana.Settle(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.WaitForText(t, "/records/"+duplicate, "both on loan")
	if expect(t, ana, kept, "user", rita); ana.Record(t, duplicate).Archived {
		t.Error("the duplicate was archived with its loan")
	}
}

func TestTheLabelsOfDuplicatesFindTheKeptAsset(t *testing.T) {
	p := apptest.New(t)
	first, second := create(t, p, "asset", "First", "asset_tag", "A-1"), create(t, p, "asset", "Second", "asset_tag", "A-2")
	kept, round := create(t, p, "asset", "Kept", "asset_tag", "A-3"), p.Create(t, "stocktake", apptest.Fields{"location": "Store"})
	codes := []string{first, p.Record(t, first).Text("number"), "A-1", second, p.Record(t, second).Text("number"), "A-2"}
	merge(t, p, first, second)
	merge(t, p, second, kept)
	follow(t, p)
	p.Settle(t)
	onPhone := apptest.PhoneData[assetservice.PhoneAssetList](t, p.OnPhone(p.Actor().Person.String()), "assets").Assets
	for _, code := range codes {
		scan := apptest.Post[assetservice.ScanResult](t, p, "/records/"+round+"/scans", apptest.Fields{"code": code})
		if scan.Asset == nil || scan.Asset.ID != kept {
			t.Errorf("%s is scanned as %+v", code, scan)
		}
		if len(onPhone) != 1 || !slices.Contains(onPhone[0].Former, code) {
			t.Errorf("the phone does not know %s: %+v", code, onPhone)
		}
	}
}
