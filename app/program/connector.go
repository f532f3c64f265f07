package program

import (
	"net/http"

	"holdfast/app/api"
	"holdfast/app/connector"
	"holdfast/app/gateway"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
)

func (s *site) startConnector() error {
	identity, err := s.program.folder.Device.FileIdentity()
	s.connector = connector.New(connector.Config{
		Services: s.services, Store: s.store, CatchUp: s.feed.CatchUp, Identity: identity, Log: s.program.config.Log,
		IsLeader: func() bool { return s.cluster.Node().IsDeciding() }, PollInterval: s.program.config.PollInterval,
	})
	s.services.Seal = s.connector.EncryptSecret
	return err
}

// Connector returns this node's connector to other systems. Faults: fault.Unavailable.
func (p *Program) Connector() (*connector.Connector, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil || !p.site.replica.IsNode() {
		return nil, fault.New(
			fault.Unavailable, "program.Connector", "This device is no sync node, or is still starting. Use the gateway of a node.",
		)
	}
	return p.site.connector, nil
}

// ScriptOf returns the API as the holder of a token may use it. Only committed tokens count. Faults: fault.Forbidden,
// fault.Unavailable.
func (p *Program) ScriptOf(token string) (gateway.Script, error) {
	node, err := p.Connector()
	if err != nil {
		return gateway.Script{}, err
	}
	person, writes, err := integrationservice.AuthorizeToken(node.Services.Desk, token, p.config.Wall())
	if err != nil {
		return gateway.Script{}, err
	}
	return gateway.Script{Operations: p.HandlerAs(person), CanWrite: writes}, nil
}

// HandlerAs returns the API with every request made in the name of person instead of this device's user.
func (p *Program) HandlerAs(person record.ID) http.Handler {
	operations, made := p.handlersByPerson.Load(person)
	if !made {
		operations, _ = p.handlersByPerson.LoadOrStore(
			person, api.New(api.Config{Modules: APIModules(), Version: p.config.Version, Program: actingAs{p, person}, Log: p.config.Log}),
		)
	}
	return operations.(http.Handler)
}

// actingAs is the program with every request made in the name of one person.
type actingAs struct {
	*Program
	person record.ID
}

// Services implements api.Program.
func (a actingAs) Services() *api.Services {
	if own := a.Program.Services(); own != nil {
		return own.As(a.person)
	}
	return nil
}
