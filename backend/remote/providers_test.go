package remote

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/mail"
	"holdfast/backend/remote/remotetest"
)

func TestSearchStaysWithinExchangesNumbers(t *testing.T) {
	t.Parallel()
	server := remotetest.StartIMAP(t)
	server.Deliver(t, "Subject: one\r\n\r\n")
	address := server.Proxy(t, func(command string) string {
		for _, digits := range regexp.MustCompile(`\d+`).FindAllString(command, -1) {
			if _, err := strconv.ParseInt(digits, 10, 32); err != nil {
				return "BAD The specified message set is invalid."
			}
		}
		return ""
	})
	inbox, err := (&Account{IMAP: address, Folder: "INBOX", User: "help", Password: remotetest.Password}).OpenInbox(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer inbox.Close()
	if mails, _, err := inbox.NewMessages(Bookmark{}); len(mails) != 1 || err != nil {
		t.Errorf("found %v: %v", mails, err)
	}
}

// The test server refuses EHLO localhost, so every case here also checks the greeting.
func TestSMTPResponsesBlameTheRightParty(t *testing.T) {
	t.Parallel()
	server := remotetest.StartSMTP(t)
	certificate, _ := remotetest.Certificate()
	trust, _ := NewTrust(certificate)
	account := Account{SMTP: server.Address, User: "help", Password: remotetest.Password, Domain: "n.example", Trust: trust}
	send := func(command, response string, size int) error {
		server.Respond(t, command, response)
		defer server.Respond(t, command, "")
		sender, err := account.OpenSender(t.Context())
		if err != nil {
			return err
		}
		defer sender.Close()
		return sender.Send(&mail.Outgoing{
			From: mail.Address{Email: "help@n.example"}, To: []mail.Address{{Email: "eva@k.example"}},
			Files: []mail.File{{Name: "dump.bin", Media: "application/octet-stream", Content: make([]byte, size)}},
		})
	}
	for _, command := range []string{"MAIL", "RCPT", "DATA"} {
		for _, response := range []string{"550 5.4.5", "554 5.2.0", "550 5.1.8", "550 5.2.121", "550 5.2.122", "554 5.4.6"} {
			err := send(command, response+" Limit exceeded", 1)
			if refusal, is := errors.AsType[*Rejection](err); !is || refusal.Permanent || !strings.HasPrefix(refusal.Response, response) {
				t.Errorf("%s to %s must let the mail wait: %#v", response, command, err)
			}
		}
	}
	if refusal, is := errors.AsType[*Rejection](send("RCPT", "550 5.1.1 No such user", 1)); !is || !refusal.Permanent {
		t.Errorf("an unknown recipient: %+v", refusal)
	}
	if refusal, is := errors.AsType[*Rejection](send("DATA", "", 25<<20)); !is || !strings.Contains(refusal.Response, "at most 32.0 MiB") {
		t.Errorf("a mail above the server's limit: %+v", refusal)
	}
	for response, want := range map[string]string{
		"535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.": "not a wrong password",
		"535 5.7.139 Authentication unsuccessful, the user credentials were incorrect.":                 "enter the secret again",
		"454 4.7.0 Too many login attempts, please try again later.":                                    "temporarily unavailable",
	} {
		if got := fault.SentenceOf(send("AUTH", response, 1)); !strings.Contains(got, want) {
			t.Errorf("%s: %s", response, got)
		}
	}
}

func TestHelloNameIsFullyQualified(t *testing.T) {
	for host, want := range map[string]string{
		"Node1.corp.example": "node1.corp.example", "node1": "node1.n.example", "localhost": "holdfast.n.example",
		"localhost.localdomain": "holdfast.n.example", "": "holdfast.n.example", "Zoë's PC": "holdfast.n.example",
	} {
		if got := helloName(host, "n.example"); got != want {
			t.Errorf("%q greets as %q, want %q", host, got, want)
		}
	}
}

var backoffs = map[string]time.Duration{
	"Request is throttled. Suggested Backoff Time: 299961 milliseconds":       299961 * time.Millisecond,
	"Request is throttled. Suggested Backoff Time: 999999999999 milliseconds": time.Hour,
	"Request is throttled.":                         5 * time.Minute,
	"Account exceeded command or bandwidth limits.": 5 * time.Minute,
	"LOGIN failed.":                                 0,
}

func TestBackoffIsReadFromTheResponse(t *testing.T) {
	for response, want := range backoffs {
		if got := Backoff(mailFault(errors.New(response))); got != want {
			t.Errorf("%q: %v, want %v", response, got, want)
		}
	}
}

func FuzzBackoff(f *testing.F) {
	for response := range backoffs {
		f.Add(response)
	}
	f.Fuzz(func(t *testing.T, response string) {
		if got := parseBackoff(response); got < 0 || got > backoffMax {
			t.Errorf("%q: %v", response, got)
		}
	})
}
