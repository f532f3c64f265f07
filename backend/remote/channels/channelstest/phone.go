package channelstest

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

var e164 = regexp.MustCompile(`^\+[1-9]\d{6,14}$`)

// startHTTPProvider starts a fake SMS or voice provider that takes JSON and an API key in a header, until the test ends. It sets the
// channel's URL, header and request body to match.
func (s *StandIn) startHTTPProvider(t testing.TB) {
	key := s.Credential
	s.Config.Header, s.Config.Template = "X-Api-Key: {{secret}}", `{"to": "{{to}}", "text": "{{text}}", "callback": "{{link}}"}`
	s.Config.URL = s.serve(t, map[string]handler{"POST /send": func(r *http.Request) (int, string) {
		var body struct{ To, Text, Callback string }
		if r.Header.Get("X-Api-Key") != key {
			return http.StatusUnauthorized, "wrong key"
		}
		if r.Header.Get("Content-Type") != "application/json" || json.NewDecoder(r.Body).Decode(&body) != nil || body.Text == "" {
			return http.StatusBadRequest, "invalid body"
		}
		s.accept(Message{To: body.To, Text: body.Text, Link: body.Callback, buttonBody: "Digits=1"})
		return http.StatusAccepted, "queued"
	}}) + "/send"
}

// startTwilio starts a fake of Twilio's Messages and Calls resources until the test ends, with the limits in Twilio's OpenAPI description.
// It sets the channel's URL, account and sender to match.
func (s *StandIn) startTwilio(t testing.TB) {
	account, token, number := "AC"+strings.Repeat("0", 32), s.Credential, "+15005550006"
	signedIn := func(next handler) handler {
		return func(r *http.Request) (int, string) {
			user, password, _ := r.BasicAuth()
			switch {
			case user != account || password != token:
				return http.StatusUnauthorized, `{"code": 20003, "message": "Authenticate", "status": 401}`
			case r.Method == http.MethodPost && !e164.MatchString(r.PostFormValue("To")):
				return twilioError(21211, "Invalid 'To' Phone Number")
			case r.Method == http.MethodPost && r.PostFormValue("From") != number && !hasSMSSender(r):
				return twilioError(21606, "The 'From' phone number is not a valid number for this account")
			}
			return next(r)
		}
	}
	base := "/2010-04-01/Accounts/" + account
	s.Config.Account, s.Config.From = account, number
	s.Config.URL = s.serve(t, map[string]handler{
		"POST " + base + "/Messages.json": signedIn(s.createMessage), "POST " + base + "/Calls.json": signedIn(s.createCall),
		"GET " + base + "/Messages.json":   signedIn(s.listMessages),
		"GET " + base + "/Messages/{file}": signedIn(s.fetchStatus("SM", "sent")),
		"GET " + base + "/Calls/{file}":    signedIn(s.fetchStatus("CA", "ringing")),
	})
}

var (
	messagingService = regexp.MustCompile(`^MG[0-9a-fA-F]{32}$`)
	nameOrShortCode  = regexp.MustCompile(`^[A-Za-z0-9 ]{1,11}$`)
)

// hasSMSSender reports whether a request is for an SMS from a Messaging Service, a name or a short code. A call cannot have those.
func hasSMSSender(r *http.Request) bool {
	return strings.HasSuffix(r.URL.Path, "/Messages.json") &&
		(messagingService.MatchString(r.PostFormValue("MessagingServiceSid")) || nameOrShortCode.MatchString(r.PostFormValue("From")))
}

// twilioResource returns a message (prefix SM) or a call (CA) as JSON. Only messages have error fields, which are null without an error.
func twilioResource(prefix string, position int, status string) string {
	resource := map[string]any{"sid": fmt.Sprintf("%s%032d", prefix, position), "status": status, "direction": "outbound-api"}
	if prefix == "SM" {
		resource["error_code"], resource["error_message"] = nil, nil
		if status == "failed" || status == "undelivered" {
			resource["error_code"], resource["error_message"] = 30006, "Landline or unreachable carrier"
		}
	}
	encoded, _ := json.Marshal(resource) // plain data always encodes
	return string(encoded)
}

// fetchStatus returns the handler for one message or call, whose status is pending until Report sets another.
func (s *StandIn) fetchStatus(prefix, pending string) handler {
	file := regexp.MustCompile(`^` + prefix + `(\d{32})\.json$`)
	return func(r *http.Request) (int, string) {
		position, err := strconv.Atoi(firstGroup(file, r.PathValue("file")))
		if err != nil || position >= len(s.Received()) {
			return http.StatusNotFound, `{"code": 20404, "message": "The requested resource was not found", "status": 404}`
		}
		return http.StatusOK, twilioResource(prefix, position, cmp.Or(s.outcome(position), pending))
	}
}

// twilioError returns HTTP status 400 and a JSON body in Twilio's error format. code is Twilio's own error number.
func twilioError(code int, message string) (int, string) {
	return http.StatusBadRequest, fmt.Sprintf(`{"code": %d, "message": %q, "status": 400}`, code, message)
}

// createMessage handles a request to the fake Twilio to send an SMS. It records the message, or answers 400 unless it has 1 to 1,600
// characters.
func (s *StandIn) createMessage(r *http.Request) (int, string) {
	body := r.PostFormValue("Body")
	if body == "" || utf8.RuneCountInString(body) > 1600 {
		return twilioError(21617, "The message body is empty or exceeds the 1600 character limit")
	}
	position := s.accept(Message{To: r.PostFormValue("To"), Text: body})
	return http.StatusCreated, twilioResource("SM", position, "queued")
}

// createCall handles a request to the fake Twilio to start a call. It records what would be spoken, or answers 400 unless the TwiML is
// well-formed and has at most 4,000 characters. Verbs other than Gather and Say, and elements inside Say, are recorded as markup.
func (s *StandIn) createCall(r *http.Request) (int, string) {
	type element struct{ XMLName xml.Name }
	type say struct {
		Text  string    `xml:",chardata"`
		Other []element `xml:",any"`
	}
	var response struct {
		XMLName xml.Name `xml:"Response"`
		Say     say
		Gather  struct {
			Action string `xml:"action,attr"`
			Say    say
		}
		Other []element `xml:",any"`
	}
	twiML := r.PostFormValue("Twiml")
	if utf8.RuneCountInString(twiML) > 4000 || xml.Unmarshal([]byte(twiML), &response) != nil {
		return twilioError(12100, "The TwiML is too long or not well-formed")
	}
	position := s.accept(Message{
		To: r.PostFormValue("To"), Text: cmp.Or(response.Gather.Say.Text, response.Say.Text), Link: response.Gather.Action,
		Markup: fmt.Sprint(response.Other, response.Say.Other, response.Gather.Say.Other), buttonBody: "Digits=1",
	})
	return http.StatusCreated, twilioResource("CA", position, "queued")
}

// listMessages answers a request to the fake Twilio with the incoming SMS replies since the day in the query, newest first, as JSON.
func (s *StandIn) listMessages(r *http.Request) (int, string) {
	day, err := time.Parse(time.DateOnly, r.FormValue("DateSent>"))
	if err != nil {
		return twilioError(20001, "Invalid DateSent")
	}
	messages := []map[string]string{}
	for _, reply := range s.storedReplies() {
		if !reply.At.Before(day) {
			messages = append([]map[string]string{
				{"from": reply.From, "body": reply.Text, "direction": "inbound", "date_created": reply.At.UTC().Format(time.RFC1123Z)},
			}, messages...)
			messages[0]["messaging_service_sid"] = messagingService.FindString(s.Config.From)
		}
	}
	if r.FormValue("To") == "" { // without that filter, the list also has the pages themselves, with their codes
		for _, sent := range s.Received() {
			messages = append(messages, map[string]string{
				"body": sent.Text, "direction": "outbound-api", "date_created": time.Now().UTC().Format(time.RFC1123Z),
			})
		}
	}
	query := r.URL.Query()
	first, _ := strconv.Atoi(query.Get("PageToken"))
	size, _ := strconv.Atoi(cmp.Or(query.Get("PageSize"), "50"))
	var next any
	if first+size < len(messages) {
		query.Set("PageToken", strconv.Itoa(first+size))
		next = r.URL.Path + "?" + query.Encode()
	}
	messages = messages[min(first, len(messages)):min(first+size, len(messages))]
	page, _ := json.Marshal(map[string]any{"messages": messages, "next_page_uri": next}) // plain data always encodes
	return http.StatusOK, string(page)
}
