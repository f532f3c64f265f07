package module_test

import (
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/site/configedit"
)

// draftRoles saves the original roles with one replacement in the draft.
func draftRoles(t *testing.T, p *apptest.App, original, from, to string) {
	t.Helper()
	text := strings.Replace(original, from, to, 1)
	edited, err := p.Parts().Config.Edit(t.Context(), "roles.yaml", text, p.DraftCommit(t, "roles.yaml"))
	if err != nil || len(edited.Problems) > 0 || text == original {
		t.Fatalf("replacing %s: %v, %+v", from, err, edited.Problems)
	}
}

func TestAManagerCannotPublishPermissionsThatTheyLack(t *testing.T) {
	p := apptest.New(t)
	manager := p.As(p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
	p.Settle(t)
	roles, err := p.Services().Config.File(t.Context(), "roles.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	message := apptest.Fields{"message": "Change the roles"}
	for _, c := range [][3]string{
		{"record.export", "cluster.manage", "cluster.manage"}, {"record.export", `"role.*"`, "role.grant"},
		{"ticket.create", `"*"`, "role.grant"}, {`"*"`, "config.publish", "role.grant"},
	} {
		draftRoles(t, p, roles.Text, c[0], c[1])
		manager.AssertRefused(t, "/config/publish", message, "that you do not have: "+c[2])
	}
	publish := func(publisher *apptest.App, from, to string) {
		t.Helper()
		draftRoles(t, p, roles.Text, from, to)
		if got := apptest.Post[configedit.Publication](t, publisher, "/config/publish", message); got.State != "published" {
			t.Fatalf("replacing %s with %s: %s", from, to, got.State)
		}
	}
	publish(manager, "article.edit", "record.export")
	publish(p, `"*"`, "config.publish")
	draftRoles(t, p, roles.Text, "article.edit", "article.publish")
	manager.AssertRefused(t, "/config/publish", message, "roles.yaml (Ana)") // she is no administrator any more
	message["acceptOthers"] = true
	publish(manager, "article.edit", "article.publish") // restores the administrator's role, which nobody else could do
}

func TestAManagerCannotActAsAnAdministrator(t *testing.T) {
	p := apptest.New(t)
	mia := p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}})
	manager, administrator := p.As(mia), p.Actor().Person.String()
	promotion := apptest.EditBody(apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	manager.AssertRefused(t, "/records/"+mia+"/changes", promotion, "grant roles")

	const refusal = "role.grant, which you do not have"
	token := apptest.Fields{"title": "Script", "acts_as": administrator, "token_rights": "write", "token_until": p.Clock.Day(30)}
	manager.AssertRefused(t, "/records/script_token", apptest.Fields{"fields": token}, refusal)
	existing := p.Create(t, "script_token", token)
	manager.AssertRefused(t, "/connections/"+existing+"/secret", apptest.Fields{}, refusal)
	manager.Edit(t, existing, apptest.Fields{"op": "archive"})
	token["acts_as"] = connectiontest.AddAgent(t, p, "otto")
	redirect := apptest.EditBody(apptest.Fields{"op": "set", "field": "acts_as", "value": administrator})
	manager.AssertRefused(t, "/records/"+manager.Create(t, "script_token", token)+"/changes", redirect, refusal)
}
