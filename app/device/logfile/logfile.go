// Package logfile writes the program's log to files that are safe to show to anybody. It keeps an entry's message, which is a constant
// in the source, and only those attributes that are numbers, flags, times, durations, device IDs or an error's cause. Text attributes
// are dropped, because they may contain user input or a path with a person's name.
package logfile

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
)

const (
	// Folder is the name of the log folder in a data folder.
	Folder = "logs"
	// fileBytesMax is the size at which the log file is rotated.
	fileBytesMax = 512 << 10
	newerName    = "holdfast.log"
	olderName    = "holdfast.1.log"
)

// Tee returns a logger that passes everything to log, and also writes information, warnings and errors to a log file in the data folder
// at the path data. The file omits every attribute that could contain personal data.
func Tee(log *slog.Logger, data string) *slog.Logger {
	kept := slog.NewTextHandler(rotatingWriter(filepath.Join(data, Folder)), &slog.HandlerOptions{ReplaceAttr: redactAttr})
	return slog.New(slog.NewMultiHandler(log.Handler(), kept))
}

// Tail returns the last lines of a data folder's log, oldest first. It returns none if the log cannot be read.
func Tail(data string, count int) []string {
	var lines []string
	for _, name := range []string{olderName, newerName} {
		raw, _ := os.ReadFile(filepath.Join(data, Folder, name)) // a file that is not there has no lines
		lines = slices.AppendSeq(lines, strings.Lines(string(raw)))
	}
	return lines[max(0, len(lines)-count):]
}

// redactAttr removes possible personal data from a log attribute. It keeps numbers, booleans, times, levels and device IDs, reduces an
// error to its cause and the message to the part before ": ", and drops everything else.
func redactAttr(_ []string, a slog.Attr) slog.Attr {
	switch value := a.Value.Any().(type) {
	case bool, int64, uint64, float64, time.Duration, time.Time, slog.Level:
		return a
	case record.DeviceID:
		return slog.String(a.Key, value.String())
	case error:
		return slog.String(a.Key, Cause(value))
	case string:
		if a.Key == slog.MessageKey {
			own, _, _ := strings.Cut(value, ": ") // what follows comes from a library
			return slog.String(a.Key, own)
		}
	}
	return slog.Attr{}
}

// rotatingWriter appends to the log in a folder. It keeps no file open, because entries are rare and a command may write while the
// program is running.
type rotatingWriter string

// Write appends a line to the log, creating its folder if necessary. A log that would exceed fileBytesMax first replaces the older
// file.
func (w rotatingWriter) Write(line []byte) (int, error) {
	if err := os.Mkdir(string(w), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return 0, err
	}
	newer := filepath.Join(string(w), newerName)
	if info, err := os.Stat(newer); err == nil && info.Size()+int64(len(line)) > fileBytesMax {
		if err := os.Rename(newer, filepath.Join(string(w), olderName)); err != nil {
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
