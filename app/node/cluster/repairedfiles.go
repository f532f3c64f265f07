package cluster

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// checkFilesRepaired names the notice that small files of the data folder were damaged and repaired.
const checkFilesRepaired = "mended"

// repairedFilesKey is the metadata key of the files that users were told about, and when.
const repairedFilesKey = "files/mended"

type repairedFiles struct {
	At    time.Time `json:"at"`
	Files []string  `json:"files"` // each with the time at which it was damaged
}

// NoteRepairedFiles records which damaged files were replaced by their spare copies. It is saved because the start that repairs them
// may not be one that a user sees.
func (r *Replica) NoteRepairedFiles(ctx context.Context) error {
	if r.Store.ReadOnly() {
		return nil
	}
	var damagedFiles []string
	for _, part := range []string{"device", "store"} {
		entries, err := os.ReadDir(r.folder.Path(part))
		if err != nil {
			return nil // the code that needs the folder reports the error
		}
		for _, entry := range entries {
			name, damaged := strings.CutSuffix(entry.Name(), diskfile.DamagedSuffix)
			if info, err := entry.Info(); damaged && err == nil {
				damagedFiles = append(
					damagedFiles, filepath.ToSlash(filepath.Join(part, name))+" "+info.ModTime().UTC().Format(time.RFC3339Nano),
				)
			}
		}
	}
	reported := r.loadRepairedFiles()
	if !slices.ContainsFunc(damagedFiles, func(file string) bool { return !slices.Contains(reported.Files, file) }) {
		return nil
	}
	r.log.Warn("damaged files in the data folder were restored from their backup copies", "files", damagedFiles)
	raw, err := json.Marshal(repairedFiles{At: r.wall(), Files: damagedFiles})
	if err != nil {
		return err
	}
	return r.Store.SetMeta(ctx, repairedFilesKey, raw)
}

// loadRepairedFiles returns the report of damaged and repaired files that NoteRepairedFiles last saved. If that cannot be read, it logs a
// warning.
func (r *Replica) loadRepairedFiles() (reported repairedFiles) {
	raw, err := r.Store.Meta(repairedFilesKey)
	if err == nil && len(raw) > 0 {
		err = json.Unmarshal(raw, &reported)
	}
	if err != nil {
		r.log.Warn("the list of repaired files cannot be read", "error", err)
	}
	return reported
}

// repairedFileChecks returns a notice for one day after files were repaired.
func (r *Replica) repairedFileChecks() []site.Check {
	reported := r.loadRepairedFiles()
	if len(reported.Files) == 0 || r.wall().Sub(reported.At).Abs() > repairNoticePeriod {
		return nil
	}
	return []site.Check{{
		Name: checkFilesRepaired,
		Sentence: i18n.T(
			"cluster.filesRepaired",
			"Some small files in this device's data folder were damaged, for example by a power cut, and have been repaired. No data is missing. This notice is shown for one day. If it comes back, have the disk checked.",
		),
	}}
}

// repairNoticePeriod is how long users are told about repaired files.
const repairNoticePeriod = 24 * time.Hour
