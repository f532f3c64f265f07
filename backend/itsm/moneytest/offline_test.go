package moneytest

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/site/conflict"
)

// newOffice returns a site in euros with the desktop of a second administrator.
func newOffice(t *testing.T) (*world, *apptest.App) {
	w := &world{App: apptest.New(t, apptest.Joinable()), base: euro}
	ben := w.AddDesktop(t, "Ben")
	w.Promote(t, ben)
	return w, ben
}

// apart runs work while a desktop is offline, and then syncs it.
func (w *world) apart(t *testing.T, desktop *apptest.App, work func()) {
	t.Helper()
	desktop.CatchUpWith(t, w.App)
	desktop.GoOffline(t)
	work()
	w.Settle(t)
	desktop.GoOnline(t)
	desktop.WaitCommitted(t)
	w.Settle(t)
}

// save makes one edit of a record for each set of values.
func save(t *testing.T, p *apptest.App, id string, edits ...apptest.Fields) {
	t.Helper()
	for _, values := range edits {
		var operations []apptest.Fields
		for field, value := range values {
			operations = append(operations, apptest.Fields{"op": "set", "field": field, "value": value})
		}
		p.Edit(t, id, operations...)
	}
}

func TestAnAmountAndAConcurrentCurrencyAreOneConflict(t *testing.T) {
	type edits = []apptest.Fields
	w, ben := newOffice(t)
	for _, c := range []struct {
		first, second edits
		kept, applied string
	}{
		{edits{{"currency": "CHF"}}, edits{{"price": 200}}, "100 10 CHF", "200 10 EUR"},
		{edits{{"price": 200}}, edits{{"currency": "CHF"}}, "200 10 EUR", "100 10 CHF"},
		{edits{{"price": 200, "currency": "GBP"}}, edits{{"price": 300, "currency": "CHF"}}, "200 10 GBP", "300 10 CHF"},
		{edits{{"rest_value": 20, "currency": "GBP"}}, edits{{"price": 300}, {"currency": "CHF"}}, "100 20 GBP", "300 10 CHF"},
		{edits{{"price": 200}}, edits{{"currency": "CHF"}, {"price": 300}}, "200 10 EUR", "300 10 CHF"},
		{edits{{"price": 200}}, edits{{"rest_value": 20}}, "200 20 EUR", ""},
		{edits{{"currency": "CHF"}}, edits{{"currency": "CHF"}, {"price": 300}}, "300 10 CHF", ""},
		{nil, edits{{"price": 200}, {"currency": "CHF"}, {"price": 300}}, "300 10 CHF", ""},
	} {
		id := w.asset(t, "A", 100, 10, nil)
		w.apart(t, ben, func() {
			save(t, w.App, id, c.first...)
			save(t, ben, id, c.second...)
		})
		w.expect(t, id, c.kept)
		review := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts")
		if len(review.Conflicts) > 0 || len(review.Parked) != min(1, len(c.applied)) {
			t.Fatalf("%v gives %+v", c, review)
		}
		if c.applied != "" {
			currencies := fmt.Sprintf(`"currentCurrency":%q,"proposedCurrency":%q`, c.kept[len(c.kept)-3:], c.applied[len(c.applied)-3:])
			apptest.AssertContains(t, ben.Body(t, "/conflicts"), currencies, "You changed")
			apptest.Post[any](t, ben, "/sync/retry", apptest.Fields{"edit": review.Parked[0].Edit})
			ben.WaitCommitted(t)
			w.expect(t, id, c.applied)
		}
	}
}

func TestConflictingAmountsNameTheirCurrency(t *testing.T) {
	w, ben := newOffice(t)
	id := w.asset(t, "A", 100, nil, "JPY")
	w.apart(t, ben, func() {
		w.Set(t, id, "price", 200)
		save(t, ben, id, apptest.Fields{"price": 300})
	})
	conflicts := apptest.Get[conflict.ConflictReview](t, w.App, "/conflicts").Conflicts
	if len(conflicts) != 1 || conflicts[0].Shown.Currency != "JPY" || conflicts[0].Others[0].Currency != "JPY" {
		t.Errorf("the conflicts are %+v", conflicts)
	}
}
