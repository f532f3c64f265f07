package channels

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
	"holdfast/backend/remote/retryafter"
)

const (
	responseBytesMax = 4 << 20 // enough for a list of replies
	excerptBytesMax  = 300
	retryAfterMax    = time.Hour
)

// endpoint makes the HTTP requests of one channel.
type endpoint struct {
	config     channel.Config
	credential string
	http       *http.Client
}

// request is an HTTP request. It is a POST if it has a body, and otherwise a GET.
type request struct {
	url, contentType, body string
	header                 http.Header
}

// jsonRequest returns a POST of payload as JSON. It leaves <, > and & unescaped, because providers limit the size of the body.
func jsonRequest(address string, payload any) request {
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(payload) // payloads are plain data
	return request{url: address, contentType: "application/json", body: body.String()}
}

// object is a JSON object in a payload.
type object = map[string]any

// authorization returns the Authorization header for the channel's provider: Basic if the channel has an account, and otherwise a bearer
// token. It is empty if there is no credential.
func (e endpoint) authorization() http.Header {
	switch {
	case e.credential == "":
		return http.Header{}
	case e.config.Account == "":
		return http.Header{"Authorization": {"Bearer " + e.credential}}
	}
	return http.Header{"Authorization": {"Basic " + e.basicToken()}}
}

// basicToken returns the account and credential as Basic authentication encodes them.
func (e endpoint) basicToken() string {
	return base64.StdEncoding.EncodeToString([]byte(e.config.Account + ":" + e.credential))
}

// do makes a request and returns the response's body. Any status other than 2xx is a *remote.Rejection. It is permanent only if the
// message is too large. Providers also answer 400 or 422 to a wrong setting, which an administrator can correct.
func (e endpoint) do(ctx context.Context, r request) ([]byte, error) {
	method := http.MethodGet
	if r.body != "" {
		method = http.MethodPost
	}
	outgoing, err := http.NewRequestWithContext(ctx, method, r.url, strings.NewReader(r.body))
	if err != nil { // its text would repeat the URL
		return nil, fault.New(fault.Invalid, op, i18n.T("channel.invalidRequest", "The provider's address is not valid. Correct it."))
	}
	if r.header != nil {
		outgoing.Header = r.header
	}
	if r.body != "" {
		outgoing.Header.Set("Content-Type", r.contentType)
	}
	response, err := e.http.Do(outgoing)
	if err != nil {
		return nil, remote.NetworkFault(err)
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(io.LimitReader(response.Body, responseBytesMax)) // the status says whether the message was accepted
	if response.StatusCode/100 == 2 {
		return body, nil
	}
	return nil, e.rejection(response, body)
}

// submit makes the request that sends a message. Many providers refuse one in the body of a 2xx response, which is a *remote.Rejection too.
// text is the message, if the provider may quote it.
func (e endpoint) submit(ctx context.Context, r request, text string) error {
	body, err := e.do(ctx, r)
	if err != nil {
		return err
	}
	cause := reportedError(string(body), text)
	if cause == "" {
		return nil
	}
	if !isWebPage(body) {
		cause = refusalText(http.StatusOK, body)
	}
	return &remote.Rejection{Response: e.excerpt([]byte(cause))}
}

// rejection returns the error for a response whose status is not 2xx.
func (e endpoint) rejection(response *http.Response, body []byte) error {
	return &remote.Rejection{
		Response:   join(" ", strconv.Itoa(response.StatusCode), e.excerpt([]byte(refusalText(response.StatusCode, body)))),
		Permanent:  response.StatusCode == http.StatusRequestEntityTooLarge,
		RetryAfter: retryafter.Parse(response.Header, time.Now(), retryAfterMax),
	}
}

// excerpt returns the start of a response on one line, without the credential in any form in which a server might repeat it.
func (e endpoint) excerpt(body []byte) string {
	secrets := []string{
		e.credential, e.basicToken(), url.QueryEscape(e.credential), channel.Escape(e.credential, channel.Form),
		channel.Escape(e.credential, channel.JSON), channel.Escape(e.credential, channel.XML),
	}
	if e.config.Type.IsChat() { // the long parts of a webhook's URL are its token
		parts := strings.FieldsFunc(e.credential, func(r rune) bool { return strings.ContainsRune("/?&=", r) })
		secrets = append(secrets, slices.DeleteFunc(parts, func(part string) bool { return len(part) < 16 })...)
	}
	text := string(body)
	for _, secret := range secrets {
		if e.credential != "" {
			text = strings.ReplaceAll(text, secret, "…")
		}
	}
	return shorten(singleLine(clean(text)), excerptBytesMax)
}
