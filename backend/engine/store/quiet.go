package store

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
)

// quietLogger passes Badger's warnings on and drops its chatter. Its messages are cut: one of them quotes whole values.
type quietLogger struct{ log *slog.Logger }

const badgerMessageBytesMax = 400

func (q quietLogger) say(level slog.Level, format string, args ...any) {
	text := strings.TrimSpace(fmt.Sprintf(format, args...))
	if len(text) > badgerMessageBytesMax {
		text = text[:badgerMessageBytesMax] + "…"
	}
	q.log.Log(context.Background(), level, "database: "+text)
}

// Errorf logs as a warning: the store decides what is an error.
func (q quietLogger) Errorf(format string, args ...any) { q.say(slog.LevelWarn, format, args...) }

// smallCaches begins what Badger says each minute of caches that are small on purpose.
var smallCaches = []string{"%s might be too small", "Cache life expectancy"}

// Warningf logs a warning.
func (q quietLogger) Warningf(format string, args ...any) {
	small := func(begins string) bool { return strings.HasPrefix(format, begins) }
	if !slices.ContainsFunc(smallCaches, small) {
		q.say(slog.LevelWarn, format, args...)
	}
}

// Infof drops the message.
func (q quietLogger) Infof(string, ...any) {}

// Debugf drops the message.
func (q quietLogger) Debugf(string, ...any) {}
