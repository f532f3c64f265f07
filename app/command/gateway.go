package command

import (
	"log/slog"
	"net/http"

	"github.com/spf13/cobra"

	"holdfast/app/gateway"
	"holdfast/app/gateway/acmecert"
	"holdfast/app/gateway/portal"
	"holdfast/app/gateway/workspace"
	"holdfast/app/node/healthmonitor"
	"holdfast/app/program"
	"holdfast/backend/core/i18n"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/frontend"
)

// gatewayFlags configure how other programs reach a running Holdfast. Without them, none can.
type gatewayFlags struct {
	address, certificate, key, inventories string
	acme                                   acmecert.Settings
	ack                                    program.AckListener

	url string // see addGatewayURLFlag
}

// gatewayEndpoints lists the gateway's secret endpoints, with the text that is printed before each URL.
var gatewayEndpoints = []struct {
	name    string
	purpose i18n.Text
	serve   func(*program.Program) http.Handler
}{
	{"inventory", i18n.T("command.gatewayInventory", "Inventory agents:"), func(p *program.Program) http.Handler {
		return gateway.Agents(p.ImportInventories)
	}},
	{"changes.ics", i18n.T("command.gatewayChanges", "Change calendar feed:"), func(p *program.Program) http.Handler {
		return gateway.ChangeCalendar(p.Handler())
	}},
	{"on-call.ics", i18n.T("command.gatewayOnCall", "On-call calendar feed:"), func(p *program.Program) http.Handler {
		return gateway.Calendar(p.Handler(), peopleservice.OnCallCalendarPath)
	}},
	{"visits.ics", i18n.T("command.gatewayVisits", "Visit calendar feed (add ?technician=ID):"), func(p *program.Program) http.Handler {
		return gateway.VisitCalendar(p.Handler())
	}},
}

// addGatewayFlags defines --gateway, the flags for its certificate and --inventories on a command.
func addGatewayFlags(e *environment, c *cobra.Command, g *gatewayFlags) {
	e.stringFlag(c, &g.address, "gateway", i18n.T(
		"command.gatewayFlag",
		"host:port on which other programs, such as the GLPI agent, reach this device; the URLs are printed at startup",
	))
	addCertificateFlags(e, c, g)
	e.stringFlag(c, &g.inventories, "inventories", i18n.T(
		"command.inventoriesFlag", "folder from which agent inventories are imported automatically",
	))
}

// addAckFlags defines --ack-listen and --ack-url on a command.
func addAckFlags(e *environment, c *cobra.Command, l *program.AckListener) {
	e.stringFlag(c, &l.Address, "ack-listen", i18n.T(
		"command.ackListenFlag", "on an emergency sender: host:port on which to serve the links that acknowledge pages",
	))
	e.stringFlag(c, &l.URL, "ack-url", i18n.T(
		"command.ackURLFlag", "URL at which phones reach those links, if it differs from the --ack-listen address",
	))
}

// serve starts the gateway with its endpoints for inventories, calendars, alerts, scripts, acknowledgement links, the portal,
// browser access, health and metrics.
func (g *gatewayFlags) serve(p *program.Program, log *slog.Logger) (*gateway.Gateway, error) {
	secret, err := p.GatewaySecret()
	if err != nil {
		return nil, err
	}
	config := gateway.Config{Address: g.address, Secret: secret, Endpoints: map[string]http.Handler{}, Log: log}
	config.Alerts = gateway.Alerts(p.AuthenticateAlertSource)
	config.Scripts = gateway.Scripts(p.AuthenticateScript)
	config.Acknowledgements = p.AckHandler()
	config.Health, config.Metrics = healthmonitor.ProbeHandler(p.Health), healthmonitor.MetricsHandler(p.Health)
	config.OnCertificate = p.WatchGatewayCertificate
	config.Portal = func(address string) http.Handler {
		return portal.New(portal.Config{Node: p.GatewayNode, Secret: secret, Address: address})
	}
	if g.url != "" {
		config.Tunnel = p.ServeTunnel
	}
	config.Workspace = workspace.New(workspace.Config{Node: p.GatewayNode, Operations: p.Handler(), Files: frontend.Assets()})
	for _, endpoint := range gatewayEndpoints {
		config.Endpoints[endpoint.name] = endpoint.serve(p)
	}
	if err := g.configureCertificate(&config, p.DataFolder()); err != nil {
		return nil, err
	}
	return gateway.Serve(config)
}

// watchInventories imports from the inventory folder until stop is called.
func (g *gatewayFlags) watchInventories(p *program.Program) (stop func() error, err error) {
	folder, err := gateway.OpenFolder(g.inventories)
	if err != nil {
		return nil, err
	}
	p.WatchInventories(folder)
	return func() error {
		p.WatchInventories(nil)
		return folder.Close()
	}, nil
}
