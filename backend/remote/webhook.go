package remote

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/remote/retryafter"
)

// Webhook is an endpoint that receives calls signed according to Standard Webhooks 1.0.
type Webhook struct {
	URL, Secret string
	Trust       Trust
}

const (
	secretPrefix     = "whsec_"
	responseBytesMax = 200
	retryAfterMax    = 24 * time.Hour
)

// NewWebhookSecret generates a random signing secret.
func NewWebhookSecret() string {
	return secretPrefix + base64.StdEncoding.EncodeToString([]byte(rand.Text()))
}

// signature returns the Webhook-Signature header: an HMAC-SHA256 of the id, timestamp and body.
func signature(secret, id, timestamp string, body []byte) string {
	key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, secretPrefix)) // secrets come from NewWebhookSecret
	mac := hmac.New(sha256.New, key)
	fmt.Fprintf(mac, "%s.%s.%s", id, timestamp, body)
	return "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// Call posts a signed body, with id and now in the Webhook-Id and Webhook-Timestamp headers, and returns the status and the start of the
// response as one text. Any status other than 2xx is a *Rejection, which is permanent for 410.
func (w Webhook) Call(ctx context.Context, id string, body []byte, now time.Time) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, w.URL, bytes.NewReader(body))
	if err != nil || !strings.HasPrefix(request.URL.Scheme, "http") {
		return "", fault.New(fault.Invalid, op, invalidWebhookURL)
	}
	timestamp := strconv.FormatInt(now.Unix(), 10)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Webhook-Id", id)
	request.Header.Set("Webhook-Timestamp", timestamp)
	request.Header.Set("Webhook-Signature", signature(w.Secret, id, timestamp, body))
	response, err := w.Trust.Client().Do(request)
	if err != nil {
		return "", NetworkFault(err)
	}
	defer response.Body.Close()
	excerpt, _ := io.ReadAll(io.LimitReader(response.Body, responseBytesMax)) // only the status matters
	answer := strings.TrimSpace(strconv.Itoa(response.StatusCode) + " " + string(excerpt))
	if response.StatusCode/100 == 2 {
		return answer, nil
	}
	after := retryafter.Parse(response.Header, now, retryAfterMax)
	return "", &Rejection{Response: answer, Permanent: response.StatusCode == http.StatusGone, RetryAfter: after}
}
