package program

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// breakTables damages a closed folder's database so that it must be rebuilt.
func breakTables(t *testing.T, folder string) {
	t.Helper()
	tables, err := filepath.Glob(filepath.Join(folder, "store", "db", "*", "*.sst"))
	if err != nil || len(tables) == 0 {
		t.Fatalf("there is nothing to damage: %v, %v", tables, err)
	}
	for _, table := range tables {
		raw, err := os.ReadFile(table)
		if err != nil {
			t.Fatal(err)
		}
		for at := len(raw) - 64; at < len(raw); at++ { // where its index lies
			raw[at] ^= 0x10
		}
		if err := os.WriteFile(table, raw, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestARebuiltDatabaseLeavesAnOfflineTechnicianTheirRole(t *testing.T) {
	p := foundSite(t, t.TempDir())
	folder := t.TempDir()
	laptop := joinDesktop(t, p, folder)
	waitCaughtUp(t, laptop, p)
	waittest.For(t, "the technician's own record to arrive", func() (any, bool) {
		state, err := laptop.site.store.View(laptop.site.actor().Person)
		return state, err == nil && state != nil
	})
	createTentativeTicket(t, laptop)
	closeProgram(t, laptop)
	closeProgram(t, p)
	breakTables(t, folder)

	laptop = openAt(t, folder)
	defer closeProgram(t, laptop)
	if state, err := laptop.site.store.View(laptop.site.actor().Person); err != nil || state != nil {
		t.Fatalf("the database still knows the person: %v", err)
	}
	createTentativeTicket(t, laptop)
	may, err := laptop.site.desk.May(laptop.site.actor().Person, []string{"ticket.create", "device.revoke"})
	if err != nil || !may["ticket.create"] || may["device.revoke"] {
		t.Errorf("a technician may %v: %v", may, err)
	}
	if me := callAPIAndDecode[site.Me](t, laptop, http.MethodGet, "/me", nil); me.Person.Title != "Ben" {
		t.Errorf("whoever works here is called %q", me.Person.Title)
	}
}
