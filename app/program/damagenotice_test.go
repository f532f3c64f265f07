package program

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/site"
)

// TestTheNoticeOfADamagedDatabaseEndsWhenAllIsBack checks that the notice disappears without a restart.
func TestTheNoticeOfADamagedDatabaseEndsWhenAllIsBack(t *testing.T) {
	founder, folder := foundSite(t, t.TempDir()), t.TempDir()
	defer closeProgram(t, founder)
	made := createTicket(t, founder)
	p := joinDesktop(t, founder, folder)
	waittest.True(t, "the ticket to arrive", func() bool { return known(p, made) })
	closeProgram(t, p)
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
	defer closeProgram(t, p)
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
	status := callAPIAndDecode[site.SyncStatus](t, p, "GET", "/sync", nil)
	at := slices.IndexFunc(status.Notices, func(notice site.Check) bool { return notice.Name == "rebuilt" })
	if at < 0 {
		return ""
	}
	return status.Notices[at].Sentence.String()
}
