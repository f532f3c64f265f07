package probe

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"holdfast/backend/itsm/monitoring/check"
)

const (
	bodyBytesMax = 1 << 20
	redirectsMax = 10
)

// fetch follows redirects within the host that was named only: a target does not get to send the node elsewhere.
func (p Prober) fetch(ctx context.Context, c check.Check) check.Result {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.Target, nil)
	if err != nil || request.URL.Scheme != "http" && request.URL.Scheme != "https" || request.URL.Hostname() == "" {
		return unknown("Write the whole address, with http:// or https:// in front.")
	}
	request.Header.Set("User-Agent", "Holdfast check")
	client := &http.Client{
		Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: p.Roots}},
		CheckRedirect: func(next *http.Request, before []*http.Request) error {
			if len(before) >= redirectsMax {
				return errors.New("redirects without an end")
			}
			if !strings.EqualFold(next.URL.Hostname(), request.URL.Hostname()) {
				return http.ErrUseLastResponse
			}
			return nil
		},
	}
	answer, err := client.Do(request)
	if err != nil {
		return outcomeOf(err)
	}
	defer answer.Body.Close()
	result := judge(answer, c.Expected)
	if answer.TLS != nil {
		result.Certificate = answer.TLS.PeerCertificates[0].NotAfter
	}
	return result
}

func judge(answer *http.Response, expected string) check.Result {
	if answer.StatusCode >= http.StatusBadRequest {
		return failed(fmt.Sprintf("It answers with status %d.", answer.StatusCode))
	}
	if expected == "" {
		return outcomeOf(nil)
	}
	body, err := io.ReadAll(io.LimitReader(answer.Body, bodyBytesMax))
	if err == nil && !bytes.Contains(body, []byte(expected)) {
		return failed(lacking)
	}
	return outcomeOf(err)
}
