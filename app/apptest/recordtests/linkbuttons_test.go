package recordtests_test

import (
	"net/http"
	"slices"
	"testing"

	"holdfast/app/apptest"
	linkservice "holdfast/backend/itsm/linkbutton/service"
)

const linkButtonsFile = "interface/link-buttons.yaml"

func TestLinkButtonsTakeTheirValuesFromTheRecordItsPersonAndTheirAssets(t *testing.T) {
	p := apptest.New(t)
	p.PublishFile(t, linkButtonsFile, `schemes: [vnc]
buttons:
  - {label: Chat, address: "https://chat.example/?users={email}", show_on: [assets, people, tickets]}
  - {label: Screen, address: "vnc://{name}/{serial}", show_on: [assets, tickets]}
`)
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva+it@example.org"})
	laptop := p.Create(t, "asset", apptest.Fields{"name": "nb-1", "class": "laptop", "serial": "A/1 #2", "user": eva})
	spare := p.Create(t, "asset", apptest.Fields{"name": "nb-2", "class": "laptop"})
	ticket := p.CreateIncident(t, apptest.Fields{"title": "No sound", "caller": eva})
	p.Settle(t)
	chat := linkservice.LinkButton{Label: "Chat", Address: "https://chat.example/?users=eva%2Bit%40example.org"}
	const screen = "vnc://nb-1/A%2F1%20%232"
	for id, want := range map[string][]linkservice.LinkButton{
		eva: {chat}, spare: {}, laptop: {chat, {Label: "Screen", Address: screen}},
		ticket: {chat, {Label: "Screen", Address: screen, Asset: "nb-1"}},
	} {
		if got := apptest.Get[linkservice.LinkButtons](t, p, "/records/"+id+"/link-buttons").Buttons; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	for address, want := range map[string]bool{"vnc://nb-1": true, "ssh://nb-1": false} {
		if status, body := p.Fetch(t, "/link-buttons/check?address="+address); (status == http.StatusOK) != want {
			t.Errorf("%s: %d %s", address, status, body)
		}
	}
}

func TestALinkButtonThatCannotWorkIsRefused(t *testing.T) {
	p := apptest.New(t)
	for address, want := range map[string]string{
		"ssh://{name}": "allowed schemes", "javascript:alert(1)": "never opened", "{name}": "begin with a scheme",
		"https://example.org/{cereal}": "cereal", "https://example.org/{serial": "no counterpart",
	} {
		text := "schemes: [javascript]\nbuttons: [{label: Open, address: \"" + address + "\", show_on: [assets]}]\n"
		response := p.Request(t, http.MethodPost, "/config/form", apptest.Fields{"path": linkButtonsFile, "text": text})
		apptest.AssertContains(t, response.Body.String(), want)
	}
}
