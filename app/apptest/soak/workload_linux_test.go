package soak

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/site/operations"
)

// newTitle returns a unique title, and notes that an incident must have it in the end.
func (s *soakSite) newTitle(subject string) string {
	title := fmt.Sprintf("%s %06d", subject, len(s.titles))
	s.titles = append(s.titles, title)
	return title
}

// work follows up on a technician's previous ticket, creates the next one, and reads what the screens read. Every seventh ticket stays
// open, so that SLA targets are breached.
func (s *soakSite) work(t *testing.T, d *device) {
	if d.openTicket != "" && len(s.notes)%7 != 0 {
		s.addNote(t, d)
		d.Resolve(t, d.openTicket, s.service)
	}
	title := s.newTitle("Printer jams")
	d.openTicket = d.Create(t, "incident", apptest.Fields{"title": title, "caller_name": "Eva", "channel": "phone", "service": s.service})
	s.addNote(t, d)
	if len(s.notes)%5 == 0 {
		content := strings.Repeat(title+"\n", 100)
		path, _ := d.Attach(t, d.openTicket, "printer.log", "text/plain", []byte(content))
		s.attachments[path] = content
	}
	for _, path := range []string{
		"/tickets", "/records/" + d.openTicket + "/history", "/search?q=" + url.QueryEscape(title), "/reports/count?kind=incident",
	} {
		apptest.Get[any](t, d.App, path)
	}
}

func (s *soakSite) addNote(t *testing.T, d *device) {
	d.Comment(t, d.openTicket, "notes", "Cleaned the rollers and printed a test page.")
	s.notes[d.openTicket]++
}

// exchangeMail delivers a requester's mail and waits for the receipt. Sending is at least once, so a receipt may be repeated after a change
// of leader, but only with the same Message-ID.
func (s *soakSite) exchangeMail(t *testing.T, round int) {
	title := s.newTitle("Scanner fails")
	s.imap.Deliver(t, mailtest.Message(fmt.Sprintf("requester%d@kestrel.example", round%50), "Subject: "+title, "It beeps."))
	waittest.Equal(t, "the number of unread mails", 0, func() int { return s.imap.Unread(t) })
	s.clock.advance(time.Minute) // outgoing mail is held back for batching
	waittest.True(t, "the receipt for "+title, func() bool {
		for _, sent := range s.smtp.Take(t) {
			_, subject, _ := strings.Cut(sent.Subject, "] ")
			if earlier, repeated := s.receipts[subject]; repeated && earlier != sent.ID {
				t.Errorf("%q has two different receipts", subject)
			}
			s.receipts[subject] = sent.ID
		}
		return s.receipts[title] != ""
	})
}

// raiseAlert posts an alert twice, waits for its incident, and clears it.
func (s *soakSite) raiseAlert(t *testing.T, node *device) {
	title := s.newTitle("Disk full")
	s.postAlert(t, node, title, "open")
	s.postAlert(t, node, title, "open")
	s.clock.advance(time.Second)
	node.WaitForText(t, "/records?kind=incident&limit=200&fields=title", title)
	s.postAlert(t, node, title, "clear")
}

// postAlert retries until the node accepts the alert, as monitoring tools do.
func (s *soakSite) postAlert(t *testing.T, node *device, title, state string) {
	body := url.Values{"title": {title}, "state": {state}}.Encode()
	waittest.Equal(t, "the status of an alert's response", http.StatusOK, func() int {
		request, response := httptest.NewRequest(http.MethodPost, s.alertSource.Path, strings.NewReader(body)), httptest.NewRecorder()
		request.Header.Set("Authorization", "Bearer "+s.alertSource.Token)
		gateway.Alerts(node.AuthenticateAlertSource).ServeHTTP(response, request)
		return response.Code
	})
}

// waitForBackup waits until the schedule has made the backup that is due, if any.
func (s *soakSite) waitForBackup(t *testing.T) {
	s.clock.advance(time.Minute)
	waittest.For(t, "the scheduled backup", func() (string, bool) {
		status := apptest.Get[operations.BackupStatus](t, s.nodes[0].App, "/backups/schedule")
		isDone := status.Next != nil && status.Next.After(s.clock.now()) && status.Last != nil
		if !isDone && !status.Running {
			s.clock.advance(time.Second) // the schedule is only checked once a minute
		}
		return fmt.Sprintf("running %t, next %v, problem %v", status.Running, status.Next, status.Problem), isDone
	})
}
