//go:build specimen

package loan_test

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/loan"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

// lend creates a loan to the device's own user that is due back in two days, and waits until it is committed.
func lend(t *testing.T, app *apptest.App) string {
	t.Helper()
	id := app.Create(t, loan.Kind, apptest.Fields{
		"title": "Projector", "borrower": app.Actor().Person, "back_on": app.Clock.Now().Add(48 * time.Hour),
	})
	app.Settle(t)
	return id
}

func TestTheGuardRefusesANegativeDeposit(t *testing.T) {
	app := apptest.New(t)
	edit := apptest.EditBody(apptest.Fields{"op": "set", "field": "deposit", "value": -5})
	app.AssertRefused(t, "/records/"+lend(t, app)+"/changes", edit, "cannot be negative")
}

func TestTheEffectMakesTheBorrowerAWatcher(t *testing.T) {
	app := apptest.New(t)
	if watchers := app.CommittedRecord(t, lend(t, app)).Refs(trait.FieldWatchers); !slices.Contains(watchers, app.Actor().Person) {
		t.Errorf("the watchers are %v, want the borrower", watchers)
	}
}

func TestTheJobTagsAndTheRouteListsAnOverdueLoan(t *testing.T) {
	app := apptest.New(t)
	id := lend(t, app)
	expect := func(tags []string, listed int) {
		t.Helper()
		app.RunJobs(t)
		if got := app.CommittedRecord(t, id).Texts(trait.FieldTags); !slices.Equal(got, tags) {
			t.Errorf("the tags are %v, want %v", got, tags)
		}
		if got := apptest.Get[loan.OverdueLoans](t, app, "/loans/overdue").Loans; len(got) != listed {
			t.Errorf("the route lists %v, want %d loans", got, listed)
		}
	}
	expect(nil, 0)
	app.Clock.AdvanceDays(3)
	expect([]string{"overdue"}, 1)
}

func TestTheMetricCountsLoansOnly(t *testing.T) {
	app := apptest.New(t)
	lend(t, app)
	lend(t, app)
	app.CreateIncident(t, nil)
	app.Settle(t)
	report := apptest.Get[reportingservice.Report](t, app, "/reports/loans?period=7d&explain=true")
	if report.Total == nil || *report.Total != 2 {
		t.Errorf("the report is %+v, want a value of 2", report)
	}
	if len(report.Records) != 2 || report.Records[0].Text != "" {
		t.Errorf("the records behind it are %+v, want two without a text, as for any count", report.Records)
	}
}
