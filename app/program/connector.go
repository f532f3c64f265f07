package program

import (
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connector"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
	"holdfast/sync/enrol"
)

// createConnector builds the connector to other systems and lets the API encrypt connection secrets with it. It does not run yet;
// startLocalJobs starts it on a node.
func (s *activeSite) createConnector() error {
	identity, err := s.program.folder.Device.FileIdentity()
	s.connector = connector.New(connector.Config{
		Services: s.services, Store: s.store, CatchUp: s.feed.CatchUp, Identity: identity, RecipientOf: enrol.FileRecipient,
		Log: s.program.config.Log, PollInterval: s.program.config.PollInterval,
	})
	s.services.Seal, s.services.Unseal = s.connector.EncryptSecret, s.connector.Secret
	return err
}

// Connector returns this node's connector to other systems. It fails with fault.Unavailable on a desktop, or while no site is open.
func (p *Program) Connector() (*connector.Connector, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil || !p.site.replica.IsNode() {
		return nil, fault.New(
			fault.Unavailable, "program.Connector",
			i18n.T("program.gatewayNeedsNode", "This device is not a sync node, or is still starting. Use the gateway of a node."),
		)
	}
	return p.site.connector, nil
}

// AuthenticateScript checks an API token and returns the API acting as the token's person, within the token's scope. Only
// committed tokens count. It fails with fault.Forbidden for an invalid token, and with fault.Unavailable if this is no running node.
func (p *Program) AuthenticateScript(token string) (http.Handler, error) {
	node, err := p.Connector()
	if err != nil {
		return nil, err
	}
	access, err := integrationservice.AuthorizeToken(node.Services.Desk, token, p.config.Wall())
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
