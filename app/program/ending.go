package program

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"

	"holdfast/app/api"
	"holdfast/app/logfile"
	"holdfast/backend/core/diskfile"
)

const (
	// endingName is the file that gets what the Go runtime says when it ends the program; endedName keeps that of the last time it did.
	endingName = "ending"
	endedName  = logfile.EndedName
	// endingBytes is what the file takes from the start: on a full disk, which is what most likely ends the program, it could not grow.
	endingBytes = 64 << 10
)

// The names of the checks that say how the program ended the last time.
const (
	checkEnded     = "ended"
	checkEndedFull = "ended_full"
)

// startEnding learns how the program ended the last time, and has the runtime write down how it ends this time. It follows the store, which keeps other
// programs from the folder. None of it keeps the program from starting.
func (s *site) startEnding(context.Context) error {
	p := s.program
	if p.config.Crash == nil {
		return nil
	}
	said, err := lastWords(p.folder.Path(endingName))
	if len(said) > 0 {
		s.ended = endedBy(said)
		p.config.Log.Error("the program ended by a fault the last time", "file", p.folder.Path(endedName))
		err = diskfile.Replace(p.folder.Path(endedName), said, 0o600)
	}
	if err == nil {
		err = writeEndings(p.folder.Path(endingName), p.config.Crash)
	}
	if err != nil {
		p.config.Log.Warn("should the program end by a fault, nothing will say so afterwards", "error", err)
	}
	return nil
}

// lastWords gives what the runtime said, nil when it said nothing.
func lastWords(name string) ([]byte, error) {
	raw, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return bytes.TrimRight(raw, "\x00"), err
}

// writeEndings makes the file with all the room that it may need, and hands it to the runtime, which keeps it open.
func writeEndings(name string, crash func(*os.File) error) error {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	if _, err = file.Write(make([]byte, endingBytes)); err == nil {
		_, err = file.Seek(0, 0)
	}
	if err == nil {
		err = errors.Join(file.Sync(), crash(file))
	}
	return errors.Join(err, file.Close())
}

// endInOrder follows the closing of the store, which writes through memory maps for the last time. The file stays: it belongs to the next program by now.
func (s *site) endInOrder() error {
	if s.program.config.Crash == nil {
		return nil
	}
	return s.program.config.Crash(nil)
}

// endedBy tells a disk without room, or one that fails, from other faults: what is written or read through memory maps then raises these.
func endedBy(said []byte) []api.Check {
	for _, sign := range []string{"SIGBUS", "unexpected fault address", "0xc0000006"} {
		if bytes.Contains(said, []byte(sign)) {
			return []api.Check{
				{
					Name:     checkEndedFull,
					Sentence: "The last time Holdfast ended by itself, because the disk was full or fails. Nothing that was saved is lost. Keep more of the disk free.",
				},
			}
		}
	}
	return []api.Check{
		{
			Name:     checkEnded,
			Sentence: "The last time Holdfast ended by a fault. Nothing that was saved is lost. What it said is in the file " + endedName + " of the data folder; please report it.",
		},
	}
}
