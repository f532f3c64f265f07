package program

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/prefs"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// spared are the small files that have a spare copy. Users are told when one was needed.
var spared = []string{
	"device/authority", "device/key", "device/membership.json", "device/place.json", "device/vault.json", "store/CURRENT", "store/FORMAT",
}

// TestAnyDamagedFileOfADataFolderIsRepaired damages each file of a data folder in turn, except those of the configuration, which have
// their own test. The program must start with its ticket and keep working.
//
//holdfast:exhaustive
func TestAnyDamagedFileOfADataFolderIsRepaired(t *testing.T) {
	testtier.Slow(t)
	plain := t.TempDir()
	p := foundSite(t, plain)
	made := createTicket(t, p)
	if err := p.prefs.Update(func(s *prefs.Settings) { s.KeepLogDays = 12 }); err != nil {
		t.Fatal(err)
	}
	if err := p.Drafts().Save(drafts.Draft{Key: "a", Value: []byte(`"x"`)}, drafts.Sequence{Page: "page", Number: 1}); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, p)
	damageEach(t, plain, "", func(cut, how string) {
		checkStillWorks(t, cut, how, datafolder.Keys{}, made)
	})
	keys := datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}}}
	locked, _, made := foundEncrypted(t, keys)
	damageEach(t, locked, "device", func(cut, how string) {
		checkStillWorks(t, cut, how+" of an encrypted folder", keys, made)
	})
}

// damageEach calls try with a copy of the folder for each file below part and each way in which a power cut damages it.
func damageEach(t *testing.T, folder, part string, try func(cut, how string)) {
	t.Helper()
	for _, file := range filesIn(t, filepath.Join(folder, part)) {
		name, err := filepath.Rel(folder, file)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(configurationFolders, strings.Split(filepath.ToSlash(name), "/")[0]) {
			continue
		}
		for how, damage := range asPowerCuts {
			cut := copyWithTimes(t, folder)
			if err := damage(filepath.Join(cut, name)); err != nil {
				t.Fatal(err)
			}
			try(cut, filepath.ToSlash(name)+" "+how)
		}
	}
}

func checkStillWorks(t *testing.T, folder, how string, keys datafolder.Keys, made record.ID) {
	t.Helper()
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Errorf("%s: %v", how, err)
		return
	}
	defer closeProgram(t, p)
	if p.site == nil {
		t.Errorf("%s: the site is gone", how)
		return
	}
	if state, err := p.site.store.View(made); err != nil || state == nil {
		t.Errorf("%s: the ticket is gone: %v", how, err)
	}
	createTicket(t, p)
	told := slices.ContainsFunc(p.Services().Sync.Status().Notices, func(notice site.Check) bool { return notice.Name == "mended" })
	name, way, _ := strings.Cut(how, " ")
	if want := slices.Contains(spared, name) && !strings.HasPrefix(way, "missing"); told != want {
		t.Errorf("%s: its person is told: %v", how, told)
	}
}
