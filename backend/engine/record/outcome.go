package record

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
)

// Result is the leader's verdict on one edit.
type Result string

// The possible results.
const (
	Applied  Result = "applied"
	Merged   Result = "merged"   // applied, and a text was merged
	Conflict Result = "conflict" // applied, and a field now holds more than one value
	Parked   Result = "parked"   // not applied; kept with a Reason for a person to review
	Poison   Result = "poison"   // cannot be evaluated
)

// Reason explains a Parked or Poison result with a stable code and a message for users.
type Reason struct {
	Code     string `cbor:"1,keyasint"`
	Sentence string `cbor:"2,keyasint"`
	// Args holds the message's parameters for a UI that localizes it: ids as text, times in RFC 3339.
	Args map[string]string `cbor:"3,keyasint,omitempty"`
	// KeepComments makes an edit that Rules.Permit rejects keep its comments, as other parked edits do. It is never encoded.
	KeepComments bool `cbor:"-"`
}

// messageArg is the key in Reason.Args that holds the encoded message.
const messageArg = "message"

// NewReason returns the reason for refusing an edit, with a message that can be shown in any language. args holds named details for
// programs, and is not filled into the message. It may be nil; otherwise the reason keeps the map and adds the encoded message to it.
func NewReason[Code ~string](code Code, message i18n.Text, args map[string]string) *Reason {
	if args == nil {
		args = map[string]string{}
	}
	args[messageArg] = message.Encode()
	return &Reason{Code: string(code), Sentence: message.String(), Args: args}
}

// Message returns the reason's message. That of a reason which an earlier release gave stays in English.
func (r *Reason) Message() i18n.Text { return i18n.Decode(r.Args[messageArg], r.Sentence) }

// Outcome is the leader's decision on one edit. It contains everything that a replica must write, so applying it needs no business
// rules.
type Outcome struct {
	Edit      EditID      `cbor:"1,keyasint"`
	Hash      Hash        `cbor:"2,keyasint"` // Sealed.Hash of the edit
	Commit    uint64      `cbor:"3,keyasint"`
	Result    Result      `cbor:"4,keyasint"`
	Reason    *Reason     `cbor:"5,keyasint,omitempty"`
	Effective clock.Stamp `cbor:"6,keyasint"`
	Skewed    bool        `cbor:"7,keyasint,omitempty"` // the author's clock was beyond the tolerance
	// Writes are the new committed states of the fields that the edit and its consequences touched.
	Writes []Write `cbor:"8,keyasint,omitempty"`
	// Settles lists the conflicting or parked edits that this edit resolved.
	Settles []EditID `cbor:"9,keyasint,omitempty"`
	// Redacts describes what the outcome erases, or is nil.
	Redacts *Redaction `cbor:"10,keyasint,omitempty"`
	// PanicMessage is the panic behind a Poison result. It is only for the leader's log and is never encoded.
	PanicMessage string `cbor:"-"`
}

// Write replaces the committed state of one field of one record; a list's Field carries only the new items.
type Write struct {
	Record   ID     `cbor:"1,keyasint"`
	Kind     string `cbor:"2,keyasint,omitempty"` // set if the write creates the record
	Field    string `cbor:"3,keyasint,omitempty"` // empty if the write only creates the record
	State    *Field `cbor:"4,keyasint,omitempty"`
	Archived *bool  `cbor:"5,keyasint,omitempty"`
	// Space and Created are set together with Kind. Changed is set on each record's first write and identifies the edit.
	Space   Space   `cbor:"6,keyasint,omitempty"`
	Changed *Origin `cbor:"7,keyasint,omitempty"`
	Created *Origin `cbor:"8,keyasint,omitempty"`
}

// EntryFormat is the newest entry format that this release reads. A leader writes a format only once all voters can read it (see
// sync/node). Version 1 is the first.
const EntryFormat = 1

// Entry is one entry of the replicated log: edits with their outcomes, evaluated at one commit number of one space.
type Entry struct {
	Format      uint64      `cbor:"1,keyasint"` // EntryFormat
	Space       Space       `cbor:"2,keyasint"`
	Generation  uint64      `cbor:"3,keyasint"`
	EvaluatedAt uint64      `cbor:"4,keyasint"` // the commit number before the entry's first outcome
	Time        clock.Stamp `cbor:"5,keyasint"` // the leader's
	Edits       []Sealed    `cbor:"6,keyasint"` // Edits[i] belongs to Outcomes[i]
	Outcomes    [][]byte    `cbor:"7,keyasint"` // each an encoded Outcome: the bytes that are chained
	// Before is the space's chain hash at EvaluatedAt. It detects an entry that was planned on top of one that was never committed and
	// so has the same commit number. Zero disables the check.
	Before Hash `cbor:"8,keyasint"`
}

// Frontier is a replica's position in one space.
type Frontier struct {
	Space      Space       `cbor:"1,keyasint"`
	Generation uint64      `cbor:"2,keyasint"`
	Commit     uint64      `cbor:"3,keyasint"`
	Chain      Hash        `cbor:"4,keyasint"` // hash over every outcome so far
	Digest     Hash        `cbor:"5,keyasint"` // hash of the committed state, independent of the order of edits
	Time       clock.Stamp `cbor:"6,keyasint"` // the newest entry's
}

// Change is one row of a record's history: who set which field, when, from what to what, on which device.
type Change struct {
	Edit   EditID      `cbor:"1,keyasint"`
	Author ID          `cbor:"2,keyasint"`
	At     clock.Stamp `cbor:"3,keyasint"` // when it happened, as the author or the import says
	Action string      `cbor:"4,keyasint"`
	Field  string      `cbor:"5,keyasint,omitempty"`
	From   Value       `cbor:"6,keyasint,omitempty"`
	To     Value       `cbor:"7,keyasint,omitempty"`
	Result Result      `cbor:"8,keyasint,omitempty"` // empty while tentative
	Commit uint64      `cbor:"9,keyasint,omitempty"`
}
