package probe

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/monitoring/check"
)

const (
	maxBodyBytes = 1 << 20
	maxRedirects = 10
)

// probeHTTP fetches the target, checks the response and notes when its TLS certificate expires. It follows redirects only within the named
// host, so that a target cannot send the node elsewhere; a redirect to another host is itself checked as the response.
func (p Prober) probeHTTP(ctx context.Context, c check.Check) check.Result {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.Target, nil)
	if err != nil || request.URL.Scheme != "http" && request.URL.Scheme != "https" || request.URL.Hostname() == "" {
		return unknown(i18n.T("monitoring.invalidURL", "Enter a full URL that starts with http:// or https://."))
	}
	request.Header.Set("User-Agent", "Holdfast check")
	client := &http.Client{
		Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: p.Roots}},
		CheckRedirect: func(next *http.Request, before []*http.Request) error {
			if len(before) >= maxRedirects {
				return errors.New("too many redirects")
			}
			if !strings.EqualFold(next.URL.Hostname(), request.URL.Hostname()) {
				return http.ErrUseLastResponse
			}
			return nil
		},
	}
	response, err := client.Do(request)
	if err != nil {
		return outcomeOf(err)
	}
	defer response.Body.Close()
	result := evaluateResponse(response, c.Expected)
	if response.TLS != nil {
		result.CertificateExpiry = response.TLS.PeerCertificates[0].NotAfter
	}
	return result
}

// evaluateResponse fails on a status of 400 or above, or if the first maxBodyBytes of the body lack the expected text.
func evaluateResponse(response *http.Response, expected string) check.Result {
	if response.StatusCode >= http.StatusBadRequest {
		return failed(i18n.T("monitoring.httpStatus", "The server responded with status {{.status}}.", "status", response.StatusCode))
	}
	if expected == "" {
		return outcomeOf(nil)
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, maxBodyBytes))
	if err == nil && !bytes.Contains(body, []byte(expected)) {
		return failed(missingTextMessage)
	}
	return outcomeOf(err)
}
