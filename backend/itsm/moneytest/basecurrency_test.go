package moneytest

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/site/configsync"
)

func TestThresholdsAndFormPricesKeepTheirCurrency(t *testing.T) {
	w := newWorld(t, euro)
	w.Create(t, "person", apptest.Fields{"title": "Bea", "login": "bea"})
	supplier := w.Create(t, "supplier", apptest.Fields{"title": "Telco"})
	w.addRate(t, "JPY", "0.006")
	w.PublishFile(t, "approvals/contract.yaml", "groups:\n  - {label: Board, people: [bea], over: 10000}\n")
	laptop, err := w.Services().Config.File(t.Context(), "forms/laptop.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	w.PublishFile(t, "forms/laptop.yaml", strings.Replace(laptop.Text, "currency: EUR\n", "", 1))
	w.PublishFile(t, "finance/books.yaml", "currency: JPY\n")
	for _, form := range w.Desk().Rulebook().Configuration.Forms {
		if form.Currency != "EUR" {
			t.Errorf("the prices of %s are in %q", form.Key, form.Currency)
		}
	}
	for yen, isAsked := range map[int]bool{500_000: false, 2_000_000: true} {
		id := w.Create(t, "contract", apptest.Fields{
			"title": "Line", "supplier": supplier, "owner": w.Actor().Person, "start": "2026-06-01T00:00:00Z", "price": yen * 100,
			"price_period": "year",
		}, "under_review")
		w.Settle(t)
		if deciders := w.Record(t, id).Refs("deciders"); len(deciders) > 0 != isAsked {
			t.Errorf("%d yen have the approvers %v", yen, deciders)
		}
	}
}

func TestTheLeaderRefusesAPublicationThatRelabelsAmounts(t *testing.T) {
	for role, file := range map[string]string{"": "finance/books.yaml", "service-manager": config.FileOriginalCurrency} {
		t.Run(file, func(t *testing.T) {
			w := newWorld(t, euro)
			author := w.Actor().Person
			if role != "" {
				author = uuid.MustParse(w.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{role}}))
			}
			id := w.asset(t, "A", 100, nil, nil)
			w.publishUnchecked(t, author, config.FileEdit{Path: file, Content: "currency: USD\n"})
			apptest.AssertContains(t, w.As(author.String()).Body(t, "/conflicts"), "change the currency of existing amounts from EUR")
			w.expect(t, id, "100 0 EUR")
		})
	}
}

// publishUnchecked sends the leader a publication as a desktop of an earlier release does.
func (w *world) publishUnchecked(t *testing.T, author record.ID, edit config.FileEdit) {
	t.Helper()
	service := w.Parts().Config.(*configsync.Service)
	from, info := []config.Hash{service.InForce().Commit}, config.CommitInfo{Author: "Mia", At: w.Clock.Now(), Message: "Dollars"}
	to, err := service.Repository().Commit(t.Context(), from, []config.FileEdit{edit}, info)
	if err != nil {
		t.Fatal(err)
	}
	pack, err := service.Repository().Pack(t.Context(), from, []config.Hash{to})
	if err != nil {
		t.Fatal(err)
	}
	commit := record.Text(string(to))
	entry := record.Named(map[string]record.Value{desk.ItemCommit: commit, desk.ItemPack: record.Bytes(pack)})
	draft := record.Draft{Space: record.Organisation, Author: author, Action: desk.ActionPublish, Mutations: []record.Mutation{
		{Op: record.OpClaim, Record: desk.RepositoryID, Field: desk.FieldMain, Value: commit, Base: record.Text(string(from[0]))},
		{Op: record.OpAppend, Record: desk.RepositoryID, Field: desk.FieldPacks, Item: uuid.New(), Value: entry},
	}}
	if _, err := w.Store().Append(t.Context(), draft); err != nil {
		t.Fatal(err)
	}
	w.Settle(t)
}

func TestAMovedAssetKeepsItsCurrency(t *testing.T) {
	w := newWorld(t, euro)
	w.Create(t, "site", apptest.Fields{"title": "Paris", "code": "PAR"})
	move := func(ids ...string) {
		apptest.Post[any](t, w.App, "/moves", apptest.Fields{"records": ids, "site": "PAR"})
		for _, id := range ids {
			waittest.True(t, "the move to complete", func() bool { return w.Record(t, id).Text(sitemove.FieldMovedAs) != "" })
		}
	}
	move(w.asset(t, "A", 100, nil, "JPY"), w.asset(t, "B", 200, nil, nil))
	yen, euros := w.asset(t, "C", 300, nil, "JPY"), w.asset(t, "D", 400, nil, nil)
	w.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	move(yen, euros, w.asset(t, "E", 500, nil, nil))
	w.assertPrices(t, "[[A 1.00 JPY] [B 2.00 EUR] [C 3.00 JPY] [D 4.00 EUR] [E 5.00 USD]]")
}
