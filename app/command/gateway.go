package command

import (
	"context"
	"log/slog"
	"net/http"
	"sync"

	"github.com/spf13/cobra"

	"holdfast/app/gateway"
	"holdfast/app/portal"
	"holdfast/app/program"
	peopleapi "holdfast/backend/itsm/people/httpapi"
)

// gatewayFlags configure how other programs reach a running Holdfast. Without them, none can.
type gatewayFlags struct {
	address, certificate, inventories string
}

// gatewayEndpoints lists the gateway's secret endpoints, with the text that is printed before each URL.
var gatewayEndpoints = []struct {
	name, purpose string
	serve         func(*program.Program) http.Handler
}{
	{"inventory", "Agents post inventories to", func(p *program.Program) http.Handler { return gateway.Agents(p.ImportInventories) }},
	{"changes.ics", "Calendars subscribe to changes at", func(p *program.Program) http.Handler {
		return gateway.ChangeCalendar(p.Handler())
	}},
	{"on-call.ics", "Calendars subscribe to who is on call at", func(p *program.Program) http.Handler {
		return gateway.Calendar(p.Handler(), peopleapi.OnCallCalendarPath)
	}},
}

// addTo defines --gateway, --gateway-certificate and --inventories on a command.
func (g *gatewayFlags) addTo(c *cobra.Command) {
	c.Flags().StringVar(
		&g.address, "gateway", "",
		"host:port at which other programs, such as GLPI's agent, reach this device; their addresses are printed",
	)
	c.Flags().StringVar(
		&g.certificate, "gateway-certificate", "", "a PEM file with certificate and key, with which the gateway speaks HTTPS",
	)
	c.Flags().StringVar(&g.inventories, "inventories", "", "a folder from which inventories of GLPI's agent are taken in by themselves")
}

// serve starts the gateway with its endpoints for inventories, calendars, alerts, scripts and the portal.
func (g *gatewayFlags) serve(p *program.Program, log *slog.Logger) (*gateway.Gateway, error) {
	secret, err := p.GatewaySecret()
	if err != nil {
		return nil, err
	}
	config := gateway.Config{Address: g.address, Certificate: g.certificate, Secret: secret, Endpoints: map[string]http.Handler{}, Log: log}
	config.Alerts = gateway.Alerts(p.AuthenticateAlertSource)
	config.Scripts = gateway.Scripts(p.AuthenticateScript)
	config.Portal = func(address string) http.Handler {
		return portal.New(portal.Config{Node: p.Connector, Secret: secret, Address: address})
	}
	for _, endpoint := range gatewayEndpoints {
		config.Endpoints[endpoint.name] = endpoint.serve(p)
	}
	return gateway.Serve(config)
}

// watchInventories imports from the inventory folder until stop is called.
func (g *gatewayFlags) watchInventories(ctx context.Context, p *program.Program, log *slog.Logger) (stop func() error, err error) {
	folder, err := gateway.OpenFolder(g.inventories, p.ImportInventories)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() { folder.Watch(ctx, log) })
	return func() error {
		cancel()
		watching.Wait()
		return folder.Close()
	}, nil
}
