package program

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
)

// breakTables damages a closed folder's database so that it has to be begun anew.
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
	p := founded(t, t.TempDir())
	folder := t.TempDir()
	laptop := joined(t, p, folder)
	caughtUp(t, laptop, p)
	waittest.For(t, "the technician's own record to arrive", func() (any, bool) {
		state, err := laptop.site.store.View(laptop.site.actor().Person)
		return state, err == nil && state != nil
	})
	reportOnly(t, laptop)
	shutAt(t, laptop)
	shutAt(t, p)
	breakTables(t, folder)

	laptop = openAt(t, folder)
	defer shutAt(t, laptop)
	if state, err := laptop.site.store.View(laptop.site.actor().Person); err != nil || state != nil {
		t.Fatalf("the database still knows the person: %v", err)
	}
	reportOnly(t, laptop)
	may, err := laptop.site.desk.May(laptop.site.actor().Person, []string{"ticket.create", "device.revoke"})
	if err != nil || !may["ticket.create"] || may["device.revoke"] {
		t.Errorf("a technician may %v: %v", may, err)
	}
	if me := asked[api.Me](t, laptop, http.MethodGet, "/me", nil); me.Person.Title != "Ben" {
		t.Errorf("whoever works here is called %q", me.Person.Title)
	}
}
