package counttest

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	connectionservice "holdfast/backend/itsm/connection/service"
	relocationservice "holdfast/backend/itsm/relocation/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

func assertIncidentsWhere(t *testing.T, a *apptest.App, field, word string, want float64) {
	t.Helper()
	for _, path := range []string{"/records?kind=incident&filter=" + field + ":", "/reports/count?kind=incident&where=" + field + "="} {
		total := apptest.Get[struct{ Total any }](t, a, path+url.QueryEscape(word)).Total
		if row, isRow := total.(map[string]any); isRow {
			total = row["count"]
		}
		if total != want {
			t.Errorf("%s%s counts %v, want %v", path, word, total, want)
		}
	}
}

func TestListsAndReportsAcceptTheSameFilterWords(t *testing.T) {
	a := apptest.New(t)
	service := a.CreateLiveService(t, "Payroll")
	a.CreateIncident(t, apptest.Fields{"title": "Slow", "service": service, "caller": a.Actor().Person.String()})
	a.Create(t, "person", apptest.Fields{"title": "Kim"})
	a.Create(t, "person", apptest.Fields{"title": "Kim"})
	a.Settle(t)
	for field, words := range map[string][]string{
		"status": {"new", "NEW", "Neu", "open"}, "caller": {"me"}, "service": {service, "payroll"},
	} {
		for _, word := range words {
			assertIncidentsWhere(t, a, field, word, 1)
		}
	}
	assertIncidentsWhere(t, a, "caller", "Kim", 0)
}

func TestAnArchivedTeamIsNobodysTeam(t *testing.T) {
	a := apptest.New(t)
	team := a.CreateTeam(t, "Night shift")
	a.Set(t, a.Actor().Person.String(), "team", team)
	a.Settle(t)
	if !slices.Contains(a.Services().MyTeams(), team) {
		t.Fatal("the primary team is missing")
	}
	a.CommitMutations(t, uuid.MustParse(team), record.Mutation{Op: record.OpArchive})
	if slices.Contains(a.Services().MyTeams(), team) {
		t.Error("the archived team still counts")
	}
}

func TestEveryNumberOfARecordFindsIt(t *testing.T) {
	a := apptest.New(t)
	holder, renumbered := a.ReportIncident(t), a.ReportIncident(t)
	a.Settle(t)
	taken := a.Record(t, holder.String()).Text(record.FieldNumber)
	for _, former := range []string{taken, "INC-OLD-00077"} {
		a.CommitMutations(t, renumbered, record.Mutation{Op: record.OpAdd, Field: record.FieldFormerNumbers, Value: record.Text(former)})
	}
	a.WaitForText(t, "/numbers/inc-old-00077", renumbered.String())
	a.WaitForText(t, "/numbers/"+url.PathEscape(a.Services().Provisional(a.Record(t, renumbered.String()))), renumbered.String())
	apptest.AssertContains(t, a.Body(t, "/numbers/"+taken), holder.String())
}

func TestListsAndBoardsAcceptTheSameSortOrders(t *testing.T) {
	a := apptest.New(t)
	older, newer := a.ReportIncident(t).String(), a.ReportIncident(t).String()
	a.Settle(t)
	for _, path := range []string{"/records?kind=incident&", "/tickets?", "/board?kind=incident&by=status&"} {
		for order, isAscending := range map[string]bool{"created": true, "-created": false} {
			if body := a.Body(t, path+"sort="+order); strings.Index(body, older) < strings.Index(body, newer) != isAscending {
				t.Errorf("%s is not sorted by %s: %s", path, order, body)
			}
		}
	}
}

func TestAPausedMailboxAcceptsEmailButSendsNone(t *testing.T) {
	a := apptest.New(t)
	a.Create(t, "mailbox", apptest.Fields{
		"title": "IT", "email": "it@northlake.example", "smtp_server": remotetest.StartSMTP(t).Address, "paused": true,
	})
	id := a.ReportIncident(t).String()
	a.Settle(t)
	apptest.AssertContains(t, a.Body(t, "/tickets/"+id), `"canSend":true`)
	apptest.AssertContains(t, a.Body(t, "/report-delivery"), `"canSend":true`)
	apptest.AssertContains(t, a.Body(t, "/sync/delays"), "Email notifications that are not sent yet")
	if connectionservice.SendingMailbox(a.Desk().Records()) != nil {
		t.Error("pages would rely on the paused mailbox")
	}
}

func TestEverySiteHasItsName(t *testing.T) {
	a := apptest.New(t)
	for i := range 201 {
		a.Create(t, "site", apptest.Fields{"title": fmt.Sprintf("Works %03d", i), "code": fmt.Sprint("W", i)})
	}
	a.Settle(t)
	targets, err := relocationservice.BuildMoveTargets(a.Services())
	sites, name := apptest.Get[site.Meta](t, a, "/meta").Sites, a.Services().SiteName("W200")
	if err != nil || len(targets) != 202 || len(sites) != 202 || name != "Works 200" {
		t.Errorf("there are %d targets (%v) and %d sites, and the last is called %s", len(targets), err, len(sites), name)
	}
}
