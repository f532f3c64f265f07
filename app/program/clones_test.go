package program

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// A desktop's disk is cloned and both copies are used. Administrators are warned on their own devices until one confirms that only one
// copy remains. Nothing is lost.
func TestAdministratorsAreToldOfACopiedDevice(t *testing.T) {
	t.Parallel()
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	first := filepath.Join(t.TempDir(), "first")
	a := joinDesktop(t, p, first)
	createTentativeTicket(t, a) // both copies continue from here
	waitCommitted(t, a)
	id := a.folder.Device.ID().String()
	closeProgram(t, a)
	// A copied disk keeps the folder's number, by which a copied folder would be known: so the two copies take turns in one folder.
	aside := t.TempDir()
	if err := os.CopyFS(aside, os.DirFS(filepath.Join(first, "store"))); err != nil {
		t.Fatal(err)
	}
	told := func(who *Program, name string) site.Check { return checkNamed(t, who, name) }
	if said := told(p, "device_copied"); !said.Sentence.IsZero() {
		t.Fatalf("before anything is copied it says %+v", said)
	}
	// Each copy works on its own, and meets the others afterwards.
	var made []record.ID
	for range 2 {
		one := openAt(t, first)
		if err := one.site.cluster.Pause(); err != nil {
			t.Fatal(err)
		}
		made = append(made, createTentativeTicket(t, one))
		closeProgram(t, one)
		swapFolders(t, filepath.Join(first, "store"), aside)
	}
	meet := func() *Program {
		one := openAt(t, first)
		if err := one.site.cluster.Resume(); err != nil {
			t.Fatal(err)
		}
		return one
	}
	agreed := func(ticket record.ID) func() bool {
		return func() bool {
			state, err := p.site.store.Committed(ticket)
			return err == nil && state != nil
		}
	}
	one := meet()
	waittest.True(t, "the first edit to be committed", agreed(made[0]))
	closeProgram(t, one)
	swapFolders(t, filepath.Join(first, "store"), aside)
	b := meet() // it hears of the other copy's work, and does its own once more under another name
	defer closeProgram(t, b)
	waittest.True(t, "the second edit to be committed", agreed(made[1]))
	waittest.For(t, "both notices of the copy", func() (any, bool) {
		onNode := told(p, "device_copied").Sentence
		onCopy := told(b, "copied").Sentence
		return []string{onNode.String(), onCopy.String()}, !onNode.IsZero() && !onCopy.IsZero()
	})
	if said := told(p, "device_copied"); said.OK || !strings.Contains(said.Sentence.String(), "Two copies of the device") ||
		said.About == "" {
		t.Errorf("the administrator is told %+v", said)
	}
	settled := map[string]any{"action": "settle_copy", "changes": []site.MutationRequest{{Op: "set", Field: "copied", Value: false}}}
	if answer := callAPI(t, b, http.MethodPost, "/records/"+id+"/changes", settled); answer.Code != http.StatusForbidden {
		t.Errorf("who may shut nobody out settles it: %d %s", answer.Code, answer.Body)
	}
	for _, device := range callAPIAndDecode[api.Devices](t, p, http.MethodGet, "/sync/devices", nil).Devices {
		if device.Cloned != (device.ID == id) {
			t.Errorf("the device %s is copied: %v", device.Name, device.Cloned)
		}
	}
	callAPIAndDecode[site.RecordView](t, p, http.MethodPost, "/records/"+id+"/changes", settled)
	waittest.For(t, "both notices to end", func() (any, bool) {
		onNode := told(p, "device_copied").Sentence
		onCopy := told(b, "copied").Sentence
		return []string{onNode.String(), onCopy.String()}, onNode.IsZero() && onCopy.IsZero()
	})
}

// swapFolders exchanges what two folders hold.
func swapFolders(t *testing.T, a, b string) {
	t.Helper()
	between := t.TempDir()
	for _, way := range [][2]string{{a, between}, {b, a}, {between, b}} {
		all, err := os.ReadDir(way[0])
		if err != nil {
			t.Fatal(err)
		}
		for _, one := range all {
			if err := os.Rename(filepath.Join(way[0], one.Name()), filepath.Join(way[1], one.Name())); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// checkNamed returns the health check with the given name from the Sync screen, or the zero Check.
func checkNamed(t *testing.T, p *Program, name string) (check site.Check) {
	t.Helper()
	checks := callAPIAndDecode[operations.ClusterHealth](t, p, http.MethodGet, "/sync/care", nil).Checks
	if i := slices.IndexFunc(checks, func(c site.Check) bool { return c.Name == name }); i >= 0 {
		check = checks[i]
	}
	return check
}
