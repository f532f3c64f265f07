package module_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/relocation/service"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

func homeOf(p *apptest.App) string { return p.Desk().Records().FirstSite().ID.String() }

func closing(successor string) fields {
	return apptest.EditBody(fields{"op": "set", "field": "successor_site", "value": successor, "seen": []string{}})
}

// createInParis creates a record as the system would, which no closed site refuses.
func createInParis(t *testing.T, p *apptest.App, kind, titleField string) string {
	t.Helper()
	state, err := p.Desk().Create(t.Context(), desk.Actor{Site: "PAR"}, desk.Creation{
		Kind: kind, Fields: map[string]record.Value{titleField: record.Text("In Paris")},
	})
	if err != nil {
		t.Fatal(err)
	}
	return state.ID.String()
}

func TestAClosedSiteHandsOverItsWorkAndWhatArrivesLate(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben, paris := ana.AddDesktop(t, "Ben"), addParis(t, ana)
	device, home := identity.DeviceRecord(ben.Services().Device).String(), ana.Actor().Site
	pc, open := createInParis(t, ana, "asset", "name"), createInParis(t, ana, "incident", "title")
	createInParis(t, ana, "problem", "title")
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	ben.AssertRefused(t, "/records/"+paris+"/changes", closing(homeOf(ana)), "forbidden")
	ana.AssertRefused(t, "/records/"+paris+"/changes", closing(paris), "another site that is open")
	ben.GoOffline(t)
	ana.Set(t, device, "site", "PAR")
	ana.Settle(t)
	assertHoldings := func(want ...string) {
		t.Helper()
		var got []string
		for _, held := range apptest.Get[service.SiteHoldings](t, ana, "/sites/"+paris+"/holdings").Kinds {
			got = append(got, fmt.Sprint(held.Kind, " ", held.Moving, held.Staying))
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("Paris holds %q, want %q", got, want)
		}
	}
	assertHoldings("asset 1 0", "device 1 0", "incident 1 0", "problem 0 1")
	ana.Set(t, paris, "successor_site", homeOf(ana))
	arrived(t, ana, pc)
	arrived(t, ana, open)
	arrived(t, ana, createInParis(t, ana, "incident", "title"))
	assertHoldings("problem 0 1")
	if sites := identity.SitesOf(ana.Record(t, device)); !slices.Equal(sites, []string{home, "PAR"}) {
		t.Errorf("Ben's laptop has the sites %q", sites)
	}
	ana.AssertRefused(t, "/records/"+homeOf(ana)+"/changes", closing(paris), "another site that is open")
	ana.Set(t, paris, "successor_site", nil)
	move(t, ana, "PAR", arrived(t, ana, pc))
}

func TestOfflineWorkForAnArchivedSiteGoesToAnOpenOne(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben, earlier := ana.AddDesktop(t, "Ben"), ana.ReportIncident(t).String()
	addParis(t, ana)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	ana.CommitEdit(t, homeOf(ana), fields{"op": "archive"})
	ana.AssertRefused(t, "/records/asset", apptest.CreateBody("name", "pc", "class", "laptop"), "closed or archived")
	ana.Clock.Advance(time.Second)
	late := ben.Create(t, "incident", fields{"title": "Offline", "caller": ben.Actor().Person, "channel": "phone"})
	ben.GoOnline(t)
	if code := ana.Record(t, arrived(t, ana, late)).Space.Site(); code != "PAR" || sitemove.MovedTo(ana.Record(t, earlier)) != "" {
		t.Errorf("the late ticket is at %s, or the earlier one has moved too", code)
	}
}

func TestAClosedOrArchivedSiteTakesNoDevicesOrMoves(t *testing.T) {
	for _, how := range []string{"closed", "archived"} {
		t.Run(how, func(t *testing.T) {
			p := apptest.New(t, apptest.Joinable())
			paris, request := addParis(t, p), operations.InviteRequest{Role: "desktop", Site: "PAR", Hours: 1}
			unused := waittest.For(t, "an invitation", func() (string, bool) {
				invite, err := p.Parts().Cluster.Invite(t.Context(), request)
				return invite.Text, err == nil
			})
			if how == "closed" {
				p.Set(t, paris, "successor_site", homeOf(p))
			} else {
				p.Edit(t, paris, fields{"op": "archive"})
			}
			p.Settle(t)
			if _, err := p.Parts().Cluster.Invite(t.Context(), request); !fault.Is(err, fault.Conflict) {
				t.Errorf("inviting gives %v", err)
			}
			_, err := p.OpenFolder(t, t.TempDir()).Join(t.Context(), api.JoinOptions{Invite: unused, Person: "Dora"})
			if !fault.Is(err, enrol.InviteUnknown) {
				t.Errorf("joining gives %v", err)
			}
			p.AssertRefused(t, "/tickets/"+p.ReportIncident(t).String()+"/move", fields{"site": "PAR"}, "closed or archived")
		})
	}
}

func TestClosingContinuesAfterARestart(t *testing.T) {
	p := apptest.New(t)
	paris := addParis(t, p)
	var ids []string
	for range 50 {
		ids = append(ids, createInParis(t, p, "asset", "name"))
	}
	p.Set(t, paris, "successor_site", homeOf(p))
	p.Settle(t)
	p.RunJobs(t, "closed-sites")
	p.Stop(t)
	p = p.OpenFolder(t, p.Folder)
	for _, id := range ids {
		arrived(t, p, id)
	}
	assertAssetCount(t, p, len(ids))
}

func TestWhatStaysAtAClosedSiteStillReachesSomebody(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben, paris, home := ana.AddDesktop(t, "Ben"), addParis(t, ana), homeOf(ana)
	owner, now := ben.Actor().Person, ana.Clock.Now().UTC().Truncate(24*time.Hour)
	staying := map[string]string{
		"problem": ana.Create(t, "problem", fields{"title": "Slow", "assignee": owner}),
		"change":  ana.Create(t, "change", fields{"title": "Patch", "type": "normal", "owner": owner}),
		"licence": ana.Create(t, "licence", fields{"title": "OS", "program": "OS", "seats": 5, "owner": owner}),
		"contract": ana.Create(t, "contract", fields{
			"title": "Lease", "owner": owner, "start": now.AddDate(-1, 0, 0), "end": now.AddDate(0, 0, 20),
			"supplier": ana.Create(t, "supplier", fields{"title": "Brightline"}),
		}, "under_review", "approved", "active"),
	}
	ana.Set(t, home, "successor_site", paris)
	for _, p := range []*apptest.App{ana, ben} {
		waittest.True(t, "the new home site", func() bool { v := p.Services(); return v != nil && v.Actor.Site == "PAR" })
	}
	for kind, id := range staying {
		ana.Set(t, id, "title", "Still here")
		ben.WaitForText(t, "/records?kind="+kind, "Still here")
	}
	ben.WaitForText(t, "/contracts/reminders", staying["contract"])
	apptest.AssertOmits(t, ana.Body(t, "/contracts/reminders")+ana.Body(t, "/sync/care"), staying["contract"], "stranded_records")

	ben.GoOffline(t)
	device := identity.DeviceRecord(ben.Services().Device).String()
	ana.CommitEdit(t, device, fields{"op": "remove", "field": identity.FieldSites, "value": ana.Record(t, home).Text("code")})
	ana.WaitForText(t, "/contracts/reminders", staying["contract"])
	for _, id := range staying {
		apptest.AssertContains(t, ana.Body(t, "/sync/care"), "stranded_records", ana.Record(t, id).Text("number"))
	}
}

func TestOnlyAnAdministratorChangesOrReusesASiteCode(t *testing.T) {
	ana := apptest.New(t)
	mia := ana.As(ana.Create(t, "person", fields{"title": "Mia", "roles": []string{"service-manager"}}))
	paris := addParis(t, ana)
	const refusal = "Only an administrator can change the code"
	mia.AssertRefused(t, "/records/"+paris+"/changes", apptest.EditBody(fields{"op": "set", "field": "code", "value": "LYO"}), refusal)
	ana.Set(t, paris, "code", "PRS")
	ana.CommitEdit(t, paris, fields{"op": "archive"})
	mia.AssertRefused(t, "/records/site", apptest.CreateBody("title", "Paris West", "code", "PRS"), refusal)
	mia.Create(t, "site", fields{"title": "Rome", "code": "ROM"})
}
