package hostinventory

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"os"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/inventory"
)

const (
	sendTimeout      = 3 * time.Minute
	responseBytesMax = 64 << 10
)

// Gateway is a node's inventory endpoint. Its URL contains a secret, so messages name only the host, and redirects are not followed.
type Gateway struct {
	address *url.URL
	client  *http.Client
}

// NewGateway checks the URL of an inventory endpoint. authorityFile may name a PEM file that replaces the system's trusted certificates.
func NewGateway(address, authorityFile string) (*Gateway, error) {
	const op = "hostinventory.NewGateway"
	parsed, err := url.Parse(address)
	if err != nil || parsed.Hostname() == "" || parsed.Scheme != "http" && parsed.Scheme != "https" {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"inventory.invalidGateway", "The gateway's address is not an HTTP or HTTPS URL. Use the inventory URL that the node prints.",
		))
	}
	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	if authorityFile != "" {
		transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		if raw, err := os.ReadFile(authorityFile); err != nil || !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM(raw) {
			return nil, fault.New(fault.Invalid, op, i18n.T(
				"inventory.invalidAuthority", "No certificate can be read from {{.path}}. Specify a PEM file.", "path", authorityFile,
			))
		}
	}
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Gateway{parsed, &http.Client{Transport: transport, Timeout: sendTimeout, CheckRedirect: stay}}, nil
}

// Host returns the part of the URL that may be shown.
func (g *Gateway) Host() string { return g.address.Host }

// Send posts an inventory, and returns nil once the node has stored it.
func (g *Gateway) Send(ctx context.Context, document []byte) error {
	const op = "hostinventory.Send"
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, g.address.String(), bytes.NewReader(document))
	var response *http.Response
	if err == nil {
		request.Header.Set("Content-Type", "application/json")
		response, err = g.client.Do(request)
	}
	if withURL, found := errors.AsType[*url.Error](err); found {
		err = withURL.Err
	}
	if err != nil {
		return fault.New(fault.Unavailable, op, i18n.T(
			"inventory.gatewayUnreachable",
			"The gateway {{.host}} cannot be reached ({{.detail}}). Try again later, or save the inventory with --output.",
			"host", g.Host(), "detail", err.Error(),
		))
	}
	defer response.Body.Close()
	var answer struct{ Status, Message string }
	if json.NewDecoder(io.LimitReader(response.Body, responseBytesMax)).Decode(&answer) == nil && answer.Status == "ok" {
		return nil
	}
	code := fault.Invalid
	if response.StatusCode >= http.StatusInternalServerError {
		code = fault.Unavailable
	}
	return fault.New(code, op, i18n.T(
		"inventory.gatewayRefused",
		"The gateway {{.host}} did not accept the inventory ({{.detail}}). Check that the URL is the inventory URL that the node prints.",
		"host", g.Host(), "detail", inventory.Clean(cmp.Or(answer.Message, response.Status)),
	))
}
