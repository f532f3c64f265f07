package logfile

import (
	"errors"
	"fmt"
	"strings"
	"syscall"

	"holdfast/backend/core/fault"
)

// knownCauses are phrases in the errors of the network, TLS and Raft libraries, which often wrap an error as plain text. Only the phrase
// is logged, never the text around it.
var knownCauses = []string{
	"connection refused", "connection reset", "broken pipe", "no route to host", "network is unreachable", "no such host", "i/o timeout",
	"use of closed network connection", "context deadline exceeded", "context canceled", "unexpected EOF", "EOF",
	"bad certificate", "expired certificate", "unknown certificate authority", "certificate required", "didn't provide a certificate",
	"no application protocol", "unsupported application protocols", "unsupported versions", "does not look like a TLS handshake",
	"log not found", "leadership lost", "node is not the leader", "transport shutdown", "raft is already shutdown", "pipeline closed",
}

// Cause returns an error's code, its operation and what the operating system or a library reported, without any message that could contain
// data. For an error that is entirely unknown it names the type.
func Cause(err error) string {
	cause := string(fault.CodeOf(err))
	known, isFault := errors.AsType[*fault.Fault](err)
	if isFault {
		cause += " in " + known.Op
	}
	if number, is := errors.AsType[syscall.Errno](err); is {
		return cause + ": " + number.Error()
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	for _, phrase := range knownCauses {
		if strings.Contains(fmt.Sprint(err), phrase) {
			return cause + ": " + phrase
		}
	}
	if isFault {
		return cause
	}
	return fmt.Sprintf("%s: %T", cause, err)
}
