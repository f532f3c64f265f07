package cluster

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/diskfile"
)

// checkMended is the name of the check that says that small files of the data folder were damaged and are whole again.
const checkMended = "mended"

// mendedFilesName is the named value that holds which of them people were told of, and when.
const mendedFilesName = "files/mended"

type mendedFiles struct {
	At    time.Time `json:"at"`
	Files []string  `json:"files"` // each with the time at which it was damaged
}

// NoteRepairedFiles notes what has taken the place of a damaged file at this start. Whoever starts the program next may not be who has them mended.
func (s *Replica) NoteRepairedFiles(ctx context.Context) error {
	var there []string
	for _, part := range []string{"device", "store"} {
		entries, err := os.ReadDir(s.folder.Path(part))
		if err != nil {
			return nil // whoever needs the folder says so
		}
		for _, entry := range entries {
			name, damaged := strings.CutSuffix(entry.Name(), diskfile.DamagedEnding)
			if info, err := entry.Info(); damaged && err == nil {
				there = append(there, filepath.ToSlash(filepath.Join(part, name))+" "+info.ModTime().UTC().Format(time.RFC3339Nano))
			}
		}
	}
	told := s.mendedFiles()
	if !slices.ContainsFunc(there, func(file string) bool { return !slices.Contains(told.Files, file) }) {
		return nil
	}
	s.log.Warn("small files of the data folder were damaged; their spares took their places", "files", there)
	raw, err := json.Marshal(mendedFiles{At: s.wall(), Files: there})
	if err != nil {
		return err
	}
	return s.Store.SetMeta(ctx, mendedFilesName, raw)
}

func (s *Replica) mendedFiles() (told mendedFiles) {
	raw, err := s.Store.Meta(mendedFilesName)
	if err == nil && len(raw) > 0 {
		err = json.Unmarshal(raw, &told)
	}
	if err != nil {
		s.log.Warn("which files were damaged cannot be told", "error", err)
	}
	return told
}

// mendedChecks tells people for a day.
func (s *Replica) mendedChecks() []api.Check {
	told := s.mendedFiles()
	if len(told.Files) == 0 || s.wall().Sub(told.At).Abs() > mendedTold {
		return nil
	}
	return []api.Check{{
		Name: checkMended,
		Sentence: "Small files of this device's data folder were damaged, as by a power cut, and are whole again. Nothing is missing. " +
			"You are told for a day; should it come back, have the disk checked.",
	}}
}

// mendedTold is how long people are told of repaired files.
const mendedTold = 24 * time.Hour
