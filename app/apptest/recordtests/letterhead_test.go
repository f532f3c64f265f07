package recordtests_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

func TestLetterheadsDoNotShareTheirAddressLines(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, "paper/letterhead.yaml", "organisation: \"\"\nlines: [IT, Service desk, Extension 100]\n")
	linesWith := func(code, address string) []string {
		p.Create(t, "site", apptest.Fields{"title": code, "code": code, "address": address})
		p.Settle(t)
		letterhead, err := print.For(p.Services()).Letterhead("Report", code, site.Localizer{Location: time.UTC})
		if err != nil {
			t.Fatal(err)
		}
		return letterhead.Address
	}
	first, second := linesWith("HAM", "Kai 3"), linesWith("MRS", "Quai 7")
	if !slices.Contains(first, "Kai 3") || !slices.Contains(second, "Quai 7") {
		t.Errorf("the address lines are %q and %q", first, second)
	}
}
