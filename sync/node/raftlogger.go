package node

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// raftLogger forwards Raft's log to slog one level lower: Raft's information is debug detail here, and most of its errors only mean
// that a peer is down.
type raftLogger struct {
	hclog.Logger // discards whatever the methods below do not forward

	target   *slog.Logger
	with     []any
	repeats  *repeatFilter
	lifetime context.Context // ends when the node is stopped
}

// repeatInterval is how long a repeated message about the same member is suppressed. Raft retries an unreachable member every second.
const repeatInterval = 10 * time.Minute

// rememberedMessagesMax bounds the messages that the filter remembers.
const rememberedMessagesMax = 256

// repeatFilter remembers recently logged messages.
type repeatFilter struct {
	wall clock.Wall
	mu   sync.Mutex
	last map[string]time.Time
}

// newRaftLogger returns the adapter through which the Raft library logs to slog. Once lifetime has ended, because this node is stopping,
// messages about unreachable peers are logged as debug. wall times the demotion of repeated errors.
func newRaftLogger(lifetime context.Context, to *slog.Logger, wall clock.Wall) raftLogger {
	repeats := &repeatFilter{wall: wall, last: map[string]time.Time{}}
	return raftLogger{Logger: hclog.NewNullLogger(), lifetime: lifetime, target: to, repeats: repeats}
}

// isRepeat reports whether a message about the same member was logged within repeatInterval. If not, it records the message as logged
// now.
func (f *repeatFilter) isRepeat(message string, args []any) bool {
	key := message
	for i := 0; i+1 < len(args); i += 2 {
		if name := args[i]; name == "target" || name == "peer" || name == "server-id" || name == "remote-addr" {
			key += fmt.Sprint("\x00", args[i+1])
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.wall()
	if last, known := f.last[key]; known && now.Sub(last).Abs() < repeatInterval {
		return true
	}
	if len(f.last) >= rememberedMessagesMax {
		clear(f.last)
	}
	f.last[key] = now
	return false
}

const (
	nodeIsAway      = "another node is not responding and may be stopped; retrying"
	connectionEnded = "a connection with another node ended"
)

// peerDownMessages rewords the failures that Raft reports whenever a node is stopped.
var peerDownMessages = map[string]string{
	"failed to appendEntries to":                       nodeIsAway,
	"failed to heartbeat to":                           nodeIsAway,
	"failed to contact":                                nodeIsAway,
	"failed to make requestVote RPC":                   nodeIsAway,
	"failed to start pipeline replication to":          nodeIsAway,
	"failed to pipeline appendEntries":                 connectionEnded,
	"failed to decode incoming command":                connectionEnded,
	"failed to flush response":                         connectionEnded,
	"failed to accept connection":                      connectionEnded,
	"failed to contact quorum of nodes, stepping down": "a majority of the nodes is not responding, so this node is stepping down as leader; edits are committed when they are back",
}

// slogLevel maps Raft's errors to warnings, its warnings to information, and everything else to debug.
func (l raftLogger) slogLevel(level hclog.Level) slog.Level {
	switch level {
	case hclog.Error:
		return slog.LevelWarn
	case hclog.Warn:
		return slog.LevelInfo
	}
	return slog.LevelDebug
}

// Log writes a Raft message to slog one level lower, dropping trace and debug messages. A repeated error is demoted to debug. A message
// that only means that a peer is down is reworded and logged as information at most.
func (l raftLogger) Log(level hclog.Level, message string, args ...any) {
	to := l.slogLevel(level)
	if to >= slog.LevelWarn && l.repeats.isRepeat(message, args) {
		to = slog.LevelDebug
	}
	sentence := "Raft reports " + message // the log file drops whatever follows a colon
	if plain, ordinary := peerDownMessages[message]; ordinary {
		sentence = plain
		to = min(to, slog.LevelInfo)
		if l.lifetime.Err() != nil {
			to = slog.LevelDebug // this node is the one shutting down
		}
	}
	if level >= hclog.Info && l.target.Enabled(context.Background(), to) {
		args = append(l.with[:len(l.with):len(l.with)], args...)
		for i, arg := range args {
			if f, deferred := arg.(hclog.Format); deferred && len(f) > 0 {
				args[i] = fmt.Sprintf(fmt.Sprint(f[0]), f[1:]...)
			}
		}
		if device, named := memberIn(args); named {
			args = append(args, "device", device)
		}
		l.target.Log(context.Background(), to, sentence, args...)
	}
}

// memberIn returns the member that the arguments of a Raft message name. The log file keeps a device ID, but no text or address.
func memberIn(args []any) (record.DeviceID, bool) {
	for _, arg := range args {
		if server, is := arg.(raft.Server); is {
			arg = server.ID
		}
		if id, is := arg.(raft.ServerID); is {
			device, err := record.ParseDevice(string(id))
			return device, err == nil
		}
	}
	return record.DeviceID{}, false
}

// Info logs an informational message of the Raft library at slog's debug level.
func (l raftLogger) Info(message string, args ...any) { l.Log(hclog.Info, message, args...) }

// Warn logs a warning of the Raft library one level lower, as information; see Log.
func (l raftLogger) Warn(message string, args ...any) { l.Log(hclog.Warn, message, args...) }

// Error logs an error of the Raft library as a warning, or lower if it is a repeat or only means that a peer is down; see Log.
func (l raftLogger) Error(message string, args ...any) { l.Log(hclog.Error, message, args...) }

// With returns a copy of the logger that adds the key-value pairs in args to every message.
func (l raftLogger) With(args ...any) hclog.Logger {
	l.with = append(l.with[:len(l.with):len(l.with)], args...)
	return l
}
