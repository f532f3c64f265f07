package program

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
)

// TestTheNoticeOfADamagedDatabaseEndsWhenAllIsBack: it stayed until the next start, as if something were still missing.
func TestTheNoticeOfADamagedDatabaseEndsWhenAllIsBack(t *testing.T) {
	founder, folder := founded(t, t.TempDir()), t.TempDir()
	defer shutAt(t, founder)
	made := report(t, founder)
	p := joined(t, founder, folder)
	waittest.True(t, "the ticket to arrive", func() bool { return known(p, made) })
	shutAt(t, p)
	tables, err := filepath.Glob(filepath.Join(folder, "store", "db", "*", "*.sst"))
	if err != nil || len(tables) == 0 {
		t.Fatalf("%v: %v", tables, err)
	}
	for _, table := range tables {
		if err := os.Truncate(table, 100); err != nil {
			t.Fatal(err)
		}
	}
	p = openAt(t, folder)
	defer shutAt(t, p)
	aside, err := filepath.Glob(filepath.Join(folder, "store", "db", "*.damaged-*"))
	if err != nil || len(aside) != 1 {
		t.Fatalf("nothing was set aside: %v, %v", aside, err)
	}
	waittest.True(t, "the ticket to arrive again", func() bool { return known(p, made) })
	waittest.Equal(t, "the notice of the rebuilt database", "", func() string { return rebuiltNotice(t, p) })
	if health := p.site.store.Health(); health.Rebuilt != "" {
		t.Errorf("it still names %s", health.Rebuilt)
	}
}

func rebuiltNotice(t *testing.T, p *Program) string {
	t.Helper()
	status := asked[api.SyncStatus](t, p, "GET", "/sync", nil)
	at := slices.IndexFunc(status.Notices, func(notice api.Check) bool { return notice.Name == "rebuilt" })
	if at < 0 {
		return ""
	}
	return status.Notices[at].Sentence
}
