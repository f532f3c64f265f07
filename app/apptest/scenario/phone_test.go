package scenario

import (
	"net/http"
	"net/http/cookiejar"
	"path"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/porttest"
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

// A phone's offline work arrives late, out of order and twice. The desktops must show each note once and in the order of writing, and the
// phone's status beside a desktop's edit.
func TestAPhonesEditsArriveOnceAndInOrder(t *testing.T) {
	t.Parallel()
	node, gateway := &device{name: "N", folder: filepath.Join(t.TempDir(), "data")}, porttest.Reserve(t)
	node.args = []string{
		"node", "--listen", porttest.Reserve(t), "--gateway", gateway, "--bootstrap", "--cluster", "Works", "--site", siteCode,
	}
	node.start(t)
	c := &cluster{nodes: []*device{node}}
	admin, other := c.join(t, "A", "Ada Lovelace"), c.join(t, "B", "Blaise Pascal")
	admin.create(t, map[string]any{"title": "The first one"}) // Until then, the site has no space to converge in.
	handset := pairPhone(t, admin, node, gateway)
	ticket := admin.create(t, map[string]any{"title": "Dock is dead", "assignee": admin.person}).ID
	awaitConverged(t, node, admin, other)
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
	status := fieldOf(t, new(admin.ticket(t, ticket).RecordView), "status")
	first := queue("note", ticketservice.PhoneCommentInput{Text: "On site"})
	second := queue("note", ticketservice.PhoneCommentInput{Text: "Replaced the dock"})
	start := queue("transition", phone.PhoneTransitionInput{From: status.Value.(string), To: "in_progress", Seen: status.Seen})
	other.set(t, ticket, "location", "Building 2")
	awaitConverged(t, node, admin, other)
	for _, send := range []func(){second, first, start, first, second, start} {
		send()
	}
	awaitConverged(t, node, admin, other)

	for _, d := range []*device{admin, other} {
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
