package module_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	peopleservice "holdfast/backend/itsm/people/service"
)

// onCallSite has the administrator Ana, the agents Ben and Cem, and a team of Lea, who leads it, and Max.
type onCallSite struct {
	*apptest.App
	t                        *testing.T
	ben, cem, lea, max, team string
}

func newOnCallSite(t *testing.T) *onCallSite {
	s := &onCallSite{App: apptest.New(t, apptest.FrozenAt(apptest.OfficeStart), apptest.WithSite(apptest.Office)), t: t}
	for name, id := range map[string]*string{"Ben": &s.ben, "Cem": &s.cem, "Lea": &s.lea, "Max": &s.max} {
		*id = s.Create(t, "person", apptest.Fields{"title": name, "roles": []string{"technician"}})
	}
	s.team = s.Create(t, "team", apptest.Fields{"title": "Network", identity.FieldLead: s.lea, "members": []string{s.max, s.lea}})
	return s
}

// addRota creates a schedule in which Ben's shift began two hours ago, unless fields say otherwise.
func (s *onCallSite) addRota(fields apptest.Fields) string {
	all := apptest.Fields{
		"title": "Nights", "members": []string{s.ben}, "first_hand_over": s.Clock.Now().Add(-2 * time.Hour), "zone": "UTC",
	}
	maps.Copy(all, fields)
	defer s.advance(time.Second)
	return s.Create(s.t, "rota", all)
}

func (s *onCallSite) advance(d time.Duration) {
	s.Settle(s.t)
	s.Clock.Advance(d)
}

func (s *onCallSite) archive(id string) { s.Edit(s.t, id, apptest.Fields{"op": "archive"}) }

// report creates a critical incident of the team as Max.
func (s *onCallSite) report(fields apptest.Fields) string {
	all := apptest.Fields{"title": "All down", "impact": "1", "urgency": "1", "team": s.team}
	maps.Copy(all, fields)
	s.advance(time.Second)
	return s.As(s.max).CreateIncident(s.t, all)
}

// expectPaged checks who has an open page, in the order of their latest pages, and waits for the leader to record them.
func (s *onCallSite) expectPaged(want string) {
	s.t.Helper()
	s.Settle(s.t)
	waittest.True(s.t, "the pages to be recorded", func() bool {
		pages, _ := peopleservice.OpenPages(s.Desk().CommittedRecords(), s.Clock.Now())
		var names []string
		for _, page := range pages {
			names = append(names, s.Desk().NameOf(page.Person))
		}
		if got := strings.Join(names, " "); got != want {
			s.t.Fatalf("paged are %q, want %q", got, want)
		}
		return len(pages) == 0 || pages[len(pages)-1].Recorded
	})
}

func TestAnOverrideOutsideTheDailyHoursIsPagedAndListed(t *testing.T) {
	s := newOnCallSite(t)
	s.Create(t, "rota_cover", apptest.Fields{
		"title": "Holiday", "of_rota": s.addRota(apptest.Fields{"daily_hours": 1}), "person": s.cem,
		"start": s.Clock.Now(), "end": s.Clock.Now().Add(8 * time.Hour),
	})
	id := s.report(nil)
	s.expectPaged("Cem")
	apptest.AssertOmits(t, s.Body(t, "/records/"+id+"/alert-log"), "failed")
	apptest.AssertContains(t, s.Body(t, "/on-call.ics"), "SUMMARY:Nights: Cem")
	apptest.AssertContains(t, s.OnPhone(s.ben).Body(t, "/phone/data/on-call"), "Cem")
	view := apptest.Get[peopleservice.OnCall](t, s.App, "/on-call")
	if first := view.Rotas[0].Shifts[0]; first.Person.Title != "Cem" || !view.Gaps[0].Start.Equal(first.End) {
		t.Errorf("the first shift is %+v, and the first gap %+v", first, view.Gaps[0])
	}
}

func TestAPageWithoutARecipientGoesToAFallbackAndIsShownAsAFailure(t *testing.T) {
	const nobody, noSchedule = "Nobody is on call.", "No on-call schedule covers this incident."
	for name, c := range map[string]struct {
		prepare      func(*onCallSite)
		paged, cause string
	}{
		"between shifts": {func(s *onCallSite) { s.addRota(apptest.Fields{"daily_hours": 1, "called_last": s.cem}) }, "Cem", nobody},
		"not started": {func(s *onCallSite) {
			s.addRota(apptest.Fields{"first_hand_over": s.Clock.Now().Add(time.Hour)})
		}, "Lea", nobody},
		"no members": {func(s *onCallSite) { s.addRota(apptest.Fields{"members": []string{}}) }, "Lea", nobody},
		"deactivated people": {func(s *onCallSite) {
			s.addRota(apptest.Fields{"called_last": s.cem})
			for _, id := range []string{s.ben, s.cem, s.lea} {
				s.Set(s.t, id, "active", false)
			}
		}, "Max", nobody},
		"absent": {func(s *onCallSite) {
			s.addRota(nil)
			s.Edit(s.t, s.ben, apptest.Fields{"op": "add", "field": "absences", "value": "2000-01-01/2099-12-31"})
		}, "Ben Lea", "Ben is on call, but absent."},
		"archived team": {func(s *onCallSite) {
			s.addRota(apptest.Fields{"daily_hours": 1})
			s.archive(s.team)
		}, "Ana", nobody},
		"archived schedule": {func(s *onCallSite) {
			s.addRota(apptest.Fields{"team": s.CreateTeam(s.t, "Servers")})
			s.archive(s.addRota(apptest.Fields{"team": s.team}))
		}, "Lea", noSchedule},
	} {
		t.Run(name, func(t *testing.T) {
			s := newOnCallSite(t)
			c.prepare(s)
			id := s.report(nil)
			s.expectPaged(c.paged)
			pages, _ := peopleservice.OpenPages(s.Desk().Records(), s.Clock.Now())
			fallback := s.As(pages[len(pages)-1].Person.String())
			for _, shown := range []string{fallback.Body(t, "/notifications"), s.Body(t, "/sync/care"), pageNotes(t, s.App, id)} {
				apptest.AssertContains(t, shown, c.cause)
			}
			apptest.Post[any](t, fallback, "/pages/"+id+"/acknowledge", nil)
			s.expectPaged("")
			apptest.AssertContains(t, s.Body(t, "/records/"+id+"/alert-log"), `"failed"`, c.cause)
			apptest.AssertOmits(t, s.Body(t, "/sync/care"), c.cause)
		})
	}
}

func TestTheFallbackEscalatesUntilAShiftBegins(t *testing.T) {
	s := newOnCallSite(t)
	s.addRota(apptest.Fields{"members": []string{s.ben, s.cem}, "first_hand_over": s.Clock.Now().Add(35 * time.Minute)})
	id := s.report(nil)
	s.advance(30 * time.Minute)
	s.expectPaged("Lea Max Ana")
	s.advance(5 * time.Minute)
	s.expectPaged("Lea Max Ana Ben")
	if log := s.Body(t, "/records/"+id+"/alert-log"); strings.Count(log, `"failed"`) != 1 {
		t.Errorf("want one failure for the whole gap, got %s", log)
	}
}

func TestDeactivatingThePersonPagedPagesTheNextAtOnce(t *testing.T) {
	s := newOnCallSite(t)
	s.addRota(apptest.Fields{"members": []string{s.ben, s.cem}})
	s.report(nil)
	s.expectPaged("Ben")
	s.advance(time.Minute)
	s.Set(t, s.ben, "active", false)
	s.expectPaged("Cem")
}

func TestArchivingTheLastSchedulePagesTheFallbackOnceForRunningEscalations(t *testing.T) {
	s := newOnCallSite(t)
	schedule := s.addRota(nil)
	id := s.report(nil)
	s.expectPaged("Ben")
	s.archive(schedule)
	s.report(nil)
	s.expectPaged("Ben Lea")
	s.advance(5 * time.Hour)
	s.expectPaged("Ben Lea Max Ana")
	if notes := pageNotes(t, s.App, id); strings.Count(notes, "has been paged") != 4 {
		t.Errorf("want one page for each person, got %s", notes)
	}
}

func TestTheFallbackOfARestrictedIncidentStaysInItsTeam(t *testing.T) {
	s := newOnCallSite(t)
	s.addRota(apptest.Fields{"called_last": s.cem})
	id := s.report(apptest.Fields{"restricted_to": s.team})
	s.expectPaged("Lea")
	s.advance(45 * time.Minute)
	s.expectPaged("Lea Max")
	apptest.AssertContains(t, s.As(s.lea).Body(t, "/records/"+id+"/alert-log"), "Ben has not been paged")
	apptest.AssertOmits(t, s.Body(t, "/sync/care")+s.Body(t, "/notifications"), id, "INC-", "All down", "paged")

	s.Set(t, s.lea, "active", false)
	s.Set(t, s.max, "active", false)
	s.expectPaged("")
	apptest.AssertContains(t, s.Body(t, "/sync/care"), "restricted to Network")
}

func TestTheFallbackWaitsAMinuteForAutomaticAssignment(t *testing.T) {
	s := newOnCallSite(t)
	s.addRota(apptest.Fields{"team": s.team})
	empty := s.Create(t, "team", apptest.Fields{"title": "Desk", identity.FieldAssignmentMethod: identity.AssignRoundRobin})
	s.report(apptest.Fields{"team": empty})
	s.expectPaged("")
	s.advance(time.Minute)
	s.expectPaged("Ana")
}
