package program

import (
	"testing"
	"time"

	"holdfast/app/api"
	contractapi "holdfast/backend/itsm/contract/httpapi"
)

// renewedContract returns a contract whose first term of three years ended with 2026 and was renewed by a year on 1 October.
func renewedContract(t *testing.T, leader *Program) string {
	t.Helper()
	id := made(t, leader, "contract", facts{
		"title": "Care", "supplier": made(t, leader, "supplier", facts{"title": "Brightline"}), "owner": leader.site.actor().Person,
		"start": "2024-01-01T00:00:00Z", "end": "2026-12-31T00:00:00Z", "notice": 3, "renewal": "by_months", "renewal_months": 12,
	})
	takeSteps(t, leader, id, "under_review", "approved", "active")
	agreed(t, leader)
	return id
}

func renewAutomatically(t *testing.T, leader *Program, id string) {
	t.Helper()
	leader.site.feed.catchUp(t.Context())
	if err := leader.site.sharing.closeResolved(t.Context()); err != nil {
		t.Fatal(err)
	}
	untilSays(t, leader, "/records/"+id, `"value":"2027-12-3`)
}

func endOfContract(t *testing.T, p *Program, id string) string {
	t.Helper()
	terms := shownBy[contractapi.TermsView](t, p, "/contracts/"+id+"/terms?zone=UTC")
	return terms.End + " " + terms.NoticeUntil
}

func TestTheDayOfNoticeDecidesTheEndHoweverLateItIsEntered(t *testing.T) {
	t.Parallel()
	p, _ := foundedOn(t, time.Date(2026, 10, 20, 10, 0, 0, 0, time.UTC))
	id := renewedContract(t, p)
	renewAutomatically(t, p, id)
	for _, one := range []struct{ field, day, want string }{
		{"notice_given_on", "2026-09-30", "2026-12-31 2026-09-30"},
		{"notice_given_on", "2026-10-01", "2027-12-31 2027-09-30"},
		{"notice_given_on", "2024-05-01", "2026-12-31 2026-09-30"}, // never before the end of the agreed term
		{"end", "2026-11-30", "2026-11-30 2026-08-31"},
		{"notice_given_on", "2026-10-05", "2026-11-30 2026-08-31"}, // a negotiated end stays
	} {
		setOn(t, p, id, one.field, one.day+"T00:00:00Z")
		if got := endOfContract(t, p, id); got != one.want {
			t.Errorf("with %s %s, end and notice deadline are %s, want %s", one.field, one.day, got, one.want)
		}
	}
}

func TestNoticeEnteredOfflineTakesBackTheRenewalMadeMeanwhile(t *testing.T) {
	t.Parallel()
	ana, ben, _, _ := office(t)
	id := renewedContract(t, ana)
	untilIn(t, id, "active", ben)
	asked[api.SyncStatus](t, ben, "POST", "/sync/pause", nil)
	changeOn(t, ben, id, facts{"op": "set", "field": "notice_given_on", "value": "2026-09-28T00:00:00Z"})
	renewAutomatically(t, ana, id)
	asked[api.SyncStatus](t, ben, "POST", "/sync/resume", nil)
	agreed(t, ben)
	if got := endOfContract(t, ana, id); got != "2026-12-31 2026-09-30" {
		t.Errorf("end and notice deadline are %s", got)
	}
}

func TestACorrectionMakesAnExpiredContractActiveAgain(t *testing.T) {
	t.Parallel()
	p, _ := foundedOn(t, time.Date(2026, 12, 26, 10, 0, 0, 0, time.UTC))
	id := made(t, p, "contract", facts{
		"title": "Care", "supplier": made(t, p, "supplier", facts{"title": "Brightline"}), "owner": p.site.actor().Person,
		"start": "2024-12-01T00:00:00Z", "end": "2025-11-30T00:00:00Z", "notice": 3, "renewal": "by_months", "renewal_months": 12,
	})
	takeSteps(t, p, id, "under_review", "approved", "active")
	runSchedule := func() {
		t.Helper()
		p.site.feed.catchUp(t.Context())
		if err := p.site.sharing.closeResolved(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for _, correction := range []struct {
		field string
		value any
	}{{"notice_given_on", "2026-09-15T00:00:00Z"}, {"notice_given_on", nil}, {"end", "2027-11-30T00:00:00Z"}} {
		setOn(t, p, id, "notice_given_on", "2026-08-15T00:00:00Z")
		runSchedule()
		expectStatus(t, p, id, "expired")
		setOn(t, p, id, "notice_given_on", "2026-08-20T00:00:00Z")
		expectStatus(t, p, id, "expired")
		setOn(t, p, id, correction.field, correction.value)
		runSchedule()
		expectStatus(t, p, id, "active")
		saysAll(t, endOfContract(t, p, id), "2027-11-30 2027-08-31")
		untilSays(t, p, "/endings?days=365", "Care")
	}
}
