package store

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
)

// badgerLogger forwards Badger's warnings and errors and drops everything else. Messages are truncated, because one of them quotes
// entire values.
type badgerLogger struct{ log *slog.Logger }

const badgerMessageBytesMax = 400

func (q badgerLogger) logTruncated(level slog.Level, format string, args ...any) {
	text := strings.TrimSpace(fmt.Sprintf(format, args...))
	if len(text) > badgerMessageBytesMax {
		text = text[:badgerMessageBytesMax] + "…"
	}
	q.log.Log(context.Background(), level, "database: "+text)
}

// Errorf logs as a warning: the store decides what is an error.
func (q badgerLogger) Errorf(format string, args ...any) {
	q.logTruncated(slog.LevelWarn, format, args...)
}

// cacheWarningPrefixes match the warnings that Badger logs every minute about caches that are deliberately small.
var cacheWarningPrefixes = []string{"%s might be too small", "Cache life expectancy"}

// Warningf logs a warning.
func (q badgerLogger) Warningf(format string, args ...any) {
	small := func(begins string) bool { return strings.HasPrefix(format, begins) }
	if !slices.ContainsFunc(cacheWarningPrefixes, small) {
		q.logTruncated(slog.LevelWarn, format, args...)
	}
}

// Infof drops the message.
func (q badgerLogger) Infof(string, ...any) {}

// Debugf drops the message.
func (q badgerLogger) Debugf(string, ...any) {}
