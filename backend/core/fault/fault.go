// Package fault defines Holdfast's error type: a stable code for programs, the failed operation for engineers, and a message that a
// user can act on.
package fault

import (
	"errors"
	"fmt"

	"holdfast/backend/core/i18n"
)

// Code names one kind of failure. Codes are only ever appended, never renamed: the UI and scripts switch on them.
type Code string

// Codes that more than one package uses. A package with codes of its own declares them beside the code that raises them.
const (
	Invalid     Code = "invalid"      // the caller's input breaks a rule; the sentence names the rule
	NotFound    Code = "not_found"    // nothing is stored under that id
	Conflict    Code = "conflict"     // the state changed since the caller read it
	Forbidden   Code = "forbidden"    // the person's roles do not allow it
	Unavailable Code = "unavailable"  // it may work later; nothing was lost
	DiskFull    Code = "disk_full"    // no room on the data disk
	ReadOnly    Code = "read_only"    // the data folder cannot be written
	InUse       Code = "in_use"       // another Holdfast has the folder open
	PortInUse   Code = "port_in_use"  // another program listens on the address
	Corrupt     Code = "corrupt"      // stored bytes fail their checksum
	NewerFormat Code = "newer_format" // written by a newer Holdfast
	ClockSkewed Code = "clock_skewed" // this device's clock is too far off to continue
	Internal    Code = "internal"     // a defect of Holdfast
)

// Fault is an error with a code, the operation and a sentence that says what happened and what to do.
type Fault struct {
	Code    Code
	Op      string    // "store.Open": package and function, for engineers
	Message i18n.Text // the message for users: safe to show, complete and ending with a full stop
	Err     error     // the cause, or nil
}

// Error returns the operation, the message for users, the code and the cause in one line.
func (f *Fault) Error() string {
	if f.Err != nil {
		return fmt.Sprintf("%s: %s (%s): %v", f.Op, f.Message, f.Code, f.Err)
	}
	return fmt.Sprintf("%s: %s (%s)", f.Op, f.Message, f.Code)
}

// Unwrap returns the cause.
func (f *Fault) Unwrap() error { return f.Err }

// New returns a fault without a cause. op names the failing function, such as "store.Open", and message is for users.
func New(code Code, op string, message i18n.Text) *Fault {
	return &Fault{Code: code, Op: op, Message: message}
}

// Wrap returns a fault with err as its cause. It returns nil for a nil err.
func Wrap(err error, code Code, op string, message i18n.Text) error {
	if err == nil {
		return nil
	}
	return &Fault{Code: code, Op: op, Message: message, Err: err}
}

// CodeOf returns the code of the outermost fault in err's chain, or Internal when there is none.
func CodeOf(err error) Code {
	var f *Fault
	if errors.As(err, &f) {
		return f.Code
	}
	return Internal
}

// MessageOf returns the message to show to a user for err. For an error that is not a fault it returns a generic message.
func MessageOf(err error) i18n.Text {
	var f *Fault
	if errors.As(err, &f) {
		return f.Message
	}
	return i18n.T("fault.internal", "An internal error occurred. No data was lost. Try again, and report the error if it happens again.")
}

// SentenceOf returns [MessageOf] in English, for logs, stored fields and other devices.
func SentenceOf(err error) string { return MessageOf(err).String() }

// Is reports whether the outermost fault in err's chain has the code.
func Is(err error, code Code) bool {
	var f *Fault
	return errors.As(err, &f) && f.Code == code
}
