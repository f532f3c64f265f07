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

// logTruncated logs a formatted message, cut to badgerMessageBytesMax.
func (l badgerLogger) logTruncated(level slog.Level, format string, args ...any) {
	text := strings.TrimSpace(fmt.Sprintf(format, args...))
	if len(text) > badgerMessageBytesMax {
		text = text[:badgerMessageBytesMax] + "…"
	}
	l.log.Log(context.Background(), level, "database: "+text)
}

// Errorf logs as a warning: the store decides what is an error.
func (l badgerLogger) Errorf(format string, args ...any) {
	l.logTruncated(slog.LevelWarn, format, args...)
}

// cacheWarningPrefixes match the warnings that Badger logs every minute about caches that are deliberately small.
var cacheWarningPrefixes = []string{"%s might be too small", "Cache life expectancy"}

// Warningf logs a warning, unless it is one of the recurring ones about small caches.
func (l badgerLogger) Warningf(format string, args ...any) {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(format, prefix) }
	if !slices.ContainsFunc(cacheWarningPrefixes, hasPrefix) {
		l.logTruncated(slog.LevelWarn, format, args...)
	}
}

// Infof drops the message.
func (l badgerLogger) Infof(string, ...any) {}

// Debugf drops the message.
func (l badgerLogger) Debugf(string, ...any) {}
