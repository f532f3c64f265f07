// Package logfile keeps what the program logs in files that may be shown to anybody.
//
// Of an entry it keeps the message, which the source spells out, and of its attributes only numbers, flags, durations, and a fault's code and operation.
// Any text may hold what somebody typed, or a path with their name, so none is kept.
package logfile

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"holdfast/backend/core/fault"
)

const (
	// Folder is where the files lie in a data folder.
	Folder = "logs"
	// fileBytesMax is the size at which a file takes the place of the one before it.
	fileBytesMax = 512 << 10
	newerName    = "holdfast.log"
	olderName    = "holdfast.1.log"
)

// Beside gives a logger that tells log all as before, and keeps information, warnings and errors in the data folder.
func Beside(log *slog.Logger, data string) *slog.Logger {
	kept := slog.NewTextHandler(files(filepath.Join(data, Folder)), &slog.HandlerOptions{ReplaceAttr: impersonal})
	return slog.New(slog.NewMultiHandler(log.Handler(), kept))
}

// Last gives the newest lines of a data folder, the oldest first; none where nothing can be read.
func Last(data string, count int) []string {
	var lines []string
	for _, name := range []string{olderName, newerName} {
		raw, _ := os.ReadFile(filepath.Join(data, Folder, name)) // a file that is not there has no lines
		lines = slices.AppendSeq(lines, strings.Lines(string(raw)))
	}
	return lines[max(0, len(lines)-count):]
}

func impersonal(_ []string, a slog.Attr) slog.Attr {
	switch value := a.Value.Any().(type) {
	case bool, int64, uint64, float64, time.Duration, time.Time, slog.Level:
		return a
	case error:
		return slog.String(a.Key, Cause(value))
	case string:
		if a.Key == slog.MessageKey {
			own, _, _ := strings.Cut(value, ": ") // behind it stand the words of a library
			return slog.String(a.Key, own)
		}
	}
	return slog.Attr{}
}

// Cause gives an error's code, its operation and what the operating system said, and none of its sentences.
func Cause(err error) string {
	cause := string(fault.CodeOf(err))
	if known, is := errors.AsType[*fault.Fault](err); is {
		cause += " in " + known.Op
	}
	if number, is := errors.AsType[syscall.Errno](err); is {
		cause += ": " + number.Error()
	}
	return cause
}

// files is the folder of the log. None is kept open: entries are rare, and a command may write beside the program that runs.
type files string

func (f files) Write(line []byte) (int, error) {
	if err := os.Mkdir(string(f), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return 0, err
	}
	newer := filepath.Join(string(f), newerName)
	if info, err := os.Stat(newer); err == nil && info.Size()+int64(len(line)) > fileBytesMax {
		if err := os.Rename(newer, filepath.Join(string(f), olderName)); err != nil {
			return 0, err
		}
	}
	file, err := os.OpenFile(newer, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return 0, err
	}
	written, err := file.Write(line)
	return written, errors.Join(err, file.Close())
}
