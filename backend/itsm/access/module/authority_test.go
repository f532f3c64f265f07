//holdfast:serial

package module_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connectiontest"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/itsm/directory/directorytest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/remote/graph/graphtest"
	"holdfast/backend/site/configedit"
)

func addManager(t *testing.T, p *apptest.App) string {
	t.Helper()
	defer p.Settle(t)
	return p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}})
}

// reviewOf returns a connection's entry in the automation review.
func reviewOf(t *testing.T, p *apptest.App, id string) configedit.ReviewedAutomation {
	t.Helper()
	return waittest.For(t, "the connection's review", func() (configedit.ReviewedAutomation, bool) {
		for _, item := range apptest.Get[configedit.AutomationReview](t, p, "/config/automation-review").Items {
			if item.Record != nil && item.Record.ID == id {
				return item, true
			}
		}
		return configedit.ReviewedAutomation{}, false
	})
}

func confirmConnection(t *testing.T, p *apptest.App, id string) {
	t.Helper()
	apptest.Post[any](t, p, "/config/automation-review", apptest.Fields{"key": reviewOf(t, p, id).Key})
	p.WaitCommitted(t)
}

func TestAManagersDirectoryCannotRedirectProtectedPeople(t *testing.T) {
	tenant := graphtest.Start(t)
	tenant.Configure(func(s *graphtest.Settings) { s.Permissions = []string{graphtest.UserRead, graphtest.GroupRead} })
	s := mailtest.NewGraphSite(t, func(*mailtest.GraphSite, apptest.Fields) {})
	p := s.App
	p.Create(t, "portal", apptest.Fields{"title": "Help"})
	ids := map[string]string{}
	for name, role := range map[string]string{"ada": "administrator", "hanna": "technician", "otto": "requester"} {
		ids[name] = p.Create(t, "person", apptest.Fields{
			"title": name, "login": name + "@x.example", "email": name + "@northlake.example", "roles": []string{role},
		})
		tenant.Put(graphtest.Users, name, directorytest.EntraAccount(name, name))
		tenant.Put(graphtest.Users, name, graphtest.Object{"mail": name + "@mia.example", "department": "Sales"})
	}
	hr := connectiontest.AddHR(t, p, ids["hanna"])
	p.Set(t, s.Mailbox, "restrict_tickets_to", hr)
	awaitConfidential(t, p, hr)
	mia := addManager(t, p)
	id := connectiontest.Connect(t, p.As(mia), "entra_directory", apptest.Fields{
		"tenant": graphtest.Tenant, "client_id": graphtest.ClientID, "sign_in_url": tenant.URL, "graph_url": tenant.URL,
	})
	p.WaitForText(t, "/connections", `"held":{"count":2`)
	apptest.AssertContains(t, p.Body(t, "/connections"), " → ")
	p.Set(t, id, "title", "Staff")
	connectiontest.SetFlag(t, p, id, "applies", true)
	p.WaitForText(t, "/connections", `"applied":true`)
	p.WaitForField(t, ids["ada"], "department", "Sales")
	p.WaitForText(t, "/connections", "Automation review")
	if got := linkRecipients(t, s, "ada@mia.example", "hanna@mia.example", "otto@mia.example"); got != "otto@mia.example" {
		t.Errorf("sign-in links went to %q", got)
	}

	p.Set(t, mia, "active", false)
	tenant.Put(graphtest.Users, "otto", graphtest.Object{"mail": "otto@south.example"})
	connectiontest.RunNow(t, p, id)
	p.WaitForField(t, ids["otto"], "email", "otto@south.example")

	confirmConnection(t, p, id)
	p.WaitForField(t, ids["ada"], "email", "ada@mia.example")
}

func TestChangingASourceMakesAManagerResponsible(t *testing.T) {
	_, p, id := directorytest.ConnectTenant(t)
	manager := p.As(addManager(t, p))
	requireReview := func(after string, want bool) {
		t.Helper()
		if p.WaitCommitted(t); reviewOf(t, p, id).NeedsReview != want {
			t.Fatalf("after %s, the need for a review is %t", after, !want)
		}
	}
	p.Set(t, id, "scope_group", "Staff")
	manager.Set(t, id, "title", "Staff")
	requireReview("a rename", false)
	manager.Set(t, id, "scope_group", "")
	requireReview("clearing the filter", true)
	confirmConnection(t, p, id)
	apptest.Post[any](t, manager, "/connections/"+id+"/secret", apptest.Fields{"secret": graphtest.Secret})
	requireReview("a new secret", true)
	confirmConnection(t, p, id)

	secret := p.CommittedRecord(t, connection.SecretID(uuid.MustParse(id)).String())
	sealed := secret.Shown(connection.FieldSealed).AsNamed()
	sealed["nodes"] = record.Text("others")
	resealing := []record.Mutation{secret.SetMutation(connection.FieldSealed, record.Named(sealed))}
	if _, err := p.Store().Append(t.Context(), desk.SystemDraft(secret.Space, desk.ActionUpsert, resealing)); err != nil {
		t.Fatal(err)
	}
	requireReview("encrypting it for other nodes", false)
}

func TestAnOutsidersMailboxHoldsRestrictedMailAndSignInLinks(t *testing.T) {
	s := &mailtest.GraphSite{MailSite: &mailtest.MailSite{}, Server: graphtest.Start(t)}
	s.Inbox, s.App = s.Server.AddMailbox("help@northlake.example"), apptest.New(t, apptest.Frozen())
	p := s.App
	p.Create(t, "portal", apptest.Fields{"title": "Help"})
	p.Create(t, "person", apptest.Fields{"title": "Otto", "email": "otto@k.example"})
	hr, mia := connectiontest.AddHR(t, p), addManager(t, p)
	fields := s.Inbox.Fields()
	fields["restrict_tickets_to"] = hr
	s.Mailbox = connectiontest.Connect(t, p.As(mia), "mailbox", fields)
	p.Set(t, mia, "active", false)
	awaitConfidential(t, p, hr)
	s.Receive(t, "Subject: Complaint", "Please help")
	p.WaitForText(t, "/records/"+s.Mailbox+"/traffic", "Automation review")
	s.Receive(t, "Subject: INC-LYO-00001", "More details")
	p.WaitForText(t, "/records/"+s.Mailbox+"/traffic", "Added as reply")
	p.Clock.Advance(time.Minute)
	if got := linkRecipients(t, s, "eva@k.example", "otto@k.example"); got != "otto@k.example" {
		t.Errorf("email went to %q", got)
	}
	confirmConnection(t, p, s.Mailbox)
	s.WaitForDeliveries(t, "sent", 1)
}

func TestAManagersTokenForSomebodyElseStaysWithinTheirAuthority(t *testing.T) {
	p := apptest.New(t)
	otto := connectiontest.AddAgent(t, p, "otto")
	manager := p.As(addManager(t, p))
	id := manager.Create(t, "script_token", apptest.Fields{
		"title": "Script", "acts_as": otto, "token_rights": "write", "token_until": p.Clock.Day(30),
	})
	generate := func(issuer *apptest.App) string {
		defer p.WaitCommitted(t)
		return apptest.Post[overview.ConnectionSecret](t, issuer, "/connections/"+id+"/secret", apptest.Fields{}).Secret
	}
	authenticate := func(token string) http.Handler {
		handler, err := p.AuthenticateScript(token)
		if err != nil {
			t.Fatal(err)
		}
		return handler
	}
	token := generate(manager)
	script := p.Through(authenticate(token))
	script.Comment(t, script.CreateIncident(t, apptest.Fields{"title": "Backup failed"}), "notes", "Exit code 12")
	script.AssertRefused(t, "/records/risk", apptest.CreateBody("title", "Flood"), "cannot vote, attest")

	p.CommitEdit(t, otto, apptest.Fields{"op": "add", "field": "roles", "value": "administrator"})
	p.Set(t, id, "title", "Renamed")
	if _, err := p.AuthenticateScript(token); !fault.Is(err, fault.Forbidden) {
		t.Errorf("after the promotion, the token is answered with %v", err)
	}
	authenticate(generate(p))
}

func TestInvitingDevicesDoesNotAllowActingAsAnAdministrator(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	roles, err := p.Services().Config.File(t.Context(), "roles.yaml", "")
	if err != nil {
		t.Fatal(err)
	}
	p.PublishFile(t, "roles.yaml", roles.Text+"  - {key: inviter, label: Inviter, may: [device.invite]}\n")
	inviter := p.Create(t, "person", apptest.Fields{"title": "Ida", "roles": []string{"inviter"}})
	otto := p.Create(t, "person", apptest.Fields{"title": "Otto"})
	manager, administrator := p.As(inviter), p.Actor().Person.String()
	manager.AssertRefused(t, "/sync/invites", apptest.Fields{"role": "node"}, "manage cluster members")
	manager.AssertRefused(t, "/sync/invites", apptest.Fields{"role": "desktop", "person": administrator}, "Only an administrator")
	apptest.Post[any](t, manager, "/sync/invites", apptest.Fields{"role": "desktop", "person": otto})
}

// linkRecipients asks the portal for a sign-in link to each address, and returns those that were sent one.
func linkRecipients(t *testing.T, s *mailtest.GraphSite, addresses ...string) string {
	t.Helper()
	s.Settle(t)
	guest := portaltest.Serve(t, s.App)()
	var recipients []string
	for _, address := range addresses {
		guest.Open("sign-in/mail", "email="+address, "If your address is registered")
	}
	for _, sent := range s.Server.TakeSent() {
		recipients = append(recipients, sent.Recipients...)
	}
	return strings.Join(recipients, " ")
}
