package remote

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/mail"
	"holdfast/backend/remote/graph/graphtest"
)

const graphAddress = "help@n.example"

// graphSite is a local Graph server with one mailbox, and a reader's bookmark.
type graphSite struct {
	*graphtest.Server
	mailbox  *graphtest.Mailbox
	bookmark Bookmark
}

func newGraphSite(t *testing.T) *graphSite {
	t.Parallel()
	server := graphtest.Start(t)
	server.Configure(func(s *graphtest.Settings) { s.PageSizeMax = 2 })
	return &graphSite{Server: server, mailbox: server.AddMailbox(graphAddress)}
}

func (s *graphSite) account() *Account {
	credentials := &clientcredentials.Config{
		TokenURL: s.URL + "/" + graphtest.Tenant + "/oauth2/v2.0/token", ClientID: graphtest.ClientID, ClientSecret: graphtest.Secret,
		Scopes: []string{s.URL + "/.default"}, AuthStyle: oauth2.AuthStyleInParams,
	}
	return &Account{Graph: s.URL, User: graphAddress, Folder: "INBOX", Token: credentials.Token}
}

// deliver adds a message with a subject, which was received some minutes ago.
func (s *graphSite) deliver(subject string, minutesAgo int, message graphtest.Message) string {
	message.Raw = fmt.Sprintf("From: eva@k.example\r\nMessage-ID: <%s@k.example>\r\nSubject: %[1]s\r\n\r\nText\r\n", subject)
	message.Received = time.Now().Add(-time.Duration(minutesAgo) * time.Minute)
	return s.mailbox.Deliver(message)
}

func openInbox(t *testing.T, account *Account) Inbox {
	t.Helper()
	inbox, err := account.OpenInbox(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return inbox
}

// expectNew reads the new messages as the connector does, and compares their subjects.
func (s *graphSite) expectNew(t *testing.T, inbox Inbox, want ...string) {
	t.Helper()
	keys, next, err := inbox.NewMessages(s.bookmark)
	var subjects []string
	for _, key := range keys {
		raw, fetching := inbox.Fetch(key)
		subjects, err = append(subjects, mail.Read(raw).Subject), errors.Join(err, fetching)
	}
	if err := errors.Join(err, inbox.MarkRead(keys)); err != nil || !slices.Equal(subjects, want) {
		t.Fatalf("read %v, want %v: %v", subjects, want, err)
	}
	s.bookmark = next
}

// intercept answers the next count requests whose path ends with suffix.
func (s *graphSite) intercept(suffix string, count int, respond func(http.ResponseWriter)) {
	s.Configure(func(settings *graphtest.Settings) {
		settings.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
			if count == 0 || !strings.HasSuffix(r.URL.Path, suffix) {
				return false
			}
			count--
			respond(w)
			return true
		}
	})
}

func expectFault(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("want an error with %q, got %v", want, err)
	}
}

func TestGraphReadsWhatIsNewOrUnread(t *testing.T) {
	s := newGraphSite(t)
	old := s.deliver("old", 90, graphtest.Message{IsRead: true})
	filed := s.deliver("filed", 80, graphtest.Message{IsRead: true, Folder: "Archiv"})
	for i, subject := range []string{"a", "b", "c", "d", "e"} {
		s.deliver(subject, 70-i, graphtest.Message{})
	}
	inbox := openInbox(t, s.account())
	if unread, err := inbox.Unread(); len(unread) != 5 || err != nil {
		t.Errorf("%d messages are unread: %v", len(unread), err)
	}
	s.expectNew(t, inbox, "a", "b", "c", "d", "e")
	s.expectNew(t, inbox)
	idle := s.bookmark
	if s.expectNew(t, inbox); s.bookmark.Delta != idle.Delta || s.mailbox.Unread() != 0 {
		t.Errorf("an idle mailbox moves its bookmark, or %d messages are unread", s.mailbox.Unread())
	}

	s.deliver("opened", 5, graphtest.Message{IsRead: true})
	s.mailbox.Move(filed, "")
	s.mailbox.SetRead(old, false)
	spam := s.deliver("spam", 4, graphtest.Message{})
	if err := inbox.Wait(time.Hour); err != nil {
		t.Fatal(err)
	}
	s.mailbox.Move(spam, "Junk")
	s.expectNew(t, inbox, "old", "filed", "opened")

	s.deliver("overnight", 3, graphtest.Message{IsRead: true})
	s.expectNew(t, openInbox(t, s.account()), "overnight")
}

func TestGraphFollowsAMovedMessageAndDropsADeletedOne(t *testing.T) {
	s := newGraphSite(t)
	moved, deleted := s.deliver("moved", 3, graphtest.Message{}), s.deliver("deleted", 2, graphtest.Message{})
	opened := s.deliver("opened", 1, graphtest.Message{})
	inbox := openInbox(t, s.account())
	keys, next, err := inbox.NewMessages(Bookmark{})
	if len(keys) != 3 || err != nil {
		t.Fatal(keys, err)
	}
	s.mailbox.Move(moved, "Archiv")
	s.mailbox.Delete(deleted)
	s.mailbox.SetRead(opened, true)
	raw, err := inbox.Fetch(keys[0])
	if _, gone := inbox.Fetch(keys[1]); err != nil || mail.Read(raw).Subject != "moved" || !errors.Is(gone, ErrUnreadable) {
		t.Errorf("the moved message: %v; the deleted one: %v", err, gone)
	}
	if err := inbox.MarkRead(keys); err != nil || s.mailbox.Unread() != 0 {
		t.Errorf("%d unread: %v", s.mailbox.Unread(), err)
	}
	next.Retry = keys
	if _, next, err = inbox.NewMessages(next); err != nil || !slices.Equal(next.Retry, keys[2:]) {
		t.Errorf("%v remain to be retried: %v", next.Retry, err)
	}
	if name := inbox.Describe(keys[2]); !strings.Contains(name, `(eva@k.example, "opened")`) {
		t.Error(name)
	}
}

func TestGraphRecoversFromAnUnusableDeltaLink(t *testing.T) {
	s := newGraphSite(t)
	s.deliver("old", 90, graphtest.Message{IsRead: true})
	s.expectNew(t, openInbox(t, s.account()))
	for i, spoil := range []func(){s.ExpireDeltaLinks, func() { s.bookmark.Delta += "!" }, func() { s.bookmark.Delta = "%" }} {
		opened, unread := fmt.Sprint("opened", i), fmt.Sprint("unread", i)
		s.deliver(opened, 20-2*i, graphtest.Message{IsRead: true})
		s.deliver(unread, 19-2*i, graphtest.Message{})
		spoil()
		s.expectNew(t, openInbox(t, s.account()), opened, unread)
	}
}

func TestGraphDoesNotDownloadProcessedMailAgain(t *testing.T) {
	s := newGraphSite(t)
	account := s.account()
	account.IsImported = func(id string, _ time.Time) bool { return id != "new@k.example" }
	s.expectNew(t, openInbox(t, account))
	s.deliver("processed", 3, graphtest.Message{IsRead: true})
	s.deliver("unmarked", 2, graphtest.Message{})
	s.deliver("new", 1, graphtest.Message{IsRead: true})
	s.expectNew(t, openInbox(t, account), "unmarked", "new")
}

func TestGraphTokenNeverGoesToAnotherServer(t *testing.T) {
	s := newGraphSite(t)
	var requests atomic.Int32
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer other.Close()
	s.expectNew(t, openInbox(t, s.account()))
	s.bookmark.Delta = strings.Replace(s.bookmark.Delta, s.URL, other.URL, 1)
	s.expectNew(t, openInbox(t, s.account()))

	s.Configure(func(settings *graphtest.Settings) { settings.LinkBase = other.URL })
	for _, subject := range []string{"a", "b", "c"} { // the third message needs a next link, and the others a delta link
		s.deliver(subject, 1, graphtest.Message{})
		_, _, err := openInbox(t, s.account()).NewMessages(Bookmark{})
		expectFault(t, err, "links to another server")
	}
	s.intercept("/inbox", 1, func(w http.ResponseWriter) {
		w.Header().Set("Location", other.URL)
		w.WriteHeader(http.StatusTemporaryRedirect)
	})
	_, err := s.account().OpenInbox(t.Context())
	if expectFault(t, err, "307"); requests.Load() > 0 {
		t.Errorf("the other server got %d requests", requests.Load())
	}
}

func TestGraphAddressesNeedHTTPS(t *testing.T) {
	for address, want := range map[string]bool{
		"https://graph.example": true, "http://127.0.0.1:8080": true, "http://graph.example": false, "https://a@graph.example": false,
		"https://graph.example?": false, "ftp://localhost": false, "https://": false, "https://a b": false,
	} {
		if _, err := ParseServiceURL(address); (err == nil) != want {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestGraphFindsAFolderByItsName(t *testing.T) {
	s := newGraphSite(t)
	s.deliver("top", 1, graphtest.Message{Folder: "Tickets"})
	s.deliver("nested", 1, graphtest.Message{Folder: "Posteingang/Büro 'Süd'"})
	s.deliver("again", 1, graphtest.Message{Folder: "Posteingang/Tickets"})
	account := s.account()
	for folder, want := range map[string]string{"tickets": "top", "INBOX/büro 'süd'": "nested", "/Posteingang/Tickets/": "again"} {
		account.Folder = folder
		s.expectNew(t, openInbox(t, account), want)
	}
	account.Folder = "Inbox/Ticket"
	_, err := account.OpenInbox(t.Context())
	expectFault(t, err, "no such folder")
}

func TestGraphTokensAreCachedAndRenewed(t *testing.T) {
	s := newGraphSite(t)
	account := s.account()
	inbox := openInbox(t, account)
	s.expectNew(t, inbox)
	s.deliver("a", 1, graphtest.Message{})
	s.ExpireTokens()
	s.expectNew(t, inbox, "a")
	if _, err := account.OpenSender(t.Context()); err != nil || s.TokensIssued() != 2 {
		t.Errorf("%d tokens were issued: %v", s.TokensIssued(), err)
	}

	s.Configure(func(settings *graphtest.Settings) { settings.TokenLifetime = 2 * time.Second })
	inbox = openInbox(t, s.account())
	time.Sleep(1100 * time.Millisecond)
	if s.expectNew(t, inbox); s.TokensIssued() < 4 {
		t.Error("a token is not renewed before it expires")
	}

	s.Configure(func(settings *graphtest.Settings) { settings.SecretExpired = true })
	s.ExpireTokens()
	_, _, err := inbox.NewMessages(s.bookmark)
	if expectFault(t, err, "AADSTS7000222"); !fault.Is(err, fault.Forbidden) {
		t.Errorf("an expired secret: %v", err)
	}
}

func TestGraphWaitsAsLongAsItIsAsked(t *testing.T) {
	s := newGraphSite(t)
	const pause = 80 * time.Millisecond
	for _, status := range []int{http.StatusTooManyRequests, http.StatusServiceUnavailable} {
		inbox := openInbox(t, s.account())
		for _, step := range []string{"/delta", "/$value", "/$batch", "AAA="} { // the last is a request inside the batch
			s.deliver("a", 1, graphtest.Message{})
			s.intercept(step, 2, func(w http.ResponseWriter) { graphtest.Throttle(w, status, pause) })
			began := time.Now()
			if s.expectNew(t, inbox, "a"); time.Since(began) < 2*pause || s.mailbox.Unread() != 0 {
				t.Errorf("%d for %s: waited %v, and %d are unread", status, step, time.Since(began), s.mailbox.Unread())
			}
		}
		s.intercept("", 2, func(w http.ResponseWriter) { graphtest.Throttle(w, status, 2*time.Minute) })
		_, fetching := inbox.Fetch("any")
		_, sending := s.account().OpenSender(t.Context())
		if Backoff(fetching) != 2*time.Minute || Backoff(sending) != 2*time.Minute {
			t.Errorf("%d with a long pause: %v, %v", status, fetching, sending)
		}
		if err := inbox.MarkRead([]MessageKey{"any"}); Backoff(err) < time.Minute {
			t.Errorf("%d: a request was made during the pause: %v", status, err)
		}
	}
}

func graphMail() *mail.Outgoing {
	return &mail.Outgoing{
		ID: "LYO-00001.1@n.example", From: mail.Address{Email: graphAddress}, Subject: "Grüße", Text: "Hello", Date: time.Now(),
		To: []mail.Address{{Email: "eva@k.example"}}, Cc: []mail.Address{{Email: "tom@k.example"}},
		Bcc: []mail.Address{{Email: "audit@k.example"}, {Email: "audit@n.example"}}, References: []string{"first@k.example"},
	}
}

func (s *graphSite) send(t *testing.T, message *mail.Outgoing) error {
	sender, err := s.account().OpenSender(t.Context())
	if err != nil {
		return err
	}
	defer sender.Close()
	return sender.Send(message)
}

func TestGraphSendsMailOfAnySize(t *testing.T) {
	s := newGraphSite(t)
	// The sizes need one request, a draft, a file just too small for an upload session, and a session with two ranges.
	for _, size := range []int{10, 2_300_000, 3_000_000, 3_400_000} {
		message, content := graphMail(), make([]byte, size)
		rand.Read(content)
		message.HTML = `<p><img src="/api/v1/files/1" alt="screen"></p>`
		message.Files = []mail.File{
			{Name: "screen.png", Media: "image/png", Content: []byte("picture"), Placeholder: "/files/1"},
			{Name: "dump.bin", Media: "application/octet-stream", Content: content},
		}
		err := s.send(t, message)
		sent := s.TakeSent()
		if err != nil || len(sent) != 1 || s.mailbox.Drafts() != 0 {
			t.Fatalf("%d bytes: %d mails, %d drafts: %v", size, len(sent), s.mailbox.Drafts(), err)
		}
		got := mail.Read([]byte(sent[0].Raw))
		if got.ID != message.ID || !slices.Equal(slices.Compact(got.References), message.References) || got.Subject != message.Subject ||
			!slices.Equal(sent[0].Recipients, message.Recipients()) || strings.Contains(sent[0].Raw, "audit@") {
			t.Errorf("%d bytes: to %v as %.600s", size, sent[0].Recipients, sent[0].Raw)
		}
		if len(got.Files) != 2 || !slices.ContainsFunc(got.Files, func(f mail.File) bool { return bytes.Equal(f.Content, content) }) ||
			!slices.ContainsFunc(got.Files, func(f mail.File) bool { return f.Placeholder != "" }) ||
			!strings.Contains(sent[0].Raw, `src="cid:picture1.`) {
			t.Errorf("%d bytes: the attachment or the embedded picture is missing among %d files", size, len(got.Files))
		}
	}
}

func TestGraphRepeatsASubmissionOnlyIfItHadNoEffect(t *testing.T) {
	s := newGraphSite(t)
	sender, err := s.account().OpenSender(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer sender.Close()
	large := graphMail()
	large.Files = []mail.File{{Name: "dump.bin", Media: "application/octet-stream", Content: make([]byte, 2_300_000)}}
	for step, message := range map[string]*mail.Outgoing{"/sendMail": graphMail(), "/attachments": large, "/send": large} {
		for status, want := range map[int]int{
			http.StatusUnauthorized: 1, http.StatusTooManyRequests: 1, http.StatusServiceUnavailable: 0, http.StatusGatewayTimeout: 0,
		} {
			s.intercept(step, 1, func(w http.ResponseWriter) { graphtest.Throttle(w, status, time.Millisecond) })
			if err, sent := sender.Send(message), s.TakeSent(); len(sent) != want || (err == nil) != (want == 1) {
				t.Errorf("%d for %s: %d mails were sent, want %d: %v", status, step, len(sent), want, err)
			}
		}
	}
}

func TestGraphRefusalsBlameTheRightParty(t *testing.T) {
	s := newGraphSite(t)
	expectRejection := func(err error, permanent bool) {
		t.Helper()
		if rejection, is := errors.AsType[*Rejection](err); !is || rejection.Permanent != permanent || s.mailbox.Drafts() != 0 {
			t.Errorf("want a rejection (permanent: %t) and no drafts, got %#v and %d", permanent, err, s.mailbox.Drafts())
		}
	}
	message := graphMail()
	message.Cc[0].Email = "malformed@k.example"
	refused, _ := errors.AsType[RecipientRejections](s.send(t, message))
	if sent := s.TakeSent(); len(refused) != 1 || refused["malformed@k.example"] == nil || len(sent) != 1 || len(sent[0].Recipients) != 3 {
		t.Errorf("one bad recipient: %v, %v", refused, sent)
	}
	message.Only = []string{"audit@k.example"}
	if err, sent := s.send(t, message), s.TakeSent(); err != nil || len(sent) != 1 || !slices.Equal(sent[0].Recipients, message.Only) {
		t.Errorf("a retry for one recipient: %v, %v", err, sent)
	}

	large := graphMail()
	large.Files = []mail.File{{Name: "dump.bin", Media: "application/octet-stream", Content: make([]byte, 2_300_000)}}
	s.intercept("/attachments", 1, func(w http.ResponseWriter) {
		graphtest.Refuse(w, http.StatusInternalServerError, "ErrorInternalServerError", "An internal server error occurred.")
	})
	expectRejection(s.send(t, large), false)
	s.Configure(func(settings *graphtest.Settings) { settings.MailBytesMax = 1 << 20 })
	expectRejection(s.send(t, large), true)
	s.Configure(func(settings *graphtest.Settings) { settings.Permissions = []string{graphtest.MailSend} })
	expectRejection(s.send(t, large), false)

	s.Configure(func(settings *graphtest.Settings) { settings.Permissions = []string{graphtest.MailReadWrite} })
	account := s.account()
	_, err := account.OpenSender(t.Context())
	expectFault(t, err, "the permission Mail.Send for")
	account = s.account()
	account.User = "nobody@n.example"
	_, err = account.OpenInbox(t.Context())
	if expectFault(t, err, "no mailbox with this address"); len(s.TakeSent()) > 0 {
		t.Error("a refused mail was sent")
	}
}

func TestTheConnectionTestNamesAMisspeltFolderOrMailbox(t *testing.T) {
	s := newGraphSite(t)
	account := s.account()
	account.Folder = "Tikets"
	_, err := account.TestInbox(t.Context())
	expectFault(t, err, "“Tikets” was not found. Check the spelling")
	account = s.account()
	account.User = "hlep@n.example"
	_, err = account.TestSender(t.Context(), nil)
	expectFault(t, err, "hlep@n.example was not found. Check the spelling")
}

func TestStoredBookmarksMayHoldUIDsAsNumbers(t *testing.T) {
	var bookmark Bookmark
	err := json.Unmarshal([]byte(`{"Folder":"help/INBOX","Validity":7,"Next":12,"Retry":[9,"4"]}`), &bookmark)
	if err != nil || len(bookmark.Retry) != 2 || bookmark.Retry[0] != "9" || bookmark.Retry[1] != "4" {
		t.Errorf("%+v: %v", bookmark, err)
	}
}
