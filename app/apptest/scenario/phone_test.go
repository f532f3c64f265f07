package scenario

import (
	"net/http"
	"net/http/cookiejar"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	accessservice "holdfast/backend/itsm/access/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// browserTransport sends requests as a page of its origin does, without an API token.
type browserTransport struct{ origin string }

func (b browserTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	request.Header.Del("Authorization")
	request.Header.Set("Origin", b.origin)
	return http.DefaultTransport.RoundTrip(request)
}

// pairPhone allows phones at a gateway's address, and returns the phone of an administrator. Only its API can be called.
func pairPhone(t *testing.T, admin, node *device, address string) *device {
	t.Helper()
	origin := "http://" + address
	admin.call(t, http.MethodPost, "/records/browser_access", map[string]any{"fields": map[string]any{
		"title": "Holdfast", "url": origin, "allow_phones": true,
	}}, nil)
	awaitConverged(t, node, admin)
	var link accessservice.PairingLink
	admin.call(t, http.MethodPost, "/people/"+admin.person+"/pairing-link", nil, &link)
	awaitConverged(t, node, admin)

	jar, _ := cookiejar.New(nil) // cannot fail without options
	phone := &device{
		name: "phone", ready: readiness{URL: origin}, observed: admin.observed,
		http: &http.Client{Jar: jar, Transport: browserTransport{origin}},
	}
	pairing := map[string]any{"token": path.Base(link.URL), "name": "Pixel"}
	await(t, "the gateway knows the link", syncTimeout, func() bool {
		return phone.try(http.MethodPost, "/phone/pairing/start", pairing, nil) == nil
	})
	phone.call(t, http.MethodPost, "/phone/pairing/finish", pairing, nil)
	return phone
}

// checkReceivesPhoneEdits sends a phone's offline work late, out of order and twice. The old desktop must show each note once and in the
// order of writing, and the phone's status beside its own edit.
func checkReceivesPhoneEdits(t *testing.T, handset, node, current, old *device) {
	t.Helper()
	ticket := current.create(t, map[string]any{"title": "Dock is dead", "assignee": current.person}).ID
	awaitConverged(t, node, current, old)
	at := time.Now()
	queue := func(name string, input any) (send func()) {
		at = at.Add(time.Millisecond)
		action := web.PhoneActionRequest[any]{ID: uuid.NewString(), At: at, Record: ticket, Input: input}
		return func() {
			await(t, "the phone's "+name+" is committed", syncTimeout, func() bool {
				var result phone.PhoneActionResult
				return handset.try(http.MethodPost, "/phone/actions/"+name, action, &result) == nil && result.State == phone.Committed
			})
		}
	}
	status := fieldOf(t, new(current.ticket(t, ticket).RecordView), "status")
	first := queue("note", ticketservice.PhoneCommentInput{Text: "On site"})
	second := queue("note", ticketservice.PhoneCommentInput{Text: "Replaced the dock"})
	start := queue("transition", phone.PhoneTransitionInput{From: status.Value.(string), To: "in_progress", Seen: status.Seen})
	old.set(t, ticket, "location", "Building 2")
	awaitConverged(t, node, current, old)
	for _, send := range []func(){second, first, start, first, second, start} {
		send()
	}
	awaitConverged(t, node, current, old)

	for _, d := range []*device{current, old} {
		view := d.ticket(t, ticket)
		var notes []string
		for _, entry := range view.Conversation {
			if entry.Kind == "note" {
				notes = append(notes, entry.Text)
			}
		}
		if !slices.Equal(notes, []string{"On site", "Replaced the dock"}) {
			t.Errorf("%s shows the notes %q", d.name, notes)
		}
		for field, want := range map[string]string{"status": "in_progress", "location": "Building 2"} {
			if got := fieldOf(t, &view.RecordView, field).Value; got != want {
				t.Errorf("%s shows the %s %q, want %q", d.name, field, got, want)
			}
		}
	}
}
