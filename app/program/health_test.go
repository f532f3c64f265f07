package program

import (
	"net/http"
	"path/filepath"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
)

// TestAnEditOfALostRecordIsExplainedAndCanBeDiscarded loses a record's creation with a disk. A later edit of the record says why it
// waits, and discarding it releases the edits behind it.
func TestAnEditOfALostRecordIsExplainedAndCanBeDiscarded(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	waitCommitted(t, p)
	gone, kept := uuid.Must(uuid.NewV7()), uuid.Must(uuid.NewV7())
	lyon := record.SiteSpace("LYO")
	ids, err := p.site.store.Append(
		t.Context(),
		record.Draft{
			Space:     lyon,
			Author:    p.site.actor().Person,
			Action:    "edit",
			Mutations: []record.Mutation{{Op: record.OpText, Record: gone, Field: "description", Value: record.Text("Typed for nothing?")}},
		},
		record.Draft{Space: lyon, Author: p.site.actor().Person, Action: "import", Mutations: []record.Mutation{
			{Op: record.OpCreate, Record: kept, Kind: "incident"},
			{Op: record.OpSet, Record: kept, Field: "title", Value: record.Text("Behind it")},
			{Op: record.OpTransition, Record: kept, Field: "status", Value: record.Text("new")},
		}},
	)
	if err != nil {
		t.Fatal(err)
	}
	waiting := callAPIAndDecode[conflict.PendingEdits](t, p, http.MethodGet, "/sync/waiting", nil)
	if len(waiting.Edits) != 2 {
		t.Fatalf("waiting are %+v", waiting)
	}
	first, second := waiting.Edits[0], waiting.Edits[1]
	if len(first.MissingRecords) != 1 || first.MissingRecords[0] != gone.String() || first.BlockedBy != "" || len(first.Texts) != 1 ||
		first.Texts[0].Text != "Typed for nothing?" {
		t.Errorf("the first says %+v", first)
	}
	if second.BlockedBy != first.Edit || len(second.MissingRecords) != 0 {
		t.Errorf("the second says %+v", second)
	}
	giveUp := func(edit string) map[string]any { return map[string]any{"edits": []string{edit}} }
	if answer := callAPI(t, p, http.MethodPost, "/sync/give-up", giveUp(second.Edit)); answer.Code != http.StatusConflict {
		t.Errorf("what waits for nothing that is gone is given up: %s", answer.Body)
	}
	callAPIAndDecode[conflict.PendingEdits](t, p, http.MethodPost, "/sync/give-up", giveUp(first.Edit))
	waitCommitted(t, p)
	if state, err := p.site.store.Committed(kept); err != nil || state == nil {
		t.Errorf("what waited behind it is %v, %v", state, err)
	}
	if o, found := p.site.store.Outcome(ids[0]); !found || o.Result != record.Parked {
		t.Errorf("the outcome is %+v", o)
	}
	if review := callAPIAndDecode[conflict.ConflictReview](t, p, http.MethodGet, "/conflicts", nil); review.Total != 0 {
		t.Errorf("it is still to be looked at: %+v", review)
	}
}

func TestClusterHealthShowsRecoverability(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	care := callAPIAndDecode[operations.ClusterHealth](t, p, http.MethodGet, "/sync/care", nil)
	if care.RecoveryKey != nil || care.Backup != nil || !care.MakesKeys || !care.MayManage || !care.Node || len(care.Recoveries) > 0 ||
		care.BackupFile == "" {
		t.Errorf("a new site's care is %+v", care)
	}
	if key := callAPIAndDecode[api.RecoveryKey](t, p, http.MethodPost, "/sync/recovery-key", nil); key.Key == "" {
		t.Error("the key is empty")
	}
	file := filepath.Join(t.TempDir(), "first.age")
	callAPIAndDecode[operations.Backup](t, p, http.MethodPost, "/sync/backup", map[string]string{"file": file})
	care = callAPIAndDecode[operations.ClusterHealth](t, p, http.MethodGet, "/sync/care", nil)
	if care.RecoveryKey == nil || care.Backup == nil || care.Backup.File != file || filepath.Dir(care.BackupFile) != filepath.Dir(file) {
		t.Errorf("a site's care with a key and a backup is %+v", care)
	}
	for _, check := range callAPIAndDecode[api.Status](t, p, http.MethodGet, "/status", nil).Checks {
		if !check.OK {
			t.Errorf("%s: %s", check.Name, check.Sentence)
		}
	}
}

func TestADesktopListsTheNodesThatItSees(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	other := joinDesktop(t, p, t.TempDir())
	defer closeProgram(t, other)
	waittest.For(t, "one healthy node with a name", func() (any, bool) {
		members := callAPIAndDecode[site.Members](t, other, http.MethodGet, "/sync/members", nil)
		return members, members.ObservedOnly && len(members.Members) == 1 && members.Members[0].Healthy && members.Members[0].Name != ""
	})
	if members := callAPIAndDecode[site.Members](t, p, http.MethodGet, "/sync/members", nil); members.ObservedOnly {
		t.Errorf("who agrees tells %+v", members)
	}
}
