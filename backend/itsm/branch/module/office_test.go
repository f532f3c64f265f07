package module_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/site"
)

// company is an organisation in Lyon with branches in Berlin and New York, each with a team and an employee.
type company struct {
	*apptest.App
	sites, teams, people map[string]string // by the site's code
}

func newCompany(t *testing.T, now string) company {
	t.Helper()
	c := company{apptest.New(t, apptest.FrozenAt(instant(t, now))), map[string]string{}, map[string]string{}, map[string]string{}}
	c.sites["LYO"] = c.Desk().Records().Site("LYO").ID.String()
	for code, name := range map[string]string{"BER": "Berlin", "NYC": "New York"} {
		zone := map[string]string{"BER": "Europe/Berlin", "NYC": "America/New_York"}[code]
		c.sites[code] = c.Create(t, "site", apptest.Fields{"title": name, "code": code, "zone": zone})
	}
	for code, id := range c.sites {
		c.teams[code] = c.Create(t, "team", apptest.Fields{"title": "Team " + code})
		c.people[code] = c.Create(t, "person", apptest.Fields{"title": "Employee " + code, "site": code, "email": code + "@example.org"})
		c.Set(t, id, "default_team", c.teams[code])
	}
	c.Settle(t)
	return c
}

func instant(t *testing.T, text string) time.Time {
	t.Helper()
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func (c company) createAt(t *testing.T, code, kind string, fields apptest.Fields) string {
	t.Helper()
	created := apptest.Call[site.RecordView](t, c.App, http.MethodPost, "/records/"+kind, apptest.Fields{"site": code, "fields": fields})
	c.Settle(t)
	return created.ID
}

// report logs an incident of the lowest priority, whose first response is due after one working day, for a site's employee.
func (c company) report(t *testing.T, code string) string {
	t.Helper()
	c.Clock.Advance(time.Second)
	id := c.CreateIncident(t, apptest.Fields{"caller": c.people[code], "channel": "email", "priority": "5", "priority_reason": "Test"})
	c.Settle(t)
	return id
}

func (c company) dueDay(t *testing.T, id string) string {
	t.Helper()
	c.Settle(t)
	return c.NextDue(t, uuid.MustParse(id)).Time().UTC().Format("2006-01-02T15")
}
