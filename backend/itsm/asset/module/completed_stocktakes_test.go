package module_test

import (
	"fmt"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
	assetservice "holdfast/backend/itsm/asset/service"
)

func TestACompletedStocktakeKeepsItsResult(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	round := ana.Create(t, "stocktake", apptest.Fields{"location": "Store"})
	var assets [8]string
	for i := range assets {
		assets[i] = ana.Create(t, "asset", apptest.Fields{"name": fmt.Sprint("nb-", i), "class": "laptop", "location": "Store"})
	}
	scan := func(by *apptest.App, round, id string) {
		apptest.Post[any](t, by, "/records/"+round+"/scans", apptest.Fields{"asset": id})
	}
	ana.Settle(t)
	for _, colleague := range []*apptest.App{ben, cem} {
		colleague.CatchUpWith(t, ana)
		colleague.Settle(t)
		colleague.GoOffline(t)
	}
	for _, id := range assets[:4] {
		scan(ana, round, id)
	}
	scan(ben, round, assets[4])
	ana.Clock.Advance(time.Minute)
	ana.Transition(t, round, "finished")
	ana.Clock.Advance(time.Minute)
	scan(cem, round, assets[5]) // too late
	for _, colleague := range []*apptest.App{ben, cem} {
		colleague.GoOnline(t)
		colleague.WaitCommitted(t)
	}
	ana.Settle(t)
	result := func() assetservice.Stocktake {
		return apptest.Get[assetservice.Stocktake](t, ana, "/records/"+round+"/stocktake")
	}
	export := ana.Body(t, "/records/"+round+"/stocktake/export")

	ana.Clock.Advance(time.Hour)
	ana.Set(t, assets[0], "location", "Lyon")
	ana.Edit(t, assets[7], apptest.Fields{"op": "transition", "to": "retired", "with": apptest.Fields{"status_reason": "Lost"}})
	ana.Create(t, "asset", apptest.Fields{"name": "new", "class": "laptop", "location": "Store"})
	scan(ana, ana.Create(t, "stocktake", apptest.Fields{"location": "Store"}), assets[6])
	ana.Settle(t)
	if got := result(); got.Finished == nil || got.Found.Total != 5 || got.Expected != 8 || got.LateScans != 1 {
		t.Errorf("the result is %d of %d, with %d late scans", got.Found.Total, got.Expected, got.LateScans)
	}
	if all := apptest.Get[assetservice.StocktakeList](t, ana, "/stocktakes").Stocktakes; len(all) != 2 || !all[0].Open || all[1].Open {
		t.Errorf("listed are %+v, want the recount and the completed one", all)
	}
	if got := ana.Body(t, "/records/"+round+"/stocktake/export"); got != export {
		t.Errorf("the export has changed from\n%s\nto\n%s", export, got)
	}
	ana.CommitEdit(
		t, result().LastRound, apptest.Fields{"op": "transition", "to": "going_on", "with": apptest.Fields{"reopen_reason": "Cem"}},
	)
	if got := result(); got.Finished != nil || got.Found.Total != 5 || got.Elsewhere.Total != 1 {
		t.Errorf("after the reopening, %d are found and %d elsewhere", got.Found.Total, got.Elsewhere.Total)
	}
}

func BenchmarkCompletingAStocktake(b *testing.B) {
	for _, count := range []int{1000, 10000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			p, table := apptest.New(b), "Name,Class,Location\n"
			for i := range count {
				table += fmt.Sprintf("nb-%d,Laptop,Store\n", i)
			}
			p.ImportTable(b, "asset", table, imports.ImportCorrections{})
			p.Settle(b)
			for b.Loop() {
				round := p.Create(b, "stocktake", apptest.Fields{"location": "Store"}, "finished")
				p.Settle(b)
				if got := apptest.Get[assetservice.Stocktake](b, p, "/records/"+round+"/stocktake"); got.Finished == nil ||
					got.Expected != count {
					b.Fatalf("%d assets are expected", got.Expected)
				}
			}
		})
	}
}
