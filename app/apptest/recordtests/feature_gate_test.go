package recordtests_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/feature"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

func TestANodeOfThePreviousReleaseHoldsBackOnlyANewKind(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	services := *p.Services()
	services.Extensions = site.NewExtensions([]site.Extension{{Kinds: map[string]site.Presenter{
		"asset_model": {Needs: feature.Feature{Since: "0.5.0"}},
	}}})
	create := func(kind string) error {
		creation := record.Mutation{Op: record.OpCreate, Record: record.ID{1}, Kind: kind}
		return site.ValidateInput(t.Context(), &services, record.Draft{Author: p.Actor().Person, Mutations: []record.Mutation{creation}})
	}
	if err := create("asset_model"); err != nil {
		t.Fatalf("without an outdated node: %v", err)
	}

	p.AddOutdatedNode(t)
	err := create("asset_model")
	if !fault.Is(err, fault.NewerFormat) {
		t.Fatalf("with an outdated node: %v", err)
	}
	apptest.AssertContains(t, err.Error(), "until all sync nodes are upgraded", "Not upgraded yet")
	if err := create("asset"); err != nil {
		t.Errorf("a kind that needs nothing: %v", err)
	}
}
