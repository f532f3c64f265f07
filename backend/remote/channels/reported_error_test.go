package channels_test

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels/channelstest"
)

// sendAnswered sends a page to a provider that answers with status 200 and a body.
func sendAnswered(t *testing.T, kind channel.Type, body string) error {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }))
	defer server.Close()
	s := channelstest.Start(t, kind)
	if kind.IsChat() {
		s.Credential = server.URL
	} else {
		s.Config.URL = server.URL
	}
	m := channel.Message{To: channelstest.Recipient(kind), Title: "Error: backup failed"}
	_, err := open(t, s.Config, s.Credential).Send(t.Context(), m)
	return err
}

func TestAnErrorInASuccessfulResponseIsAFailure(t *testing.T) {
	for body, cause := range map[string]string{
		`{"message-count":"1","messages":[{"status":"4","error-text":"Bad Credentials"}]}`: "Bad Credentials",
		`{"ok":false,"description":"chat not found"}`:                                      "chat not found",
		`{"error":101,"message":"Authorization failed"}`:                                   "Authorization failed",
		`{"status":"error","message":"No credit"}`:                                         "No credit",
		`{"status":"failure","errors":[{"code":3,"message":"Unknown login"}]}`:             "Unknown login",
		`{"error":{"code":0,"message":"Out of credit"}}`:                                   "Out of credit",
		`{"success":"900"}`:                 "900",
		`{"success":false}`:                 "false",
		`{"code":401}`:                      "401",
		`{"errcode":310000,"errmsg":"bad"}`: "310000",
		`{"message":"Invalid API key"}`:     "Invalid API key",
		`[{"Status":"Rejected"}]`:           "Rejected",
		`{"response_code":"SUCCESS","data":{"messages":[{"status":"INSUFFICIENT_CREDIT"}]}}`: "INSUFFICIENT_CREDIT",
		`{"messages":[{"status":{"groupName":"REJECTED","id":6}}]}`:                          "REJECTED",
		`{"Recipients":[{"statusCode":405,"status":"InsufficientBalance"}]}`:                 "InsufficientBalance",
		`{"messages":[{"accepted":false}]}`:                                                  "accepted",
		"ERR: 001, Authentication failed":                                                    "Authentication failed",
		"\ufeffERROR:13":                                                                     "ERROR:13",
		"Error 42":                                                                           "Error 42",
		"Fehler: Guthaben aufgebraucht":                                                      "Guthaben",
		"2: Authorization failed":                                                            "Authorization failed",
		"id=0&status=failed":                                                                 "status=failed",
		`<?xml version="1.0" encoding="ISO-8859-1"?><r><status>ERROR</status></r>`:           "ERROR",
		`<response><error code="7"/></response>`:                                             "7",
		`<string>Invalid number</string>`:                                                    "Invalid number",
		`<html><head><title>Access denied</title></head><body><br></body></html>`:            "Access denied",
		`{"error":"The key stand-in-secret has expired"}`:                                    "The key … has expired",
	} {
		rejection, is := errors.AsType[*remote.Rejection](sendAnswered(t, channel.HTTPSMS, body))
		if !is || rejection.Permanent || !strings.Contains(rejection.Response, cause) {
			t.Errorf("%s gives %+v, want a temporary failure with %q", body, rejection, cause)
		}
	}
	for _, kind := range []channel.Type{channel.HTTPVoice, channel.Slack, channel.Mattermost, channel.Teams, channel.Ntfy} {
		if sendAnswered(t, kind, `{"ok":false,"error":"channel_not_found"}`) == nil {
			t.Errorf("%s: the error counts as success", kind)
		}
	}
}

func TestAnAcceptedMessageIsNoFailure(t *testing.T) {
	for _, body := range []string{
		"", "OK", "1", "100", "48213", "ID: 4f2a", "0: Accepted for delivery", "OK: 0 errors", "Sent 1, 0 failed", "error=0&id=7", "{}",
		"Sent with no errors", "Queued Error: backup failed", "Error: backup failed", "id=7&text=Error%3A+backup+failed", "Errors: none",
		`{"message-count":"1","messages":[{"status":"0","message-id":"0A"}]}`,
		`{"status":"queued","error_code":null,"error_message":null,"body":"Error: backup failed"}`,
		`{"messages":[{"accepted":true,"error":null}],"error":false,"errors":[],"failed":0}`,
		`{"errcode":0,"errmsg":"ok"}`, `{"ErrorCode":"000","ErrorMessage":"Done"}`, `{"success":"100"}`, `{"code":1000}`,
		`{"error_code":0,"error_message":"Message is on its way"}`,
		`{"status":{"groupName":"PENDING","id":26},"error":{"id":0,"name":"NO_ERROR","permanent":false}}`,
		`{"id":"a1","event":"message","message":"Error: backup failed"}`, `{"message":"Error: backup failed"}`,
		`{"status":200,"country":{"code":420},"error_url":"http://127.0.0.1/errors","failover":true}`,
		`<response><status>OK</status><error/><text>Error: backup failed</text></response>`,
		`<html><script>onerror = fail</script><body>Message queued</body></html>`,
	} {
		if err := sendAnswered(t, channel.HTTPSMS, body); err != nil {
			t.Errorf("%s gives %v", body, err)
		}
	}
}
