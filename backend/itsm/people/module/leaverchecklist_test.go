//holdfast:serial

package module_test

import (
	"strings"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	peopleservice "holdfast/backend/itsm/people/service"
)

func TestTheLeaverChecklistNamesDevicesAndTokens(t *testing.T) {
	h := desktest.New(t)
	for title, person := range map[string]record.ID{"Nightly export": desktest.Ben, "Monitoring": desktest.Ana} {
		h.MustCreate(desktest.Admin, "script_token", map[string]record.Value{
			"title": record.Text(title), "acts_as": record.Ref(person), "token_rights": record.Text("read"),
			"token_until": record.Instant(1 << 60),
		})
	}
	h.Deactivate(desktest.Ben)
	checklist := desk.Creation{Kind: "request", Site: "LYO", Fields: map[string]record.Value{"title": record.Text("Leaver:")}}
	drafts, err := peopleservice.LeaverChecklists(h.Desk, checklist, nil, h.Clock)
	if err != nil || len(drafts) != 1 {
		t.Fatalf("%d checklists: %v", len(drafts), err)
	}
	_, err = h.Append(t.Context(), drafts...)
	desktest.Must(t, err)
	text := h.States[drafts[0].Mutations[0].Record].Text("description")
	named := map[string]bool{"Device: other laptop": true, "API token: Nightly export": true, "Monitoring": false, "Sync node": false}
	for words, want := range named {
		if strings.Contains(text, words) != want {
			t.Errorf("%q in the checklist: want %v\n%s", words, want, text)
		}
	}
}
