package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection/connectiontest"
)

// awaitConfidential waits until the leader has marked a team as holding restricted records.
func awaitConfidential(t *testing.T, p *apptest.App, team string) {
	t.Helper()
	waittest.True(t, "the team to be confidential", func() bool { return identity.IsConfidential(p.CommittedRecord(t, team)) })
	p.Settle(t)
}

func TestAManagerCannotRouteATeamsRecordsToThemselves(t *testing.T) {
	p := apptest.New(t)
	hanna, otto := connectiontest.AddAgent(t, p, "hanna"), connectiontest.AddAgent(t, p, "otto")
	hr := connectiontest.AddHR(t, p, hanna)
	mia := p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}})
	// The team is protected before it has a record.
	p.PublishFile(t, config.FileRestrictions, "kinds:\n  - {kind: risk, team: HR}\n")
	p.RunJobs(t, "restricted-kinds")
	awaitConfidential(t, p, hr)

	manager := p.As(mia)
	set := func(field string, value any) apptest.Fields {
		return apptest.EditBody(apptest.Fields{"op": "set", "field": field, "value": value})
	}
	for _, field := range []string{"email", "other_emails", "sign_in_id"} {
		manager.AssertRefused(t, "/records/"+hanna+"/changes", set(field, "mia@northlake.example"), "only an administrator")
	}
	manager.Set(t, otto, "email", "otto@southlake.example")
	manager.Set(t, hanna, "active", false)
	manager.AssertRefused(t, "/records/"+hanna+"/changes", set("active", true), "only an administrator")
	p.Set(t, hanna, "active", true)

	token := apptest.Fields{
		"title": "Report", "acts_as": hanna, "token_restricted": true, "token_rights": "read", "token_until": p.Clock.Day(30),
	}
	manager.AssertRefused(t, "/records/script_token", apptest.Fields{"fields": token}, "Only an administrator")
	manager.AssertRefused(t, "/records/"+p.Create(t, "script_token", token)+"/changes", set("title", "Mine"), "Only an administrator")
	token["token_restricted"] = false
	ordinary := manager.Create(t, "script_token", token)
	manager.AssertRefused(t, "/records/"+ordinary+"/changes", set("token_restricted", true), "Only an administrator")

	hook := apptest.Fields{"title": "Feed", "url": "https://hooks.northlake.example/in", "hook_teams": []string{hr}}
	manager.AssertRefused(t, "/records/webhook", apptest.Fields{"fields": hook}, "Only a member")
	redirect := set("url", "https://mia.northlake.example/in")
	manager.AssertRefused(t, "/records/"+p.Create(t, "webhook", hook)+"/changes", redirect, "Only a member")
}
