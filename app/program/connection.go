package program

import (
	"context"
	"net"
	"sync"

	"holdfast/app/api"
	"holdfast/app/device/proxysetting"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/sync/enrol"
	"holdfast/sync/transport"
	"holdfast/sync/tunnel"
)

// proxyFile returns the proxy setting of an unlocked data folder. The caller holds mu.
func (p *Program) proxyFile() proxysetting.File {
	return proxysetting.File{Path: p.folder.Path("device", "proxy"), Device: p.folder.Device}
}

// newTunnelClient returns a client that follows the proxy setting. The caller holds mu.
func (p *Program) newTunnelClient() *tunnel.Client {
	return &tunnel.Client{Proxy: p.proxyFile().ProxyFor}
}

// unlockedProxyFile returns the proxy setting, or fails while the data folder is locked.
func (p *Program) unlockedProxyFile() (proxysetting.File, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.folder.Device == nil {
		return proxysetting.File{}, fault.New(fault.Conflict, "program.proxyFile", i18n.T("tunnel.locked", "Unlock the data folder first."))
	}
	return p.proxyFile(), nil
}

// ServeTunnel takes over a connection that arrived at the gateway. It closes it unless this device is a running node.
func (p *Program) ServeTunnel(conn net.Conn) {
	if s := p.Cluster(); s != nil && s.Replica().IsNode() {
		s.Listener().ServeTunnel(conn)
		return
	}
	conn.Close()
}

// Connection returns the route to a node and the proxy setting.
func (p *Program) Connection() (api.SyncConnection, error) {
	file, err := p.unlockedProxyFile()
	if err != nil {
		return api.SyncConnection{}, err
	}
	view := api.SyncConnection{Route: "none"}
	view.Proxy.Address, view.Proxy.User = file.Describe()
	s := p.Cluster()
	if s == nil {
		return view, nil
	}
	for _, peer := range s.Syncer().Status().Peers {
		switch {
		case peer.Role != enrol.Node || !peer.Connected:
		case tunnel.IsURL(peer.Address):
			view.Route, view.Gateway, view.Through = "gateway", peer.Address, s.Tunnel().ProxyUsed(peer.Address)
		default:
			return api.SyncConnection{Route: "direct", Proxy: view.Proxy}, nil
		}
	}
	return view, nil
}

// SetProxy replaces the proxy setting, and redials at once if no node is connected.
func (p *Program) SetProxy(address, user, password string) error {
	file, err := p.unlockedProxyFile()
	if err == nil {
		err = file.Save(address, user, password)
	}
	if s := p.Cluster(); s != nil && err == nil {
		s.Syncer().Retry()
	}
	return err
}

// TestConnection tests the gateway of an invite, which stays unused, or else those of this device's cluster.
func (p *Program) TestConnection(ctx context.Context, inviteText string) (api.SyncConnectionTest, error) {
	if s := p.Cluster(); s != nil && inviteText == "" {
		defer s.Syncer().Retry() // The user may just have signed in to the network.
		return testGateways(ctx, s.Tunnel(), s.Gateways(), s.Identify)
	}
	file, err := p.unlockedProxyFile()
	if err != nil {
		return api.SyncConnectionTest{}, err
	}
	invite, err := enrol.ParseInvite(inviteText)
	if err != nil {
		return api.SyncConnectionTest{}, err
	}
	_, gateways := tunnel.Split(invite.Addresses)
	identify := func(ctx context.Context, conn net.Conn, gateway string) (string, error) {
		return transport.IdentifyIssuer(ctx, conn, gateway, invite.Authority)
	}
	return testGateways(ctx, &tunnel.Client{Proxy: file.ProxyFor}, gateways, identify)
}

// testGateways tests all gateways at once. It fails with fault.Conflict if there is none.
func testGateways(
	ctx context.Context, client *tunnel.Client, gateways []string, identify func(context.Context, net.Conn, string) (string, error),
) (api.SyncConnectionTest, error) {
	if len(gateways) == 0 {
		return api.SyncConnectionTest{}, fault.New(fault.Conflict, "program.TestConnection", i18n.T(
			"tunnel.noGateway",
			"No gateway for sync over HTTPS is known. Connect to the office network or VPN, or ask an administrator to follow “Remote work” in the manual.",
		))
	}
	tests := make([]api.GatewayTest, len(gateways))
	var running sync.WaitGroup
	for i, gateway := range gateways {
		running.Go(func() {
			test := api.GatewayTest{URL: gateway}
			atGateway := func(ctx context.Context, conn net.Conn) (string, error) { return identify(ctx, conn, gateway) }
			for _, result := range client.Diagnose(ctx, gateway, atGateway) {
				test.OK, test.Steps = result.OK, append(test.Steps, api.GatewayTestStep{
					Step: string(result.Step), Label: result.Step.Label(), OK: result.OK, Sentence: result.Message,
				})
			}
			tests[i] = test
		})
	}
	running.Wait()
	return api.SyncConnectionTest{Gateways: tests}, nil
}

// redeem enrols an applicant directly or through the invite's gateway. The caller holds mu.
func (p *Program) redeem(ctx context.Context, applicant enrol.Applicant, invite enrol.Invite) (*enrol.JoinResult, error) {
	client := p.newTunnelClient()
	applicant.Dial, invite.Addresses = client.Dial, client.Order(ctx, invite.Addresses)
	applicant.CheckIssuer = transport.CheckIssuerRelease
	joined, err := applicant.Join(ctx, invite)
	if failed, found := tunnel.FailedStep(err); found && ctx.Err() == nil {
		return nil, fault.Wrap(err, fault.Unavailable, "program.Join", i18n.T(
			"tunnel.joinFailed", "The node could not be reached directly or over HTTPS. {{.problem}}", "problem", failed.Message,
		))
	}
	if err == nil && len(joined.Membership.Peers) > 0 {
		// The issuer lists itself first. Its gateway must be known before the first session, which may need it.
		_, gateways := tunnel.Split(invite.Addresses)
		issuer := &joined.Membership.Peers[0]
		issuer.Addresses = append(issuer.Addresses, gateways...)
	}
	return joined, err
}
