package gateway

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/monitoring/alert"
)

// RecordAlerts stores the signals that one source reports.
type RecordAlerts func(context.Context, []alert.Signal) error

// concurrentAlertsMax limits the requests in memory. Further ones wait.
const concurrentAlertsMax = 16

// Alerts returns the endpoint for monitoring tools, below alert.IntakePath. It reads no body until authenticate has accepted the token,
// and responds once everything is on disk. Errors that the tool did not cause are a 503, which makes tools retry.
func Alerts(authenticate func(source, token string) (RecordAlerts, error)) http.Handler {
	slots := make(chan struct{}, concurrentAlertsMax)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost && r.Method != http.MethodPut {
			http.Error(w, "Send alerts to this URL with POST.", http.StatusMethodNotAllowed)
			return
		}
		store, err := authenticate(strings.Trim(strings.TrimPrefix(r.URL.Path, alert.IntakePath), "/"), requestToken(r))
		if err == nil {
			slots <- struct{}{}
			defer func() { <-slots }()
			err = handleAlertRequest(w, r, store)
		}
		if err != nil {
			clientErrors := map[fault.Code]int{fault.Invalid: http.StatusBadRequest, fault.Forbidden: http.StatusUnauthorized}
			http.Error(w, fault.SentenceOf(err), cmp.Or(clientErrors[fault.CodeOf(err)], http.StatusServiceUnavailable))
		}
	})
}

// requestToken returns the token from the query, the basic authentication password or the bearer header, because tools differ in what
// they can send.
func requestToken(r *http.Request) string {
	_, password, _ := r.BasicAuth()
	_, bearer, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	return strings.TrimSpace(cmp.Or(r.URL.Query().Get("token"), password, bearer))
}

// handleAlertRequest parses the alerts in a request's body, stores them and responds with their number. On an error it writes no
// response.
func handleAlertRequest(w http.ResponseWriter, r *http.Request, store RecordAlerts) error {
	body, err := io.ReadAll(io.LimitReader(r.Body, alert.MaxBodyBytes+1))
	if err != nil {
		return fault.Wrap(
			err, fault.Unavailable, "gateway.Alerts",
			i18n.T("gateway.requestIncomplete", "The request was not received completely. Send it again."),
		)
	}
	signals, err := alert.Parse(body)
	if err != nil {
		return err
	}
	if err := store(r.Context(), signals); err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, "{\"taken\": %d}\n", len(signals))
	return nil
}
