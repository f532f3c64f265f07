package program

import (
	"context"
	"net/http"
	"slices"

	"holdfast/app/gateway/signin"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/itsm/connection/keyring"
	"holdfast/backend/itsm/directory/directorysync"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/itsm/mail/mailer"
	"holdfast/backend/itsm/migration/apiimport"
	pagingservice "holdfast/backend/itsm/paging/service"
	peopleservice "holdfast/backend/itsm/people/service"
	reportingservice "holdfast/backend/itsm/reporting/service"
	webhookservice "holdfast/backend/itsm/webhook/service"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/web"
	"holdfast/sync/enrol"
)

// createConnectors builds the parts that talk to other systems, and lets the API encrypt their secrets. They do not run yet;
// startLocalJobs starts them on a node.
func (s *activeSite) createConnectors() error {
	c, device := s.program.config, s.program.folder.Device
	identity, err := device.FileIdentity()
	s.keyring = &keyring.Keyring{Desk: s.desk, Store: s.store, Device: device.ID(), Identity: identity, RecipientOf: enrol.FileRecipient}
	s.services.Seal, s.services.Unseal = s.keyring.EncryptSecret, s.keyring.Secret
	writer := &scheduler.Writer{Desk: s.desk, Store: s.store, CatchUp: s.feed.CatchUp, Site: s.services.Actor.Site}
	poller := &scheduler.Poller{Writer: writer, Now: s.services.Now, PollInterval: c.PollInterval}
	s.runner, s.people = &connector.Runner{Poller: poller, Secret: s.keyring.Secret, Log: c.Log}, connector.NewPeople(s.desk)
	s.mailer = &mailer.Mailer{
		Runner: s.runner, People: s.people, Views: s.services, Device: device.ID(), Config: s.services.Config, Files: s.services.Files,
		Search: s.services.Search,
	}
	return err
}

// polledJobs returns the leader's jobs that look for work every poll interval.
func (s *activeSite) polledJobs() []scheduler.Job {
	poller := s.runner.Poller
	directories := &directorysync.Syncer{
		Runner: s.runner, People: s.people, Inventories: func() *imports.InventoryImporter { return imports.Inventories(s.services) },
	}
	return slices.Concat(
		s.mailer.Jobs(),
		[]scheduler.Job{
			directories.Job(), webhookservice.Job(s.runner), pagingservice.ChatJob(s.runner),
			connector.DeliveriesJob(poller, webhookservice.Source(), s.mailer.Source(), pagingservice.ChatSource()),
		},
		s.keyring.Jobs(poller), accessservice.Jobs(poller, s.services.CreationFromTemplate), peopleservice.OnCallJobs(poller),
		governanceservice.PolledJobs(poller, s.services),
		[]scheduler.Job{reportingservice.ScheduledReportsJob(poller, s.services), apiimport.Job(s.runner, s.services)},
		[]scheduler.Job{poller.Task(
			"final-results", i18n.T("jobs.finalResults", "Storing the results of finished records"),
			scheduler.WhenChanged(s.storeMissingResults, s.services.KindsWithResults()...),
		)},
	)
}

func (s *activeSite) storeMissingResults(ctx context.Context, p *scheduler.Poller) error {
	drafts, err := site.MissingResultDrafts(ctx, s.services)
	if err != nil {
		return err
	}
	return p.CommitInBatches(ctx, drafts)
}

// GatewayNode returns what a gateway needs of this node. It fails with fault.Unavailable on a desktop, or while no site is open.
func (p *Program) GatewayNode() (*signin.Node, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil || !p.site.replica.IsNode() {
		return nil, fault.New(
			fault.Unavailable, "program.GatewayNode",
			i18n.T("program.gatewayNeedsNode", "This device is not a sync node, or is still starting. Use the gateway of a node."),
		)
	}
	s := p.site
	return &signin.Node{Runner: s.runner, People: s.people, Services: s.services, SendNow: s.mailer.SendNow}, nil
}

// AuthenticateScript checks an API token and returns the API acting as the token's person, within the token's scope. Only
// committed tokens count. It fails with fault.Forbidden for an invalid token, and with fault.Unavailable if this is no running node.
func (p *Program) AuthenticateScript(token string) (http.Handler, error) {
	node, err := p.GatewayNode()
	if err != nil {
		return nil, err
	}
	access, err := accessservice.AuthorizeToken(node.Services.Desk, token, p.config.Wall())
	if err != nil {
		return nil, err
	}
	scope := &site.Scope{Write: access.Write, Kinds: access.Kinds, Restricted: access.Restricted, Check: access.CheckDrafts}
	principal := site.Principal{Person: access.Person, Channel: site.Token, Credential: access.Token, Scope: scope}
	return web.ServeAs(p.Handler(), principal), nil
}

// HandlerAs returns the API with every request made in the name of person instead of this device's user.
func (p *Program) HandlerAs(person record.ID) http.Handler {
	return web.ServeAs(p.Handler(), site.Principal{Person: person})
}
