package program

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/config"
	"holdfast/backend/site/configsync"
)

// configurationFolders are the parts of a data folder that hold the configuration: the repository, and copies of its branches.
var configurationFolders = []string{"configuration.git", "configuration" + config.BackupSuffix}

// asPowerCuts are the kinds of damage that a power cut does to a file that was not synced.
var asPowerCuts = map[string]func(file string) error{
	"emptied": func(file string) error { return os.Truncate(file, 0) },
	"missing": os.Remove,
	"truncated": func(file string) error {
		info, err := os.Stat(file)
		if err != nil {
			return err
		}
		return os.Truncate(file, info.Size()/2)
	},
	"zeros": func(file string) error {
		info, err := os.Stat(file)
		if err != nil {
			return err
		}
		return os.WriteFile(file, make([]byte, info.Size()), 0o644)
	},
}

// foundWithDraft founds a site with one publication and a draft of two changes on top, and returns a folder with a copy of that
// configuration.
func foundWithDraft(t *testing.T) (p *Program, folder string) {
	t.Helper()
	data := t.TempDir()
	p = foundSite(t, data)
	t.Cleanup(func() { closeProgram(t, p) })
	appendToDraftFile(t, p, "runbooks/site-cut-off.md", runbook)
	publish(t, p)
	appendToDraftFile(t, p, "runbooks/site-cut-off.md", "\nThen ask the tower.\n")
	appendToDraftFile(t, p, "categories.yaml", category)
	folder = t.TempDir()
	for _, part := range configurationFolders {
		if err := os.Rename(copyWithTimes(t, filepath.Join(data, part)), filepath.Join(folder, part)); err != nil {
			t.Fatal(err)
		}
	}
	return p, folder
}

// copyWithTimes copies a folder with its modification times, which show what was written last.
func copyWithTimes(t *testing.T, folder string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "copied")
	if err := os.CopyFS(to, os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	for _, file := range filesIn(t, folder) {
		info, err := os.Stat(file)
		if err == nil {
			err = os.Chtimes(to+strings.TrimPrefix(file, folder), info.ModTime(), info.ModTime())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return to
}

// reopenConfiguration opens the configuration repository in a folder, with the store of p.
func reopenConfiguration(t *testing.T, p *Program, folder string) *configsync.Service {
	t.Helper()
	there := p.site.configsyncConfig()
	there.Dir = filepath.Join(folder, "configuration.git")
	c, err := configsync.Open(t.Context(), there)
	if err != nil {
		t.Fatalf("the configuration does not open: %v", err)
	}
	return c
}

func filesIn(t *testing.T, folder string) []string {
	t.Helper()
	var files []string
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// configurationState returns the version in force and the draft.
func configurationState(t *testing.T, c *configsync.Service) (published config.Hash, draft config.Tree) {
	t.Helper()
	head, err := c.Repository().Head(config.Draft)
	if err == nil {
		draft, err = c.Repository().ReadTree(t.Context(), head)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c.InForce().Commit, draft
}

//holdfast:exhaustive
func TestAnyDamagedFileOfTheConfigurationIsRepaired(t *testing.T) {
	testtier.Slow(t)
	p, folder := foundWithDraft(t)
	published, draft := configurationState(t, p.site.config)
	same := func(t *testing.T, cut, how string) {
		t.Helper()
		c := reopenConfiguration(t, p, cut)
		if err := c.VerifyAndRepair(t.Context()); err != nil {
			t.Fatalf("%s: %v", how, err)
		}
		commit, now := configurationState(t, c)
		if commit != published || len(configsync.EditsBetween(draft, now)) > 0 {
			t.Errorf(
				"%s: %s is in force, not %s, and the draft differs in %d files", how, commit, published,
				len(configsync.EditsBetween(draft, now)),
			)
		}
		damaged, err := c.Repository().CountDamaged(t.Context(), published)
		if err != nil || damaged > 0 {
			t.Errorf("%s: %d objects stay damaged: %v", how, damaged, err)
		}
	}
	for turn, how := range slices.Sorted(maps.Keys(asPowerCuts)) {
		damage := asPowerCuts[how]
		t.Run(how, func(t *testing.T) {
			t.Parallel()
			for i, file := range filesIn(t, folder) {
				name, err := filepath.Rel(folder, file)
				if err != nil {
					t.Fatal(err)
				}
				if strings.Contains(name, "objects") && i%len(asPowerCuts) != turn {
					continue // there are many objects, and each is damaged in one way
				}
				cut := copyWithTimes(t, folder)
				if err := damage(filepath.Join(cut, name)); err != nil {
					t.Fatal(err)
				}
				same(t, cut, name+" "+how)
			}
		})
	}
	for _, part := range configurationFolders {
		t.Run(part, func(t *testing.T) {
			t.Parallel()
			cut := copyWithTimes(t, folder)
			if err := os.RemoveAll(filepath.Join(cut, part)); err != nil {
				t.Fatal(err)
			}
			same(t, cut, part+" is gone")
			cut = copyWithTimes(t, folder)
			if err := os.RemoveAll(filepath.Join(cut, part)); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(cut, part), nil, 0o600); err != nil {
				t.Fatal(err)
			}
			same(t, cut, part+" is a file")
		})
	}
}

// Folders of older releases have no backup copies of the branches. A draft keeps the files that can still be read.
func TestADraftWithoutACopyIsKeptAsFarAsItCanBeRead(t *testing.T) {
	p, folder := foundWithDraft(t)
	published, draft := configurationState(t, p.site.config)
	head, err := p.site.config.Repository().Head(config.Draft)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(folder, configurationFolders[1])); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(filepath.Join(folder, configurationFolders[0], "objects", string(head[:2]), string(head[2:])), 0); err != nil {
		t.Fatal(err)
	}
	c := reopenConfiguration(t, p, folder)
	commit, now := configurationState(t, c)
	if commit != published || len(configsync.EditsBetween(draft, now)) > 0 {
		t.Errorf("%s is in force, not %s, and the draft differs in %d files", commit, published, len(configsync.EditsBetween(draft, now)))
	}
	checks, err := c.Verify(t.Context())
	if err != nil || len(checks) != 1 || checks[0].Name != "configuration_lost" || !strings.Contains(checks[0].Sentence.String(), "draft") {
		t.Errorf("it says %+v: %v", checks, err)
	}
}
