package program

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"

	"holdfast/app/device/logfile"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

const (
	// The Go runtime writes its crash output to crashOutputName. The last crash's output is kept in lastCrashName.
	crashOutputName = "ending"
	lastCrashName   = logfile.CrashFileName
	// crashOutputBytes is allocated in advance, because a full disk is the likeliest cause of a crash.
	crashOutputBytes = 64 << 10
)

// The names of the health checks about the last crash.
const (
	checkCrashed         = "ended"
	checkCrashedDiskFull = "ended_full"
)

// startCrashReporting picks up the output of a previous crash and directs the runtime's crash output to a file. It runs after the store
// has locked the folder. Its failures are only logged.
func (s *activeSite) startCrashReporting(context.Context) error {
	p := s.program
	if p.config.Crash == nil {
		return nil
	}
	output, err := readCrashOutput(p.folder.Path(crashOutputName))
	if len(output) > 0 {
		s.crashWarnings = crashChecks(output)
	}
	if s.store.ReadOnly() { // the output stays where it is until it can be copied
		return nil
	}
	if len(output) > 0 {
		p.config.Log.Error("the program crashed during its last run", "file", p.folder.Path(lastCrashName))
		err = diskfile.Replace(p.folder.Path(lastCrashName), output, 0o600)
	}
	if err == nil {
		err = prepareCrashOutput(p.folder.Path(crashOutputName), p.config.Crash)
	}
	if err != nil {
		p.config.Log.Warn("crash reporting could not be set up", "error", err)
	}
	return nil
}

// readCrashOutput returns what the runtime wrote to the file, which is empty if it did not crash.
func readCrashOutput(name string) ([]byte, error) {
	raw, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return bytes.TrimRight(raw, "\x00"), err
}

// prepareCrashOutput creates the file for the Go runtime's crash output and fills it with zeros, so that a full disk cannot lose the
// report. crash registers the file with the runtime, which keeps it open.
func prepareCrashOutput(name string, crash func(*os.File) error) error {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	if _, err = file.Write(make([]byte, crashOutputBytes)); err == nil {
		_, err = file.Seek(0, 0)
	}
	if err == nil {
		err = errors.Join(file.Sync(), crash(file))
	}
	return errors.Join(err, file.Close())
}

// stopCrashReporting stops directing the runtime's crash output to the file. It runs after the store has closed, which is the last
// write through memory maps. It leaves the file, which may belong to the next program by now.
func (s *activeSite) stopCrashReporting() error {
	if s.program.config.Crash == nil {
		return nil
	}
	return s.program.config.Crash(nil)
}

// crashChecks returns one health warning about the previous run's crash, given the Go runtime's output. It recognises a full or failing
// disk by the signals that memory-mapped files then raise.
func crashChecks(output []byte) []site.Check {
	for _, sign := range []string{"SIGBUS", "unexpected fault address", "0xc0000006"} {
		if bytes.Contains(output, []byte(sign)) {
			return []site.Check{
				{
					Name: checkCrashedDiskFull,
					Sentence: i18n.T(
						"program.crashedDisk",
						"Holdfast stopped unexpectedly last time because the disk was full or is failing. No saved data was lost. Keep more disk space free.",
					),
				},
			}
		}
	}
	return []site.Check{
		{
			Name: checkCrashed,
			Sentence: i18n.T(
				"program.crashed",
				"Holdfast crashed last time. No saved data was lost. The details are in the file {{.file}} in the data folder; please report the crash.",
				"file", lastCrashName,
			),
		},
	}
}
