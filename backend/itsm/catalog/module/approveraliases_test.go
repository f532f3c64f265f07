package module_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/offline"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/parked"
)

func TestAnApproverCountsAsWhoeverInventedAndAppointedThem(t *testing.T) {
	yes := apptest.Fields{"approve": true}
	for _, way := range []string{
		"owner", "former owner", "deputy", "team", "merge", "own request", "alias first", "entered by an administrator",
	} {
		t.Run(way, func(t *testing.T) {
			ana := apptest.New(t)
			service := ana.CreateLiveService(t, "Computers")
			owner := ana.Create(t, "person", apptest.Fields{"title": "Otto"})
			ana.Set(t, service, "owner", owner)
			team := ana.CreateTeam(t, "Board")
			mia := ana.As(ana.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
			ana.Settle(t)
			groups, requester, author := "{label: A, owner: true, team: Board}, {label: B, people: [Mia]}", ana, mia
			switch way {
			case "own request":
				groups, requester = "{label: A, owner: true}", mia
			case "entered by an administrator":
				author = ana
			}
			ana.PublishFile(t, "forms/headset.yaml", headsetForm+"approval: {groups: ["+groups+"]}\n")
			olga := author.Create(t, "person", apptest.Fields{"title": "Olga", "email": "olga@mia.example"})
			switch way {
			case "deputy":
				mia.Set(t, service, "deputy", olga)
			case "team":
				mia.Set(t, olga, "team", team)
			case "merge":
				duplicate := mia.Create(t, "person", apptest.Fields{"title": "Alma"})
				mia.CommitEdit(t, team, apptest.Fields{"op": "add", "field": "members", "value": duplicate})
				mia.Set(t, duplicate, "active", false)
				apptest.Post[any](t, mia, "/records/"+duplicate+"/merge", site.MergeRequest{Into: olga})
				ana.RunJobs(t, "reassignments")
				waittest.True(t, "Olga to join the team", func() bool {
					return slices.Contains(ana.Record(t, team).Refs("members"), uuid.MustParse(olga))
				})
			default:
				mia.Set(t, service, "owner", olga)
			}
			ana.Settle(t)
			order := apptest.Fields{"service": service, "answers": apptest.Fields{"model": "wired"}}
			id := apptest.Post[ticketservice.TicketView](t, requester, "/forms/headset/request", order).ID
			ana.Settle(t)
			vote, first, second := "/records/"+id+"/vote", mia, ana.As(olga)
			switch way {
			case "former owner":
				mia.Set(t, service, "owner", mia.Actor().Person) // who has a seat already, so that Olga keeps hers
			case "alias first":
				first, second = second, first
			}
			if requester != mia {
				apptest.Post[any](t, first, vote, yes)
			}
			ana.Settle(t)
			items := apptest.Get[configedit.AutomationReview](t, ana, "/config/automation-review").Items
			at := slices.IndexFunc(items, func(item configedit.ReviewedAutomation) bool { return item.Label == "Olga" && item.NeedsReview })
			if at >= 0 != (author == mia) {
				t.Fatalf("the review lists %+v", items)
			}
			unconfirmed := func() []site.Ref {
				return apptest.Get[ticketservice.TicketView](t, ana, "/tickets/"+id).Approval.Unconfirmed
			}
			if author == mia {
				second.AssertRefused(t, vote, yes, "confirm Olga")
				if got := unconfirmed(); len(got) != 1 || got[0].ID != olga || !slices.Contains(items[at].Addresses, "olga@mia.example") {
					t.Errorf("the approval waits for %v, and the review shows %v", got, items[at].Addresses)
				}
				apptest.Post[any](t, ana, "/config/automation-review", apptest.Fields{"key": items[at].Key})
				ana.Settle(t)
			}
			if got := unconfirmed(); len(got) > 0 {
				t.Errorf("the approval still waits for %v", got)
			}
			apptest.Post[any](t, second, vote, yes)
			ana.WaitForStatus(t, id, "approved")
		})
	}
}

func TestAnApproverWhoMayNotEditSettlesOnlyTheirOwnRefusedVote(t *testing.T) {
	for _, way := range []string{"keep", "apply", "vote again"} {
		t.Run(way, func(t *testing.T) {
			ana := apptest.New(t, apptest.Joinable())
			ben, service := ana.AddDesktop(t, "Ben"), ana.CreateLiveService(t, "Computers")
			person := ben.Actor().Person.String()
			role := func(op, name string) {
				ana.CommitEdit(t, person, apptest.Fields{"op": op, "field": "roles", "value": name})
			}
			sync := func() {
				ben.WaitCommitted(t)
				ana.Settle(t)
				ben.CatchUpWith(t, ana)
			}
			cards := func(of *apptest.App) []conflict.ParkedEdit {
				return apptest.Get[struct{ Parked []conflict.ParkedEdit }](t, of, "/conflicts").Parked
			}
			sync()
			role("add", "service-manager")
			olga := ana.As(person).Create(t, "person", apptest.Fields{"title": "Olga", "email": "olga@ben.example"})
			ana.As(person).Set(t, service, "owner", olga)
			sync()
			role("add", "requester")
			role("remove", "service-manager")
			role("remove", "technician")
			approval := "approval: {groups: [{label: A, owner: true}, {label: B, people: [Ben]}]}\n"
			ana.PublishFile(t, "forms/headset.yaml", headsetForm+approval)
			order := apptest.Fields{"service": service, "answers": apptest.Fields{"model": "wired"}}
			id := apptest.Post[ticketservice.TicketView](t, ana, "/forms/headset/request", order).ID
			sync()
			ben.GoOffline(t)
			vote := func(by *apptest.App) {
				apptest.Post[any](t, by, "/records/"+id+"/vote", apptest.Fields{"approve": true})
			}
			vote(ben)
			vote(ana.As(olga))
			ana.Settle(t)
			ben.GoOnline(t)
			sync()
			apptest.AssertContains(t, ana.Body(t, "/conflicts"), `"sentence":"An administrator has to confirm Olga`)
			own := cards(ben)
			if len(own) != 1 || !own[0].Options.Keep || len(own[0].Proposed) != 1 {
				t.Fatalf("Ben has the cards %+v", own)
			}
			unapplied, _ := parked.All(t.Context(), ana.Services().Store)
			other := ana.Actor()
			other.Person = uuid.MustParse(olga)
			if _, err := offline.DismissDrafts(ana.Desk(), other, parked.Group(unapplied)[0].AllEdits()); err == nil {
				t.Error("Olga may dismiss Ben's vote")
			}
			key := apptest.Get[configedit.AutomationReview](t, ana, "/config/automation-review").Items[0].Key
			apptest.Post[any](t, ana, "/config/automation-review", apptest.Fields{"key": key})
			sync()
			if way == "vote again" {
				vote(ben)
			} else {
				items := []apptest.Fields{{"edit": own[0].Edit, "choice": way}}
				apptest.Post[any](t, ben, "/conflicts/settle", apptest.Fields{"items": items})
			}
			sync()
			if left := cards(ana); len(left) > 0 {
				t.Errorf("the cards %+v remain", left)
			}
			if way != "keep" {
				ana.WaitForStatus(t, id, "approved")
			}
		})
	}
}
