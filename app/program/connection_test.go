package program

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/tunnel"
)

func TestJoiningAndRenewingThroughTheGateway(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	open := func(c Config) *Program {
		c.Data, c.Listen, c.NoMDNS, c.Log = t.TempDir(), "127.0.0.1:0", true, slog.New(slog.DiscardHandler)
		p, err := Open(t.Context(), c)
		check(err)
		t.Cleanup(func() { check(p.Close()) })
		return p
	}
	gateway, closedPort := httptest.NewUnstartedServer(nil), porttest.Reserve(t)
	t.Cleanup(gateway.Close)
	node := open(Config{Advertise: []string{closedPort}, GatewayURL: "https://" + gateway.Listener.Addr().String()})
	gateway.Config.Handler = tunnel.Handler(node.ServeTunnel)
	gateway.StartTLS()
	_, err := node.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ada Lovelace"})
	check(err)
	invite, err := node.Cluster().Invite(t.Context(), operations.InviteRequest{Role: "desktop"})
	check(err)

	laptop := open(Config{})
	expectPass := func(p *Program, invite string) {
		t.Helper()
		if test, err := p.TestConnection(t.Context(), invite); err != nil || !test.Gateways[0].OK {
			t.Fatalf("the connection test: %+v, %v", test, err)
		}
	}
	check(laptop.SetProxy(closedPort, "blaise", "s3cret")) // It belongs to a network that the laptop has left.
	expectPass(laptop, invite.Text)
	_, err = laptop.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Blaise Pascal"})
	check(err)
	expectPass(laptop, "")
	expectPass(node, "")
	view, err := laptop.Connection()
	if shown, _ := json.Marshal(view); err != nil || view.Proxy.User != "blaise" || bytes.Contains(shown, []byte("s3cret")) {
		t.Errorf("%s, %v", shown, err)
	}
	trust := laptop.Cluster().Replica().Trust
	before := trust.Membership().Certificate
	if check(laptop.Cluster().RenewCertificate(t.Context())); bytes.Equal(before, trust.Membership().Certificate) {
		t.Error("the certificate was not renewed")
	}
}
