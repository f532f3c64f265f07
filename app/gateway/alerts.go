package gateway

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/monitoring/alert"
)

// TakeAlerts writes down what one source reports.
type TakeAlerts func(context.Context, []alert.Signal) error

// callsAtOnce bounds the calls in memory; further ones wait.
const callsAtOnce = 16

// Alerts takes the calls of monitoring tools below alert.IntakePath. It reads nothing before admit knows the token, and answers once all is on the disk. What is
// not the tool's fault is a 503, after which tools try again.
func Alerts(admit func(source, token string) (TakeAlerts, error)) http.Handler {
	turns := make(chan struct{}, callsAtOnce)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost && r.Method != http.MethodPut {
			http.Error(w, "Post alerts to this address.", http.StatusMethodNotAllowed)
			return
		}
		take, err := admit(strings.Trim(strings.TrimPrefix(r.URL.Path, alert.IntakePath), "/"), tokenOf(r))
		if err == nil {
			turns <- struct{}{}
			defer func() { <-turns }()
			err = takeCall(w, r, take)
		}
		if err != nil {
			theirs := map[fault.Code]int{fault.Invalid: http.StatusBadRequest, fault.Forbidden: http.StatusUnauthorized}
			http.Error(w, fault.SentenceOf(err), cmp.Or(theirs[fault.CodeOf(err)], http.StatusServiceUnavailable))
		}
	})
}

// tokenOf finds it wherever a tool is able to put it.
func tokenOf(r *http.Request) string {
	_, password, _ := r.BasicAuth()
	_, bearer, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	return strings.TrimSpace(cmp.Or(r.URL.Query().Get("token"), password, bearer))
}

func takeCall(w http.ResponseWriter, r *http.Request, take TakeAlerts) error {
	if strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		return fault.New(fault.Invalid, "gateway.Alerts", "Send the alert as application/json, not as multipart/form-data.")
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, alert.BytesMax+1))
	if err != nil {
		return fault.Wrap(err, fault.Unavailable, "gateway.Alerts", "The call did not arrive whole. Send it again.")
	}
	signals, err := alert.Read(body)
	if err != nil {
		return err
	}
	if err := take(r.Context(), signals); err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, "{\"taken\": %d}\n", len(signals))
	return nil
}
