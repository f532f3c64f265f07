package mail

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	failureNotice = "Your message could not be delivered to the following address:\n\n<eva@k.example>: 550 5.1.1 No such user\n"
	statusPart    = "--b\nContent-Type: message/delivery-status\n\nFinal-Recipient: rfc822; eva@k.example\nAction: failed\nStatus: 5.1.1\n--b--\n"
)

func TestPeopleWhoWriteAboutBouncesOpenTickets(t *testing.T) {
	mails := []string{
		"From: ben@k.example\nSubject: Undeliverable mail\n\n" + failureNotice,
		"From: ben@k.example\nSubject: Fwd: Undeliverable: Offer\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nWhy?\n" + statusPart,
		"From: ben@k.example\nSubject: Automatic reply: how do I set one up?\n\nPlease help.",
		"From: noreply@k.example\nReply-To: ben@k.example\nSubject: Undeliverable mail\n\n" + failureNotice,
		"From: noreply@parcels.example\nSubject: Delivery failed\n\nYour parcel could not be delivered. Write to help@parcels.example.",
		"From: no-reply@sns.amazonaws.com\nSubject: AWS Notification Message\n\n{\"AlarmName\":\"Disk\"}",
	}
	checkNoReports(t, mails)
}

func TestRealBouncesThatPeopleForwardOpenTickets(t *testing.T) {
	var mails []string
	for _, bounce := range corpus(t, "bounces/*-01.eml") {
		mails = append(mails, "From: ben@k.example\nSubject: Why?\n\n"+bounce,
			"From: ben@k.example\nSubject: Why?\nContent-Type: multipart/mixed; boundary=z\n\n"+
				"--z\nContent-Type: message/rfc822\n\n"+bounce+"\n--z--")
	}
	checkNoReports(t, mails)
}

func checkNoReports(t *testing.T, mails []string) {
	t.Helper()
	for _, raw := range mails {
		if m := Read([]byte(raw)); m.Reaction || m.NoReceipt || len(m.Bounces) > 0 {
			t.Errorf("%.300q is taken for a report", raw)
		}
	}
}

func TestOrdinaryMailIsNoReport(t *testing.T) {
	reports := map[string]bool{"multi_address_bounce2.eml": true, "report_422.eml": true}
	for _, pattern := range []string{"mime/*.eml", "client-replies/*.eml", "reply-bodies/*.txt", "forwards/*.txt"} {
		for name, raw := range corpus(t, pattern) {
			if strings.HasSuffix(name, ".txt") {
				raw = "From: ben@k.example\nSubject: Undeliverable\n\n" + raw
			}
			if m := Read([]byte(raw)); m.Reaction != reports[name] || !m.Reaction && len(m.Bounces) > 0 {
				t.Errorf("%s: %s", name, describe(m))
			}
		}
	}
}

func TestWhatReportsSayAboutRecipients(t *testing.T) {
	const daemon = "From: MAILER-DAEMON@k.example\nTo: it@k.example\n"
	for raw, want := range map[string]string{
		daemon + "Subject: failure notice\n\n" + failureNotice:                                                  "eva@k.example bad",
		daemon + "Subject: Undeliverable: Delayed order\n\n" + failureNotice + "\nReceived: x\n\nIt is delayed": "eva@k.example bad",

		daemon + "\n" + failureNotice + "\n<tom@k.example>: 552 5.2.2 Full": "eva@k.example bad tom@k.example",

		daemon + "\nFailed:\neva@k.example\ntom@k.example\n\nTranscript: 550 5.1.1 <eva@k.example> unknown":         "eva@k.example tom@k.example",
		daemon + "X-Failed-Recipients: eva@k.example\n\nNo.":                                                        "eva@k.example",
		daemon + "\nFailed:\neva@k.example\n550 5.1.1 <it@k.example>: Sender address rejected":                      "eva@k.example",
		daemon + "\nError 550 5.1.1\n\n--- Original message ---\nTo: eva@k.example":                                 "eva@k.example",
		daemon + "\nError 550 5.1.1\n\n--- Original message ---\nTo: eva@k.example\nCc: tom@k.example":              "",
		daemon + "Subject: Warning: message delayed\n\n" + failureNotice:                                            "",
		daemon + "\nError. This is a warning only.\neva@k.example":                                                  "",
		"From: tom@k.example\nAuto-Submitted: auto-replied\n\nI am unable to answer. Write to\neva@k.example":       "",
		"From: eva@k.example\nContent-Type: multipart/report; boundary=b\n\n--b\n\nRead by\neva@k.example\n--b--\n": "",
	} {
		m := Read([]byte(raw))
		var got []string
		for _, bounce := range m.Bounces {
			if got = append(got, bounce.Email); bounce.IsBadAddress() {
				got = append(got, "bad")
			}
		}
		if !m.Reaction || !m.NoReceipt || strings.Join(got, " ") != want {
			t.Errorf("%q gives %q, want %q: %s", raw, got, want, describe(m))
		}
	}
}

func FuzzBounceText(f *testing.F) {
	f.Add(failureNotice + "tom@k.example\n\nOriginal message\nTo: ben@k.example")
	f.Add(statusPart)
	f.Add(`{"bounce":{"bouncedRecipients":[{"emailAddress":"eva@k.example"}]}}`)
	f.Fuzz(func(t *testing.T, text string) {
		text = toUTF8(text)
		bounces := append((&Mail{Text: fromPlain(text)}).bouncesInText(text, nil), sesBounces(text)...)
		for _, bounce := range bounces {
			if !strings.Contains(bounce.Email, "@") || !utf8.ValidString(fmt.Sprint(bounce)) || len(bounces) > 2*bouncesMax {
				t.Errorf("%q gives %v", text, bounces)
			}
		}
	})
}
